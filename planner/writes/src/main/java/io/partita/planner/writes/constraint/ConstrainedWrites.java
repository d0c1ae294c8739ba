package io.partita.planner.writes.constraint;

import com.google.common.collect.Lists;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.UndoingStore;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.statement.WriteExecutor;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.Savepoint;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.atomic.AtomicStatement;
import io.partita.planner.writes.transaction.atomic.StatementRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes a write that constraints or hidden attributes have to follow. It gives the write a store on which each request
 * joins a transaction: the statement's, or one for a few rows at a time. For one execution.
 */
public final class ConstrainedWrites implements StatementRules {
    /** A row with a few constraints takes about so many items of a transaction. */
    private static final int ITEMS_OF_A_ROW = 8;

    private final WritePlan plan;
    private final AtomicStatement atomic;
    private final SqlCatalog catalog;
    private final Function<SqlTable, RowDefaults> defaults;
    private final ReadContext context;
    private final Execution execution;
    private final Relatives relatives;

    /** Says what the last attempt at a part has left to do; null if that has failed. */
    private @Nullable ForeignKeys lastPart;

    private @Nullable LateActions late;

    /** @param defaults binds those of a table, for ON DELETE SET DEFAULT */
    public ConstrainedWrites(
            WritePlan plan,
            AtomicStatement atomic,
            SqlCatalog catalog,
            Function<SqlTable, RowDefaults> defaults,
            ReadContext context) {
        this.plan = plan;
        this.atomic = atomic;
        this.catalog = catalog;
        this.defaults = defaults;
        this.context = context;
        this.execution = context.execution();
        this.relatives = new Relatives(plan.table(), catalog, execution.options());
    }

    /** An updated row with the keys of its entity, its generated columns and its hidden attributes. */
    public static Item completed(
            SqlTable table, @Nullable Item before, Item changed, Update update, Arguments arguments) {
        Item keyed = changed;
        if (table.entity() != null) {
            keyed = table.entity().update(changed, Watched.assigned(update), arguments);
            if (before != null && table.hasSeveralKeys()) {
                keyed = TimeSpellings.underKeyOf(before, keyed, table, arguments);
            }
            WriteKeys.requireIndexTypes(table, keyed);
            table.entity().warnIfHidden(keyed, arguments);
        }
        WriteKeys.require(table, keyed);
        return table.rowRules().complete(table.rowRules().withoutGenerated(keyed, before));
    }

    /** Whether the outcome of a write may depend on which of its rows are checked together. */
    public static boolean relatesRows(WritePlan plan) {
        return areNeeded(plan) && Watched.relatesRows(plan);
    }

    /** Whether a foreign key may make a write change other rows. */
    public static boolean mayCascade(WritePlan plan) {
        return areNeeded(plan) && ReferenceChecks.hasChildren(plan.table()) && !plan.failsOnDuplicates();
    }

    /** Whether a write needs this. One that does not pays nothing for the constraints of its table. */
    public static boolean areNeeded(WritePlan plan) {
        return Watched.concerns(plan);
    }

    /** Executes the statement in an open transaction, which takes it back if it fails. The caller decides when the constraints are checked. */
    public <T> T inTransaction(
            Transaction transaction, ItemStore store, Function<ItemStore, T> statement, Consumer<Step> ending) {
        Step step = begin(transaction);
        T result = statement.apply(new Routing(store, true, step::writeEach));
        ending.accept(step);
        return result;
    }

    /** Executes the statement with autocommit. It is atomic unless the session says no. */
    public <T> T alone(ItemStore store, Function<ItemStore, T> statement) {
        if (WriteExecutor.writesOneItem(plan)) {
            T result =
                    plan.failsOnDuplicates() ? insertOne(store, statement) : atomic.executeWhole(plan, this, statement);
            finishPart();
            return result;
        } else if (atomic.isUndoneInDraft(plan.table().name())
                && mayCascade(plan)
                && plan.conflictTarget().uniques().isEmpty()) {
            // With a conflict target, each row has to see the actions of the rows before it.
            return withLateActions(store, statement);
        }
        return execution.options().transactions().areStatementsAtomic()
                ? atomic.execute(plan, this, statement)
                : statement.apply(forEachRow(null, store));
    }

    private <T> T withLateActions(ItemStore store, Function<ItemStore, T> statement) {
        RowSets sets = sets(store);
        try (LateActions actions =
                new LateActions(plan.table(), relatives, work -> guarded(() -> follow(sets, work)), context)) {
            late = actions;
            T result = statement.apply(forEachRow(null, store));
            late = null;
            return guarded(() -> {
                actions.finish(cascades());
                return result;
            });
        } finally {
            late = null;
        }
    }

    private List<ForeignKeys.Cascade> follow(RowSets sets, Consumer<ForeignKeys> work) {
        Function<Enforcement, List<ForeignKeys.Cascade>> following = enforcement -> {
            work.accept(enforcement.foreignKeys());
            enforcement.finish();
            return enforcement.foreignKeys().unfinished();
        };
        return Objects.requireNonNullElseGet(
                sets.tryInMemory(following),
                () -> atomic.executeInTransaction((part, store) -> following.apply(enforcement(part))));
    }

    /** Only a transaction can undo a failure of RETURNING. It reads the row's key first, which other inserts save. */
    private <T> T insertOne(ItemStore store, Function<ItemStore, T> statement) {
        return plan.computesReturned()
                        && (execution.isInDraft()
                                || execution.options().transactions().areStatementsAtomic())
                ? atomic.executeWhole(plan, this, statement)
                : statement.apply(forEachRow(null, store));
    }

    @Override
    public boolean mayCascade() {
        return mayCascade(plan);
    }

    /** A user who may write a row can insert it into a table without constraints. */
    @Override
    public boolean waive(StoreException refusal) {
        String obstacle = Watched.keepsRules(plan) ? null : TimeSpellings.obstacle(refusal);
        if (obstacle != null) {
            execution.warn(ConstraintErrors.uncheckedTimes(plan.table(), obstacle));
        }
        return obstacle != null;
    }

    @Override
    public Step begin(Transaction transaction) {
        Enforcement enforcement = ofPart(transaction.current());
        return new Step() {
            @Override
            public List<WriteOutcome> writeEach(List<WriteRequest> requests) {
                return transaction.locking().waiting(() -> guarded(() -> enforcement.writeEach(requests)));
            }

            @Override
            public void finish() {
                transaction
                        .locking()
                        .waiting(() -> guarded(() -> {
                            enforcement.finish();
                            return enforcement;
                        }));
            }
        };
    }

    private Enforcement enforcement(Transaction transaction) {
        return new Enforcement(plan, transaction.current(), relatives, defaults, context, writeId());
    }

    private Enforcement ofPart(CurrentItems items) {
        Enforcement enforcement = new Enforcement(plan, items, relatives, defaults, context, writeId());
        lastPart = enforcement.foreignKeys();
        if (late != null) {
            lastPart.postpone();
        }
        return enforcement;
    }

    private void finishPart() {
        ForeignKeys part = lastPart;
        lastPart = null;
        if (part != null && late != null) {
            late.add(part.postponed());
        } else if (part != null && !part.unfinished().isEmpty()) {
            guarded(() -> {
                cascades().finish(part.unfinished());
                return part;
            });
        }
    }

    private LongCascades cascades() {
        return new LongCascades(atomic, this::enforcement, context);
    }

    private RowSets sets(ItemStore store) {
        return guarded(() -> new RowSets(plan, relatives, atomic, this::ofPart, context.on(store)));
    }

    private long writeId() {
        return catalog.randomUuid().getLeastSignificantBits();
    }

    /** A guard table that is gone, as after a restore, is rebuilt. The statement is then planned again. */
    private <T> T guarded(Supplier<T> work) {
        try {
            return work.get();
        } catch (StoreException failure) {
            throw orLostGuards(QueryException.of(failure));
        } catch (QueryException failure) {
            throw orLostGuards(failure);
        }
    }

    private QueryException orLostGuards(QueryException failure) {
        boolean areLost = switch (failure.code()) {
            case UNKNOWN_TABLE ->
                relatives.guarded().filter(catalog::disownIfGuardsAreLost).count() > 0;
            case FOREIGN_KEY_VIOLATION -> relatives.guardedParents().anyMatch(this::forgetIfRebuilt);
            default -> false;
        };
        return areLost
                ? QueryException.of(StoreException.schemaChanged(plan.table().name()))
                : failure;
    }

    /** A parent seems to be missing if another client has rebuilt its guards under a new id. */
    private boolean forgetIfRebuilt(SqlTable parent) {
        boolean isRebuilt = !catalog.fresh(parent)
                .rules()
                .constraints()
                .equals(parent.rules().constraints());
        if (isRebuilt) {
            catalog.invalidate(parent.name());
        }
        return isRebuilt;
    }

    /**
     * A store on which each write has its own outcome, as the entries of a batch have.
     *
     * @param transaction that the writes join, or null for autocommit
     */
    public ItemStore forEachRow(@Nullable Transaction transaction, ItemStore store) {
        int most = groupSize(store);
        boolean onlyReads = transaction == null && !TimeSpellings.checksAtCommit(context) && !Watched.keepsRules(plan);
        if (transaction == null
                && atomic.isUndoneInDraft(plan.table().name())
                && (plan.table().rules().guards() == null
                        || atomic.isUndoneInDraft(Guards.of(plan.table()).table()))) {
            RowSets sets = sets(store);
            return new Routing(store, false, requests -> inSets(sets, requests));
        }
        return new Routing(store, transaction != null, requests -> {
            if (onlyReads && TimeSpellings.areUnrivalled(plan.table(), requests, store, context)) {
                return store.writeEach(requests);
            }
            List<WriteOutcome> outcomes = new ArrayList<>(requests.size());
            for (int begin = 0; begin < requests.size(); begin += most) {
                outcomes.addAll(attempt(transaction, requests.subList(begin, Math.min(requests.size(), begin + most))));
            }
            return outcomes;
        });
    }

    private List<WriteOutcome> inSets(RowSets sets, List<WriteRequest> requests) {
        List<WriteOutcome> outcomes = new ArrayList<>(requests.size());
        while (outcomes.size() < requests.size()) {
            List<WriteRequest> rows =
                    requests.subList(outcomes.size(), Math.min(requests.size(), outcomes.size() + sets.size()));
            List<WriteOutcome> done = guarded(() -> sets.write(rows));
            if (done == null) {
                lastPart = null;
                done = attempt(null, rows);
            }
            finishPart();
            outcomes.addAll(done);
        }
        return outcomes;
    }

    /** Returns what the writes would answer, and commits nothing. Each is checked against the stored rows, and the few writes before it. */
    public List<WriteOutcome> rehearse(List<WriteRequest> requests) {
        List<WriteOutcome> outcomes = new ArrayList<>(requests.size());
        for (List<WriteRequest> group : Lists.partition(requests, groupSize(context.store()))) {
            outcomes.addAll(atomic.withoutCommit(own -> attempt(own, group)));
        }
        return outcomes;
    }

    /** The enforced foreign keys that refer to the table. */
    public List<TableConstraint.ForeignKey> referringKeys() {
        return relatives.to(plan.table()).stream().map(Reference::key).toList();
    }

    private int groupSize(ItemStore store) {
        return Watched.movesRows(plan) || !store.capabilities().transactions()
                ? 1
                : execution.options().transactions().limit(store.capabilities()).items() / ITEMS_OF_A_ROW;
    }

    /** Most groups succeed as a whole. One that fails for its rows is halved until the row is found. */
    private List<WriteOutcome> attempt(@Nullable Transaction transaction, List<WriteRequest> group) {
        List<WriteOutcome> done;
        try {
            done = transaction == null ? commit(group) : undoing(transaction, group);
        } catch (QueryException failure) {
            lastPart = null;
            boolean isOfRows = AtomicStatement.isTooLarge(failure)
                    || failure.code().sqlState().startsWith("2")
                    || failure.code() == QueryErrorCode.TYPE_MISMATCH;
            if (group.size() == 1 || !isOfRows) {
                return Collections.nCopies(
                        group.size(),
                        new WriteOutcome.Failed(new StoreException(
                                ErrorCode.VALIDATION, String.valueOf(failure.getMessage()), failure)));
            }
            List<WriteOutcome> outcomes = new ArrayList<>(attempt(transaction, group.subList(0, group.size() / 2)));
            outcomes.addAll(attempt(transaction, group.subList(group.size() / 2, group.size())));
            return outcomes;
        }
        // The group is written, so a failure from here on must not try it again.
        finishPart();
        return done;
    }

    private List<WriteOutcome> commit(List<WriteRequest> group) {
        NewRows rows = plan.failsOnDuplicates() ? new NewRows(plan.table(), relatives, context, writeId()) : null;
        List<WriteRequest> expected = rows == null ? null : guarded(() -> rows.writes(group));
        return expected != null && atomic.tryCommit(expected, rows::locks)
                ? Collections.nCopies(group.size(), new WriteOutcome.Done(new WriteResponse(null, Consumed.NOTHING)))
                : atomic.executeWhole(plan, this, store -> store.writeEach(group));
    }

    private List<WriteOutcome> undoing(Transaction transaction, List<WriteRequest> group) {
        Savepoint before = transaction.save();
        try {
            Step step = begin(transaction);
            List<WriteOutcome> outcomes = step.writeEach(group);
            step.finish();
            return outcomes;
        } catch (QueryException failure) {
            transaction.restore(before);
            throw failure;
        }
    }

    /** Reads from a store, and hands its writes to a function. */
    private static final class Routing extends ForwardingStore implements UndoingStore {
        private final boolean undoesFailures;
        private final Function<List<WriteRequest>, List<WriteOutcome>> writer;

        Routing(ItemStore store, boolean undoesFailures, Function<List<WriteRequest>, List<WriteOutcome>> writer) {
            super(store);
            this.undoesFailures = undoesFailures;
            this.writer = writer;
        }

        @Override
        public WriteResponse write(WriteRequest request) {
            return writer.apply(List.of(request)).get(0).response();
        }

        @Override
        public List<WriteOutcome> writeEach(List<WriteRequest> requests) {
            return writer.apply(requests);
        }

        @Override
        public boolean undoesFailures() {
            return undoesFailures;
        }
    }
}
