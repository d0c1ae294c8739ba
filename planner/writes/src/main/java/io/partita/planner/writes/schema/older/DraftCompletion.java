package io.partita.planner.writes.schema.older;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.access.RowLog;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.constraint.Guards;
import io.partita.planner.writes.schema.change.ChangeContext;
import io.partita.planner.writes.schema.change.ChangeLease;
import io.partita.planner.writes.schema.change.IndexWork;
import io.partita.planner.writes.schema.change.Settling;
import io.partita.planner.writes.schema.change.Truncation;
import io.partita.planner.writes.send.OutdatedPlans;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the verdict in a journal, which release 0.5.0 has left of an interrupted commit. A server does it after its start, and an embedded
 * database when a statement meets a marked table. It can be done twice. The journal goes when all tables are complete, or if the draft is given up.
 * So a mark without its journal only has to be removed.
 */
record DraftCompletion(ChangeContext context) {

    /** Does what {@link io.partita.planner.writes.schema.change.Journals#tryEnd} says. */
    boolean tryEnd(SqlTable marked) {
        try {
            SqlTable journal = context.describe(marked.rules().change().draft().journal());
            if (journal == null) {
                release(marked);
                return true;
            }
            if (!ChangeLease.hasExpired(journal, context)) {
                return false;
            }
            takeOver(journal);
            return true;
        } catch (QueryException | StoreException failure) {
            // A client with more rights, or one that came first, does the work.
            if (isOvertaken(failure) || QueryException.ofEither(failure).isDenial()) {
                return false;
            }
            throw failure;
        }
    }

    /** Ends the commit of a journal, unless its lease has been renewed since it was described. */
    void takeOver(SqlTable journal) {
        try (ChangeLease lease = new ChangeLease(context, journal, true)) {
            lease.hold(journal.rules().change().steps());
            context.catalog().leases().forget(journal.name());
            if (journal.fence() != Fence.NONE) {
                lease.outlast(Settling.LAST_REQUESTS);
            }
            finish(lease, DraftVerdict.settle(context, lease));
        }
    }

    private static boolean isOvertaken(RuntimeException failure) {
        QueryException cause = QueryException.ofEither(failure);
        return OutdatedPlans.isRefusal(cause) || cause.code() == QueryErrorCode.UNKNOWN_TABLE;
    }

    /** Gives all tables their new state, drops the journal, and lets the other clients in. */
    void finish(ChangeLease journal, DraftVerdict verdict) {
        Map<DraftVerdict.Fate, SqlTable> tables = reshape(journal, verdict.tables());
        rename(journal, tables);
        Map<String, SqlTable> byName =
                tables.values().stream().collect(Collectors.toMap(SqlTable::name, table -> table));
        // The temporary tables of a client that has died may be gone already.
        Predicate<String> isKept = table -> {
            TemporarySchema schema = TemporarySchema.in(table);
            return schema == null
                    || byName.containsKey(table)
                    || (GuardOwners.isGuardTable(table)
                            && byName.keySet().stream().anyMatch(name -> name.startsWith(schema.prefix())));
        };
        verdict.tables().stream()
                .filter(fate -> fate.isOfGuards() && isKept.test(fate.name()))
                .forEach(guards -> prepareGuards(journal, guards));
        RowLog log = new RowLog(context.store(), journal.table().name());
        AtomicLong done = new AtomicLong();
        for (long position = 0; position < verdict.end(); ) {
            position = log.read(position, rows -> {
                context.send(
                        journal,
                        rows.stream()
                                .filter(row -> isKept.test(row.table()))
                                .map(row -> write(row, byName.get(row.table())))
                                .toList());
                context.execution()
                        .report(new Execution.Progress("committing", done.addAndGet(rows.size()), verdict.rows()));
            });
        }
        List<String> marked = Stream.concat(journal.steps().removed().stream(), byName.keySet().stream())
                .distinct()
                .toList();
        String name = journal.table().name();
        // Successors go before the journal, because nothing else leads to them.
        marked.stream()
                .filter(table -> table.startsWith(SystemTable.NEXT))
                .map(context::describe)
                .filter(table ->
                        markOf(table, name) != null || (table != null && new DraftRemains(context).isBare(table)))
                .forEach(table -> context.dropIfExists(journal, table.name()));
        context.dropIfExists(journal, name);
        journal.forget();
        marked.stream()
                .map(context::describe)
                .filter(table -> markOf(table, name) != null)
                .forEach(this::release);
    }

    private static PendingChange.@Nullable DraftMark markOf(@Nullable SqlTable table, String journal) {
        PendingChange change = table == null ? null : table.rules().change();
        return change != null
                        && change.draft() != null
                        && change.draft().journal().equals(journal)
                ? change.draft()
                : null;
    }

    /** Drops the tables that go, and returns the others with their new schemas. */
    private Map<DraftVerdict.Fate, SqlTable> reshape(ChangeLease journal, List<DraftVerdict.Fate> fates) {
        Map<DraftVerdict.Fate, SqlTable> tables = new LinkedHashMap<>();
        for (int number = 0; number < fates.size(); number++) {
            DraftVerdict.Fate fate = fates.get(number);
            SqlTable table = fate.isOfGuards() ? null : find(journal.table().name(), number, fate);
            if (fate.name().isEmpty() && (table != null || fate.isOfGuards())) {
                context.dropIfExists(journal, fate.held());
            } else if (table != null) {
                tables.put(fate, table.rules().change().draft().isApplied() ? table : reshape(journal, table, fate));
            }
        }
        return tables;
    }

    private @Nullable SqlTable find(String journal, int number, DraftVerdict.Fate fate) {
        for (String name :
                fate.name().isEmpty() ? List.of(fate.held()) : List.of(fate.held(), fate.name(), fate.parked())) {
            SqlTable table = context.describe(name);
            PendingChange.DraftMark mark = markOf(table, journal);
            if (mark != null && mark.number() == number) {
                return table;
            }
        }
        return null;
    }

    private SqlTable reshape(ChangeLease journal, SqlTable found, DraftVerdict.Fate fate) {
        PendingChange change = found.rules().change();
        // A table with a history is emptied row by row. This step of its mark lets those deletes pass the gate, and
        // keeps restores from that time.
        SqlTable table = fate.isEmptied()
                ? alter(
                        journal,
                        found,
                        found.name(),
                        marked(found.definition().schema(), change.steps().withTruncation(true), change.draft()),
                        null)
                : found;
        if (fate.isEmptied()) {
            new Truncation(context, journal).truncate(table.name());
        }
        change.steps().droppedIndexes().forEach(index -> new IndexWork(context, journal).drop(table.name(), index));
        TableSchema applied = marked(
                change.steps().schema(),
                change.steps().withTruncation(false),
                new PendingChange.DraftMark(
                        change.draft().journal(), change.draft().number(), true));
        return alter(
                journal,
                table,
                table.name(),
                applied,
                fate.conversion().equals(Conversion.NONE) ? null : fate.conversion());
    }

    static TableSchema marked(TableSchema schema, Steps steps, PendingChange.DraftMark mark) {
        return TableRules.of(schema)
                .withChange(new PendingChange(mark.journal(), PendingChange.RELEASED, steps, null, mark))
                .in(schema);
    }

    private SqlTable alter(
            ChangeLease journal, SqlTable table, String name, TableSchema schema, @Nullable Conversion conversion) {
        return context.catalog().of(journal.around(() -> context.alter(table, name, schema, conversion)));
    }

    /** Tables may exchange their names, so those whose name another one gets step aside first. */
    private void rename(ChangeLease journal, Map<DraftVerdict.Fate, SqlTable> tables) {
        Set<String> wanted =
                tables.keySet().stream().map(DraftVerdict.Fate::name).collect(Collectors.toSet());
        tables.replaceAll((fate, table) -> !table.name().equals(fate.name()) && wanted.contains(table.name())
                ? alter(journal, table, fate.parked(), table.definition().schema(), null)
                : table);
        tables.replaceAll((fate, table) -> table.name().equals(fate.name())
                ? table
                : alter(journal, table, fate.name(), table.definition().schema(), null));
    }

    private void prepareGuards(ChangeLease journal, DraftVerdict.Fate guards) {
        if (guards.isEmptied()) {
            context.createIfAbsent(journal, TableDefinition.of(guards.name(), Guards.KEY));
            new Truncation(context, journal).truncate(guards.name());
        }
    }

    /** Only a marked table has agreed to the draft, so a journal reaches no other one. Guards follow their rows. */
    private static WriteRequest write(RowLog.Image row, @Nullable SqlTable table) {
        if (table == null && !GuardOwners.isGuardTable(row.table())) {
            throw new StoreException(
                    ErrorCode.CORRUPTION,
                    "The table " + row.table() + " was dropped or altered during a commit; drop the table "
                            + SystemTable.JOURNAL + "… to go on without the rest of that transaction");
        }
        WriteOptions options = table == null ? WriteOptions.DEFAULT : table.guard(WriteOptions.DEFAULT);
        return row.exists()
                ? new WriteRequest.Put(row.table(), row.item(), options)
                : new WriteRequest.Delete(
                        row.table(),
                        KeyValues.of(
                                table == null ? Guards.KEY : table.definition().key(), row.item()),
                        options);
    }

    /** New indexes become an ordinary change, beside which queries go on. */
    void release(SqlTable table) {
        PendingChange change = table.rules().change();
        TableSchema schema =
                table.rules().withChange(null).in(table.definition().schema());
        if (change.draft().isApplied() && !change.steps().addedIndexes().isEmpty()) {
            Steps indexes = Steps.reshaping(false, List.of(), change.steps().addedIndexes(), schema);
            schema = table.rules()
                    .withChange(new PendingChange(change.owner(), PendingChange.RELEASED, indexes))
                    .in(schema);
        }
        try {
            if (table.name().startsWith(SystemTable.NEXT)) {
                new DraftRemains(context).drop(table);
            } else {
                context.alter(table, table.name(), schema);
            }
        } catch (StoreException failure) {
            if (!isOvertaken(failure)) {
                throw failure;
            }
        }
    }
}
