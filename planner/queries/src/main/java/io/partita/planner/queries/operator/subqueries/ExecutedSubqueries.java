package io.partita.planner.queries.operator.subqueries;

import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.Subquery;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.expression.Subqueries;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Executes subqueries once for each list of values that they read of the rows around them, and remembers what was found.
 * Where that gets too much, all of it is forgotten, and found again when it is asked for. For one thread.
 */
public final class ExecutedSubqueries implements Subqueries, AutoCloseable {
    /** The part of what a statement may hold that is remembered; the rest is for the rows that are being worked on. */
    private static final int SHARE = 4;

    private final Map<Integer, Subquery> subqueries = new HashMap<>();
    private final Map<Asked, FoundRows> remembered = new HashMap<>();
    private final ReadContext context;
    private final Opener opener;
    private final CancellationCheck cancellationCheck;
    private final HeldTables tables;
    private final CommonRows commonRows;
    private long held;

    /** Opens the rows of a subquery. */
    @FunctionalInterface
    public interface Opener {
        Cursor<Row> open(RowNode query, ReadContext context, ExecutedSubqueries subqueries, Demand demand);
    }

    private record Asked(int number, TupleKey outer) {}

    /**
     * The subqueries of a statement.
     *
     * @param subqueries all of them, those within others too
     * @param context of the statement
     */
    public ExecutedSubqueries(List<Subquery> subqueries, ReadContext context, Opener opener) {
        subqueries.forEach(subquery -> this.subqueries.put(subquery.number(), subquery));
        this.context = context;
        this.opener = opener;
        this.cancellationCheck = new CancellationCheck(context.execution());
        this.tables = new HeldTables(context.execution());
        this.commonRows = new CommonRows(
                (number, demand) -> opener.open(this.subqueries.get(number).query(), around(), this, demand),
                context.execution());
    }

    public HeldTables heldTables() {
        return tables;
    }

    public CommonRows commonRows() {
        return commonRows;
    }

    /** The context of the query around all of them. */
    public ReadContext around() {
        return context.with(context.arguments().with(this));
    }

    @Override
    public Found find(int number, Tuple outer) {
        cancellationCheck.step();
        Asked asked = new Asked(number, TupleKey.of(outer));
        FoundRows found = remembered.get(asked);
        if (found == null) {
            found = execute(number, outer);
            remember(asked, found);
        }
        return found;
    }

    private FoundRows execute(int number, Tuple outer) {
        Subquery subquery = subqueries.get(number);
        if (subquery == null) {
            throw new IllegalStateException("no subquery " + number);
        }
        context.execution().checkRunning();
        FoundRows found = new FoundRows(context.execution());
        ReadContext inside = context.with(context.arguments().with(this).ofSubquery(outer));
        try (Cursor<Row> rows = opener.open(subquery.query(), inside, this, demand(subquery))) {
            for (Row row = rows.next(); row != null; row = rows.next()) {
                cancellationCheck.step();
                if (!found.add((Tuple) row, subquery.form())) {
                    break;
                }
            }
            return found;
        } catch (RuntimeException failure) {
            found.release();
            throw failure;
        }
    }

    /** How many rows of a subquery decide its value. */
    public static Demand demand(Subquery subquery) {
        return switch (subquery.form()) {
            case EXISTS -> Demand.ALL.atMost(1);
            case VALUE -> Demand.ALL.atMost(2);
            case ANY, ROWS, TABLE -> Demand.ALL;
        };
    }

    private void remember(Asked asked, FoundRows found) {
        long most = context.execution().options().maxIntermediateBytes() / SHARE;
        long bytes = found.hold(FoundRows.EMPTY_BYTES + asked.outer().heapBytes());
        if (held + bytes > most) {
            forget();
        }
        held += bytes;
        remembered.put(asked, found);
    }

    private void forget() {
        remembered.values().forEach(FoundRows::release);
        remembered.clear();
        held = 0;
    }

    @Override
    public void close() {
        commonRows.close();
        tables.close();
        forget();
    }
}
