package io.partita.planner.queries.operator.grouping;

import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes the groups of a statement of those of its pages. It merges them in the table of the first page, if that has one and they fit. */
public final class MergedGroups {

    /** Groups that turn out too many are on the heap three times: in their table, as tuples, and in the operator that spills them. */
    private static final long MOST_BYTES = MemoryBound.SPARE_HEAP / 8;

    private MergedGroups() {}

    /**
     * The results of all groups.
     *
     * @param states tuples of states, and items that are {@link PageGroups}. It reads and closes them
     */
    public static Cursor<Row> open(RowNode.Aggregate node, Cursor<Row> states, ReadContext context) {
        MemoryBound memory = GroupTable.memory(context.execution());
        try (states) {
            Row row = states.next();
            VectorGroups all = hasRoom(memory, row) ? groupsOf(row) : null;
            if (all != null) {
                row = absorb(all, states, memory);
            }
            if (all != null && row == null && node.sets().isEmpty() && !all.hasMixedValues()) {
                return results(all, memory);
            }
            List<Scalar> keys = IntStream.range(0, node.keys().size())
                    .<Scalar>mapToObj(Scalar.Column::new)
                    .toList();
            memory.release();
            return Grouping.merge(node, keys, keys.size(), new StateTuples(all, row, states), context);
        } catch (RuntimeException failure) {
            memory.release();
            throw failure;
        }
    }

    /** Fewer tuples of states for the same groups. It closes the cursor with its own. */
    public static Cursor<Row> states(Cursor<Row> states, ReadContext context) {
        MemoryBound memory = GroupTable.memory(context.execution());
        try {
            Row row = states.next();
            VectorGroups all = hasRoom(memory, row) ? groupsOf(row) : null;
            return new StateTuples(all, all == null ? row : absorb(all, states, memory), states);
        } catch (RuntimeException failure) {
            states.close();
            throw failure;
        } finally {
            memory.release();
        }
    }

    /** Returns the first row for which there is no room, or null. */
    private static @Nullable Row absorb(VectorGroups all, Cursor<Row> states, MemoryBound memory) {
        while (true) {
            memory.grow(all.heapBytes() - memory.held());
            memory.execution().checkRunning();
            Row row = states.next();
            VectorGroups later = groupsOf(row);
            if (row == null || !hasRoom(memory, row)) {
                return row;
            } else if (later == null) {
                all.absorb((Tuple) row);
            } else {
                all.absorb(later);
            }
        }
    }

    /** Only tuples can spill, and a statement that may not spill is refused by their size. */
    private static boolean hasRoom(MemoryBound memory, @Nullable Row row) {
        VectorGroups groups = groupsOf(row);
        long bytes = memory.held() + (groups == null ? 0 : groups.heapBytes());
        return !memory.isFull()
                && bytes <= Math.min(MOST_BYTES, memory.execution().options().maxIntermediateBytes() / 2);
    }

    private static @Nullable VectorGroups groupsOf(@Nullable Row row) {
        return row instanceof ItemRow stored && stored.item() instanceof PageGroups page ? page.groups() : null;
    }

    private static Cursor<Row> results(VectorGroups all, MemoryBound memory) {
        Iterator<Tuple> results = all.results();
        return new Cursor<>() {
            @Override
            public @Nullable Row next() {
                if (results.hasNext()) {
                    return results.next();
                }
                memory.release();
                return null;
            }

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void close() {
                memory.release();
            }
        };
    }

    /** The states of some groups, of one more row, and of the rest. It keeps no page that it has passed. */
    private static final class StateTuples implements Cursor<Row> {

        private final Cursor<Row> rest;
        private Iterator<Tuple> states;
        private @Nullable Row waiting;

        StateTuples(@Nullable VectorGroups first, @Nullable Row second, Cursor<Row> rest) {
            this.states =
                    first == null ? Collections.emptyIterator() : first.states().iterator();
            this.waiting = second;
            this.rest = rest;
        }

        @Override
        public @Nullable Row next() {
            while (!states.hasNext()) {
                states = Collections.emptyIterator();
                Row row = waiting;
                waiting = row == null ? null : rest.next();
                VectorGroups groups = groupsOf(row);
                if (groups == null) {
                    return row;
                }
                states = groups.states().iterator();
            }
            return states.next();
        }

        @Override
        public void close() {
            rest.close();
        }
    }
}
