package io.partita.engine.remote.table;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.CallerRights;
import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.capacity.Capacity;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Children;
import io.partita.engine.api.request.ChildrenRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.statistics.StatisticsRequest;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.engine.api.stream.StreamTags;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.SchemaStatus;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TimeToLive;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.error.ServiceErrors;
import io.partita.engine.remote.probe.EndpointProbe;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.DeleteTableResponse;
import software.amazon.awssdk.services.dynamodb.model.IndexStatus;
import software.amazon.awssdk.services.dynamodb.model.ListTablesResponse;
import software.amazon.awssdk.services.dynamodb.model.PolicyNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.ReplicationGroupUpdate;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveDescription;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveStatus;
import software.amazon.awssdk.services.dynamodb.model.UpdateTableRequest;

/** Makes, describes, changes and drops tables, and waits until that is so. Safe to share between threads. */
public final class RemoteTableControl {
    /** What names of tables are like. */
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_.-]{1,255}");

    /** Only a Partita server has tables with shorter names. */
    private static final int SHORTEST_NAME = 3;

    /** With the default pauses, about 20 seconds. A table that is being restored may take hours. */
    private static final int LOOKS_FOR_A_NEW_TABLE = 17;

    private static final int LOOKS_OF_EQUAL_PAUSE = 16;

    private final Nodes nodes;
    private final KnownKeys knownKeys;
    private final TableTags tags;
    private final ItemSchemas schemas;
    private final RecentSchemas recent;
    private final EndpointProbe capabilities;
    private final RemoteCapacity capacity;
    private final Backoff backoff;

    /**
     * Control over the tables of an endpoint.
     *
     * @param capabilities of the endpoint; asked for when they matter
     */
    public RemoteTableControl(
            Nodes nodes,
            KnownKeys knownKeys,
            EndpointProbe capabilities,
            Backoff backoff,
            LongSupplier nanoTime,
            String schemaPrefix) {
        this.nodes = nodes;
        this.knownKeys = knownKeys;
        this.tags = new TableTags(nodes, capabilities, backoff, nanoTime);
        SchemaItems records = new SchemaItems(nodes, backoff, schemaPrefix + TableSchema.SYSTEM_TABLE);
        this.recent = new RecentSchemas(
                nodes, records, table -> describe(table).schemaStatus().version(), nanoTime, InstantSource.system());
        this.schemas = new ItemSchemas(records, tags, capabilities, backoff);
        this.capabilities = capabilities;
        this.capacity = new RemoteCapacity(nodes, capabilities);
        this.backoff = backoff;
    }

    /** The definition of a table without its tags, which are another request. */
    public static Function<String, TableDefinition> definitions(Nodes nodes) {
        return table -> Descriptions.definition(describe(nodes, table));
    }

    public TableDescription create(TableDefinition definition) {
        String name = definition.name();
        TableSchema schema = definition.schema();
        TableValidation.check(schema);
        if (definition.hasOrderedKeys()) {
            requireOrderedKeys();
        }
        Map<Dimension, ScalingTarget> targets = definition.settings().capacity().targets();
        if (!targets.isEmpty()) {
            capacity.requireScaling();
        }
        Map<String, String> others =
                keepsTags() ? TableSchema.otherTags(StreamTags.without(definition.tags())) : Map.of();
        Map<String, String> all =
                keepsTags() && SchemaTags.fit(schema, others) ? SchemaTags.of(schema, others) : others;
        software.amazon.awssdk.services.dynamodb.model.TableDescription created =
                send(TableRequests.create(definition, all));
        knownKeys.forget(name);
        boolean isInTags = schema.equals(TableSchema.EMPTY) || (keepsTags() && SchemaTags.express(schema, others));
        // The record comes before the wait, so that it is there when other clients can use the table.
        Keeper keeper = AcceptedChange.finish(name, () -> keepSchema(created, schema, isInTags));
        awaitThat(name, description -> description != null && isSettled(description));
        if (keeper == Keeper.TAGS && !isInTags) {
            delete(name);
            if (capabilities.isPartita()) {
                ItemSchemas.requireTags(schema, others);
            }
            throw new StoreException(
                    ErrorCode.ACCESS_DENIED,
                    "tags cannot hold the declarations of table \"" + name
                            + "\"; allow dynamodb:PutItem and dynamodb:CreateTable of " + schemas.systemTable());
        }
        return AcceptedChange.finish(name, () -> {
            if (keeper != Keeper.CATALOG && !all.isEmpty()) {
                tags.initialize(describe(nodes, name), keeper == Keeper.TAGS ? all : others);
            }
            if (keeper == Keeper.ITEM) {
                schemas.copyToTags(describe(nodes, name));
            }
            targets.forEach((dimension, target) -> capacity.scale(new TableUpdate.Scale(name, dimension, target)));
            return all.isEmpty() && keeper == Keeper.TAGS && !definition.hasOrderedKeys()
                    ? describeKeys(name)
                    : describe(name);
        });
    }

    /** Where the schema of a new table is. */
    private enum Keeper {
        CATALOG,
        ITEM,
        TAGS
    }

    /** If the table exists, the caller expects to use it next. So the refusal waits while another client creates it. */
    private software.amazon.awssdk.services.dynamodb.model.TableDescription send(CreateTableRequest request) {
        try {
            return nodes.call(CallEffect.WRITE, client -> client.createTable(request))
                    .tableDescription();
        } catch (StoreException refusal) {
            if (refusal.code() == ErrorCode.RESOURCE_IN_USE) {
                try {
                    afterCreation(request.tableName());
                } catch (StoreException unknown) {
                    refusal.addSuppressed(unknown);
                }
            }
            throw refusal;
        }
    }

    private Keeper keepSchema(
            software.amazon.awssdk.services.dynamodb.model.TableDescription table,
            TableSchema schema,
            boolean isInTags) {
        if (schema.equals(TableSchema.EMPTY)) {
            return Keeper.TAGS;
        }
        String name = table.tableName();
        TableDeclarations inCatalog = inCatalog(name);
        if (inCatalog != null) {
            if (!isInTags) {
                OwnOperations.alterSchema(
                        nodes,
                        new TableUpdate.Alter(
                                name, name, schema, null, inCatalog.status().version()));
            }
            return Keeper.CATALOG;
        }
        return (isInTags || !capabilities.isPartita()) && schemas.create(table, schema) ? Keeper.ITEM : Keeper.TAGS;
    }

    public TableDescription describe(String table) {

        RecentSchemas.Moment asked = recent.now();
        // The record comes first: with a version that is older than the keys, a write is refused and planned again.
        TableDeclarations inCatalog = inCatalog(table);
        software.amazon.awssdk.services.dynamodb.model.TableDescription wire = afterCreation(table);
        if (wire.tableStatus() == TableStatus.ACTIVE) {
            knownKeys.note(Descriptions.definition(wire));
        }
        if (inCatalog == null && wire.tableStatus() == TableStatus.CREATING) {
            SchemaStatus status =
                    new SchemaStatus(0, false, "the table is still being created; wait until it is active");
            return Descriptions.of(wire, new TableDeclarations(TableSchema.EMPTY, Map.of(), status));
        }
        if (inCatalog != null) {

            return Descriptions.of(wire, inCatalog);
        }
        ItemSchemas.Reading reading = schemas.read(wire);
        TableDeclarations read = reading.declarations();
        return Descriptions.of(
                wire,
                reading.isRecordKnown()
                        ? read.behind(recent.note(
                                wire, reading.record(), read.status().version(), asked))
                        : read);
    }

    /** The versions that the descriptions have shown. */
    public RecentSchemas recentSchemas() {
        return recent;
    }

    /** The record in the catalog of a Partita server, or null if the endpoint keeps none there. */
    private @Nullable TableDeclarations inCatalog(String table) {
        if (!NAME.matcher(ForkName.tableOf(table)).matches() || !capabilities.isPartita()) {
            return null;
        }
        try {
            return OwnOperations.describeSchema(nodes, table);
        } catch (StoreException failure) {
            if (!ServiceErrors.isDeniedByPolicy(failure)) {
                throw failure;
            }
            SchemaStatus status = new SchemaStatus(
                    0, false, "this user may not read its schema record; allow dynamodb:ListTagsOfResource");
            return new TableDeclarations(TableSchema.EMPTY, Map.of(), status);
        }
    }

    /** A table that is being created shows no tags yet, and takes no items. */
    private software.amazon.awssdk.services.dynamodb.model.TableDescription afterCreation(String table) {
        for (int looks = 1; ; looks++) {
            software.amazon.awssdk.services.dynamodb.model.TableDescription wire = describe(nodes, table);
            if (wire.tableStatus() != TableStatus.CREATING || looks == LOOKS_FOR_A_NEW_TABLE) {
                return wire;
            }
            backoff.pause(looks);
        }
    }

    /** The table without its schema record and its tags. */
    public TableDescription describeKeys(String table) {
        return Descriptions.ofKeys(describe(nodes, table));
    }

    private TableDescription changed(String table) {
        return AcceptedChange.finish(table, () -> describe(table));
    }

    public TableDescription update(TableUpdate update) {
        knownKeys.forget(update.table());
        if (update instanceof TableUpdate.AddIndex add) {
            addIndex(add);
        } else if (update instanceof TableUpdate.DropIndex drop) {
            send(TableRequests.dropIndex(drop.table(), drop.index()));
            awaitThat(drop.table(), now -> now != null && !now.indexes().containsKey(drop.index()) && isSettled(now));
        } else if (update instanceof TableUpdate.AddVectorIndex add) {
            send(WireVectorIndexes.add(Descriptions.definition(describe(nodes, add.table())), add.index()));
            awaitThat(
                    add.table(),
                    now -> now != null && now.indexes().containsKey(add.index().name()) && isSettled(now));
        } else if (update instanceof TableUpdate.DropVectorIndex drop) {
            send(WireVectorIndexes.drop(drop));
            awaitThat(drop.table(), now -> now != null && !now.indexes().containsKey(drop.index()) && isSettled(now));
        } else if (update instanceof TableUpdate.Configure configure) {
            sendEach(configure.table(), now -> TableRequests.configure(now, configure.settings()));
        } else if (update instanceof TableUpdate.Redefine redefine) {
            return SchemaAttempts.repeat(() -> alter(redefine.on(describe(redefine.table()))));
        } else if (update instanceof TableUpdate.Alter alter) {
            return alter(alter);
        } else if (update instanceof TableUpdate.SwitchStream stream) {
            send(TableRequests.switchStream(stream));
            awaitThat(stream.table(), now -> now != null && isSettled(now));
        } else if (update instanceof TableUpdate.SwitchTimeToLive expiry) {
            nodes.call(
                    CallEffect.WRITE,
                    client -> client.updateTimeToLive(request -> request.tableName(expiry.table())
                            .timeToLiveSpecification(wanted ->
                                    wanted.attributeName(expiry.attribute()).enabled(expiry.isEnabled()))));
        } else if (update instanceof TableUpdate.ChangeCapacity change) {
            sendEach(change.table(), now -> CapacityMembers.requests(now, change.change()));
        } else if (update instanceof TableUpdate.Scale scale) {
            capacity.scale(scale);
        } else if (update instanceof TableUpdate.SetPolicy policy) {
            setPolicy(policy);
        } else if (update instanceof TableUpdate.AddReplica add) {
            addReplica(add);
        } else if (update instanceof TableUpdate.DropReplica drop) {
            dropReplica(drop);
        } else if (update instanceof TableUpdate.WhileEmpty) {
            throw TableUpdate.WhileEmpty.unsupported();
        } else if (update instanceof TableUpdate.DetachMirror detach) {
            checkTableChanges("has mirrors");
            OwnOperations.detach(nodes, detach.table(), detach.isForced());
        } else if (update instanceof TableUpdate.Truncate truncate) {
            checkTableChanges("truncates tables");
            OwnOperations.truncate(nodes, truncate.table());
        }
        knownKeys.forget(update.table());
        return changed(update.table());
    }

    private void addReplica(TableUpdate.AddReplica add) {
        send(add.table(), ReplicationGroupUpdate.builder().create(create -> create.regionName(add.region())));
        ReplicaCreation creation = new ReplicaCreation(add.table(), add.region());
        await(add.table(), creation::hasEnded);
        creation.checkSuccess();
    }

    private void dropReplica(TableUpdate.DropReplica drop) {
        send(drop.table(), ReplicationGroupUpdate.builder().delete(delete -> delete.regionName(drop.region())));
        await(
                drop.table(),
                now -> now == null
                        || (now.tableStatus() == TableStatus.ACTIVE
                                && now.replicas().stream()
                                        .noneMatch(
                                                replica -> replica.regionName().equals(drop.region()))));
    }

    private void addIndex(TableUpdate.AddIndex add) {
        if (!add.index().isGlobal()) {
            throw StoreException.validation("A local index is made with its table; only global ones can be added: "
                    + add.index().name());
        }
        if (add.index().key().ordered()) {
            requireOrderedKeys();
        }
        TableDefinition now = Descriptions.definition(describe(nodes, add.table()));
        send(TableRequests.addIndex(now, add));
        if (capabilities.isPartita()) {
            awaitFilling(add);
        }
        awaitThat(
                add.table(),
                after ->
                        after != null && after.indexes().containsKey(add.index().name()) && isSettled(after));
    }

    /** Partita fills an index in seconds, so pauses that double at each look would add half of that time. */
    private void awaitFilling(TableUpdate.AddIndex add) {
        await(
                add.table(),
                LOOKS_OF_EQUAL_PAUSE,
                now -> now == null
                        || now.globalSecondaryIndexes().stream()
                                .noneMatch(index ->
                                        index.indexName().equals(add.index().name())
                                                && index.indexStatus() == IndexStatus.CREATING));
    }

    /** @param requests makes them of the table as it is */
    private void sendEach(String table, Function<TableDefinition, List<UpdateTableRequest>> requests) {
        for (UpdateTableRequest request : requests.apply(Descriptions.definition(describe(nodes, table)))) {
            send(request);
            awaitThat(table, after -> after != null && isSettled(after));
        }
    }

    private void setPolicy(TableUpdate.SetPolicy change) {
        String arn = describe(nodes, change.table()).tableArn()
                + (change.stream().equals(ResourcePolicy.OF_TABLE) ? "" : "/stream/" + change.stream());
        String expected = change.expected() == null
                ? null
                : change.expected() == 0 ? "NO_POLICY" : change.expected().toString();
        try {
            nodes.call(
                    CallEffect.WRITE,
                    client -> change.text() == null
                            ? client.deleteResourcePolicy(
                                    request -> request.resourceArn(arn).expectedRevisionId(expected))
                            : client.putResourcePolicy(request -> request.resourceArn(arn)
                                    .policy(change.text())
                                    .expectedRevisionId(expected)));
        } catch (StoreException failure) {
            throw failure.getCause() instanceof PolicyNotFoundException
                    ? StoreException.conditionFailed(null)
                    : failure;
        }
    }

    public Capacity capacity() {
        return capacity;
    }

    public DatabaseSettings databaseSettings(String tablePrefix) {
        return RemoteRights.settings(nodes, capabilities, tablePrefix);
    }

    public Children children(ChildrenRequest request) {
        return RemoteRights.children(nodes, capabilities, request);
    }

    public List<Item> visibleViews(String table) {
        return RemoteRights.views(nodes, capabilities, table);
    }

    public CallerRights rights(@Nullable String table) {
        return RemoteRights.of(nodes, capabilities, table);
    }

    public @Nullable TableStatistics statistics(StatisticsRequest request) {
        return RemoteStatistics.of(nodes, capabilities, request);
    }

    private TableDescription alter(TableUpdate.Alter alter) {
        TableValidation.check(alter.schema());
        if (!alter.name().equals(alter.table())) {
            checkTableChanges("renames tables");
        }
        TableDeclarations inCatalog = inCatalog(alter.table());
        if (inCatalog == null && alter.conversion() != null) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, nodes.name() + " converts no items");
        } else if (inCatalog == null) {
            alterItem(alter);
        } else if (!alter.name().equals(alter.table())
                && alter.conversion() == null
                && changesNothing(alter, inCatalog)) {
            // This needs no permission for tags.
            OwnOperations.rename(nodes, alter.table(), alter.name());
        } else if (inCatalog.status().version() == 0) {
            throw new StoreException(
                    ErrorCode.ACCESS_DENIED,
                    "a change of table \"" + alter.table() + "\" would overwrite declarations that cannot be read: "
                            + inCatalog.status().fault());
        } else {
            OwnOperations.alterSchema(nodes, alter);
        }
        knownKeys.forget(alter.table());
        knownKeys.forget(alter.name());
        return AcceptedChange.finish(alter.name(), () -> {
            if (alter.otherTags() != null) {
                replaceOtherTags(alter.name(), alter.otherTags());
            }
            return describe(alter.name());
        });
    }

    private static boolean changesNothing(TableUpdate.Alter alter, TableDeclarations now) {
        return alter.version() == now.status().version() && alter.schema().equals(now.schema());
    }

    private void alterItem(TableUpdate.Alter alter) {
        ItemSchemas.Reading before = schemas.read(describe(nodes, alter.table()));
        if (before.declarations().status().version() != alter.version()) {
            throw StoreException.schemaChanged(alter.table());
        } else if (!alter.name().equals(alter.table())) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, nodes.name() + " renames no tables");
        }
        schemas.replace(before, alter.schema());
    }

    private void replaceOtherTags(String table, Map<String, String> wanted) {
        software.amazon.awssdk.services.dynamodb.model.TableDescription wire = describe(nodes, table);
        Map<String, String> now = keepsTags() ? tags.of(wire) : null;
        if (now != null) {
            tags.replace(wire, now, SchemaTags.joined(wanted, SchemaTags.own(now)));
        } else if (!wanted.isEmpty()) {
            throw new StoreException(ErrorCode.ACCESS_DENIED, "its tags cannot be read, and so were not replaced");
        }
    }

    public void delete(String table) {
        knownKeys.forget(table);
        DeleteTableResponse dropped =
                nodes.call(CallEffect.WRITE, client -> client.deleteTable(request -> request.tableName(table)));
        // Another client may create a table of this name as soon as the dropped one is gone.
        await(
                table,
                now -> now == null
                        || (dropped.tableDescription() != null
                                && now.tableStatus() != TableStatus.DELETING
                                && !SchemaItems.identity(now)
                                        .equals(SchemaItems.identity(dropped.tableDescription()))));
        knownKeys.forget(table);
        if (dropped.tableDescription() != null) {
            schemas.discard(dropped.tableDescription());
        }
    }

    public TimeToLive timeToLive(String table) {
        TimeToLiveDescription wire = nodes.call(
                        CallEffect.READ, client -> client.describeTimeToLive(request -> request.tableName(table)))
                .timeToLiveDescription();
        boolean isOn = wire != null
                && (wire.timeToLiveStatus() == TimeToLiveStatus.ENABLED
                        || wire.timeToLiveStatus() == TimeToLiveStatus.ENABLING);
        return isOn ? new TimeToLive(wire.attributeName(), Instant.EPOCH) : TimeToLive.NONE;
    }

    public void ping() {
        nodes.call(CallEffect.READ, client -> client.listTables(request -> request.limit(1)));
    }

    public List<String> list() {
        List<String> names = new ArrayList<>();
        String last = null;
        do {
            String after = last;
            ListTablesResponse page = nodes.call(
                    CallEffect.READ, client -> client.listTables(request -> request.exclusiveStartTableName(after)));
            names.addAll(page.tableNames());
            last = page.lastEvaluatedTableName();
        } while (last != null && !last.isEmpty());
        names.sort(null);
        return names;
    }

    private boolean keepsTags() {
        return capabilities.get().declaredColumns();
    }

    /** Any other endpoint would pass over the member that asks for an order. */
    private void requireOrderedKeys() {

        if (!capabilities.get().orderedKeys()) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    capabilities.get().endpoint()
                            + " has no ordered tables and indexes here; connect to a Partita server or cluster");
        }
    }

    private void checkTableChanges(String ability) {
        if (!capabilities.get().tableChanges()) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    capabilities.get().endpoint() + " knows no request that " + ability + "; a Partita server does");
        }
    }

    private void send(String table, ReplicationGroupUpdate.Builder update) {
        send(UpdateTableRequest.builder()
                .tableName(table)
                .replicaUpdates(update.build())
                .build());
    }

    private void send(UpdateTableRequest request) {
        nodes.call(CallEffect.WRITE, client -> client.updateTable(request));
    }

    static software.amazon.awssdk.services.dynamodb.model.TableDescription describe(Nodes nodes, String table) {
        if (NAME.matcher(ForkName.tableOf(table)).matches()) {
            try {
                return nodes.call(CallEffect.READ, client -> client.describeTable(request -> request.tableName(table)))
                        .table();
            } catch (StoreException failure) {
                if (table.length() >= SHORTEST_NAME || failure.code() != ErrorCode.VALIDATION) {
                    throw failure;
                }
            }
        }
        // An endpoint finds fault with the name, but the caller wants to know whether there is such a table.
        throw new StoreException(
                ErrorCode.RESOURCE_NOT_FOUND, "Requested resource not found: Table: " + table + " not found");
    }

    private static boolean isSettled(TableDescription description) {
        return description.status() == Status.ACTIVE
                && description.indexes().values().stream().allMatch(index -> index.status() == Status.ACTIVE);
    }

    /**
     * Waits until a change shows. A table that stays idle or absent without it has been changed again by another client.
     *
     * @param condition of the table as it is described, or of null if there is none
     */
    private void awaitThat(String table, Predicate<@Nullable TableDescription> condition) {
        AtomicInteger idleLooks = new AtomicInteger();
        await(table, wire -> {
            TableDescription now = wire == null ? null : Descriptions.ofKeys(wire);
            return condition.test(now)
                    || ((now == null || isSettled(now)) && idleLooks.incrementAndGet() == LOOKS_FOR_A_NEW_TABLE);
        });
    }

    private void await(
            String table,
            Predicate<software.amazon.awssdk.services.dynamodb.model.@Nullable TableDescription> condition) {
        await(table, 1, condition);
    }

    private void await(
            String table,
            int looksOfEqualPause,
            Predicate<software.amazon.awssdk.services.dynamodb.model.@Nullable TableDescription> condition) {
        AcceptedChange.finish(table, () -> {
            for (int looks = 1; !condition.test(look(table)); looks++) {
                CallLimit.current().whileBuilding();
                backoff.pause(1 + (looks - 1) / looksOfEqualPause);
            }
            return table;
        });
    }

    private software.amazon.awssdk.services.dynamodb.model.@Nullable TableDescription look(String table) {
        try {
            return describe(nodes, table);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return null;
            }
            throw failure;
        }
    }
}
