package io.partita.planner.values.dialect;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.SpelledTimes;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.StoredTimeText;
import io.partita.planner.values.expression.TimePrecision;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.NamedZones;
import io.partita.planner.values.text.PlainSpellings;
import io.partita.planner.values.type.IntegerRange;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Prepares text for its conversion to a type, where PostgreSQL reads it otherwise than a cast does. The second operand names the type. */
public enum TypedInput implements ScalarFunction {
    /** A literal, or a value of the type TEXT. */
    TEXT,
    /** A value of any type. With a T, it may be an instant as rows and parameters hold it, so its offset counts. */
    VALUE,
    /** As TEXT, but a time keeps all its digits. */
    EXACT_TEXT,
    /** As VALUE, but a time keeps all its digits. */
    EXACT_VALUE;

    public static final int DIGITS = 6;

    private static final Pattern WHOLE = Pattern.compile("\\s*[-+]?\\d+\\s*");
    private static final Pattern LONG_FRACTION = Pattern.compile("\\.\\d{7,}");
    private static final Pattern POSIX_ZONE = Pattern.compile("(?i)(?:[a-z]{3,5})?([-+]?)(\\d\\d?)(:\\d\\d)?");
    private static final Pattern NAMED_ZONE =
            Pattern.compile("(.{0,40}:\\d\\d(?:\\.\\d+)?) ?([A-Za-z][\\w/:+-]{2,40})");
    /** As with PostgreSQL's default DateStyle, 1/5/2026 is the fifth of January. */
    private static final Pattern MONTH_FIRST = Pattern.compile("^ *(\\d\\d?)([-/.])(\\d\\d?)\\2(\\d{4})(?!\\d)");

    private static final BigDecimal MOST_SECONDS = BigDecimal.valueOf(Long.MAX_VALUE, DIGITS);

    /** Whether it changes or refuses some values for a type. */
    public static boolean concerns(SqlType type) {
        return type.isTemporal() || type == SqlType.INTERVAL || type == SqlType.INTEGER || type == SqlType.BIGINT;
    }

    /** Whether the text of a time has more digits than PostgreSQL keeps. */
    public static boolean isRounded(String time) {
        return LONG_FRACTION.matcher(time).find();
    }

    /** Prepares a value. The type is LOCAL_TIMESTAMP for a timestamp without a zone, and STRING for CHAR(n). */
    public AttributeValue read(AttributeValue value, SqlType type, Arguments arguments) {
        if (!(value instanceof StringValue text)) {
            return value;
        }
        return switch (type) {
            case INTEGER, BIGINT -> {
                if (!WHOLE.matcher(text.value()).matches()) {
                    throw Conversions.invalid(text.value(), type);
                }
                yield value;
            }
            // An empty CHAR equals one of blanks, which is stored as one blank.
            case STRING -> text.value().isEmpty() ? AttributeValue.of(" ") : value;
            case INTERVAL -> interval(Interval.of(value)).value();
            case DATE, TIME, LOCAL_TIMESTAMP, TIMESTAMPTZ -> AttributeValue.of(time(text.value(), type, arguments));
            default -> value;
        };
    }

    private Interval interval(Interval exact) {
        if (!IntegerRange.INTEGER.contains(exact.months())
                || !IntegerRange.INTEGER.contains(exact.days())
                || exact.seconds().abs().compareTo(MOST_SECONDS) > 0) {
            throw (this == TEXT ? PostgresqlState.INTERVAL_OUT_OF_RANGE : PostgresqlState.TIME_OUT_OF_RANGE)
                    .invalid(
                            "the interval is too long; its months and days have the range of INTEGER, and its microseconds that of BIGINT");
        }
        return new Interval(exact.months(), exact.days(), exact.seconds().setScale(DIGITS, RoundingMode.HALF_EVEN));
    }

    private String time(String text, SqlType type, Arguments arguments) {
        if (text.startsWith("0000-")) {
            throw PostgresqlState.TIME_OUT_OF_RANGE.invalid("there is no year 0000; years count from 1");
        }
        if (type == SqlType.TIMESTAMPTZ && text.equalsIgnoreCase("epoch")) {
            return StoredTimeText.convert(text, type);
        }
        boolean isStored = (this == VALUE || this == EXACT_VALUE) && text.startsWith("T", 10);
        String time = text;
        ZoneId zone = null;
        if (!isStored && !PlainSpellings.isLocal(text)) {
            time = text.startsWith("-", 4) && text.lastIndexOf('-', 3) < 0 ? text : withYearFirst(text);
            Matcher named = NAMED_ZONE.matcher(time);
            if (named.matches()) {
                time = named.group(1);
                zone = NamedZones.zone(zoneInIso(named.group(2)));
            }
            time = type == SqlType.TIMESTAMPTZ ? time : SpelledTimes.withoutOffset(time);
        }
        boolean isExact = this == EXACT_TEXT || this == EXACT_VALUE;
        time = isExact || type == SqlType.DATE || time.indexOf('.') < 0 ? time : rounded(time);
        return type != SqlType.TIMESTAMPTZ || time.endsWith("Z") ? time : instant(time, zone, arguments);
    }

    /** PostgreSQL reads the fraction as a double, and rounds half to even. Its driver has rounded a parameter half up. */
    private String rounded(String text) {
        Matcher fraction = LONG_FRACTION.matcher(text);
        Temporal time = fraction.find() ? tryParse(text) : null;
        if (time == null) {
            return text;
        }
        long micros = (long) Math.rint(Double.parseDouble(fraction.group()) * 1e6);
        return StoredTimeText.of(
                this == VALUE || micros == 1_000_000
                        ? TimePrecision.round(time, DIGITS)
                        : time.with(ChronoField.MICRO_OF_SECOND, micros));
    }

    /** Of a local time that occurs twice, the second is meant. */
    private static String instant(String text, @Nullable ZoneId zone, Arguments arguments) {
        return tryParse(text) instanceof LocalDateTime local
                ? StoredTimeText.of(
                        local.atZone(zone == null ? arguments.timeZone() : zone).withLaterOffsetAtOverlap())
                : text;
    }

    /** The conversion that follows knows more spellings, and reports a malformed text. */
    private static @Nullable Temporal tryParse(String text) {
        try {
            return StoredTimeText.parse(SpelledTimes.inIso(text));
        } catch (QueryException noTime) {
            return null;
        }
    }

    /** In POSIX, {@code UTC+8} and {@code +8} lie west of Greenwich. */
    static String zoneInIso(String name) {
        Matcher posix = POSIX_ZONE.matcher(name);
        return posix.matches()
                ? (posix.group(1).equals("-") ? "+" : "-")
                        + (posix.group(2).length() == 1 ? "0" : "")
                        + posix.group(2)
                        + Objects.requireNonNullElse(posix.group(3), "")
                : name;
    }

    @Override
    public boolean isStrict(int place) {
        return place == 0;
    }

    @Override
    public String symbol() {
        return "READ_" + name();
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        SqlType type = SqlType.valueOf(Conversions.name(operands.get(1)));
        return Spread.map(
                operands.get(0),
                row,
                arguments,
                value -> ArrayOperator.map(value, each -> read(each, type, arguments)));
    }

    private static String withYearFirst(String text) {
        Matcher date = MONTH_FIRST.matcher(text);
        if (date.find() && Integer.parseInt(date.group(1)) > 12) {
            throw PostgresqlState.TIME_OUT_OF_RANGE.invalid("the date "
                    + date.group().strip() + " is read with its month first; write the year first, as in 2026-12-31");
        }
        return date.replaceFirst("$4-$1-$3");
    }
}
