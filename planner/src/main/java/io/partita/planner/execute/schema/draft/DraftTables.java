package io.partita.planner.execute.schema.draft;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TimeToLive;
import io.partita.engine.api.validation.TableValidation;
import io.partita.planner.execute.schema.change.DraftedTable;
import io.partita.planner.execute.schema.change.TableHolds;
import io.partita.planner.execute.schema.draft.DraftState.Slot;
import io.partita.planner.model.constraint.TableRules;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.SessionOptions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Creates, changes and drops the tables of a draft. It takes a table from the other writers before it first changes it. One thread at a time changes it. */
final class DraftTables {

    final ItemStore base;
    final Scratch scratch = new Scratch();

    private final TableHolds holds;
    private final InstantSource clock;

    private final AtomicLong version = new AtomicLong();
    private volatile DraftState state = DraftState.EMPTY;
    private volatile Execution execution = Execution.of(SessionOptions.DEFAULT);
    private long lastCreated;
    private volatile boolean isImitation;

    DraftTables(ItemStore base, TableHolds holds, InstantSource clock) {
        this.base = base;
        this.holds = holds;
        this.clock = clock;
    }

    DraftState state() {
        return state;
    }

    /** Replaces the state, and outdates the plans unless only sequences have changed. */
    void set(DraftState next, boolean concernsPlans) {
        state = next;
        version.addAndGet(concernsPlans ? 1 : 0);
    }

    /** From now on statements are only bound. They wait for no lease, because it may be that of the imitated draft. */
    void imitate(DraftState outline) {
        isImitation = true;
        set(outline, true);
    }

    long version() {
        return version.get();
    }

    void serve(Execution statement) {
        execution = statement;
    }

    void spend(long bytes) {
        SessionOptions options = execution.options();
        scratch.spend(bytes, Math.max(options.work().maxSpillBytes(), options.maxIntermediateBytes()));
    }

    /** Whether a table is one of the driver's own, which no draft can hold. */
    static boolean isShared(String table) {
        return SystemTable.isShared(table);
    }

    /** No description has a fence, because the store checks none of the draft's writes. */
    TableDescription describe(String name) {
        Slot slot = state.find(name);
        if (slot != null) {
            return slot.description();
        }
        TableDescription table = base.describeTable(name);
        if (table.definition().schema().isInCommit()) {
            holds.awaitCommit(name, execution);
            return describe(name);
        }
        TableDescription.SchemaStatus status = table.schemaStatus();
        TableSchema schema = table.definition().schema();
        return new TableDescription(
                isImitation && schema.isChanging()
                        ? table.definition()
                                .withSchema(
                                        TableRules.of(schema).withChange(null).in(schema))
                        : table.definition(),
                table.status(),
                table.version(),
                table.created(),
                table.size(),
                table.indexes(),
                new TableDescription.SchemaStatus(status.version(), status.guardsWrites(), status.fault()));
    }

    /** Returns a table that the draft may change. Guards need no hold of their own. */
    Slot take(String name) {
        Slot slot = state.find(name);
        if (slot != null) {
            return slot;
        } else if (isShared(name)) {
            throw refusal("a change of " + name);
        }
        TableDescription known = describe(name);
        TableDescription found = GuardOwners.isGuardTable(name) ? known : holds.take(name, execution);
        DraftedTable table = DraftedTable.of(name, found.definition());
        return put(new Slot(
                table, found.created(), found.schemaStatus().version(), found.size(), TimeToLive.NONE, rowsOf(table)));
    }

    private DraftRows rowsOf(DraftedTable table) {
        return new DraftRows(base, scratch, this::spend, table);
    }

    private Slot put(Slot slot) {
        set(state.with(slot), true);
        return slot;
    }

    TableDescription create(TableDefinition definition) {
        if (isShared(definition.name())) {
            return base.createTable(definition);
        }
        TableValidation.check(definition);
        requireFree(definition.name());
        lastCreated = Math.max(lastCreated + 1, clock.millis());
        return put(empty(definition, Instant.ofEpochMilli(lastCreated))).description();
    }

    Slot empty(TableDefinition definition, Instant created) {
        DraftedTable table = DraftedTable.of(null, definition);
        return new Slot(
                table,
                created,
                Slot.versionOf(definition, created),
                TableDescription.Size.ZERO,
                TimeToLive.NONE,
                rowsOf(table));
    }

    /** The name of a guard table is random. */
    private void requireFree(String name) {
        holds.requireOwner(name);
        if (state.tables().containsKey(name) || (!GuardOwners.isGuardTable(name) && exists(name))) {
            throw new StoreException(ErrorCode.RESOURCE_IN_USE, "Table already exists: " + name);
        }
    }

    private boolean exists(String name) {
        try {
            describe(name);
            return true;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
            return false;
        }
    }

    void drop(String name) {
        if (take(name).table().definition().settings().deletionProtected()) {
            throw StoreException.validation(
                    "Table " + name + " is protected against deletion; disable deletion protection first");
        }
        set(state.without(name), true);
    }

    TableDescription update(TableUpdate update) {
        Slot next = updated(take(update.table()), update);
        set(state.without(update.table()).with(next), true);
        return next.description();
    }

    private Slot updated(Slot slot, TableUpdate update) {
        DraftedTable table = slot.table();
        List<IndexDefinition> indexes = new ArrayList<>(table.definition().indexes());
        if (update instanceof TableUpdate.Alter alter && alter.otherTags() == null) {
            return altered(slot, alter);
        } else if (update instanceof TableUpdate.Truncate) {
            return slot.with(table.emptied(), rowsOf(table.emptied()));
        } else if (update instanceof TableUpdate.SwitchTimeToLive expiry && table.origin() == null) {
            return new Slot(
                    table,
                    slot.created(),
                    slot.schemaVersion(),
                    slot.size(),
                    new TimeToLive(expiry.isEnabled() ? expiry.attribute() : null, slot.created()),
                    slot.rows());
        } else if (update instanceof TableUpdate.AddIndex add && add.capacity().equals(CapacityChange.NONE)) {
            indexes.add(add.index());
        } else if (update instanceof TableUpdate.DropIndex drop) {
            indexes.removeIf(index -> index.name().equals(drop.index()));
        } else {
            throw refusal("a change of the capacity, the stream or the ttl of \"" + table.name() + '"');
        }
        return slot.with(table.with(table.definition().withIndexes(indexes)), slot.rows());
    }

    private Slot altered(Slot slot, TableUpdate.Alter alter) {
        DraftedTable table = slot.table();
        if (alter.version() != slot.schemaVersion()) {
            throw StoreException.schemaChanged(table.name());
        } else if (!alter.name().equals(table.name())) {
            requireFree(alter.name());
            Stream.of(SystemTable.NEXT, SystemTable.FORMER)
                    .forEach(prefix -> holds.requireOwner(prefix + alter.name()));
            if (table.origin() != null
                    && (!table.definition().settings().policies().isEmpty()
                            || !base.attachments(table.origin()).isEmpty())) {
                throw refusal("the renaming of a table with a resource policy");
            }
        }
        TableValidation.check(alter.schema());
        Conversion conversion = alter.conversion();
        DraftedTable next = conversion == null ? table : table.converted(conversion);
        if (conversion != null
                && !(conversion.keepsPlacesIn(table.definition())
                        && !conversion.renamesKeyOf(table.definition())
                        && next.conversion().isShort()
                        && (table.origin() == null || holds.canConvert(table.origin())))) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, "The rows of " + table.name() + " have to be rewritten");
        }
        next = next.with(next.definition().withName(alter.name()).withSchema(alter.schema()));
        return slot.with(
                next,
                conversion == null || conversion.equals(Conversion.NONE)
                        ? slot.rows()
                        : slot.rows().converted(next, conversion));
    }

    static QueryException refusal(String change) {
        return new QueryException(
                QueryErrorCode.NOT_SUPPORTED,
                "a rollback could not undo " + change + "; run the statement outside of a transaction");
    }
}
