package io.partita.engine.server.table;

import static io.partita.engine.server.table.TableMembers.ATTRIBUTE_DEFINITIONS;
import static io.partita.engine.server.table.TableMembers.BILLING_MODE;
import static io.partita.engine.server.table.TableMembers.CREATE_INDEX;
import static io.partita.engine.server.table.TableMembers.DELETE_INDEX;
import static io.partita.engine.server.table.TableMembers.DELETION_PROTECTED;
import static io.partita.engine.server.table.TableMembers.ENCRYPTION;
import static io.partita.engine.server.table.TableMembers.INDEX_NAME;
import static io.partita.engine.server.table.TableMembers.INDEX_UPDATES;
import static io.partita.engine.server.table.TableMembers.STREAM;
import static io.partita.engine.server.table.TableMembers.TABLE_CLASS;
import static io.partita.engine.server.table.TableMembers.TABLE_NAME;
import static io.partita.engine.server.table.TableMembers.THROUGHPUT;
import static io.partita.engine.server.table.TableMembers.UPDATE_INDEX;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TableSettings.Throughput;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Changes the settings of a table, switches its stream on or off, and adds or drops a global index, a vector index or a replica. */
final class UpdateTable implements Operation {
    private static final Structure REQUEST = Structure.of(
            "UpdateTableInput",
            TABLE_NAME,
            THROUGHPUT,
            BILLING_MODE,
            INDEX_UPDATES,
            ATTRIBUTE_DEFINITIONS,
            STREAM,
            ENCRYPTION,
            TABLE_CLASS,
            DELETION_PROTECTED,
            TableMembers.ON_DEMAND,
            TableMembers.WARM,
            TableMembers.ORDER,
            ReplicaUpdates.UPDATES,
            ReplicaUpdates.CONSISTENCY,
            Member.unsupported("GlobalTableWitnessUpdates"),
            Member.unsupported("GlobalTableSettingsReplicationMode"),
            VectorIndexMembers.UPDATES,
            Member.unsupported("DisassociationProtectionEnabled"));

    private final ItemStore store;
    private final TableStates states;
    private final DescriptionWriter writer;
    private final Resources resources;

    UpdateTable(ItemStore store, TableStates states, DescriptionWriter writer, Resources resources) {
        this.store = store;
        this.states = states;
        this.writer = writer;
        this.resources = resources;
    }

    @Override
    public String name() {
        return "UpdateTable";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = call.read(REQUEST);
        String table = request.require(TABLE_NAME);
        List<Parameters> indexUpdates = request.get(INDEX_UPDATES, List.of());
        TableUpdate ofReplica = ReplicaUpdates.of(
                request,
                table,
                changesSettings(request)
                        || !indexUpdates.isEmpty()
                        || !vectorUpdates(request).isEmpty());
        if (ofReplica != null) {
            call.permission().require(name(), resources.table(table));
            call.permission()
                    .require(
                            ofReplica instanceof TableUpdate.AddReplica ? "CreateTableReplica" : "DeleteTableReplica",
                            resources.table(table));
            if (ofReplica instanceof TableUpdate.AddReplica
                    && !call.isOfDriver()
                    && store.describeTable(table).definition().schema().hasIdentity()) {
                throw ServiceException.validation("Table " + table
                        + " has an identity column, whose sequence only SQL can check; use ALTER TABLE .. ADD REPLICA");
            }
            return writer.answer("TableDescription", states.update(table, () -> store.updateTable(ofReplica)));
        }
        check(request, indexUpdates);
        CreateTable.checkSupported(request.get(ENCRYPTION));
        StreamView view = checkStream(request, indexUpdates);
        call.permission().require(name(), resources.table(table));
        return writer.answer("TableDescription", update(table, request, view, indexUpdates));
    }

    private static List<Parameters> vectorUpdates(Parameters request) {
        return request.get(VectorIndexMembers.UPDATES, List.of());
    }

    private static boolean changesSettings(Parameters request) {
        return request.has(THROUGHPUT)
                || request.has(BILLING_MODE)
                || request.has(TABLE_CLASS)
                || request.has(DELETION_PROTECTED)
                || request.has(STREAM)
                || request.has(ENCRYPTION)
                || request.has(TableMembers.ON_DEMAND)
                || request.has(TableMembers.WARM);
    }

    private static void check(Parameters request, List<Parameters> indexUpdates) {
        vectorUpdates(request).forEach(VectorIndexMembers::checkUpdate);
        if (!changesSettings(request)
                && indexUpdates.isEmpty()
                && vectorUpdates(request).isEmpty()) {
            throw ServiceException.validation(
                    "At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled, GlobalSecondaryIndexUpdates"
                            + " or SSESpecification or ReplicaUpdates is required");
        } else if ("PROVISIONED".equals(request.get(BILLING_MODE)) && !request.has(THROUGHPUT)) {
            throw ServiceException.validation(
                    Declaration.INVALID + "ProvisionedThroughput must be specified when BillingMode is PROVISIONED");
        }
        CapacityChange unused = DeclaredCapacity.of(request, Dimension.TABLE);
        Set<String> names = new HashSet<>();
        indexUpdates.forEach(update -> check(update, names));
    }

    /** Returns the view of the stream that the request switches on, or null. */
    private static @Nullable StreamView checkStream(Parameters request, List<Parameters> indexUpdates) {
        StreamView view = Declaration.streamView(
                request.get(STREAM),
                "If stream is being enabled then UpdateViewType is required",
                "If stream is being disabled, then UpdateViewType must not be specified");
        if (request.has(STREAM)
                && (request.has(THROUGHPUT) || indexUpdates.stream().anyMatch(update -> update.has(UPDATE_INDEX)))) {
            throw ServiceException.validation(
                    Declaration.INVALID + "You cannot modify stream status while updating table IOPS");
        } else if (request.has(STREAM)
                && !(indexUpdates.isEmpty() && vectorUpdates(request).isEmpty())) {
            throw ServiceException.validation(
                    Declaration.INVALID + "You cannot create or delete index while changing stream status");
        }
        return view;
    }

    private static void check(Parameters update, Set<String> names) {
        String index = action(update).require(INDEX_NAME);
        if (!names.add(index)) {
            throw ServiceException.validation(Declaration.INVALID
                    + "Only one global secondary index update per index is allowed simultaneously. Index: " + index);
        }
    }

    private static Parameters action(Parameters update) {
        for (var member : List.of(UPDATE_INDEX, CREATE_INDEX, DELETE_INDEX)) {
            Parameters action = update.get(member);
            if (action != null) {
                return action;
            }
        }
        throw ServiceException.validation(Declaration.INVALID
                + "One of GlobalSecondaryIndexUpdate.Update, GlobalSecondaryIndexUpdate.Create,"
                + " GlobalSecondaryIndexUpdate.Delete must not be null");
    }

    private TableDescription update(
            String table, Parameters request, @Nullable StreamView view, List<Parameters> indexUpdates) {
        List<Parameters> changes = indexUpdates.stream()
                .filter(update -> !update.has(UPDATE_INDEX))
                .toList();
        if (changes.size() + vectorUpdates(request).size() > 1) {
            throw new ServiceException(
                    ErrorType.LIMIT_EXCEEDED,
                    "Subscriber limit exceeded: Only 1 online index can be created or deleted simultaneously per table");
        }
        TableDescription now = states.describe(table);
        CapacityChange capacity = capacity(request, indexUpdates, now);
        TableSettings after = CapacityRules.changed(now.definition(), capacity, now.created(), now.created());
        TableUpdate shape = request.has(STREAM)
                ? new TableUpdate.SwitchStream(table, view)
                : changes.isEmpty()
                        ? vectorChange(table, request)
                        : indexChange(now, changes.get(0), request, after.throughput() == null);
        Supplier<TableDescription> settings = () -> configure(now, request, capacity);
        if (shape instanceof TableUpdate.AddIndex add) {
            return states.addIndex(add, add.index().name(), settings);
        } else if (shape instanceof TableUpdate.AddVectorIndex add) {
            return states.addIndex(add, add.index().name(), settings);
        } else if (shape != null
                && dropsUnfinished(shape, now)
                && !changesSettings(request)
                && capacity.equals(CapacityChange.NONE)) {
            // As at Amazon, this cancels the filling.
            return store.updateTable(shape);
        } else if (shape != null) {
            return states.update(table, () -> {
                TableDescription changed = store.updateTable(shape);
                return hasSettings(request) || !capacity.equals(CapacityChange.NONE) ? settings.get() : changed;
            });
        }
        // As at Amazon, a table stays ACTIVE while only its maximum or its warm throughput changes.
        boolean isInstant = !hasSettings(request)
                && capacity.provisioned() == null
                && capacity.units().isEmpty()
                && !capacity.equals(CapacityChange.NONE);
        return isInstant && now.status() == TableDescription.Status.ACTIVE
                ? settings.get()
                : states.update(table, settings);
    }

    private static @Nullable TableUpdate vectorChange(String table, Parameters request) {
        return vectorUpdates(request).isEmpty()
                ? null
                : new Declaration(request.get(ATTRIBUTE_DEFINITIONS, List.of()))
                        .vectorUpdate(table, vectorUpdates(request).get(0));
    }

    private static boolean dropsUnfinished(TableUpdate change, TableDescription now) {
        TableDescription.IndexDescription index = change instanceof TableUpdate.DropIndex drop
                ? now.indexes().get(drop.index())
                : change instanceof TableUpdate.DropVectorIndex drop
                        ? now.indexes().get(drop.index())
                        : null;
        return index != null && index.status() == TableDescription.Status.CREATING;
    }

    private static boolean hasSettings(Parameters request) {
        return request.has(DELETION_PROTECTED) || request.has(TABLE_CLASS);
    }

    private TableDescription configure(TableDescription now, Parameters request, CapacityChange capacity) {
        TableDescription changed = capacity.equals(CapacityChange.NONE)
                ? store.describeTable(now.name())
                : store.updateTable(new TableUpdate.ChangeCapacity(now.name(), capacity));
        TableSettings before = changed.definition().settings();
        TableSettings wanted = before.withDeletionProtected(request.get(DELETION_PROTECTED, before.deletionProtected()))
                .withInfrequentAccess(Declaration.infrequentAccess(request, before.infrequentAccess()));
        return wanted.equals(before) ? changed : store.updateTable(new TableUpdate.Configure(now.name(), wanted));
    }

    private static TableUpdate indexChange(
            TableDescription now, Parameters change, Parameters request, boolean isOnDemand) {
        Parameters created = change.get(CREATE_INDEX);
        String name = action(change).require(INDEX_NAME);
        if (created == null) {
            requireIndex(now, name);
            return new TableUpdate.DropIndex(now.name(), name);
        }
        Declaration.checkIndexBilling(name, created.get(THROUGHPUT), isOnDemand);
        Declaration declaration = new Declaration(request.get(ATTRIBUTE_DEFINITIONS, List.of()));
        IndexDefinition index = declaration.index(created, IndexDefinition.Scope.GLOBAL);
        declaration.checkUnchanged(now.definition(), index.key());
        TableDefinition ordered = Declaration.ordered(now.definition().withIndexes(List.of(index)), request);
        return new TableUpdate.AddIndex(now.name(), ordered.indexes().get(0), DeclaredCapacity.of(created, name));
    }

    private static void requireIndex(TableDescription now, String index) {
        if (now.definition().index(index).filter(IndexDefinition::isGlobal).isEmpty()) {
            throw ServiceException.notFound();
        }
    }

    /** What the request changes of the table, and of the indexes that it has. */
    private static CapacityChange capacity(Parameters request, List<Parameters> indexUpdates, TableDescription now) {
        CapacityChange change = DeclaredCapacity.of(request, Dimension.TABLE)
                .withBilling(DeclaredCapacity.isProvisioned(request.get(BILLING_MODE)));
        for (Parameters update : indexUpdates) {
            Parameters action = update.get(UPDATE_INDEX);
            if (action != null) {
                CapacityChange ofIndex = DeclaredCapacity.of(action, action.require(INDEX_NAME));
                requireIndex(now, action.require(INDEX_NAME));
                change = change.and(ofIndex);
            }
        }
        Throughput current = now.definition().settings().throughput();
        if (current != null
                && current.rates().equals(change.units().get(Dimension.TABLE))
                && !Boolean.FALSE.equals(change.provisioned())) {
            throw ServiceException.validation("The provisioned throughput for the table will not change. The requested"
                    + " value equals the current value. Current ReadCapacityUnits provisioned for the table: "
                    + current.readUnits() + ". Requested ReadCapacityUnits: " + current.readUnits()
                    + ". Current WriteCapacityUnits provisioned for the table: " + current.writeUnits()
                    + ". Requested WriteCapacityUnits: " + current.writeUnits()
                    + ". Refer to the Amazon DynamoDB Developer Guide for current limits and how to request higher"
                    + " limits.");
        }
        return change;
    }
}
