package io.partita.planner.values.expression;

import io.partita.engine.api.encoding.DateDigits;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.interval.IntervalText;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.text.TemporalParser;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Values of the types DATE, TIME and TIMESTAMP, in whichever form they come, and the one order and equality that they
 * have: that of what a clock in the zone of the session shows. Intervals are ordered by their length.
 */
public final class TimeValues {
    private static final String MIDNIGHT = "T00:00:00";

    /** Stands behind the last nanosecond before clocks are set back, and before what they then show once more. */
    private static final char AGAIN = '~';

    private static final int DATE_LENGTH = 10;
    private static final int LONGEST_INSTANT = "2024-05-17T07:30:00.123456789Z".length();

    private static final Pattern LEADING_TIME =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d([T ]\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,9})?)?(Z|[+-]\\d\\d:\\d\\d)?)?");

    /** The seconds or milliseconds of a time between 2001 and 2286. */
    private static final Pattern EPOCH = Pattern.compile("[1-9]\\d{9}(\\d{3}|\\.\\d+)?");

    private TimeValues() {}

    /**
     * The value as a column of the type holds it. A date is text such as {@code 2024-05-17}, a time of day {@code
     * 09:30:00}, a timestamp {@code 2024-05-17T09:30:00} if it names no moment, and {@code 2024-05-17T07:30:00.000Z} if it
     * does, by an offset or because it is a number of seconds or milliseconds since 1970. What only shows the date or the
     * time of a moment is read in the zone of the session.
     *
     * @param type of dates or times; LOCAL_TIMESTAMP and TIMESTAMPTZ convert the other kind in the zone of the session
     * @throws QueryException INVALID_VALUE if it is no such date or time
     */
    public static AttributeValue stored(AttributeValue value, SqlType type, Arguments arguments) {
        Temporal read =
                value instanceof StringValue text ? StoredTimeText.parse(text.value(), type) : Moments.of(value);

        try {
            return AttributeValue.of(StoredTimeText.of(ofKind(read, type, arguments), type));
        } catch (DateTimeException unfit) {
            String shown = value instanceof StringValue text ? text.value() : ((NumberValue) value).text();
            throw Conversions.invalid(shown, type);
        }
    }

    private static Temporal ofKind(Temporal time, SqlType type, Arguments arguments) {
        if (type == SqlType.TIMESTAMP) {
            return time;
        } else if (time instanceof OffsetDateTime moment) {
            return type == SqlType.TIMESTAMPTZ
                    ? moment
                    : moment.atZoneSameInstant(arguments.timeZone()).toLocalDateTime();
        } else if (type != SqlType.TIMESTAMPTZ) {
            return time;
        }
        return (time instanceof LocalDate date ? date.atStartOfDay() : LocalDateTime.from(time))
                .atZone(arguments.timeZone());
    }

    /** The instant that equals a local time, or the reverse. Null if there is none, as in an hour that clocks skip or repeat. */
    public static @Nullable AttributeValue otherKind(@Nullable AttributeValue time, Arguments arguments) {
        if (!Truth.isKnown(time)) {
            return null;
        }
        AttributeValue other =
                tryStored(time, isInstant(time) ? SqlType.LOCAL_TIMESTAMP : SqlType.TIMESTAMPTZ, arguments);
        return other != null && ordered(other, arguments).equals(ordered(time, arguments)) ? other : null;
    }

    /** Whether a timestamp has the spelling that SQL writes for its kind. */
    public static boolean isAsStored(AttributeValue time, Arguments arguments) {
        return time.equals(tryStored(time, SqlType.TIMESTAMP, arguments));
    }

    /** Whether a value is a time with an offset, or a number since 1970. */
    public static boolean isInstant(AttributeValue value) {
        try {
            return Moments.of(value) instanceof OffsetDateTime;
        } catch (QueryException noTime) {
            return false;
        }
    }

    /**
     * Operand, and the type as which it is compared: see {@link #comparable}. Data that is no such date or time is NULL, and
     * a constant is an error. With a third operand, text may continue after a timestamp, or spell the number of one, and a number may spell a date.
     */
    static @Nullable AttributeValue order(List<Scalar> operands, Row row, Arguments arguments) {
        Scalar operand = operands.get(0);
        AttributeValue value = operand.evaluate(row, arguments);
        SqlType type = type(operands);
        if (!Truth.isKnown(value)) {
            return value;
        } else if (Spread.isSpread(operand)) {
            List<AttributeValue> times = new ArrayList<>();
            Spread.elements(value)
                    .forEach(each -> times.add(Truth.isKnown(each) ? constant(each, type, arguments) : each));
            return AttributeValue.of(times);
        } else if (operand.isConstant()) {
            return constant(value, type, arguments);
        }
        LocalDate day = operands.size() > 2 ? Moments.ofDigits(value) : null;
        AttributeValue time = comparable(day == null ? value : AttributeValue.of(day.toString()), type, arguments);
        if (time == null && operands.size() > 2) {
            time = value instanceof StringValue text
                            && EPOCH.matcher(text.value()).matches()
                    ? comparable(AttributeValue.of(new BigDecimal(text.value())), type, arguments)
                    : leadingTime(value, arguments);
        }
        if (time == null) {
            arguments.reportType(row, operands, operand, value, type.sqlName());
        }
        return time == null ? Truth.UNKNOWN : time;
    }

    /** Text such as {@code 2024-05-17T09:30:00Z#42} sorts directly after the time that it begins with. */
    private static @Nullable AttributeValue leadingTime(AttributeValue value, Arguments arguments) {
        Matcher leading = LEADING_TIME.matcher(value instanceof StringValue text ? text.value() : "");
        return leading.lookingAt()
                        && comparable(AttributeValue.of(leading.group()), arguments) instanceof StringValue time
                ? AttributeValue.of(time.value() + " ")
                : null;
    }

    /**
     * The predicate with the constants that times are compared with in the form of {@link #order}, so that they are not
     * read anew for each row. What is no date is left to fail where and if it is compared.
     */
    public static Scalar settled(Scalar predicate, Arguments arguments) {
        if (!(predicate instanceof Scalar.Call call)) {
            return predicate;
        } else if (call.function() == ScalarFunctions.TIME_ORDER) {
            return call.isConstant() && !Spread.isSpread(call) ? settled(call, arguments) : call;
        }
        List<Scalar> operands = call.operands();
        List<Scalar> settled = null;
        for (int i = 0; i < operands.size(); i++) {
            Scalar operand = settled(operands.get(i), arguments);
            if (operand != operands.get(i)) {
                settled = settled == null ? new ArrayList<>(operands) : settled;
                settled.set(i, operand);
            }
        }
        return settled == null ? call : new Scalar.Call(call.function(), settled);
    }

    private static Scalar settled(Scalar.Call time, Arguments arguments) {
        try {
            AttributeValue value = time.evaluate(Row.EMPTY, arguments);
            return value == null ? time : new Scalar.Constant(value);
        } catch (QueryException noTime) {
            return time;
        }
    }

    /** As a TIMESTAMPTZ, a local time that clocks skip counts as the later one that such a column stores for it. */
    public static AttributeValue constant(AttributeValue value, SqlType type, Arguments arguments) {
        AttributeValue time = comparable(value, type.general(), arguments);
        if (time == null) {
            throw refused(ScalarText.of(value), type.general());
        }
        AttributeValue instant = type == SqlType.TIMESTAMPTZ ? tryStored(value, type, arguments) : null;
        return instant == null ? time : ordered(instant, arguments);
    }

    /** What is compared of a value of a type: of a DATE the day, and of a TIME the time of day. */
    public static @Nullable AttributeValue comparable(AttributeValue value, SqlType type, Arguments arguments) {
        if (type == SqlType.INTERVAL) {
            Interval interval = interval(value);
            return interval == null ? null : AttributeValue.of(interval.length());
        }
        AttributeValue time = comparable(value, arguments);
        if (time == null || (time == value && type == SqlType.TIMESTAMP)) {
            return time;
        }
        String text = ((StringValue) time).value();
        int timeOfDay = text.lastIndexOf('T');
        if (type == SqlType.TIME) {
            return timeOfDay < 0 ? time : AttributeValue.of(text.substring(timeOfDay + 1));
        } else if (timeOfDay < 0) {
            return null;
        }
        return type == SqlType.TIMESTAMP || text.endsWith(MIDNIGHT)
                ? time
                : AttributeValue.of(text.substring(0, text.indexOf('T')) + MIDNIGHT);
    }

    private static @Nullable Interval interval(@Nullable AttributeValue value) {
        return value instanceof StringValue text ? IntervalText.tryParse(text.value()) : null;
    }

    /** The type that the second operand names; looked up by hand, as it is asked for each row. */
    static SqlType type(List<Scalar> operands) {
        String name = ((StringValue) ((Scalar.Constant) operands.get(1)).value()).value();
        return switch (name) {
            case "TIMESTAMP" -> SqlType.TIMESTAMP;
            case "TIMESTAMPTZ" -> SqlType.TIMESTAMPTZ;
            case "LOCAL_TIMESTAMP" -> SqlType.LOCAL_TIMESTAMP;
            case "DATE" -> SqlType.DATE;
            case "INTERVAL" -> SqlType.INTERVAL;
            default -> SqlType.TIME;
        };
    }

    /**
     * Requires that a text can be compared with values of a type.
     *
     * @throws QueryException INVALID_VALUE
     */
    public static void require(String text, SqlType type) {
        if (type == SqlType.INTERVAL) {
            IntervalText.parse(text);
            return;
        }
        boolean fits;
        try {
            boolean isTimeOfDay = TemporalParser.parseBeginning(text) instanceof LocalTime;
            fits = type == SqlType.TIME || !isTimeOfDay;
        } catch (DateTimeException noTime) {
            throw refused(ScalarText.of(AttributeValue.of(text)), type).inPostgresql(TemporalParser.stateOf(noTime));
        }
        if (!fits) {
            throw refused(ScalarText.of(AttributeValue.of(text)), type);
        }
    }

    private static QueryException refused(String shown, SqlType type) {
        if (type == SqlType.INTERVAL) {
            return PostgresqlState.INVALID_TIME.invalid(
                    shown + " is compared with an INTERVAL and is none; write it as '2 days 03:00:00'");
        }
        String cure = type == SqlType.TIME ? "'09:30:00'" : "'2024-05-17' or '2024-05-17 09:30:00'";
        return PostgresqlState.INVALID_TIME.invalid(
                shown + " is compared with a " + type.sqlName() + " and is none; write it as " + cure);
    }

    /**
     * Operand and type: the same value for all that name one time. What is no date or time is left as it is, or NULL if
     * there is a third operand. With it, an instant has all nine digits, because {@code .123Z} would sort after {@code .1234Z}.
     */
    static @Nullable AttributeValue form(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        if (type(operands) == SqlType.INTERVAL) {
            Interval interval = interval(value);
            return interval == null ? value : interval.normalized().value();
        }
        SqlType type = type(operands);
        boolean hasKind = type != type.general();
        AttributeValue time = !Truth.isKnown(value)
                ? null
                : hasKind ? tryStored(value, type, arguments) : comparable(value, type, arguments);
        if (time == null) {
            if (operands.size() == 2) {
                return value;
            }
            arguments.reportType(row, operands, operands.get(0), value, type.sqlName());
            return Truth.UNKNOWN;
        }
        String text = ((StringValue) time).value();
        if (type == SqlType.TIMESTAMPTZ && operands.size() > 2) {
            return AttributeValue.of(
                    text.substring(0, text.length() - 1) + "0".repeat(LONGEST_INSTANT - text.length()) + "Z");
        } else if (type == SqlType.DATE && text.endsWith(MIDNIGHT)) {
            return AttributeValue.of(text.substring(0, text.length() - MIDNIGHT.length()));
        }
        int again = text.indexOf(AGAIN);
        return again < 0
                ? time
                : AttributeValue.of(StoredTimeText.of(LocalDateTime.parse(text.substring(again + 1))
                        .atZone(arguments.timeZone())
                        .withLaterOffsetAtOverlap()
                        .toOffsetDateTime()));
    }

    private static @Nullable AttributeValue tryStored(AttributeValue value, SqlType type, Arguments arguments) {
        try {
            return stored(value, type, arguments);
        } catch (QueryException noTime) {
            if (arguments.zone() == null) {
                // A plan serves all time zones, so the value is left to the execution.
                throw noTime;
            }
            return null;
        }
    }

    /** What a date or time is sorted by; of anything else the value. */
    public static AttributeValue ordered(AttributeValue value, Arguments arguments) {
        AttributeValue time = comparable(value, arguments);
        return time == null ? value : time;
    }

    /**
     * The text by which a date or time is compared, as text of its bytes: what a clock in the zone of the session shows,
     * as in {@code 2024-05-17T09:30:00.5}. A date is its midnight.
     *
     * @return null if the value is no date or time
     */
    static @Nullable AttributeValue comparable(AttributeValue value, Arguments arguments) {
        Temporal temporal;
        try {
            if (value instanceof StringValue text) {
                if (isComparable(text.value())) {
                    return value;
                } else if (text.value().length() == DATE_LENGTH && DateDigits.of(text.value()) != DateDigits.NONE) {
                    return AttributeValue.of(text.value().concat(MIDNIGHT));
                }
                String local = clockInUtc(text.value());
                if (local != null && arguments.isInUtc()) {
                    return AttributeValue.of(local);
                }
                temporal = TemporalParser.parseBeginning(text.value());
            } else if (value instanceof NumberValue number) {
                temporal = Moments.ofEpoch(number.value());
            } else {
                return null;
            }
        } catch (DateTimeException | QueryException noTime) {
            return null;
        }
        String text = comparable(temporal, arguments);
        return text == null ? null : AttributeValue.of(text);
    }

    /** What clocks in UTC show at an instant that is spelt as SQL writes it, found without parsing; otherwise null. */
    private static @Nullable String clockInUtc(String text) {
        if (!text.endsWith("Z")
                || text.length() <= TimeKeys.MILLISECOND
                || text.length() > LONGEST_INSTANT
                || text.charAt(19) != '.') {
            return null;
        }
        String local = TimeKeys.withoutZeros(text.substring(0, text.length() - 1));
        return isComparable(local) ? local : null;
    }

    private static @Nullable String comparable(Temporal temporal, Arguments arguments) {
        if (temporal instanceof LocalTime) {
            return StoredTimeText.of(temporal);
        }
        LocalDateTime wall;
        if (temporal instanceof OffsetDateTime moment) {
            ZoneId zone = arguments.timeZone();
            wall = moment.atZoneSameInstant(zone).toLocalDateTime();
            ZoneOffsetTransition transition = zone.getRules().getTransition(wall);
            if (transition != null && !moment.toInstant().isBefore(transition.getInstant())) {
                LocalDateTime last = transition.getDateTimeBefore().minusNanos(1);
                return isWritable(wall) ? StoredTimeText.of(last) + AGAIN + StoredTimeText.of(wall) : null;
            }
        } else {
            wall = temporal instanceof LocalDate date ? date.atStartOfDay() : (LocalDateTime) temporal;
        }
        return isWritable(wall) ? StoredTimeText.of(wall) : null;
    }

    private static boolean isWritable(LocalDateTime wall) {
        return wall.getYear() >= 0 && wall.getYear() <= 9999;
    }

    /**
     * Whether the text is one that others are made into, so that most data is compared as it is.
     */
    private static boolean isComparable(String text) {
        int length = text.length();
        if (length < 19
                || DateDigits.of(text) == DateDigits.NONE
                || text.charAt(10) != 'T'
                || text.charAt(13) != ':'
                || text.charAt(16) != ':'
                || !isWithin(text, 11, 0, 23)
                || !isWithin(text, 14, 0, 59)
                || !isWithin(text, 17, 0, 59)) {
            return text.indexOf(AGAIN) == 29;
        }
        for (int i = 20; i < length; i++) {
            char character = text.charAt(i);
            if (character < '0' || character > '9') {
                return i == 29 && character == AGAIN;
            }
        }
        return length == 19
                || (text.charAt(19) == '.' && length > 20 && length <= 29 && text.charAt(length - 1) != '0');
    }

    private static boolean isWithin(String text, int at, int least, int most) {
        int tens = text.charAt(at) - '0';
        int ones = text.charAt(at + 1) - '0';
        int number = tens * 10 + ones;
        return tens >= 0 && tens <= 9 && ones >= 0 && ones <= 9 && number >= least && number <= most;
    }
}
