package io.partita.planner.writes.bulk;

import com.google.common.collect.Lists;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteRequest;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.older.ViewMarks;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.RowLog;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.ValueJson;
import io.partita.planner.writes.bulk.JobState.Part;
import io.partita.planner.writes.bulk.JobState.Phase;
import io.partita.planner.writes.send.BulkWrites;
import io.partita.planner.writes.send.WriteKeys;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * One run of a job or of its undo. A job first stores all its changes, and then writes them batch by batch. The state moves on after each batch,
 * so a stop leaves one batch in doubt, whose items the next run compares with their old and new values. For one thread.
 */
public final class JobWriter {

    private static final int SHOWN_CHARACTERS = 2_000;

    /** Each run prepares in positions of its own, because an earlier one may still be alive. */
    private static final long POSITIONS_OF_RUN = 1L << 32;

    private final BulkTarget target;
    private final Execution execution;
    private final JobTable stored;
    private final RowLog log;
    private JobState state;

    /** The places in the next batch that may have been written. */
    private BitSet inDoubt = new BitSet();

    public JobWriter(String job, BulkTarget target) {
        this.target = target;
        this.execution = target.context().execution();
        this.stored = new JobTable(job, target.context().store());
        this.log = new RowLog(stored.store(), stored.name(), this::send);
    }

    /** Starts or continues the job of a statement, and returns how many items this run has finished. */
    public long run(Plan.BulkWriting plan) {
        requireReversible(plan.writing().write());
        String signature = signature(plan, plan.writing().write().table().isSqlTable() ? ViewMarks.THIRD : "");
        state = stored.state().orElseGet(stored::create);
        boolean isResumed = state.phase() != Phase.PREPARING;
        if (isResumed && !List.of(signature, signature(plan, "")).contains(state.text(Part.SIGNATURE))) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_OBJECT,
                    "the job " + stored.job()
                            + " belongs to another statement or other parameters; repeat the one that SHOW JOBS shows, or choose another name");
        } else if (isUndo()) {
            throw wrongState("was undone; drop it, or choose another name");
        } else if (state.phase() == Phase.DONE) {
            return nothingLeft();
        }
        if (isResumed) {
            inDoubt = state.placesInDoubt();
            takeOver(plan.rate(), state);
        } else {
            JobState next = described(plan).with(Part.SIGNATURE, signature);
            startAfreshIfForeign(next);
            warnOfEncryption(plan.writing().write().table());
            takeOver(plan.rate(), next);
            prepareWithinBudget(plan.writing().write());
        }
        return writeAll(isResumed);
    }

    /** @param mark is that of edition 3 on a SQL table, as in release 0.6.0. A job that was begun in an older edition has none */
    private String signature(Plan.BulkWriting plan, String mark) {
        return JobShape.digest(plan.statement()
                + mark
                + target.context().arguments().values().stream()
                        .map(value -> value == null ? "" : value.type() + ValueJson.of(value))
                        .toList());
    }

    private void prepareWithinBudget(WritePlan write) {
        try {
            prepare(write);
        } catch (QueryException failure) {
            throw failure.code() == QueryErrorCode.BUDGET_EXCEEDED
                            || failure.code() == QueryErrorCode.WRITE_BUDGET_EXCEEDED
                    ? QueryException.of(
                            failure.code(),
                            failure.getMessage()
                                    + ". The job has changed nothing, and needs a budget in which it can list all its changes",
                            failure)
                    : failure;
        }
    }

    private void warnOfEncryption(SqlTable table) {
        if (!target.catalog().isOnPartita()
                && target.catalog().attachments(table.name()).stream().anyMatch(each -> each.contains("KMS"))) {
            execution.warn(
                    new Execution.Warning(
                            Execution.Warning.JOB,
                            "\"" + table.name() + "\" has an encryption key of KMS, and " + stored.name()
                                    + " keeps its values under Amazon's own key; drop the job when you no longer need its undo"));
        }
    }

    /** A server opens a job to the users of its table and to its creator, so a name that is used again must not mix their values. */
    private void startAfreshIfForeign(JobState next) {
        boolean isOfOtherTable =
                state.number(Part.RUN) > 0 && !state.text(Part.TABLE).equals(next.text(Part.TABLE));
        if (target.catalog().isOnEngine() && (isOfOtherTable || stored.isOfOtherUser())) {
            stored.drop(true);
            state = stored.create();
        }
    }

    /** Starts or continues the undo, and returns how many items this run has restored. */
    public long undo(double rate) {
        state = stored.state().orElseThrow(stored::unknown);
        if (state.phase() == Phase.PREPARING) {
            throw wrongState("has changed nothing; drop it");
        } else if (state.phase() == Phase.UNDONE) {
            return retryConflicts(rate);
        }
        boolean isResumed = state.phase() == Phase.UNDOING;
        long reached = state.number(Part.NEXT);
        JobState next = isResumed
                ? state
                : state.in(Phase.UNDOING)
                        .with(Part.UNFINISHED, reached)
                        .with(Part.UNFINISHED_PLACES, state.placesInDoubt())
                        .with(Part.END, Math.min(reached + 1, state.number(Part.END)))
                        .with(Part.NEXT, state.number(Part.FIRST));
        requireNoCascade(currentTable(), action -> {
            for (long position = next.number(Part.NEXT); position < next.number(Part.END); ) {
                StoredChanges batch = read(position, next);
                batch.changes().values().forEach(action);
                position = batch.end();
            }
        });
        inDoubt = isResumed ? JobState.allPlaces() : new BitSet();
        takeOver(rate, next);
        return writeAll(isResumed);
    }

    /** The phase stays, because a client that continues an undo would write the other items a second time. */
    private long retryConflicts(double rate) {
        List<Long> positions = state.number(Part.CONFLICTS) == 0
                ? List.of()
                : positions()
                        .filter(position ->
                                stored.conflicts(position, true).findAny().isPresent())
                        .boxed()
                        .toList();
        if (positions.isEmpty()) {
            recountConflicts();
            return nothingLeft();
        }
        SqlTable table = currentTable();
        requireNoCascade(
                table,
                action -> positions.forEach(
                        position -> leftByUndo(position).values().forEach(action)));
        takeOver(rate, state);
        long before = state.number(Part.UNDONE);
        try {
            for (long position : positions) {
                Map<Integer, ItemChange> changes = leftByUndo(position);
                inDoubt = JobState.allPlaces();
                ChangeBatch batch = write(table, position, changes, true);
                save(state.plus(Part.UNDONE, changes.size() - batch.conflicts().size() - batch.foundDone()));
            }
            recountConflicts();
        } catch (QueryException | StoreException failure) {
            throw stopped(
                    QueryException.ofEither(failure), "may have conflicts left; the same statement tries them again");
        } finally {
            target.catalog().wrote(table.name(), state.number(Part.UNDONE) - before);
        }
        warnOfConflicts();
        return state.number(Part.UNDONE) - before;
    }

    private LongStream positions() {
        return LongStream.range(state.number(Part.FIRST), state.number(Part.END));
    }

    /** The count follows the lists, so that a stop between the two writes does not falsify it for good. */
    private void recountConflicts() {
        long count = state.number(Part.CONFLICTS) == 0
                ? 0
                : positions()
                        .map(position -> stored.conflicts(position, false).count()
                                + stored.conflicts(position, true).count())
                        .sum();
        if (count != state.number(Part.CONFLICTS)) {
            save(state.with(Part.CONFLICTS, count));
        }
    }

    private Map<Integer, ItemChange> leftByUndo(long position) {
        Map<Integer, ItemChange> changes = read(position, state).changes();
        changes.keySet()
                .retainAll(stored.conflicts(position, true)
                        .map(JobTable.Conflict::place)
                        .collect(Collectors.toSet()));
        return changes;
    }

    /** A foreign key may be younger than the job. The changes of the undo are read only if one could cascade. */
    private void requireNoCascade(SqlTable table, Consumer<Consumer<ItemChange>> changes) {
        List<TableConstraint.ForeignKey> keys = ChangeBatch.referringKeys(table, target);
        if (keys.stream().noneMatch(key -> cascades(key, true, key.referenced()))) {
            return;
        }
        changes.accept(change -> {
            for (TableConstraint.ForeignKey key : keys) {
                if (cascades(
                        key,
                        change.after() == null,
                        change.kind() == ItemChange.Kind.UPDATE ? change.changed() : List.of())) {
                    throw new QueryException(
                            QueryErrorCode.NOT_SUPPORTED,
                            "the undo of the job " + stored.job()
                                    + " could change other rows through the foreign key \"" + key.name()
                                    + "\"; replace that constraint by one with NO ACTION first");
                }
            }
        });
    }

    /** A job keeps the values of one table only. */
    private void requireReversible(WritePlan write) {
        boolean onlyUpdates = !write.assigned().isEmpty() && !write.inserts() && !(write instanceof WritePlan.Steps);
        for (TableConstraint.ForeignKey key : target.rules().apply(write).referringKeys()) {
            if (cascades(key, !onlyUpdates, write.assigned())) {
                throw new QueryException(
                        QueryErrorCode.NOT_SUPPORTED,
                        "a job could not take back what the foreign key \"" + key.name()
                                + "\" does to other rows; use RATE without JOB");
            }
        }
    }

    private static boolean cascades(TableConstraint.ForeignKey key, boolean deletes, Collection<String> assigned) {
        return (deletes && changesChildren(key.onDelete()))
                || (changesChildren(key.onUpdate()) && !Collections.disjoint(key.referenced(), assigned));
    }

    private static boolean changesChildren(ConstraintClause.Action action) {
        return action != ConstraintClause.Action.NO_ACTION && action != ConstraintClause.Action.RESTRICT;
    }

    private JobState described(Plan.BulkWriting plan) {
        SqlTable table = plan.writing().write().table();
        String text = plan.statement();
        return new JobShape(table)
                .recordIn(state)
                .with(Part.TABLE, table.name())
                .with(Part.STARTED, target.context().arguments().now().toString())
                .with(
                        Part.STATEMENT,
                        text.length() > SHOWN_CHARACTERS
                                ? text.substring(0, text.offsetByCodePoints(SHOWN_CHARACTERS, -1)) + "…"
                                : text);
    }

    /** Makes this the run that may write the state. Without a rate, it keeps that of the last run. */
    private void takeOver(double rate, JobState next) {
        JobState former = state;
        state = (rate > 0 ? next.with(Part.RATE, (long) Math.ceil(rate)) : next).plus(Part.RUN, 1);
        target.pace(rate > 0 ? rate : (double) state.number(Part.RATE));
        send(stored.replace(former, state));
    }

    private void prepare(WritePlan write) {
        long first = state.number(Part.RUN) * POSITIONS_OF_RUN;
        state = state.with(Part.FIRST, first).with(Part.NEXT, first).with(Part.END, first);
        try {
            target.write(write, new ChangeRecorder(write, target, changes -> store(changes, write.table())).store());
        } catch (QueryException failure) {
            throw stopped(
                    failure, "has changed nothing" + (failure.isOfRow() ? "; DRY_RUN lists the items that fail" : ""));
        }
        save(state.in(Phase.WRITING));
    }

    private void store(List<ItemChange> changes, SqlTable table) {
        for (List<ItemChange> batch : Lists.partition(
                changes.stream().filter(change -> !change.changed().isEmpty()).toList(), JobState.BATCH_CHANGES)) {
            long end = log.write(
                    state.number(Part.END),
                    batch.stream()
                            .flatMap(change -> change.reduced(table).images().stream())
                            .toList());
            state = state.with(Part.END, end).plus(Part.ITEMS, batch.size());
        }
    }

    private long writeAll(boolean isResumed) {
        Part count = isUndo() ? Part.UNDONE : Part.WRITTEN;
        long before = state.number(count);
        try {
            SqlTable table = table();
            for (boolean isInDoubt = isResumed; state.number(Part.NEXT) < state.number(Part.END); isInDoubt = false) {
                writeNext(table, isInDoubt);
                execution.report(new Execution.Progress(
                        isUndo() ? "items restored" : "items written",
                        state.number(count) - before,
                        state.number(isUndo() ? Part.WRITTEN : Part.ITEMS) - before));
            }
            save(state.in(isUndo() ? Phase.UNDONE : Phase.DONE));
        } catch (QueryException | StoreException failure) {
            recordDoubt();
            throw stopped(
                    QueryException.ofEither(failure),
                    "has finished at least " + state.number(count) + " of " + state.number(Part.ITEMS)
                            + " items; the same statement continues it");
        } finally {
            target.catalog().wrote(state.text(Part.TABLE), state.number(count) - before);
        }
        warnOfConflicts();
        return state.number(count) - before;
    }

    /** Without this record, a later run would take the same change by another writer for that of the job. */
    private void recordDoubt() {
        if (isUndo()) {
            return;
        }
        long run = state.number(Part.RUN);
        WriteRequest head = stored.put(
                state.with(Part.FAILED_RUN, run)
                        .with(Part.FAILED_PLACES, inDoubt)
                        .item(),
                run);
        try {
            stored.store().write(head);
        } catch (QueryException | StoreException unrecorded) {
            // The whole batch stays in doubt, as after a stop.
        }
    }

    private boolean isUndo() {
        return state.isUndo();
    }

    /** The changes of a batch by their places, and the position of the next batch. */
    private record StoredChanges(Map<Integer, ItemChange> changes, long end) {}

    /** For an undo, the changes are reversed, and lack those that the job has not written. */
    private StoredChanges read(long position, JobState job) {
        execution.checkRunning();
        Map<Integer, ItemChange> changes = new TreeMap<>();
        long end = log.read(
                position,
                images -> ItemChange.of(images)
                        .forEach(change -> changes.put(changes.size(), job.isUndo() ? change.undoing() : change)));
        if (job.isUndo()) {
            stored.conflicts(position, false).forEach(unwritten -> changes.remove(unwritten.place()));
            if (position == job.number(Part.UNFINISHED)) {
                BitSet reached = job.places(Part.UNFINISHED_PLACES);
                changes.keySet().removeIf(place -> !reached.get(place));
            }
        }
        return new StoredChanges(changes, end);
    }

    private void writeNext(SqlTable table, boolean isRepeated) {
        long position = state.number(Part.NEXT);
        StoredChanges next = read(position, state);
        boolean wasUnfinished = isUndo() && position == state.number(Part.UNFINISHED);
        if (wasUnfinished) {
            inDoubt = JobState.allPlaces();
        }
        ChangeBatch batch = write(table, position, next.changes(), isRepeated);
        int conflicts = batch.conflicts().size();
        int finished = next.changes().size() - conflicts - (wasUnfinished ? batch.foundDone() : 0);
        save(state.with(Part.NEXT, next.end())
                .plus(isUndo() ? Part.UNDONE : Part.WRITTEN, finished)
                .plus(Part.CONFLICTS, conflicts));
        inDoubt = new BitSet();
    }

    /** Writes changes of a batch, and stores their conflicts. For a repeated batch, they replace those of the earlier run. */
    private ChangeBatch write(SqlTable table, long position, Map<Integer, ItemChange> changes, boolean isRepeated) {
        ChangeBatch batch = new ChangeBatch(table, target, inDoubt);
        batch.write(changes, !JobShape.isComplete(state));
        List<JobTable.Conflict> conflicts = batch.conflicts().entrySet().stream()
                .map(each -> new JobTable.Conflict(
                        isUndo(),
                        each.getKey(),
                        WriteKeys.ofRow(table, changes.get(each.getKey()).row()),
                        each.getValue()))
                .toList();
        if (isRepeated || !conflicts.isEmpty()) {
            send(stored.put(
                    JobTable.itemOf(position, isUndo(), state.number(Part.RUN), conflicts), state.number(Part.RUN)));
        }
        return batch;
    }

    /** An undo has no plan that a change by another client could outdate, so it does not believe the cached definitions. */
    private SqlTable currentTable() {
        target.catalog().invalidate(state.text(Part.TABLE));
        SqlTable table = table();
        table.rules().referrers().forEach(target.catalog()::invalidate);
        return table;
    }

    private SqlTable table() {
        SqlTable table = target.catalog()
                .settled(target.catalog().table(state.text(Part.TABLE)), TableIntent.WRITE, execution.options());
        if (!new JobShape(table).fits(state)) {
            throw wrongState("cannot write \"" + table.name()
                    + "\", because the table was replaced, or its columns or checks have changed");
        }
        return table;
    }

    private void save(JobState next) {
        send(stored.put(next.item(), next.number(Part.RUN)));
        state = next;
    }

    private void send(WriteRequest write) {
        if (new BulkWrites(target.context()).send(List.of(write)).get(0) != null) {
            throw wrongState("is being run by another client");
        }
    }

    private long nothingLeft() {
        execution.warn(new Execution.Warning(
                Execution.Warning.JOB,
                "the job " + stored.job() + " was " + state.phase().name().toLowerCase(Locale.ROOT)
                        + " before, so nothing was written"));
        warnOfConflicts();
        return 0;
    }

    private void warnOfConflicts() {
        if (state.number(Part.CONFLICTS) > 0) {
            execution.warn(new Execution.Warning(
                    Execution.Warning.JOB,
                    "conflicts have left " + state.number(Part.CONFLICTS)
                            + " of the job's items as they were; SHOW JOB " + stored.job() + " lists them"));
        }
    }

    private QueryException wrongState(String why) {
        return new QueryException(QueryErrorCode.WRONG_STATE, "the job " + stored.job() + " " + why);
    }

    /** The cause stays, so that a statement whose table has changed is planned again. */
    private QueryException stopped(QueryException failure, String progress) {
        return failure.code() == QueryErrorCode.WRONG_STATE
                ? failure
                : QueryException.of(
                        failure.code(),
                        failure.getMessage() + ". The job " + stored.job() + " " + progress,
                        failure.position(),
                        Objects.requireNonNullElse(failure.getCause(), failure));
    }
}
