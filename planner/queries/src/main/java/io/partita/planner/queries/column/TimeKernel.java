package io.partita.planner.queries.column;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.ByteCoding;
import io.partita.engine.api.column.CodeMemo;
import io.partita.engine.api.column.ResultCoder;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.TimeCoding;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.column.VectorExpression;
import io.partita.engine.api.column.VectorKernel;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.catalog.column.ColumnConversion;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.type.SqlType;
import java.time.Duration;
import java.time.Instant;
import java.time.zone.ZoneOffsetTransition;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A function of a timestamp that is either constant over a stretch of time, or runs with the clock there. Its values at both ends of a day tell which,
 * and so give all values of that day. Where they do not, as at the end of a month in another zone, hours and then minutes take the place of the day.
 */
final class TimeKernel implements VectorKernel {

    private static final int[] STRETCH_SECONDS = {TimeCoding.SECONDS_A_DAY, 3_600, 60};
    private static final int DAYS = 0;
    private static final int HOURS = 1;
    private static final int MINUTES = 2;
    private static final int UNSUITED = -1;

    private static final Set<ScalarFunction> CONVERSIONS = Set.of(
            ScalarFunctions.TIME_ORDER, ScalarFunctions.TIME_FORM, ScalarFunctions.CAST, ScalarFunctions.TRY_CAST);

    /** Calls, with a question mark for the timestamp. The same hour may stand at both ends of a day, so the hour needs shorter stretches. */
    private static final Pattern OF_DAYS = Pattern.compile("""
            (TIME_ORDER|TIME_FORM|CAST|TRY_CAST)\\(\\?,(DATE|TIMESTAMP|TIMESTAMPTZ|LOCAL_TIMESTAMP)(,\\w*)?\\)\
            |(DATE|TIMESTAMP|TO_TIMESTAMP_TZ|YEAR|QUARTER|MONTH|WEEK|DAY|DAYOFYEAR|DAYOFWEEK|ISO_DAYOFWEEK)\\(\\?\\)\
            |DATE_TRUNC\\((YEAR|QUARTER|MONTH|WEEK|DAY|HOUR|MINUTE)S?,\\?\\)\
            |DATE_PART\\((YEAR|ISOYEAR|QUARTER|MONTH|WEEK|DAY|DOY|DOW|ISODOW),\\?\\)\
            |AT_TIME_ZONE\\(\\?,[^,]*\\)|TIMEZONE\\([^,]*,\\?\\)\
            |(LEFT\\(\\?|SUBSTRING\\(\\?,1),(1[0-6]|[1-9])\\)\
            |TO_CHAR\\(\\?,(YYYY|IYYY|IW|MONTH|MON|MM|DD|Q|[-/. ])+\\)""", Pattern.CASE_INSENSITIVE);

    private static final Pattern OF_HOURS =
            Pattern.compile("HOUR\\(\\?\\)|DATE_PART\\(HOUR,\\?\\)", Pattern.CASE_INSENSITIVE);

    private final VectorExpression operand;

    /** Over a tuple of the timestamp. */
    private final Scalar function;

    private final int firstLevel;
    private final boolean isOrder;
    private final Arguments arguments;
    private final ResultCoder coder;

    /** For each stretch a piece: twice the constant code, or twice what a running code is ahead of the clock, plus 1. */
    private final CodeMemo[] pieces = new CodeMemo[STRETCH_SECONDS.length];

    /** For dates, and for values in any other form. */
    private final CodeMemo single;

    private TimeKernel(VectorExpression operand, Scalar function, int firstLevel, BatchScalars scalars) {
        this.operand = operand;
        this.function = function;
        this.firstLevel = firstLevel;
        this.isOrder = function instanceof Scalar.Call call && call.function() == ScalarFunctions.TIME_ORDER;
        this.arguments = scalars.arguments();
        this.coder = new ResultCoder(scalars.memory());
        this.single = new CodeMemo(scalars.memory());
        Arrays.setAll(pieces, level -> new CodeMemo(scalars.memory()));
    }

    /** Returns null for any other call. */
    static @Nullable TimeKernel of(Scalar.Call call, BatchScalars scalars) {
        if (!(call.function() instanceof LibraryFunction
                || call.function() instanceof ColumnConversion
                || CONVERSIONS.contains(call.function()))) {
            return null;
        }
        List<Scalar> varying =
                call.operands().stream().filter(each -> !each.isConstant()).toList();
        int level = varying.size() == 1 ? firstLevel(call, scalars.arguments()) : UNSUITED;
        if (level == UNSUITED) {
            return null;
        }
        List<Scalar> operands = call.operands().stream()
                .map(each -> each.isConstant() ? each : new Scalar.Column(0))
                .toList();
        return new TimeKernel(scalars.of(varying.get(0)), new Scalar.Call(call.function(), operands), level, scalars);
    }

    private static int firstLevel(Scalar.Call call, Arguments arguments) {
        if (call.function() instanceof ColumnConversion conversion) {
            return conversion.resultType() == SqlType.DATE
                            || conversion.resultType().isTimestamp()
                    ? DAYS
                    : UNSUITED;
        }
        String text = call.operands().stream()
                .map(each -> each.isConstant() ? spelling(ScalarKernels.constant(each, arguments)) : "?")
                .collect(Collectors.joining(",", call.function().symbol() + "(", ")"));
        return OF_DAYS.matcher(text).matches() ? DAYS : OF_HOURS.matcher(text).matches() ? HOURS : UNSUITED;
    }

    private static String spelling(@Nullable AttributeValue constant) {
        return constant != null
                        && StoredValue.read(constant, AttributeType.S) instanceof StringValue text
                        && text.value().length() <= Long.SIZE
                ? text.value().replace('?', '!')
                : "";
    }

    @Override
    public @Nullable ValueVector of(RowBatch batch) {
        ValueVector times = operand.of(batch);
        if (times.coding() instanceof ByteCoding) {
            return null;
        }
        long[] codes = codes(times);
        while (coder.renew()) {
            Stream.of(pieces).forEach(CodeMemo::clear);
            single.clear();
            codes = codes(times);
        }
        return new ValueVector(codes, coder.coding());
    }

    private long[] codes(ValueVector times) {
        long[] midnights = isOrder && times.coding() instanceof TimeCoding days && !days.hasTimeOfDay()
                ? midnights(times.codes(), days)
                : null;
        if (midnights != null) {
            return midnights;
        }
        return times.coding() instanceof TimeCoding input && input.hasTimeOfDay()
                ? codes(times.codes(), input, firstLevel)
                : single.map(times, row -> coder.code(function.evaluate(new Tuple(times.value(row)), arguments)));
    }

    /** A date is compared as its midnight in any zone, so two days give all others. Returns null if their results are no such seconds. */
    private long @Nullable [] midnights(long[] days, TimeCoding input) {
        long first = coder.code(function.evaluate(new Tuple(input.value(0)), arguments));
        long second = coder.code(function.evaluate(new Tuple(input.value(1)), arguments));
        if (!ValueVector.isCode(first) || second != first + TimeCoding.SECONDS_A_DAY) {
            return null;
        }
        long[] codes = BatchArrays.unsetLongs(days.length);
        for (int row = 0; row < days.length; row++) {
            codes[row] = ValueVector.isCode(days[row]) ? first + days[row] * TimeCoding.SECONDS_A_DAY : days[row];
        }
        return codes;
    }

    private long[] codes(long[] times, TimeCoding input, int level) {
        long length = STRETCH_SECONDS[level] * input.unit();
        long[] stretches = BatchArrays.longs(times.length);
        double inverse = 1.0 / length;
        for (int row = 0; row < times.length; row++) {
            // A product is several times as fast as a quotient, and misses it by one at most.
            long guess = (long) Math.floor(times[row] * inverse);
            long rest = times[row] - guess * length;
            long stretch = guess + (rest >> (Long.SIZE - 1)) - ((length - 1 - rest) >> (Long.SIZE - 1));
            stretches[row] = ValueVector.isCode(times[row]) ? stretch : ValueVector.OTHER;
        }
        long[] codes = pieces[level].map(
                new ValueVector(stretches, input),
                row -> ValueVector.isCode(times[row])
                        ? piece(stretches[row] * length, input, level)
                        : ValueVector.OTHER);
        long pace = pace(input);
        for (int row = 0; row < times.length; row++) {
            long piece = codes[row];
            codes[row] = piece == ValueVector.OTHER ? piece : (piece >> 1) + (piece & 1) * pace * times[row];
        }
        if (level < MINUTES && ValueVector.has(codes, ValueVector.OTHER)) {
            int[] open = ValueVector.rowsWith(codes, ValueVector.OTHER);
            long[] finer = codes(new ValueVector(times, input).vector(open).codes(), input, level + 1);
            for (int i = 0; i < open.length; i++) {
                codes[open[i]] = finer[i];
            }
        }
        return codes;
    }

    /** How many codes of a running result one code of the input makes; 0 if results cannot run. */
    private long pace(TimeCoding input) {
        return coder.coding() instanceof TimeCoding output && output.hasTimeOfDay() ? output.unit() / input.unit() : 0;
    }

    private long piece(long start, TimeCoding input, int level) {
        if (level < MINUTES && hasOddChange(start / input.unit())) {
            return ValueVector.OTHER;
        }
        long end = start + STRETCH_SECONDS[level] * input.unit() - 1;
        long first = coder.code(function.evaluate(new Tuple(input.value(start)), arguments));
        long last = coder.code(function.evaluate(new Tuple(input.value(end)), arguments));
        long pace = pace(input);
        if (!ValueVector.isCode(first) || !ValueVector.isCode(last)) {
            return ValueVector.OTHER;
        } else if (first == last) {
            return 2 * first;
        }
        return pace > 0 && last - first == pace * (end - start) ? 2 * (first - pace * start) + 1 : ValueVector.OTHER;
    }

    /** A clock that is set back within an hour may leave a day and return to it. */
    private boolean hasOddChange(long second) {
        Instant before = Instant.ofEpochSecond(second - TimeCoding.SECONDS_A_DAY);
        ZoneOffsetTransition change = arguments.timeZone().getRules().nextTransition(before);
        return change != null
                && change.getDateTimeBefore().getMinute() != 0
                && change.getInstant().isBefore(before.plus(Duration.ofDays(3)));
    }
}
