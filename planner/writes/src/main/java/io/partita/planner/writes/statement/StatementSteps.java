package io.partita.planner.writes.statement;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.catalog.Sequences;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.send.OutdatedPlans;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.send.WriteSender;
import io.partita.planner.writes.send.Written;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The writes of one statement, one after the other. None of their queries sees what another one writes. */
public final class StatementSteps {
    private StatementSteps() {}

    /** The queries of the steps. */
    public interface Queries {
        /** A state for all of them, so that a row which another writer changes belongs to exactly one step; or null if each has its own. */
        @Nullable
        ReadState sharedState();

        /** Opens the query of a step, or returns null if it has none. */
        @Nullable
        RowSource open(WritePlan step, @Nullable ReadState shared);

        /** Locks the matched rows, and returns whether a lock is new. A row may then belong to another step, so the queries run again. */
        boolean lock(Set<PrimaryKey> rows);
    }

    /**
     * Executes the steps.
     *
     * @throws QueryException MORE_THAN_ONE_ROW if two rows of the source of a MERGE match one row of its table
     */
    public static Written execute(WritePlan.Steps write, Queries queries, ReadContext context, Sequences sequences) {
        MemoryBound memory =
                new MemoryBound(context.execution(), "of the rows that it writes", "write fewer rows at a time");
        long items = 0;
        try {
            Set<PrimaryKey> matched = new LinkedHashSet<>();
            Queue<RowSource> found = new ArrayDeque<>();
            do {
                memory.release();
                matched.clear();
                found.clear();
                try (ReadState state = queries.sharedState()) {
                    for (WritePlan step : write.steps()) {
                        try (RowSource rows = queries.open(step, state)) {
                            found.add(held(rows, step, matched, memory));
                        }
                    }
                }
            } while (queries.lock(matched));

            List<Item> images = new ArrayList<>();
            for (WritePlan step : write.steps()) {
                Written written = execute(step, found.remove(), queries, context, sequences);
                items += written.items();
                images.addAll(written.images());
            }
            return new Written(items, images);
        } catch (QueryException failure) {
            // A new plan would repeat the steps that are written for good.
            throw items == 0 || new WriteSender(context).undoesFailures()
                    ? failure
                    : OutdatedPlans.afterWrites(failure);
        } finally {
            memory.release();
        }
    }

    private static Written execute(
            WritePlan step, RowSource rows, Queries queries, ReadContext context, Sequences sequences) {
        if (step instanceof WritePlan.EachFound each) {
            Iterator<RowSource> first = List.of(rows).iterator();
            return WriteExecutor.execute(
                    each, () -> first.hasNext() ? first.next() : queries.open(step, null), context);
        }
        return step instanceof WritePlan.PutEach each
                ? WriteExecutor.execute(each, rows, context, sequences)
                : WriteExecutor.execute(step, context, sequences);
    }

    private static RowSource held(
            @Nullable RowSource source, WritePlan step, Set<PrimaryKey> matched, MemoryBound memory) {
        Queue<AttributeValue> rows = new ArrayDeque<>();
        for (AttributeValue row = source == null ? null : source.next(); row != null; row = source.next()) {
            PrimaryKey key = step instanceof WritePlan.EachFound
                    ? KeyValues.of(WriteKeys.schema(step.table()), CollectedRows.item(row))
                    : null;
            if (key != null && !matched.add(key)) {
                throw new QueryException(
                        QueryErrorCode.MORE_THAN_ONE_ROW,
                        "MERGE matches the row " + WriteKeys.text(step.table(), key) + " of \""
                                + step.table().name() + "\" more than once; remove the duplicates from its source");
            }
            memory.add(HeapSize.of(row));
            rows.add(row);
        }
        return new RowSource() {
            @Override
            public @Nullable AttributeValue next() {
                return rows.poll();
            }

            @Override
            public void close() {}
        };
    }
}
