package io.partita.engine.partitions.routing;

import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.Replication;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.api.table.SchemaAttempts;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.IndexDescription;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TimeToLive;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.api.validation.VectorValidation;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.catalog.TableStream;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import io.partita.engine.partitions.routing.lookup.IndexCatchUp;
import io.partita.engine.partitions.routing.lookup.Tables;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates, changes, drops and describes tables. Safe for any number of threads; every failure is a StoreException. */
public final class TableControl {
    private static final int MAX_ATTRIBUTE_LENGTH = 255;

    private final CatalogSource catalog;
    private final CatalogChanges changes;
    private final ReplicaSets sets;
    private final InstantSource clock;
    private final int partitionsPerTable;
    private final VectorIndexControl vectors;
    private final CreationTimes creations;
    private volatile boolean closed;

    /**
     * Control over the tables of a catalog.
     *
     * @param sets where the sizes of partitions are asked for
     * @param clock says when tables are made
     */
    public TableControl(
            CatalogSource catalog,
            CatalogChanges changes,
            ReplicaSets sets,
            InstantSource clock,
            int partitionsPerTable) {
        this.catalog = catalog;
        this.changes = changes;
        this.sets = sets;
        this.clock = clock;
        this.creations = new CreationTimes(clock);
        this.partitionsPerTable = partitionsPerTable;
        this.vectors = new VectorIndexControl(this, catalog, changes, sets);
    }

    RoutedWatch watch() {
        return new RoutedWatch(catalog, changes);
    }

    public TableDescription create(TableDefinition declared) {
        return create(declared, Replication.NONE);
    }

    /** Creates a table, which may be the replica of one in another region. */
    TableDescription create(TableDefinition declared, Replication replication) {
        changes.make(creation(declared, replication));
        return changed(declared.name());
    }

    private CatalogCommand.CreateTable creation(TableDefinition declared, Replication replication) {
        TableValidation.check(declared);

        TableDefinition scaled = declared.withSettings(declared.settings()
                .withStream(StreamSettings.NONE)
                .withReplication(replication)
                .withConversions(ConversionHistory.NONE)
                .withCapacity(declared.settings().capacity().withScaling(Map.of(), List.of())));
        for (Map.Entry<Dimension, ScalingTarget> target :
                declared.settings().capacity().targets().entrySet()) {
            scaled = scaled.withSettings(CapacityRules.withTarget(scaled, target.getKey(), target.getValue(), now()));
        }
        TableDefinition definition =
                switched(scaled, declared.settings().stream().view());
        Placement placement = changes.placement();
        return new CatalogCommand.CreateTable(definition, creations.next(), partitionsPerTable, placement, true);
    }

    public TableDescription update(TableUpdate update) {
        if (update instanceof TableUpdate.DropIndex drop) {
            changes.make(new CatalogCommand.DropIndex(drop.table(), drop.index()));
            CatalogChanges.afterChange(() -> reconfigure(
                    drop.table(),
                    table -> CapacityRules.withoutIndex(table.definition().settings(), drop.index())));
        } else if (update instanceof TableUpdate.AddIndex add) {
            addIndex(add);
        } else if (update instanceof TableUpdate.AddVectorIndex add) {
            vectors.add(add);
        } else if (update instanceof TableUpdate.DropVectorIndex drop) {
            vectors.drop(drop);
        } else if (update instanceof TableUpdate.Truncate truncate) {
            changes.make(new CatalogCommand.TruncateTable(truncate.table()));
        } else if (update instanceof TableUpdate.Redefine redefine) {
            return SchemaAttempts.repeat(() -> alter(redefine.on(describe(redefine.table()))));
        } else if (update instanceof TableUpdate.Alter alter) {
            return alter(alter);
        } else if (update instanceof TableUpdate.WhileEmpty empty) {
            changes.make(command(empty));
        } else if (update instanceof TableUpdate.Configure configure) {
            configure(configure);
        } else if (update instanceof TableUpdate.SwitchStream stream) {
            switchStream(stream);
        } else if (update instanceof TableUpdate.SwitchTimeToLive expiry) {
            switchTimeToLive(expiry);
        } else if (update instanceof TableUpdate.ChangeCapacity capacity) {

            reconfigure(
                    capacity.table(),
                    table -> CapacityRules.changed(table.definition(), capacity.change(), table.created(), now()));
        } else if (update instanceof TableUpdate.Scale scale) {
            reconfigure(
                    scale.table(),
                    table -> CapacityRules.withTarget(table.definition(), scale.dimension(), scale.target(), now()));
        } else if (update instanceof TableUpdate.SetPolicy policy) {
            reconfigure(policy.table(), table -> withPolicy(table, policy));
        } else if (update instanceof TableUpdate.AddReplica || update instanceof TableUpdate.DropReplica) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, RefusalTexts.NO_REGIONS);
        }
        return changed(update.table());
    }

    private TableDescription changed(String table) {
        return CatalogChanges.afterChange(() -> describe(table));
    }

    /** The log refuses after any change of the table, such as a split. Only a change of the schema concerns the caller. */
    private TableDescription alter(TableUpdate.Alter alter) {
        TableValidation.check(alter.schema());
        boolean isDone = SchemaAttempts.repeat(() -> {
            Table table = table(alter.table());
            if (table.schemaVersion() != alter.version()) {
                return false;
            }
            if (!alter.name().equals(table.name()) && !livePolicies(table).isEmpty()) {
                throw StoreException.validation("Table " + table.name()
                        + " has a resource policy, which would not apply under another name; delete the policy first");
            }
            if (!alter.name().equals(table.name())) {
                table.replication().refuse(table.name(), "be renamed");
            }
            TableDefinition named = table.definition().withName(alter.name());
            TableDefinition definition = alter.otherTags() == null
                    ? named.withSchema(alter.schema())
                    : named.with(alter.schema(), alter.otherTags());
            if (alter.conversion() != null) {
                definition = converted(definition, alter.conversion());
            }
            TableValidation.check(definition);
            replace(table, definition);
            // Prepared transactions have passed the old schema, so the backfill of a new column has to see them.
            CatalogChanges.afterChange(() -> {
                table.sets().forEach(id -> sets.set(id).endTransactions(table.id()));
                return table;
            });
            return true;
        });
        if (!isDone) {
            throw StoreException.schemaChanged(alter.table());
        }
        return changed(alter.name());
    }

    private CatalogCommand command(TableUpdate.WhileEmpty change) {
        if (!changes.isAlone()) {
            throw TableUpdate.WhileEmpty.unsupported();
        }
        List<CatalogCommand.AlterTable> alters =
                change.alters().stream().map(this::plain).toList();
        TableDefinition altered = alters.get(0).definition();
        if (!change.indexes().isEmpty()) {
            TableValidation.check(
                    altered.withIndexes(Stream.concat(altered.indexes().stream(), change.indexes().stream())
                            .toList()));
            new IndexCatchUp(new Tables(catalog), sets).beforeFirstIndex(change.table());
        }
        return new CatalogCommand.WhileEmpty(
                change.table(),
                change.guards() == null ? null : creation(change.guards(), Replication.NONE),
                alters,
                change.indexes().stream()
                        .map(index -> new CatalogCommand.CreateIndex(change.table(), index, changes.placement()))
                        .toList());
    }

    /** The command for a new record of a table of which no capacity, stream, history or draft has to learn. */
    private CatalogCommand.AlterTable plain(TableUpdate.Alter alter) {
        Table table = table(alter.table());
        if (table.schemaVersion() != alter.version()) {
            throw StoreException.schemaChanged(alter.table());
        } else if (!table.definition().settings().equals(TableSettings.DEFAULT)
                || table.journal() != null
                || catalog.catalog().forks().concern(table)) {
            throw TableUpdate.WhileEmpty.unsupported();
        }
        TableDefinition definition = table.definition().withSchema(alter.schema());
        TableValidation.check(definition);
        return new CatalogCommand.AlterTable(table.name(), table.version(), definition);
    }

    /** A conversion that changes nothing only asks whether the table can have one. */
    private TableDefinition converted(TableDefinition table, Conversion conversion) {
        ConversionHistory all =
                table.settings().conversions().and(conversion, clock.instant().truncatedTo(ChronoUnit.MICROS));
        if (table.settings().replication().isGlobal()
                || !conversion.keepsPlacesIn(table)
                || conversion.breaksStreamOf(table)
                || !conversion.isShort()
                || table.settings().conversions().areTooLarge()) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    "Table " + table.name()
                            + " is global, has had too many conversions, or has a key that this one would change; rewrite its items");
        }
        return conversion.equals(Conversion.NONE)
                ? table
                : conversion.apply(table.withSettings(table.settings().withConversions(all)));
    }

    private void configure(TableUpdate.Configure configure) {
        TableSettings wanted = configure.settings();
        reconfigure(
                configure.table(),
                table -> table.definition()
                        .settings()
                        .withThroughput(wanted.throughput(), wanted.indexThroughput())
                        .withDeletionProtected(wanted.deletionProtected())
                        .withInfrequentAccess(wanted.infrequentAccess()));
    }

    /**
     * Changes the settings of a table by compare-and-set, and returns whether they differ.
     *
     * @param change is called again if the table changes meanwhile
     */
    public boolean reconfigure(String name, Function<Table, TableSettings> change) {
        return SchemaAttempts.repeat(() -> {
            Table table = table(name);
            TableSettings settings = change.apply(table);
            boolean differs = !settings.equals(table.definition().settings());
            if (differs) {
                VectorValidation.check(table.definition().withSettings(settings));
                replace(table, table.definition().withSettings(settings));
            }
            return differs;
        });
    }

    /** The catalog stores milliseconds. */
    Instant now() {
        return Instant.ofEpochMilli(clock.millis());
    }

    /** The policies of a table, without those of streams that have expired. */
    private Map<String, ResourcePolicy> livePolicies(Table table) {
        Map<String, ResourcePolicy> policies =
                new HashMap<>(table.definition().settings().policies());
        policies.keySet()
                .removeIf(label -> !label.equals(ResourcePolicy.OF_TABLE)
                        && catalog.catalog().streams().find(new StreamId(table.name(), label)) == null);
        return policies;
    }

    private TableSettings withPolicy(Table table, TableUpdate.SetPolicy change) {
        Map<String, ResourcePolicy> policies = livePolicies(table);
        ResourcePolicy old = policies.remove(change.stream());
        long revision = old == null ? 0 : old.revision();
        if (change.expected() != null && change.expected() != revision) {
            throw StoreException.conditionFailed(null);
        } else if (change.text() != null) {
            policies.put(
                    change.stream(),
                    old != null && old.text().equals(change.text())
                            ? old
                            : new ResourcePolicy(change.text(), Math.max(clock.millis(), revision + 1)));
        }
        return table.definition().settings().withPolicies(policies);
    }

    private void switchStream(TableUpdate.SwitchStream change) {
        SchemaAttempts.repeat(() -> {
            Table table = table(change.table());
            table.definition().settings().stream().checkSwitch(table.name(), change.view());
            table.replication().refuse(table.name(), "do without its stream");
            replace(table, switched(table.definition(), change.view()));
            return table;
        });
    }

    /** With its stream on or off. A new stream is later than all earlier ones of the table and of its name, because its time is its label. */
    private TableDefinition switched(TableDefinition definition, @Nullable StreamView view) {
        Instant created = definition.settings().stream().created();
        if (view != null) {
            Instant latest = catalog.refreshed().streams().all().stream()
                    .filter(stream -> stream.name().equals(ForkName.tableOf(definition.name())))
                    .map(TableStream::created)
                    .reduce(created, BinaryOperator.maxBy(Comparator.naturalOrder()));
            created = Instant.ofEpochMilli(Math.max(clock.millis(), latest.toEpochMilli() + 1));
        }
        return definition.withSettings(definition.settings().withStream(new StreamSettings(view, created)));
    }

    private void switchTimeToLive(TableUpdate.SwitchTimeToLive change) {
        if (change.attribute().isEmpty() || change.attribute().length() > MAX_ATTRIBUTE_LENGTH) {
            throw StoreException.validation(
                    "The attribute of a time to live has 1 to " + MAX_ATTRIBUTE_LENGTH + " characters");
        }
        if (change.isEnabled()
                && GatedTables.isMaterialized(describe(change.table()).definition())) {
            throw StoreException.validation("The table " + change.table()
                    + " is a materialized view, whose rows do not expire; leave the old rows out in its query");
        }
        changes.make(new CatalogCommand.SwitchTimeToLive(
                change.table(), change.attribute(), change.isEnabled(), clock.millis()));
    }

    TimeToLive timeToLive(String table) {
        return table(table).timeToLive();
    }

    private void replace(Table table, TableDefinition definition) {
        changes.make(new CatalogCommand.AlterTable(table.name(), table.version(), definition));
    }

    private void addIndex(TableUpdate.AddIndex add) {
        beginIndex(add);
        CatalogChanges.afterChange(() -> {
            changes.awaitFilled(add.table(), add.index().name());
            return add;
        });
    }

    void beginIndex(TableUpdate.AddIndex add) {
        check(add);
        new IndexCatchUp(new Tables(catalog), sets).beforeFirstIndex(add.table());
        changes.make(new CatalogCommand.CreateIndex(add.table(), add.index(), changes.placement()));
        CatalogChanges.afterChange(() -> reconfigure(
                add.table(),
                table -> CapacityRules.withIndex(table.definition(), add.index().name(), add.capacity())));
    }

    private void check(TableUpdate.AddIndex add) {
        Table table = catalog.refreshed().table(add.table());
        if (table == null) {
            throw CatalogRefusals.noTable(add.table());
        } else if (!add.index().isGlobal()) {
            throw StoreException.validation(
                    "A local index must be created with its table; only global indexes can be added: "
                            + add.index().name());
        } else if (table.index(add.index().name()) == null) {
            List<IndexDefinition> indexes = new ArrayList<>(table.definition().indexes());
            indexes.add(add.index());

            TableValidation.check(table.definition().withIndexes(indexes));
            TableSettings unused = CapacityRules.withIndex(
                    table.definition().withIndexes(indexes), add.index().name(), add.capacity());
        }
    }

    public void drop(String table) {
        changes.make(new CatalogCommand.DropTable(table));
    }

    /** The definition of a table, which may have been changed a moment ago. */
    public TableDefinition definition(String name) {
        TableDefinition known = knownDefinition(name);
        return known == null ? table(name).definition() : known;
    }

    /** The same, if it is known without a request to another node. */
    @Nullable
    TableDefinition knownDefinition(String name) {
        checkOpen();
        Table known = catalog.catalog().table(name);
        return known == null ? null : known.definition();
    }

    /** A node that is cut off answers from its copy of the catalog, if it has one, so that clients still connect. */
    DatabaseSettings databaseSettings(String tablePrefix) {
        checkOpen();
        catalog.awaitPublished();
        Catalog known = catalog.catalog().version() == 0 ? catalog.refreshed() : catalog.catalog();
        Map<String, String> values = new HashMap<>();
        Databases.marksOf(tablePrefix).stream()
                .map(known::table)
                .filter(Objects::nonNull)
                .forEach(mark ->
                        values.putAll(DatabaseSettings.in(mark.definition().schema())));
        return new DatabaseSettings(true, values);
    }

    private Table table(String name) {
        checkOpen();
        Table table = catalog.decided(name::equals).table(name);
        if (table == null) {
            throw CatalogRefusals.noTable(name);
        }
        return table;
    }

    public TableDescription describe(String name) {
        return describe(table(name));
    }

    TableDescription describe(Table table) {
        checkOpen();
        Map<Integer, Size> sizes = sizes(table);
        Map<String, IndexDescription> indexes = vectors.describe(table);
        for (Index index : table.indexes()) {
            // After a split or a move, the bytes may be off by hidden keys that the rows have got and their entries
            // have not.
            Size counted = sizes.getOrDefault(index.id(), Size.ZERO);
            Size size = counted.items() == 0 ? Size.ZERO : new Size(counted.items(), Math.max(0, counted.bytes()));
            indexes.put(index.name(), new IndexDescription(index.status(), size));
        }
        boolean updating = indexes.values().stream().anyMatch(index -> index.status() == Status.CREATING);
        return new TableDescription(
                table.definition(),
                updating ? Status.UPDATING : Status.ACTIVE,
                table.version(),
                table.created(),
                sizes.getOrDefault(table.id(), Size.ZERO),
                indexes,
                new TableDescription.SchemaStatus(table.schemaVersion(), true, table.schemaFault()));
    }

    /** The catalog is in memory, and would answer for ever. */
    public void close() {
        closed = true;
    }

    private void checkOpen() {
        if (closed) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "The store is closed");
        }
    }

    /** The sizes of the table and its indexes, by their ids. */
    private Map<Integer, Size> sizes(Table table) {
        Set<Integer> replicaSetIds = new HashSet<>();
        table.partitions().partitions().forEach(partition -> replicaSetIds.add(partition.replicaSetId()));
        for (Index index : table.globalIndexes()) {
            index.partitions().partitions().forEach(partition -> replicaSetIds.add(partition.replicaSetId()));
        }
        Map<Integer, Size> sizes = new HashMap<>();
        for (int replicaSetId : replicaSetIds) {
            sets.set(replicaSetId).sizes(table.id()).forEach((id, size) -> sizes.merge(id, size, Size::plus));
        }
        return sizes;
    }

    public List<String> list() {
        checkOpen();
        return catalog.decided(name -> true).tables().stream().map(Table::name).toList();
    }

    /** Whether a table exists, and is not known to be empty. Only a store of one process has exact sizes at hand. */
    boolean mayHaveItems(String name, boolean isEmbedded) {
        Table table = catalog.catalog().table(name);
        return table != null
                && (!isEmbedded
                        || sets.set(0)
                                        .sizes(table.id())
                                        .getOrDefault(table.id(), Size.ZERO)
                                        .items()
                                != 0);
    }
}
