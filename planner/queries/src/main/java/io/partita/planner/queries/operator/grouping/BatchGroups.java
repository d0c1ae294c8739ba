package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.queries.batch.BatchExpressions;
import io.partita.planner.queries.batch.BatchSummary;
import io.partita.planner.queries.batch.ItemBatch;
import io.partita.planner.queries.batch.NumberVector;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the vectors of batches, in front of a {@link GroupTable}. The first row of each key goes to that table, which so keeps the order of
 * groups. Later rows with the same bytes are counted here in fixed point, and merged into its accumulators at the end. The operand of a DISTINCT
 * aggregate is a part of the key, so such a row adds nothing to it. Any row that does not fit goes to the table. For one thread.
 */
final class BatchGroups implements BatchSummary {
    private static final int MOST_WORDS = 1 << 19;
    private static final int FIRST_ENTRIES = 16;
    private static final int NEW_KEY = -1;
    private static final int UNFIT = -2;
    private static final Scalar ANY_VALUE = new Scalar.Constant(AttributeValue.of(0));
    private static final Set<AggregateFunction> FUNCTIONS = Set.of(
            AggregateFunction.COUNT,
            AggregateFunction.SUM,
            AggregateFunction.AVG,
            AggregateFunction.MIN,
            AggregateFunction.MAX);

    private final ItemBatch batch;
    private final long[] keys;
    private final int keyWords;
    private final Measure[] measures;
    private final int[] scales;

    /** The operands of all aggregates but COUNT. A value of another type goes to the table, which may warn of it. */
    private final List<NumberVector> numeric;

    private final int width;
    private final List<Accumulator[]> accumulators = new ArrayList<>();

    /** For each row of the batch the number of its entry, {@link #NEW_KEY} or {@link #UNFIT}. */
    private final int[] found = new int[ItemBatch.MOST_ITEMS];

    /** Each entry has the words of its key, and then a count and a value for each measure. */
    private long[] entries;

    /** A hash table with linear probing. A slot holds the number of an entry plus 1, or 0. */
    private int[] slots = new int[2 * FIRST_ENTRIES];

    /** The row with a new key that the table gets next, or -1. */
    private int firstOfKey = -1;

    /** An aggregate without DISTINCT, with its number among the calls. */
    private record Measure(AggregateFunction function, int call, NumberVector operand) {}

    private BatchGroups(ItemBatch batch, int[] keyPlaces, List<Measure> measures, List<NumberVector> numeric) {
        this.batch = batch;
        this.numeric = numeric;
        this.keys = batch.keys(keyPlaces);
        this.keyWords = EncodedColumns.WORDS * keyPlaces.length;
        this.measures = measures.toArray(Measure[]::new);
        this.scales = new int[measures.size()];
        this.width = keyWords + 2 * measures.size();
        this.entries = new long[FIRST_ENTRIES * width];
    }

    /** Returns null unless all keys are attributes or constants, and all aggregates are plain ones of vectors. */
    static @Nullable BatchGroups of(List<Scalar> keys, List<AggregateCall> calls, BatchExpressions expressions) {
        List<Scalar> parts = new ArrayList<>(keys);
        List<Measure> measures = new ArrayList<>();
        List<NumberVector> numeric = new ArrayList<>();
        for (int number = 0; number < calls.size(); number++) {
            AggregateCall call = calls.get(number);
            boolean countsRows = call.function() == AggregateFunction.COUNT
                    && call.operands().isEmpty();
            if (!FUNCTIONS.contains(call.function())
                    || call.filter() != null
                    || (call.operands().size() != 1 && !countsRows)) {
                return null;
            }
            NumberVector operand = expressions.numbers(
                    countsRows || (call.function() == AggregateFunction.COUNT && call.distinct())
                            ? ANY_VALUE
                            : call.operands().get(0));
            if (operand == null) {
                return null;
            } else if (call.distinct() && !countsRows) {
                parts.addAll(call.operands());
            } else {
                measures.add(new Measure(call.function(), number, operand));
            }
            if (call.function() != AggregateFunction.COUNT) {
                numeric.add(operand);
            }
        }
        int[] keyPlaces = parts.stream()
                .filter(part -> !expressions.isConstant(part))
                .mapToInt(expressions::sourceOf)
                .distinct()
                .toArray();
        return Arrays.stream(keyPlaces).anyMatch(place -> place < 0)
                ? null
                : new BatchGroups(expressions.batch(), keyPlaces, measures, numeric);
    }

    /** Each loop has no step that waits for the one before, so the processor fetches many slots and entries at once. */
    @Override
    public void begin() {
        int size = batch.size();
        for (int row = 0; row < size; row++) {
            found[row] = slots[firstSlot(keys, row * keyWords)] - 1;
        }
        for (int row = 0; row < size; row++) {
            if (!batch.isDecided(row)) {
                found[row] = UNFIT;
            } else if (found[row] >= 0 && !hasKey(found[row], keys, row * keyWords)) {
                found[row] = entryOf(row);
            }
        }
        for (NumberVector operand : numeric) {
            for (int row = 0; row < size; row++) {
                found[row] = operand.at(row) == NumberVector.OTHER ? UNFIT : found[row];
            }
        }
    }

    @Override
    public boolean takes(int row) {
        if (found[row] == NEW_KEY) {
            // An earlier row of this batch may have had the key.
            found[row] = entryOf(row);
            firstOfKey = found[row] == NEW_KEY ? row : -1;
        }
        return found[row] >= 0;
    }

    @Override
    public void end() {
        for (int measure = 0; measure < measures.length; measure++) {
            accumulate(measure);
        }
    }

    private void accumulate(int measure) {
        AggregateFunction function = measures[measure].function;
        NumberVector operands = measures[measure].operand;
        if (operands.scale() != scales[measure]) {
            flush(measure);
            scales[measure] = operands.scale();
        }
        for (int row = 0; row < batch.size(); row++) {
            long operand = operands.at(row);
            if (found[row] < 0 || operand == NumberVector.NULL) {
                continue;
            }
            int at = found[row] * width + keyWords + 2 * measure;
            boolean isFirst = entries[at]++ == 0;
            if (function != AggregateFunction.COUNT) {
                entries[at + 1] = isFirst ? operand : combined(function, entries[at + 1], operand);
                if (Math.abs(entries[at + 1]) >= EncodedColumns.BOUND) {
                    flush(found[row], measure);
                }
            }
        }
    }

    private static long combined(AggregateFunction function, long one, long other) {
        if (function == AggregateFunction.MIN) {
            return Math.min(one, other);
        }
        return function == AggregateFunction.MAX ? Math.max(one, other) : one + other;
    }

    private int entryOf(int row) {
        return slots[slotOf(keys, row * keyWords)] - 1;
    }

    private int firstSlot(long[] words, int from) {
        long hash = 0;
        for (int i = 0; i < keyWords; i++) {
            hash = (hash ^ (hash >>> 32) ^ words[from + i]) * 0x9E3779B97F4A7C15L;
        }
        return (int) (hash >>> 40) & (slots.length - 1);
    }

    /** Returns the slot that has a key, or the free one that would get it. */
    private int slotOf(long[] words, int from) {
        int slot = firstSlot(words, from);
        while (slots[slot] != 0 && !hasKey(slots[slot] - 1, words, from)) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    private boolean hasKey(int entry, long[] words, int from) {
        long difference = 0;
        for (int i = 0; i < keyWords; i++) {
            difference |= entries[entry * width + i] ^ words[from + i];
        }
        return difference == 0;
    }

    /** Learns the group to which the table has added a row, and keeps it if {@link #takes} has just missed its key. */
    void learn(Accumulator[] group) {
        int entry = accumulators.size();
        if (firstOfKey >= 0 && (entry + 1) * width <= MOST_WORDS) {
            if (2 * entry == slots.length) {
                grow();
            }
            System.arraycopy(keys, firstOfKey * keyWords, entries, entry * width, keyWords);
            slots[slotOf(entries, entry * width)] = entry + 1;
            accumulators.add(group);
        }
        firstOfKey = -1;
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
        for (int measure = 0; measure < measures.length; measure++) {
            flush(measure);
        }
    }

    private void flush(int measure) {
        for (int entry = 0; entry < accumulators.size(); entry++) {
            flush(entry, measure);
        }
    }

    private void flush(int entry, int measure) {
        int at = entry * width + keyWords + 2 * measure;
        long count = entries[at];
        if (count == 0) {
            return;
        }
        entries[at] = 0;
        BigDecimal value = BigDecimal.valueOf(entries[at + 1], scales[measure]);
        Accumulator accumulator = accumulators.get(entry)[measures[measure].call];
        if (accumulator instanceof Sum sum) {
            sum.addAll(value, count);
        } else {
            ((Accumulator.Mergeable) accumulator)
                    .merge(accumulator instanceof Count ? AttributeValue.of(count) : AttributeValue.of(value));
        }
    }
}
