package io.partita.planner.execute.query.operator.grouping;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.expression.AggregateFunction;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.plan.AggregateCall;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates stored items without decoding them, in front of a {@link GroupTable}. The first row of each key goes to that table, which so keeps
 * the order of groups. Later rows with the same bytes are counted here in fixed point, and merged into its accumulators at the end. The operand of
 * a DISTINCT aggregate is a part of the key, so such a row adds nothing to it. Any row that does not fit goes to the table. For one thread.
 */
public final class PrimitiveGroups {
    private static final int MOST_WORDS = 1 << 19;
    private static final int FIRST_ENTRIES = 16;
    private static final int NO_OPERAND = -1;
    private static final long NULL = EncodedColumns.NOT_FIXED;
    private static final Set<AggregateFunction> FUNCTIONS = Set.of(
            AggregateFunction.COUNT,
            AggregateFunction.SUM,
            AggregateFunction.AVG,
            AggregateFunction.MIN,
            AggregateFunction.MAX);

    private final EncodedColumns columns;
    private final int[] keyPlaces;
    private final Measure[] measures;
    private final long[] key;
    private final long[] operands;
    private final int width;
    private final List<Accumulator[]> accumulators = new ArrayList<>();

    /** Each entry has the words of its key, and then a count and a value for each measure. */
    private long[] entries;

    /** A hash table with linear probing. A slot holds the number of an entry plus 1, or 0. */
    private int[] slots = new int[2 * FIRST_ENTRIES];

    private boolean isKeyNew;

    /** An aggregate without DISTINCT, with its number among the calls, and the place of its operand. */
    private record Measure(AggregateFunction function, int call, int place) {}

    private PrimitiveGroups(EncodedColumns columns, int[] keyPlaces, List<Measure> measures) {
        this.columns = columns;
        this.keyPlaces = keyPlaces;
        this.measures = measures.toArray(Measure[]::new);
        this.key = new long[EncodedColumns.WORDS * keyPlaces.length];
        this.operands = new long[measures.size()];
        this.width = key.length + 2 * measures.size();
        this.entries = new long[FIRST_ENTRIES * width];
    }

    /**
     * Returns null unless all keys and operands are attributes, and all aggregates are plain.
     *
     * @param places gives the place of an attribute among the columns, or -1 for any other expression
     */
    static @Nullable PrimitiveGroups of(
            List<Scalar> keys, List<AggregateCall> calls, EncodedColumns columns, ToIntFunction<Scalar> places) {
        List<Scalar> parts = new ArrayList<>(keys);
        List<Measure> measures = new ArrayList<>();
        for (int number = 0; number < calls.size(); number++) {
            AggregateCall call = calls.get(number);
            int place = call.operands().size() == 1
                    ? places.applyAsInt(call.operands().get(0))
                    : NO_OPERAND;
            boolean countsRows = call.function() == AggregateFunction.COUNT
                    && call.operands().isEmpty();
            if (!FUNCTIONS.contains(call.function()) || call.filter() != null || (place < 0 && !countsRows)) {
                return null;
            } else if (call.distinct() && !countsRows) {
                parts.addAll(call.operands());
            } else {
                measures.add(new Measure(call.function(), number, place));
            }
        }
        int[] keyPlaces = parts.stream().mapToInt(places).distinct().toArray();
        return Arrays.stream(keyPlaces).anyMatch(place -> place < 0)
                ? null
                : new PrimitiveGroups(columns, keyPlaces, measures);
    }

    /** Counts the row at which the columns stand. After false, the caller has to give that row to the table. */
    public boolean add() {
        for (int i = 0; i < keyPlaces.length; i++) {
            if (!columns.copyWords(keyPlaces[i], key, i * EncodedColumns.WORDS)) {
                return false;
            }
        }
        int entry = slots[slotOf(key, 0)] - 1;
        isKeyNew = entry < 0;
        if (isKeyNew || !readOperands()) {
            return false;
        }
        for (int i = 0; i < measures.length; i++) {
            if (operands[i] != NULL) {
                accumulate(entry, i);
            }
        }
        return true;
    }

    private boolean readOperands() {
        for (int i = 0; i < measures.length; i++) {
            Measure measure = measures[i];
            if (measure.place != NO_OPERAND && columns.isNull(measure.place)) {
                operands[i] = NULL;
            } else {
                operands[i] = measure.function == AggregateFunction.COUNT ? 0 : columns.fixedPoint(measure.place);
                if (operands[i] == EncodedColumns.NOT_FIXED) {
                    return false;
                }
            }
        }
        return true;
    }

    private void accumulate(int entry, int measure) {
        int at = entry * width + key.length + 2 * measure;
        long operand = operands[measure];
        entries[at + 1] = entries[at]++ == 0
                ? operand
                : switch (measures[measure].function) {
                    case MIN -> Math.min(entries[at + 1], operand);
                    case MAX -> Math.max(entries[at + 1], operand);
                    default -> entries[at + 1] + operand;
                };
        if (Math.abs(entries[at + 1]) >= EncodedColumns.BOUND) {
            flush(entry, measure);
        }
    }

    /** Returns the slot that has a key, or the free one that would get it. */
    private int slotOf(long[] words, int from) {
        long hash = 0;
        for (int i = 0; i < key.length; i++) {
            hash = (hash ^ (hash >>> 32) ^ words[from + i]) * 0x9E3779B97F4A7C15L;
        }
        int slot = (int) (hash >>> 40) & (slots.length - 1);
        while (slots[slot] != 0 && !hasKey(slots[slot] - 1, words, from)) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    private boolean hasKey(int entry, long[] words, int from) {
        long difference = 0;
        for (int i = 0; i < key.length; i++) {
            difference |= entries[entry * width + i] ^ words[from + i];
        }
        return difference == 0;
    }

    /** Learns the group to which the table has added a row, and keeps it if {@link #add} has just missed its key. */
    void learn(Accumulator[] group) {
        int entry = accumulators.size();
        if (isKeyNew && (entry + 1) * width <= MOST_WORDS) {
            if (2 * entry == slots.length) {
                grow();
            }
            System.arraycopy(key, 0, entries, entry * width, key.length);
            slots[slotOf(key, 0)] = entry + 1;
            accumulators.add(group);
        }
        isKeyNew = false;
    }

    private void grow() {
        entries = Arrays.copyOf(entries, Math.min(MOST_WORDS, 2 * entries.length));
        slots = new int[2 * slots.length];
        for (int entry = 0; entry < accumulators.size(); entry++) {
            slots[slotOf(entries, entry * width)] = entry + 1;
        }
    }

    /** Merges all that it has counted into the table. */
    void flush() {
        for (int entry = 0; entry < accumulators.size(); entry++) {
            for (int measure = 0; measure < measures.length; measure++) {
                flush(entry, measure);
            }
        }
    }

    private void flush(int entry, int measure) {
        int at = entry * width + key.length + 2 * measure;
        long count = entries[at];
        if (count == 0) {
            return;
        }
        entries[at] = 0;
        BigDecimal value = BigDecimal.valueOf(entries[at + 1], EncodedColumns.SCALE);
        Accumulator accumulator = accumulators.get(entry)[measures[measure].call];
        if (accumulator instanceof Sum sum) {
            sum.addAll(value, count);
        } else {
            ((Accumulator.Mergeable) accumulator)
                    .merge(accumulator instanceof Count ? AttributeValue.of(count) : AttributeValue.of(value));
        }
    }
}
