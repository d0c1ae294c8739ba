package io.partita.planner.queries.operator.sets;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.operator.tuples.MixedTypes;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.spill.Overflow;
import io.partita.planner.queries.spill.RowSorter;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Each tuple once; NULL and MISSING are not distinct from each other. Those for which there is no room come last. */
public final class DistinctTuples implements Cursor<Row> {
    private final Cursor<Row> input;
    private final Numbering numbering;
    private final MemoryBound memory;
    private final CancellationCheck cancellationCheck;
    private final Overflow overflow;
    private final Set<TupleKey> seen = new HashSet<>();
    private final @Nullable MixedTypes types;
    private long overflown;
    private @Nullable Cursor<Row> rest;

    /** To keep their order, rows get a number as their last column when they overflow. */
    private enum Numbering {
        NONE,
        ON_OVERFLOW,
        IN_INPUT
    }

    private DistinctTuples(Cursor<Row> input, Numbering numbering, Execution execution, int level) {
        this.input = input;
        this.numbering = numbering;
        this.memory = MemoryBound.spilling(execution, "to find distinct rows", "ask for fewer columns or fewer rows");
        this.cancellationCheck = new CancellationCheck(execution);
        this.overflow = new Overflow(execution, level);
        this.types = MixedTypes.of(execution);
    }

    static Cursor<Row> inAnyOrder(Cursor<Row> input, Execution execution) {
        return new DistinctTuples(input, Numbering.NONE, execution, 0);
    }

    /** In the order of their first appearance. */
    public static Cursor<Row> inOrder(Cursor<Row> input, Execution execution) {
        return new DistinctTuples(input, Numbering.ON_OVERFLOW, execution, 0);
    }

    @Override
    public @Nullable Row next() {
        while (rest == null) {
            cancellationCheck.step();
            if (!(input.next() instanceof Tuple row)) {
                rest = rest();
            } else if (passes(row)) {
                return row;
            }
        }
        Row row = rest.next();
        return row != null && numbering == Numbering.ON_OVERFLOW ? withoutNumber((Tuple) row) : row;
    }

    private boolean passes(Tuple row) {
        TupleKey key = TupleKey.of(numbering == Numbering.IN_INPUT ? withoutNumber(row) : row);
        if (types != null) {
            types.checkKey(key, twin -> overflow.isUsed() || seen.contains(twin));
        }
        if (!overflow.isUsed() && !memory.isFull()) {
            boolean isNew = seen.add(key);
            if (isNew) {
                memory.add(key.heapBytes());
            }
            return isNew;
        } else if (!seen.contains(key)) {
            overflow.add(key, numbering == Numbering.ON_OVERFLOW ? row.with(AttributeValue.of(overflown++)) : row);
        }
        return false;
    }

    private static Tuple withoutNumber(Tuple row) {
        return row.first(row.width() - 1);
    }

    private Cursor<Row> rest() {
        input.close();
        seen.clear();
        memory.release();
        if (!overflow.isUsed()) {
            return Cursor.empty();
        }
        Cursor<Row> parts = overflow.eachPart(part -> new DistinctTuples(
                overflow.drain(part),
                numbering == Numbering.NONE ? Numbering.NONE : Numbering.IN_INPUT,
                memory.execution(),
                overflow.level() + 1));
        if (numbering != Numbering.ON_OVERFLOW) {
            return parts;
        }
        try (parts) {
            return new RowSorter(RowOrder.ascending(1), Long.MAX_VALUE, memory.sibling()).addAll(parts, row ->
                    new AttributeValue[] {((Tuple) row).value(((Tuple) row).width() - 1)});
        }
    }

    @Override
    public boolean isReady() {
        return rest != null || input.isReady();
    }

    @Override
    public void close() {
        seen.clear();
        memory.release();
        input.close();
        if (rest != null) {
            rest.close();
        }
        overflow.close();
    }
}
