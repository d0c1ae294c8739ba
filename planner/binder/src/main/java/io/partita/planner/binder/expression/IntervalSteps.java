package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.IntervalLiteral;
import io.partita.parser.syntax.Expression.NumberLiteral;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.time.TimeUnit;
import io.partita.planner.values.interval.Interval;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * What an interval adds to a date or time: first its years and months together, then its weeks and days, then its time,
 * as PostgreSQL does it.
 */
final class IntervalSteps {

    /** A number of one unit. */
    record Step(TimeUnit unit, BigDecimal count, Position position) {
        /** The arguments of DATE_ADD. */
        List<Expression> of(Expression moment) {
            return List.of(new StringLiteral(unit.name(), position), new NumberLiteral(count, position), moment);
        }

        /** The moment that is so far away. */
        Scalar of(Scalar moment) {
            return new Scalar.Call(
                    FunctionLibrary.get("DATE_ADD").operator(),
                    List.of(
                            new Scalar.Constant(AttributeValue.of(unit.name())),
                            new Scalar.Constant(AttributeValue.of(count)),
                            moment));
        }

        private Step negated() {
            return new Step(unit, count.negate(), position);
        }
    }

    private IntervalSteps() {}

    /**
     * One step or more, in their order.
     *
     * @param backwards whether they are subtracted
     */
    static List<Step> of(IntervalLiteral interval, boolean backwards) {
        Interval length = IntervalBinder.value(interval);
        Position position = interval.position();
        List<Step> steps = new ArrayList<>();
        add(steps, length.months(), position, TimeUnit.YEAR, 12, TimeUnit.MONTH);
        add(steps, length.days(), position, TimeUnit.DAY, 1, TimeUnit.DAY);
        boolean ofHours = isMultiple(length.seconds(), 3600);
        add(
                steps,
                length.seconds(),
                position,
                ofHours ? TimeUnit.HOUR : TimeUnit.MINUTE,
                ofHours ? 3600 : 60,
                TimeUnit.SECOND);
        if (steps.isEmpty()) {
            steps.add(new Step(namesHours(interval) ? TimeUnit.SECOND : TimeUnit.DAY, BigDecimal.ZERO, position));
        }
        return backwards ? steps.stream().map(Step::negated).toList() : steps;
    }

    /** In the larger unit if it is a whole number of it, so that plans read as intervals are written. */
    private static void add(
            List<Step> steps, BigDecimal count, Position position, TimeUnit larger, int size, TimeUnit smaller) {
        if (count.signum() != 0) {
            boolean isWhole = isMultiple(count, size);
            BigDecimal units = isWhole ? count.divideToIntegralValue(BigDecimal.valueOf(size)) : count;
            steps.add(new Step(isWhole ? larger : smaller, units, position));
        }
    }

    private static boolean isMultiple(BigDecimal count, int size) {
        return count.remainder(BigDecimal.valueOf(size)).signum() == 0;
    }

    /** A date plus zero hours is a timestamp, and a date plus zero days is a date. */
    private static boolean namesHours(IntervalLiteral interval) {
        String text = interval.text().strip();
        TimeUnit last =
                TimeUnit.find(interval.field().map(Enum::name).orElse(text.substring(text.lastIndexOf(' ') + 1)));
        return last == null || !last.isOfDates();
    }
}
