package io.partita.planner.queries.operator.joins;

import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.spill.Overflow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The right rows of a join in memory, by their keys; rows of one key in the order in which they came. */
final class HeldRows {
    private final JoinSides sides;
    private final MemoryBound memory;
    private Map<TupleKey, Chain> byKey = new HashMap<>();
    private List<Held> all = new ArrayList<>();

    HeldRows(JoinSides sides, MemoryBound memory) {
        this.sides = sides;
        this.memory = memory;
    }

    /** A row, and the next one with the same key. */
    static final class Held {
        private final Tuple tuple;
        private @Nullable Held next;
        private boolean hasPartner;

        private Held(Tuple tuple) {
            this.tuple = tuple;
        }

        Tuple tuple() {
            return tuple;
        }

        @Nullable
        Held next() {
            return next;
        }

        void foundPartner() {
            hasPartner = true;
        }
    }

    private static final class Chain {
        private final Held first;
        private Held last;

        private Chain(Held first) {
            this.first = first;
            this.last = first;
        }

        private void append(Held held) {
            last.next = held;
            last = held;
        }
    }

    /** Reads rows to their end. Those for which there is no room go into the overflow. */
    void addAll(Cursor<Row> rows, Overflow overflow, CancellationCheck cancellationCheck) {
        TupleKey key = sides.emptyKey();
        for (Row row = rows.next(); row != null; row = rows.next()) {
            cancellationCheck.step();
            add((Tuple) row, key, overflow);
        }
    }

    private void add(Tuple row, TupleKey key, Overflow overflow) {
        boolean canMatch = sides.canMatch(key.fill(sides.rightKeys(), row));
        if (!canMatch && !sides.keepsRight()) {
            return;
        }
        Chain chain = canMatch ? byKey.get(key) : null;
        if (chain != null && sides.needsOneOfAKey()) {
            return;
        } else if (overflow.isUsed() || memory.isFull()) {
            overflow.add(key, row);
            return;
        }
        memory.add(HeapSize.of(row));
        Held held = new Held(row);
        if (chain != null) {
            chain.append(held);
        } else if (canMatch) {
            memory.add(key.heapBytesBeside(row));
            byKey.put(key.copy(), new Chain(held));
        }
        if (sides.keepsRight()) {
            all.add(held);
        }
    }

    /** The first row that has this key, or null. */
    @Nullable
    Held first(TupleKey key) {
        Chain chain = byKey.get(key);
        return chain == null ? null : chain.first;
    }

    /** Frees all rows. No more can be added. */
    void clear() {
        byKey = Map.of();
        all = List.of();
    }

    boolean isEmpty() {
        return byKey.isEmpty() && all.isEmpty();
    }

    /** The rows that never found a partner; only for kinds of joins that keep them. */
    Iterator<Tuple> withoutPartner() {
        return all.stream().filter(held -> !held.hasPartner).map(Held::tuple).iterator();
    }
}
