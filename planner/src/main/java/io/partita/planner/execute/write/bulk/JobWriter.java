package io.partita.planner.execute.write.bulk;

import com.google.common.collect.Lists;
import io.partita.engine.api.digest.Digests;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteRequest;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.planner.execute.access.RowLog;
import io.partita.planner.execute.write.BulkWrites;
import io.partita.planner.execute.write.WriteKeys;
import io.partita.planner.execute.write.bulk.JobState.Part;
import io.partita.planner.execute.write.bulk.JobState.Phase;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.constraint.TableIntent;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.WritePlan;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.type.ValueJson;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One run of a job or of its undo. A job first stores all its changes, and then writes them batch by batch. The state moves on after each batch,
 * so a stop leaves one batch in doubt, whose items the next run compares with their old and new values. For one thread.
 */
public final class JobWriter {
    private static final int BATCH_CHANGES = 500;
    private static final int SHOWN_CHARACTERS = 2_000;

    /** Each run prepares in positions of its own, because an earlier one may still be alive. */
    private static final long POSITIONS_OF_RUN = 1L << 32;

    private final BulkTarget target;
    private final Execution execution;
    private final JobTable stored;
    private final RowLog log;
    private JobState state;

    public JobWriter(String job, BulkTarget target) {
        this.target = target;
        this.execution = target.context().execution();
        this.stored = new JobTable(job, target.context().store());
        this.log = new RowLog(stored.store(), stored.name(), this::send);
    }

    /** Starts or continues the job of a statement, and returns how many items this run has finished. */
    public long run(Plan.BulkWriting plan) {
        requireReversible(plan.writing().write());
        String signature = digest(plan.statement()
                + target.context().arguments().values().stream()
                        .map(value -> value == null ? "" : value.type() + ValueJson.of(value))
                        .toList());
        state = stored.state().orElseGet(stored::create);
        boolean isResumed = state.phase() != Phase.PREPARING;
        if (isResumed && !state.text(Part.SIGNATURE).equals(signature)) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_OBJECT,
                    "the job " + stored.job()
                            + " belongs to another statement or other parameters; repeat the one that SHOW JOBS shows, or choose another name");
        } else if (state.phase().compareTo(Phase.UNDOING) >= 0) {
            throw wrongState("was undone; drop it, or choose another name");
        } else if (state.phase() == Phase.DONE) {
            return nothingLeft();
        }
        takeOver(plan.rate(), isResumed ? state : described(plan).with(Part.SIGNATURE, signature));
        if (!isResumed) {
            prepare(plan.writing().write());
        }
        return writeAll(isResumed);
    }

    /** Starts or continues the undo, and returns how many items this run has restored. */
    public long undo(double rate) {
        state = stored.state().orElseThrow(stored::unknown);
        if (state.phase() == Phase.PREPARING) {
            throw wrongState("has changed nothing; drop it");
        } else if (state.phase() == Phase.UNDONE) {
            return nothingLeft();
        }
        SqlTable unused = table();
        boolean isResumed = state.phase() == Phase.UNDOING;
        long reached = state.number(Part.NEXT);
        takeOver(
                rate,
                isResumed
                        ? state
                        : state.in(Phase.UNDOING)
                                .with(Part.UNFINISHED, reached)
                                .with(Part.END, Math.min(reached + 1, state.number(Part.END)))
                                .with(Part.NEXT, state.number(Part.FIRST)));
        return writeAll(isResumed);
    }

    /** A job keeps the values of one table only. */
    private void requireReversible(WritePlan write) {
        boolean onlyUpdates = !write.assigned().isEmpty() && !write.inserts() && !(write instanceof WritePlan.Steps);
        for (TableConstraint.ForeignKey key : target.rules().apply(write).referringKeys()) {
            if ((!onlyUpdates && changesChildren(key.onDelete()))
                    || (changesChildren(key.onUpdate()) && !Collections.disjoint(key.referenced(), write.assigned()))) {
                throw new QueryException(
                        QueryErrorCode.NOT_SUPPORTED,
                        "a job could not take back what the foreign key \"" + key.name()
                                + "\" does to other rows; use RATE without JOB");
            }
        }
    }

    private static boolean changesChildren(ConstraintClause.Action action) {
        return action != ConstraintClause.Action.NO_ACTION && action != ConstraintClause.Action.RESTRICT;
    }

    private JobState described(Plan.BulkWriting plan) {
        SqlTable table = plan.writing().write().table();
        String text = plan.statement();
        return state.with(Part.TABLE, table.name())
                .with(Part.SHAPE, shape(table))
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
            target.write(write, new RecordingStore(write, target, changes -> store(changes, write.table())));
        } catch (QueryException failure) {
            throw stopped(
                    failure, "has changed nothing" + (failure.isOfRow() ? "; DRY_RUN lists the items that fail" : ""));
        }
        save(state.in(Phase.WRITING));
    }

    private void store(List<ItemChange> changes, SqlTable table) {
        for (List<ItemChange> batch : Lists.partition(
                changes.stream().filter(change -> !change.changed().isEmpty()).toList(), BATCH_CHANGES)) {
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
        SqlTable table = table();
        try {
            for (boolean isInDoubt = isResumed; state.number(Part.NEXT) < state.number(Part.END); isInDoubt = false) {
                execution.checkRunning();
                writeNext(table, isInDoubt);
                execution.report(new Execution.Progress(
                        isUndo() ? "items restored" : "items written",
                        state.number(count) - before,
                        state.number(isUndo() ? Part.WRITTEN : Part.ITEMS) - before));
            }
            save(state.in(isUndo() ? Phase.UNDONE : Phase.DONE));
        } catch (QueryException | StoreException failure) {
            throw stopped(
                    QueryException.ofEither(failure),
                    "has finished at least " + state.number(count) + " of " + state.number(Part.ITEMS)
                            + " items; the same statement continues it");
        } finally {
            target.catalog().wrote(table.name(), state.number(count) - before);
        }
        warnOfConflicts();
        return state.number(count) - before;
    }

    private boolean isUndo() {
        return state.phase() == Phase.UNDOING;
    }

    private void writeNext(SqlTable table, boolean isInDoubt) {
        long position = state.number(Part.NEXT);
        Map<Integer, ItemChange> changes = new TreeMap<>();
        long next = log.read(
                position,
                images -> ItemChange.of(images)
                        .forEach(change -> changes.put(changes.size(), isUndo() ? change.reversed() : change)));
        if (isUndo()) {
            stored.conflicts(position).forEach(unwritten -> changes.remove(unwritten.place()));
        }
        boolean wasUnfinished = isUndo() && position == state.number(Part.UNFINISHED);
        ChangeBatch batch = new ChangeBatch(table, target);
        batch.write(changes, isInDoubt || wasUnfinished);
        List<JobTable.Conflict> conflicts = batch.conflicts().entrySet().stream()
                .map(each -> new JobTable.Conflict(
                        isUndo(),
                        each.getKey(),
                        WriteKeys.ofRow(table, changes.get(each.getKey()).row()),
                        each.getValue()))
                .toList();
        if (isInDoubt || !conflicts.isEmpty()) {
            send(stored.put(
                    JobTable.itemOf(position, isUndo(), state.number(Part.RUN), conflicts), state.number(Part.RUN)));
        }
        int finished = changes.size() - conflicts.size() - (wasUnfinished ? batch.foundDone() : 0);
        save(state.with(Part.NEXT, next)
                .plus(isUndo() ? Part.UNDONE : Part.WRITTEN, finished)
                .plus(Part.CONFLICTS, conflicts.size()));
    }

    private SqlTable table() {
        SqlTable table = target.catalog()
                .settled(target.catalog().table(state.text(Part.TABLE)), TableIntent.WRITE, execution.options());
        if (!shape(table).equals(state.text(Part.SHAPE))) {
            throw wrongState("cannot write \"" + table.name()
                    + "\", because the table was replaced, or its columns or checks have changed");
        }
        return table;
    }

    /** A new index changes nothing that the stored values depend on. */
    private static String shape(SqlTable table) {
        return digest(table.description().created().getEpochSecond() + " "
                + table.definition().columns().stream()
                        .map(column -> column.name() + " " + column.typeName() + " " + table.requires(column.name()))
                        .toList()
                + new TreeSet<>(table.rowRules().checks().keySet()));
    }

    private static String digest(String text) {
        return HexFormat.of().formatHex(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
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
