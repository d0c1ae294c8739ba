package io.partita.planner.plans.path;

import io.partita.engine.api.expression.OrderedRange.Side;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.stream.Stream;

/**
 * A range of an ordered key. Its values are constant scalars.
 *
 * <p>On {@code (shop, day, id)}, the condition {@code shop = 1 AND (day > 7 OR day = 7 AND id > 50)} has the equal values
 * {@code [[1]]} and one low end, with the cuts after {@code (7)} and after {@code (7, 50)}.
 *
 * @param equal for each leading column, the values of which it has one
 * @param lows of the columns after those; each of them holds
 * @param excludesNull whether the first column after those is not NULL
 */
public record ColumnRange(List<List<Scalar>> equal, List<End> lows, List<End> highs, boolean excludesNull) {
    /** Among the equal values, it stands for IS NULL. A parameter that is NULL equals nothing. */
    static final Scalar NULL = new Scalar.Constant(AttributeValue.nullValue());

    public ColumnRange {
        equal = List.copyOf(equal);
        lows = List.copyOf(lows);
        highs = List.copyOf(highs);
    }

    /** A place before or after the rows that have these values. */
    public record Cut(List<Scalar> values, Side side) {}

    /** An end of the range: the outermost of the cuts that the alternatives of one condition give. */
    public record End(List<Cut> cuts) {}

    /** All values and bounds. */
    public Stream<Scalar> scalars() {
        return Stream.concat(
                        equal.stream(),
                        Stream.concat(lows.stream(), highs.stream())
                                .flatMap(end -> end.cuts().stream())
                                .map(Cut::values))
                .flatMap(List::stream);
    }

    public Reach reach() {
        for (int column = 0; column < equal.size(); column++) {
            if (!equal.get(column).contains(NULL)) {
                return column == 0 ? Reach.EQUALITY : Reach.BOUNDED;
            }
        }
        return lows.isEmpty() || highs.isEmpty() ? Reach.OPEN : Reach.BOUNDED;
    }

    /** How many leading columns have values, none of them NULL. */
    public int fixed() {
        return (int) equal.stream().takeWhile(values -> !values.contains(NULL)).count();
    }

    /** How many columns have values or bounds. */
    public int width() {
        return equal.size()
                + Stream.concat(lows.stream(), highs.stream())
                        .flatMap(end -> end.cuts().stream())
                        .mapToInt(cut -> cut.values().size())
                        .max()
                        .orElse(0);
    }
}
