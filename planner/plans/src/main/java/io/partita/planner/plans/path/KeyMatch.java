package io.partita.planner.plans.path;

import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TimeKeys;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a conjunction says of a key: values of the partition key and, perhaps, values or a range of the sort key.
 *
 * @param partitions one or more; a spread argument stands for as many as are bound to it
 * @param further of a multi-attribute key, the values of each attribute after the first and before that of sort
 * @param sort null if nothing is said that a key condition could say
 * @param consumed the conjuncts that say this and no more
 * @param narrowing all conjuncts that the key follows, also those that have to be checked again
 */
public record KeyMatch(
        List<Scalar> partitions,
        List<List<Scalar>> further,
        @Nullable Sort sort,
        Set<Scalar> consumed,
        Set<Scalar> narrowing) {

    public KeyMatch {
        partitions = List.copyOf(partitions);
        further = List.copyOf(further);
        consumed = Set.copyOf(consumed);
        narrowing = Set.copyOf(narrowing);
    }

    /** What is said of the sort key. */
    public sealed interface Sort {}

    public record Values(List<Scalar> values) implements Sort {}

    public record Range(QueryRange.SortRange range) implements Sort {}

    public boolean hasSortValues() {
        return sort instanceof Values;
    }

    public boolean isOnePartition() {
        return isOne(partitions);
    }

    /** How many pairs of a partition key value and sort key value, range or nothing there are; a spread counts as several. */
    public int combinations() {
        int sorts = sort instanceof Values values ? count(values.values()) : 1;
        return further.stream().mapToInt(KeyMatch::count).reduce(count(partitions) * sorts, (a, b) -> a * b);
    }

    public static boolean isOne(List<Scalar> values) {
        return values.size() == 1 && !Spread.isSpread(values.get(0));
    }

    /** How many values these are expected to be. */
    static int count(List<Scalar> values) {
        return values.size() == 1 && isMany(values.get(0)) ? Estimate.SPREAD_VALUES : values.size();
    }

    /** Whether a value stands for many; the few keys that may name one time count as one. */
    public static boolean isMany(Scalar value) {
        Scalar time = TimeKeys.time(value);
        return Spread.isSpread(time == null ? value : time);
    }
}
