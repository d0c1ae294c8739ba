package io.partita.planner.plans.path;

import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One partition key value, and a range of sort keys.
 *
 * @param further of a multi-attribute key, the values of the attributes after the first
 * @param sort of the attribute after those; null for all of its values
 */
public record QueryRange(
        Scalar partition, List<Scalar> further, @Nullable SortRange sort) {
    public QueryRange {
        further = List.copyOf(further);
    }

    public QueryRange(Scalar partition, @Nullable SortRange sort) {
        this(partition, List.of(), sort);
    }

    /** The values of the leading attributes of the key, in their order. */
    public List<Scalar> values() {
        return further.isEmpty()
                ? List.of(partition)
                : Stream.concat(Stream.of(partition), further.stream()).toList();
    }

    /** All values and bounds. */
    public Stream<Scalar> scalars() {
        Stream<Scalar> bounds = Stream.empty();
        if (sort instanceof Compare compare) {
            bounds = Stream.of(compare.value());
        } else if (sort instanceof Between between) {
            bounds = Stream.of(between.low(), between.high());
        } else if (sort instanceof BeginsWith begins) {
            bounds = Stream.of(begins.prefix());
        } else if (sort instanceof Times times) {
            bounds = Stream.of(times.low(), times.high()).filter(Objects::nonNull);
        }
        return Stream.concat(values().stream(), bounds);
    }

    /** How many leading attributes of the key have one value. */
    public int fixed() {
        return 1
                + further.size()
                + (sort instanceof Compare compare && compare.comparator() == Comparator.EQUAL ? 1 : 0);
    }

    /** The attribute that {@link #sort} is about, or null if the key has no more. */
    public @Nullable KeyAttribute ranged(KeySchema key) {
        return key.attribute(further.size() + 1);
    }

    /** Those of the values that belong to the sort key. */
    public List<Scalar> sortPrefix(KeySchema key) {
        return further.subList(key.partitions().size() - 1, further.size());
    }

    /** A range of sort keys that a key condition can express. */
    public sealed interface SortRange {}

    /** {@code =}, {@code <}, {@code <=}, {@code >} or {@code >=}. */
    public record Compare(Comparator comparator, Scalar value) implements SortRange {}

    /** Inclusive; nothing if low is above high. */
    public record Between(Scalar low, Scalar high) implements SortRange {}

    public record BeginsWith(Scalar prefix) implements SortRange {}

    /**
     * Dates or times by what they are compared by, inclusive; the texts that may name them lie in a few ranges. More than
     * what is in these may be read.
     *
     * @param low null for no lower bound
     * @param high null for no upper bound
     * @param type of the column
     */
    public record Times(@Nullable Scalar low, @Nullable Scalar high, SqlType type) implements SortRange {}
}
