package io.partita.planner.writes.schema.draft;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.validation.TableValidation;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.schema.change.TableHolds;
import io.partita.planner.writes.schema.draft.DraftState.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates, changes and drops the tables of a draft. It takes a table from the other writers before it first changes it. One thread at a time changes it. */
final class DraftTables {

    final ItemStore base;
    final DraftForks forks;

    private final TableHolds holds;
    private final ReentrantLock lock = new ReentrantLock();

    /** The marks to which the draft may still return. Their forks must stay as they are. */
    private final List<DraftStore.Mark> marks = new ArrayList<>();

    private final AtomicLong version = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private volatile DraftState state = DraftState.EMPTY;
    private volatile Execution execution = Execution.of(SessionOptions.DEFAULT);

    private volatile boolean isImitation;

    DraftTables(ItemStore base, TableHolds holds) {
        this.base = base;
        this.holds = holds;
        this.forks = new DraftForks(base, holds);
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

    /** Counts what is written into forks, and refuses it beyond the limit of the session. */
    void spend(long more) {
        SessionOptions options = execution.options();
        long limit = Math.max(options.work().maxSpillBytes(), options.maxIntermediateBytes());
        if (bytes.addAndGet(more) > limit) {
            bytes.addAndGet(-more);
            throw new QueryException(
                    QueryErrorCode.SPILL_EXCEEDED,
                    "the uncommitted rows of the transaction need more than " + limit
                            + " bytes; raise maxSpillBytes, or commit after fewer rows");
        }
    }

    <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    DraftStore.Mark mark() {
        DraftStore.Mark mark = new DraftStore.Mark(state, forks.all());
        marks.add(mark);
        return mark;
    }

    boolean release(DraftStore.Mark mark) {
        return marks.remove(mark);
    }

    DraftState restore(DraftStore.Mark mark) {
        set(mark.state, true);
        forks.retain(mark.forks);
        return state;
    }

    private boolean isSaved(Fork fork) {
        return marks.stream()
                .anyMatch(mark -> mark.state.tables().values().stream().anyMatch(slot -> fork.equals(slot.fork())));
    }

    /** No description has a fence, because the store checks none of the draft's writes. */
    TableDescription describe(String name) {
        Slot slot = state.find(name);
        if (slot != null) {
            return slot.description(
                    slot.fork() == null ? slot.origin() : forks.ask(() -> base.describeTable(slot.stored())));
        }
        TableDescription table = committed(name);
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

    /** The copies for a change of a key are forks here, so the user needs no right on their names. */
    private TableDescription committed(String name) {
        try {
            return base.describeTable(name);
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.ACCESS_DENIED
                            && !GuardOwners.original(name).equals(name)
                    ? new StoreException(
                            ErrorCode.RESOURCE_NOT_FOUND,
                            "Requested resource not found: Table: " + name + " not found",
                            failure)
                    : failure;
        }
    }

    /** Returns a table that the draft may change. Guards have no hold, so their fork keeps other writers away. A temporary table has no other writers. */
    Slot take(String name) {
        Slot slot = state.find(name);
        if (slot != null) {
            return slot;
        } else if (SystemTable.isShared(name)) {
            throw refusal("a change of " + name);
        }
        TableDescription known = describe(name);
        TableDescription found = GuardOwners.isGuardTable(name) || TemporarySchema.in(name) != null
                ? known
                : holds.take(name, execution);
        Slot taken = put(Slot.found(found));
        return GuardOwners.isGuardTable(name) ? synced(taken) : taken;
    }

    /** Returns a table whose fork has its schema. Changes of the schema alone reach the engine only then. */
    private Slot synced(Slot slot) {
        Slot forked = slot.fork() == null ? replace(slot.with(forks.of(slot.originName(), execution))) : slot;
        TableSchema schema = slot.definition().schema();
        if (!schema.equals(Objects.requireNonNullElse(
                forked.fork().schema, forked.fork().description.definition().schema()))) {
            forks.alter(forked.fork(), schema, null);
        }
        return forked;
    }

    private Slot replace(Slot slot) {
        set(state.with(slot), false);
        return slot;
    }

    /** The engine takes the rights on guards from the schema of their table, and answers for some of them from its indexes. */
    private void syncOwners(String name) {
        if (GuardOwners.isGuardTable(name) && !isImitation) {
            state.tables().values().stream()
                    .filter(slot -> slot.fork() != null || slot.isRedefined())
                    .forEach(this::synced);
        }
    }

    /** Returns the name under which the engine has the rows of a table, or null if an outline has no rows. */
    @Nullable
    String forReading(String name) {
        return state.find(name) == null
                ? name
                : locked(() -> {
                            syncOwners(name);
                            return state.find(name);
                        })
                        .stored();
    }

    /** Returns a table whose rows and indexes may be changed, because no savepoint needs its fork. */
    Slot forWriting(String name) {
        Slot unused = take(name);
        syncOwners(name);
        Slot slot = state.find(name);
        // A stream gets the rows that are folded into its table, so a new table with one takes none itself.
        if (slot.fork() != null
                && (isSaved(slot.fork())
                        || (slot.origin() == null
                                && slot.fork().source == null
                                && slot.definition().settings().stream().isOn()))) {
            slot = replace(slot.with(forks.of(slot.fork(), this::isSaved, execution)));
        }
        slot = synced(slot);
        slot.fork().isChanged = true;
        return slot;
    }

    /** Returns what the commit does to the catalog, or null for nothing. */
    @Nullable
    Publication publication() {
        List<Slot> changed = state.tables().values().stream()
                .filter(Slot::isChanged)
                .map(this::synced)
                .toList();
        Set<String> dropped = new TreeSet<>(state.taken());
        state.tables().values().stream()
                .map(Slot::originName)
                .filter(Objects::nonNull)
                .forEach(dropped::remove);
        if (changed.isEmpty() && dropped.isEmpty()) {
            return null;
        }
        String draft = forks.begin();
        Map<String, Long> versions = holds.lastVersions();
        return new Publication(
                draft,
                Stream.concat(
                                changed.stream()
                                        .map(slot -> new Publication.Replacement(
                                                slot.originName(),
                                                slot.origin() == null
                                                        ? 0
                                                        : versions.getOrDefault(slot.originName(), 0L),
                                                slot.stored(),
                                                slot.name())),
                                dropped.stream()
                                        .map(name -> new Publication.Replacement(
                                                name, versions.getOrDefault(name, 0L), null, name)))
                        .toList());
    }

    private Slot put(Slot slot) {
        set(state.with(slot), true);
        return slot;
    }

    TableDescription create(TableDefinition definition) {
        if (SystemTable.isShared(definition.name())) {
            return base.createTable(definition);
        }
        TableValidation.check(definition);
        requireFree(definition.name());
        syncOwners(definition.name());
        Fork fork = forks.create(definition);
        return put(Slot.created(definition, fork.description.created(), fork)).description(fork.description);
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
        if (take(name).definition().settings().deletionProtected()) {
            throw StoreException.validation(
                    "Table " + name + " is protected against deletion; disable deletion protection first");
        }
        set(state.without(name), true);
    }

    TableDescription update(TableUpdate update) {
        Slot next = updated(take(update.table()), update);
        set(state.without(update.table()).with(next), true);
        return describe(next.name());
    }

    private Slot updated(Slot slot, TableUpdate update) {
        if (update instanceof TableUpdate.Alter alter && alter.otherTags() == null) {
            return altered(slot, alter);
        } else if (update instanceof TableUpdate.Truncate) {
            return reshaped(slot, TableUpdate.Truncate::new);
        } else if (update instanceof TableUpdate.SwitchTimeToLive expiry && slot.origin() == null) {
            return reshaped(
                    slot, fork -> new TableUpdate.SwitchTimeToLive(fork, expiry.attribute(), expiry.isEnabled()));
        } else if (update instanceof TableUpdate.AddIndex add && add.capacity().equals(CapacityChange.NONE)) {
            return reshaped(slot, fork -> new TableUpdate.AddIndex(fork, add.index()));
        } else if (update instanceof TableUpdate.AddVectorIndex add) {
            return reshaped(slot, fork -> new TableUpdate.AddVectorIndex(fork, add.index()));
        } else if (update instanceof TableUpdate.DropVectorIndex drop) {
            return reshaped(slot, fork -> new TableUpdate.DropVectorIndex(fork, drop.index()));
        } else if (update instanceof TableUpdate.DropIndex drop) {
            return reshaped(slot, fork -> new TableUpdate.DropIndex(fork, drop.index()));
        }
        throw refusal("a change of the capacity, the stream or the ttl of \"" + slot.name() + '"');
    }

    private Slot reshaped(Slot before, Function<String, TableUpdate> update) {
        Fork fork = forWriting(before.name()).fork();
        fork.description = forks.ask(() -> base.updateTable(update.apply(fork.name)));
        // A change renews its lease while an index is filled, which gives the table another schema.
        Slot slot = state.find(before.name());
        return slot.with(slot.definition()
                .withIndexes(fork.description.definition().indexes())
                .withVectorIndexes(fork.description.definition().vectorIndexes()));
    }

    private Slot altered(Slot before, TableUpdate.Alter alter) {
        if (alter.version() != before.schemaVersion()) {
            throw StoreException.schemaChanged(before.name());
        } else if (!alter.name().equals(before.name())) {
            requireFree(alter.name());
            if (before.origin() != null
                    && (!before.definition().settings().policies().isEmpty()
                            || !base.attachments(before.originName()).isEmpty())) {
                throw refusal("the renaming of a table with a resource policy");
            }
        }
        TableValidation.check(alter.schema());
        Conversion conversion = alter.conversion();
        TableDefinition next = (conversion == null ? before.definition() : conversion.apply(before.definition()))
                .withName(alter.name())
                .withSchema(alter.schema());
        Slot slot = conversion == null ? before : forWriting(before.name());
        if (conversion != null) {
            forks.alter(slot.fork(), alter.schema(), conversion);
        }
        TableValidation.check(next);
        return slot.with(next);
    }

    static QueryException refusal(String change) {
        return new QueryException(
                QueryErrorCode.NOT_SUPPORTED,
                "a rollback could not undo " + change + "; run the statement outside of a transaction");
    }
}
