package io.partita.planner.queries.operator.subqueries;

import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.queries.spill.RowSpool;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The rows of the common tables that are computed once. Each is computed as far as its fastest reader has come. For one thread. */
public final class CommonRows implements AutoCloseable {
    private final BiFunction<Integer, Demand, Cursor<Row>> opener;
    private final Execution execution;
    private final Map<Integer, SpooledTable> tables = new HashMap<>();

    private static final class SpooledTable {
        final RowSpool rows;
        Cursor<Row> rest;

        SpooledTable(RowSpool rows, Cursor<Row> rest) {
            this.rows = rows;
            this.rest = rest;
        }

        @Nullable
        Row get(long row) {
            if (row < rows.size()) {
                return rows.get(row);
            }
            Row next = rest.next();
            if (next == null) {
                rest.close();
                rest = Cursor.empty();
            } else {
                rows.add(next);
            }
            return next;
        }
    }

    /** @param opener opens the query of a table by its number */
    CommonRows(BiFunction<Integer, Demand, Cursor<Row>> opener, Execution execution) {
        this.opener = opener;
        this.execution = execution;
    }

    RowSpool newSpool() {
        return new RowSpool(MemoryBound.spilling(execution, "of a common table", "add conditions to it"));
    }

    /** Lets a number stand for the latest rows of a recursion, and closes those before them. */
    void replace(int number, RowSpool rows) {
        SpooledTable before = tables.put(number, new SpooledTable(rows, Cursor.empty()));
        if (before != null) {
            before.rows.close();
        }
    }

    public Cursor<Row> open(int number, Demand demand) {
        if (!tables.containsKey(number)) {
            // Another reader may want more rows than the first.
            Cursor<Row> rows = opener.apply(number, demand.ofUnknownItems());
            tables.put(number, new SpooledTable(newSpool(), rows));
        }
        SpooledTable table = tables.get(number);
        CancellationCheck cancellationCheck = new CancellationCheck(execution);
        return new Cursor<Row>() {
            private long row;

            @Override
            public @Nullable Row next() {
                cancellationCheck.step();
                return table.get(row++);
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void close() {
        tables.values().forEach(table -> {
            table.rest.close();
            table.rows.close();
        });
        tables.clear();
    }
}
