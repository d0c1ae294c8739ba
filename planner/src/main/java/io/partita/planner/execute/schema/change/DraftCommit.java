package io.partita.planner.execute.schema.change;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TimeToLive;
import io.partita.planner.execute.access.RowLog;
import io.partita.planner.execute.write.OutdatedPlans;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.constraint.AddedIndex;
import io.partita.planner.model.constraint.PendingChange;
import io.partita.planner.model.constraint.PendingChange.Steps;
import io.partita.planner.model.constraint.TableIntent;
import io.partita.planner.model.constraint.TableRules;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.CapacityPlan;
import io.partita.planner.model.session.Execution;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Commits a draft: it marks the tables, copies the rows into a journal, and writes the verdict. Nothing that a client can read changes before that. For one commit. */
public final class DraftCommit {

    private static final int MOST_NAME_CHARACTERS = 8;

    private final TableHolds holds;
    private final ChangeContext context;
    private final Content content;
    private final String journal;
    private final List<DraftVerdict.Fate> fates = new ArrayList<>();
    private long end;
    private long rows;

    /** All that a draft has done to tables. */
    public interface Content {

        /** The tables that it leaves behind, of those that it has created or held. */
        List<DraftedTable> tables();

        /** The former names of those that it has dropped. */
        List<String> dropped();

        TimeToLive timeToLive(String table);

        /** Passes on the rows that it has written, in batches of one table, and then frees their space. */
        void drainRows(Consumer<List<RowLog.Image>> action);
    }

    public DraftCommit(TableHolds holds, Content content, Execution execution) {
        this.holds = holds;
        this.content = content;
        this.context = holds.context(execution);
        this.journal =
                SystemTable.JOURNAL + context.catalog().randomUuid().toString().substring(0, MOST_NAME_CHARACTERS);
    }

    /**
     * Returns when the draft is committed.
     *
     * @param decide commits these writes together with whatever else the transaction depends on
     * @throws QueryException OUTCOME_UNKNOWN if it may be committed; after any other failure it is not
     */
    public void run(Consumer<List<WriteRequest>> decide) {
        if (content.tables().isEmpty() && content.dropped().isEmpty()) {
            decide.accept(List.of());
            return;
        }
        // Neither the end of a committed draft nor that of a failed one can be cancelled.
        Execution unlimited = Execution.of(context.execution().options());
        unlimited.onProgress(context.execution()::report);
        ChangeContext ending = holds.context(unlimited);
        try (ChangeLease lease = new ChangeLease(
                ending, context.imagine(TableDefinition.of(journal, RowLog.KEY), Instant.EPOCH), true)) {
            DraftVerdict verdict = decide(lease, ending, decide);
            try {
                unlimited.apply(() -> finish(lease, ending, verdict));
            } catch (QueryException | StoreException failure) {
                context.execution()
                        .warn(new Execution.Warning(
                                Execution.Warning.NOT_ATOMIC,
                                "the transaction is committed, and the next statement on its tables finishes it: "
                                        + failure.getMessage()));
            }
        }
        new DraftRemains(context).sweep();
    }

    private DraftVerdict decide(ChangeLease lease, ChangeContext ending, Consumer<List<WriteRequest>> decide) {
        boolean isSent = false;
        try {
            DraftVerdict verdict = prepare(lease);
            context.execution().checkRunning();
            isSent = true;
            decide.accept(List.of(verdict.writeTo(journal)));
            return verdict;
        } catch (QueryException | StoreException failure) {
            QueryException cause = QueryException.ofEither(failure);
            boolean mayBeCommitted = isSent && cause.code() == QueryErrorCode.OUTCOME_UNKNOWN;
            try {
                DraftVerdict verdict = mayBeCommitted
                        ? ending.execution().apply(() -> DraftVerdict.settle(ending, lease))
                        : DraftVerdict.GIVEN_UP;
                if (!verdict.equals(DraftVerdict.GIVEN_UP)) {
                    return verdict;
                }
                mayBeCommitted = false;
                if (lease.isTaken()) {
                    ending.execution().apply(() -> finish(lease, ending, verdict));
                }
            } catch (QueryException | StoreException again) {
                cause.addSuppressed(again);
            }
            throw mayBeCommitted ? cause : notCommitted(cause);
        }
    }

    private static QueryException notCommitted(QueryException cause) {
        boolean isRace = cause.code() == QueryErrorCode.OUTCOME_UNKNOWN
                || cause.code() == QueryErrorCode.UNKNOWN_TABLE
                || OutdatedPlans.isRefusal(cause);
        return isRace
                ? OutdatedPlans.conflict(
                        "the commit was interrupted, and nothing was committed. Run the whole transaction again: "
                                + cause.getMessage(),
                        cause)
                : cause;
    }

    private DraftVerdict finish(ChangeLease lease, ChangeContext ending, DraftVerdict verdict) {
        new DraftCompletion(ending).finish(lease, verdict);
        if (!verdict.equals(DraftVerdict.GIVEN_UP)) {
            content.tables().stream()
                    .filter(table -> !newIndexes(table).isEmpty())
                    .forEach(table -> new Settling(ending).idle(table.name(), TableIntent.DEFINE));
        }
        return verdict;
    }

    /** The lease of the journal lists the names that may get a mark, so that no mark is left if the draft is given up. */
    private DraftVerdict prepare(ChangeLease lease) {
        List<String> names = Stream.concat(
                        content.dropped().stream(),
                        content.tables().stream()
                                .filter(table -> !GuardOwners.isGuardTable(table.name()))
                                .flatMap(table -> Stream.concat(
                                        Stream.ofNullable(table.origin()),
                                        table.name().equals(table.origin())
                                                ? Stream.empty()
                                                : Stream.of(SystemTable.NEXT + table.name()))))
                .filter(name -> !GuardOwners.isGuardTable(name))
                .toList();
        lease.create(Steps.undoing(names, false, List.of(), TableSchema.EMPTY));
        List<SqlTable> marked = new ArrayList<>();
        // Guards go before their table, from which the right to drop them follows.
        content.dropped().stream()
                .sorted(Comparator.comparing(name -> !GuardOwners.isGuardTable(name)))
                .forEach(name -> {
                    lease.keep();
                    if (!GuardOwners.isGuardTable(name)) {
                        marked.add(holds.handOver(
                                name,
                                held -> mark(
                                        held.definition().schema(),
                                        Steps.reshaping(false, List.of(), List.of(), TableSchema.EMPTY))));
                    }
                    fates.add(DraftVerdict.Fate.dropped(name));
                });
        for (DraftedTable table : content.tables()) {
            lease.keep();
            if (GuardOwners.isGuardTable(table.name())) {
                fates.add(new DraftVerdict.Fate(table.name(), table.name(), table.source() == null, Conversion.NONE));
            } else {
                SqlTable held = table.origin() == null ? create(lease, table) : mark(lease, table);
                marked.add(held);
                fates.add(new DraftVerdict.Fate(held.name(), table.name(), table.isEmptied(), table.conversion()));
            }
        }
        RowLog log = new RowLog(context.store(), journal);
        content.drainRows(batch -> {
            context.execution().checkRunning();
            end = lease.around(() -> log.write(end, batch));
            rows += batch.size();
            context.execution().report(new Execution.Progress("preparing the commit", rows, 0));
        });
        marked.forEach(table -> hide(lease, table));
        return new DraftVerdict(fates, end, rows);
    }

    private TableSchema mark(TableSchema schema, Steps steps) {
        return DraftCompletion.marked(schema, steps, new PendingChange.DraftMark(journal, fates.size(), false));
    }

    private SqlTable mark(ChangeLease lease, DraftedTable table) {
        if (!table.name().equals(table.origin())) {
            reserve(lease, TableDefinition.of(table.name(), RowLog.KEY), TableSchema.EMPTY);
        }
        return holds.handOver(
                table.origin(),
                held -> mark(
                        held.definition().schema(),
                        Steps.reshaping(
                                false,
                                held.definition().indexes().stream()
                                        .map(IndexDefinition::name)
                                        .filter(index -> !table.inherited().contains(index))
                                        .toList(),
                                newIndexes(table),
                                table.definition().schema())));
    }

    private static List<AddedIndex> newIndexes(DraftedTable table) {
        return table.definition().indexes().stream()
                .filter(index -> table.origin() != null && !table.inherited().contains(index.name()))
                .map(CapacityPlan.NONE::forIndex)
                .toList();
    }

    private SqlTable create(ChangeLease lease, DraftedTable table) {
        TableSchema schema = table.definition().schema();
        SqlTable created = reserve(
                lease,
                table.definition()
                        .withSchema(TableRules.of(schema).withGuards(null).in(schema)),
                schema);
        String expiry = content.timeToLive(table.name()).attribute();
        if (expiry != null) {
            context.store().updateTable(new TableUpdate.SwitchTimeToLive(created.name(), expiry, true));
        }
        return created;
    }

    /** Creates the successor of a name. A client that misses a table of that name then waits for the commit. */
    private SqlTable reserve(ChangeLease lease, TableDefinition table, TableSchema later) {
        String name = table.name();
        TableDefinition successor = table.withName(SystemTable.NEXT + name)
                .withSchema(mark(table.schema(), Steps.reshaping(true, List.of(), List.of(), later)));
        boolean isFreed = content.dropped().contains(name)
                || content.tables().stream().anyMatch(other -> name.equals(other.origin()));
        new DraftRemains(context).outwait(successor.name(), lease);
        try {
            SqlTable created =
                    context.catalog().of(lease.around(() -> context.store().createTable(successor)));
            if (isFreed || context.describe(name) == null) {
                return created;
            }
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_IN_USE) {
                throw failure;
            }
        }
        throw new QueryException(
                QueryErrorCode.DUPLICATE_TABLE,
                "another client has created a table \"" + name + "\" meanwhile; nothing was committed");
    }

    /** Makes queries wait. A new table gets its guards only now, because they name the time of its creation. */
    private void hide(ChangeLease lease, SqlTable table) {
        PendingChange change = table.rules().change();
        TableRules rules = TableRules.of(change.steps().schema());
        if (table.name().startsWith(SystemTable.NEXT) && rules.guards() != null) {
            rules = rules.withGuards(new TableRules.GuardTable(
                    rules.guards().name(), table.description().created().toEpochMilli()));
        }
        Steps steps = Steps.reshaping(
                true,
                change.steps().droppedIndexes(),
                change.steps().addedIndexes(),
                rules.in(change.steps().schema()));
        if (!steps.equals(change.steps())) {
            lease.around(() -> context.alter(
                    table,
                    table.name(),
                    DraftCompletion.marked(table.definition().schema(), steps, change.draft())));
        }
    }
}
