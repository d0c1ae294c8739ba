package io.partita.planner.values.form;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.HasType;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Moments;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a time in the form of the one that it replaces: seconds or milliseconds since 1970, or text with an offset. */
public final class TimeForm {
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    /** The groups are the separator, the fraction, the offset and the region. */
    private static final Pattern INSTANT = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\d([T ])\\d\\d:\\d\\d(?::\\d\\d)?(?:\\.(\\d{1,9}))?(Z| UTC| ?[-+]\\d\\d(?::?\\d\\d)?)(?:\\[(.+)])?");

    private static final Pattern LOCAL =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d([T ])\\d\\d:\\d\\d(?::\\d\\d)?(?:\\.(\\d{1,9}))?");

    /** The lengths of a timestamp with an offset such as -07:00 or -0700, without seconds or with a fraction of 0, 3, 6, 7 or 9 digits. */
    private static final List<Operand> LENGTHS_WITH_OFFSET = Stream.of(22, 25, 28, 29, 31, 32, 33, 34, 35)
            .map(length -> Operand.of(AttributeValue.of(length)))
            .toList();

    private static final AttributeValue LENGTH_WITHOUT_FRACTION = AttributeValue.of("2024-05-01T07:30:00Z".length());

    /** Smaller numbers are more likely counts, years, or dates such as 20240501. */
    private static final BigDecimal LEAST_EVIDENT = new BigDecimal("1E8");

    private static final BigDecimal LEAST_MICROSECONDS = new BigDecimal("1E15");

    private static final String MICROSECONDS = "0000-01-01T00:00:00.000000";
    private static final int MINUTE = "0000-01-01T00:00".length();

    /** The seconds of the years 2001 and 2100. Only a number between them is taken for a time without being told. */
    private static final long FIRST_LIKELY = 1_000_000_000L;

    private static final long LAST_LIKELY = 4_102_444_800L;
    private static final long EXAMPLE_SECONDS = 1_577_836_800L;

    private TimeForm() {}

    /** Whether a text is a date or timestamp in ISO-8601. */
    public static boolean isTime(StringValue text) {
        try {
            return text.value().startsWith("-", 4)
                    && DATE.matcher(text.value()).lookingAt()
                    && !(Moments.of(text) instanceof LocalTime);
        } catch (QueryException noTime) {
            return false;
        }
    }

    /** Whether text without a type is evidently meant to take the form of the stored value. */
    public static boolean isEvident(StringValue time, AttributeValue stored) {
        return stored instanceof NumberValue number
                ? number.value().compareTo(LEAST_EVIDENT) >= 0 || Moments.ofDigits(number) != null
                : !TimeValues.isInstant(time);
    }

    /** The conditions under which the stored value may have another form than this time. */
    public static List<Condition> differsIf(StringValue time, Path path) {
        Operand length = new Operand.Size(path);
        return List.of(
                new HasType(path, AttributeType.N),
                time.value().endsWith("Z")
                        ? Condition.equal(length, LENGTH_WITHOUT_FRACTION)
                        : new Condition.Contains(path, Operand.of(AttributeValue.of("Z"))),
                new Condition.Contains(path, Operand.of(AttributeValue.of("]"))),
                new Condition.In(length, LENGTHS_WITH_OFFSET),
                new Condition.Contains(path, Operand.of(AttributeValue.of("+"))),
                new Condition.In(path, respellings(time.value())));
    }

    /** The texts in which Java and Python have the same time. */
    private static List<Operand> respellings(String time) {
        String zone = time.endsWith("Z") ? "Z" : "";
        String local = time.substring(0, time.length() - zone.length());
        String micros = local.length() < MICROSECONDS.length() ? local + MICROSECONDS.substring(local.length()) : local;
        return IntStream.of(MINUTE, TimeKeys.SECOND, TimeKeys.MILLISECOND, micros.length())
                .filter(end -> end == micros.length() || MICROSECONDS.endsWith(micros.substring(end)))
                .mapToObj(end -> micros.substring(0, end) + zone)
                .flatMap(text -> Stream.of(text.replace(' ', 'T'), text.replace('T', ' ')))
                .filter(text -> !text.equals(time))
                .distinct()
                .map(text -> Operand.of(AttributeValue.of(text)))
                .toList();
    }

    /**
     * The time in the form of the stored value; the text itself if that is another local time, or no time. An unchanged time keeps its text.
     *
     * @throws QueryException INVALID_VALUE if the number would be read in the other unit
     */
    public static AttributeValue like(StringValue time, AttributeValue stored, String name, Arguments arguments) {
        if (Moments.ofDigits(stored) != null) {
            return AttributeValue.of(Integer.parseInt(DateTimeFormatter.BASIC_ISO_DATE.format(
                    LocalDate.ofInstant(instant(time, stored, arguments), arguments.timeZone()))));
        } else if (stored instanceof NumberValue number) {
            Moments.warnIfAmbiguous(number, arguments);
            return number(instant(time, stored, arguments), number.value(), name);
        } else if (stored instanceof StringValue text && isTime(text)) {
            Matcher form = INSTANT.matcher(text.value());
            if (!form.matches()) {
                return Moments.of(time).equals(Moments.of(text)) ? text : time;
            }
            Instant instant = instant(time, stored, arguments);
            return instant.equals(instant(text, stored, arguments)) ? text : text(instant, form);
        }
        return time;
    }

    /** The first moment of the year 2020 in the form of a stored time; null for any other value. */
    public static @Nullable AttributeValue exampleOf(AttributeValue value) {
        if (value instanceof NumberValue number) {
            long seconds = number.value()
                    .movePointLeft(Moments.isMilliseconds(number.value()) ? 3 : 0)
                    .longValue();
            return number.value().precision() - number.value().scale() > 13
                            || seconds < FIRST_LIKELY
                            || seconds > LAST_LIKELY
                    ? null
                    : AttributeValue.of(EXAMPLE_SECONDS * (Moments.isMilliseconds(number.value()) ? 1_000 : 1));
        }
        if (!(value instanceof StringValue text) || !text.value().startsWith("-", 4)) {
            return null;
        }
        Matcher instant = INSTANT.matcher(text.value());
        Matcher form = instant.matches() ? instant : LOCAL.matcher(text.value());
        if (!form.matches()) {
            return null;
        }
        return AttributeValue.of("2020-01-01" + form.group(1) + "00:00:00"
                + (form.group(2) == null ? "" : "." + "0".repeat(form.group(2).length()))
                + (instant.matches() ? text.value().substring(instant.start(3)) : ""));
    }

    /**
     * A new time in the form of an example.
     *
     * @param cuts whether it loses the digits of a second that the example lacks
     */
    static AttributeValue likeExample(
            StringValue time, AttributeValue example, boolean cuts, String name, Arguments arguments) {
        Instant instant = instant(time, example, arguments);
        if (!(example instanceof StringValue text)) {
            return number(instant, ((NumberValue) example).value(), name);
        }
        Matcher zoned = INSTANT.matcher(text.value());
        Matcher form = zoned.matches() ? zoned : LOCAL.matcher(text.value());
        if (!form.matches()) {
            return time;
        }
        int unit = (int) Math.pow(10, 9 - digits(form));
        Instant kept = cuts ? instant.minusNanos(instant.get(ChronoField.NANO_OF_SECOND) % unit) : instant;
        if (zoned.matches()) {
            return text(kept, zoned);
        }
        // A local time stays as it is, also one that the clocks of the session skip.
        ZonedDateTime shown = Moments.of(time) instanceof LocalDateTime local
                ? local.withNano(kept.get(ChronoField.NANO_OF_SECOND)).atZone(ZoneOffset.UTC)
                : kept.atZone(arguments.timeZone());
        return AttributeValue.of(local(shown, form));
    }

    /** A time in the form of an example, with all its digits. A local time stays as it is, also one that clocks skip. */
    static AttributeValue spelt(String time, StringValue example, Arguments arguments) {
        Matcher local = LOCAL.matcher(example.value());
        return local.matches()
                ? AttributeValue.of(local(LocalDateTime.parse(time).atZone(ZoneOffset.UTC), local))
                : likeExample(new StringValue(time), example, false, "", arguments);
    }

    /** A time in the form of an example of its own kind. An instant beside a local example stays as it is, and so does the reverse. */
    public static AttributeValue respelt(StringValue time, StringValue example, Arguments arguments) {
        return isTime(time)
                        && INSTANT.matcher(time.value()).matches()
                                == INSTANT.matcher(example.value()).matches()
                ? likeExample(time, example, false, "", arguments)
                : time;
    }

    /** The other texts that a timestamp has in the forms of some examples. */
    public static List<AttributeValue> inOtherForms(StringValue time, List<StringValue> examples, Arguments arguments) {
        return examples.stream()
                .filter(any -> isTime(time))
                .<AttributeValue>flatMap(example -> {
                    if (exampleOf(example) == null) {
                        return LooseTimes.spellings(time, example, arguments);
                    }
                    AttributeValue other = likeExample(time, example, false, "", arguments);
                    return Stream.of(
                            TimeKeys.hasSeconds(example.value()) ? other : withoutSeconds((StringValue) other));
                })
                .filter(other -> !other.equals(time))
                .distinct()
                .toList();
    }

    /** A timestamp as Java writes it if its seconds are zero. */
    public static StringValue withoutSeconds(StringValue time) {
        return new StringValue(time.value().replaceFirst("(?<=^.{" + MINUTE + "}):00(?![.\\d])", ""));
    }

    /** Whether times in the forms of two examples sort as their texts do. Beside a local time, only the digits of an instant count. */
    public static boolean sortAlike(StringValue one, StringValue other) {
        return one.equals(other)
                || (one.value().contains("T") == other.value().contains("T")
                        && (LOCAL.matcher(one.value()).matches()
                                || LOCAL.matcher(other.value()).matches()));
    }

    /** Returns an instant as a local time if it replaces one, because the application may be unable to read a zone. */
    public static StringValue ofKind(StringValue time, AttributeValue stored, Arguments arguments) {
        return stored instanceof StringValue text
                        && isTime(text)
                        && Moments.of(text) instanceof LocalDateTime
                        && TimeValues.isInstant(time)
                ? (StringValue) TimeValues.stored(time, SqlType.LOCAL_TIMESTAMP, arguments)
                : time;
    }

    /** The condition under which {@link #ofKind} may change an instant. */
    public static Condition isLocal(Path path) {
        return new Condition.And(List.of(
                new Condition.Contains(path, Operand.of(AttributeValue.of(":"))),
                new Condition.Not(new Condition.Contains(path, Operand.of(AttributeValue.of("Z"))))));
    }

    /** A local time that occurs twice, when clocks are set back, keeps the offset that the stored one has in the session. */
    private static Instant instant(StringValue time, AttributeValue stored, Arguments arguments) {
        Temporal temporal = Moments.of(time);
        if (temporal instanceof OffsetDateTime moment) {
            return moment.toInstant();
        }
        LocalDateTime local = temporal instanceof LocalDate date ? date.atStartOfDay() : (LocalDateTime) temporal;
        ZoneOffset offset = Moments.of(stored, arguments).query(TemporalQueries.offset());
        return ZonedDateTime.ofLocal(local, arguments.timeZone(), offset).toInstant();
    }

    private static AttributeValue number(Instant instant, BigDecimal stored, String name) {
        if (stored.compareTo(LEAST_MICROSECONDS) >= 0) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE,
                    "\"" + name
                            + "\" holds a finer unit than milliseconds since 1970; assign the number itself, as in UNIX_TIMESTAMP(…) * 1000000");
        }
        boolean inMilliseconds = Moments.isMilliseconds(stored);
        BigDecimal exact = BigDecimal.valueOf(instant.getEpochSecond())
                .add(BigDecimal.valueOf(instant.getNano(), 9))
                .movePointRight(inMilliseconds ? 3 : 0);
        if (exact.signum() != 0 && Moments.isMilliseconds(exact) != inMilliseconds) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE,
                    "\"" + name + "\" holds " + (inMilliseconds ? "milliseconds" : "seconds")
                            + " since 1970, and the number for " + instant
                            + " would be read in the other unit; assign the number itself");
        }
        return AttributeValue.of(
                stored.stripTrailingZeros().scale() > 0 ? exact : exact.setScale(0, RoundingMode.FLOOR));
    }

    private static AttributeValue text(Instant instant, Matcher form) {
        ZonedDateTime there = instant.atZone(zone(form));
        return AttributeValue.of(local(there, form)
                + (form.group(4) == null ? form.group(3) : there.getOffset() + "[" + form.group(4) + "]"));
    }

    private static String local(ZonedDateTime time, Matcher form) {
        int digits = digits(form);
        return new DateTimeFormatterBuilder()
                .appendPattern("uuuu-MM-dd")
                .appendLiteral(form.group(1))
                .appendPattern("HH:mm:ss")
                .appendFraction(
                        ChronoField.NANO_OF_SECOND,
                        time.get(ChronoField.NANO_OF_SECOND) == 0 || digits > 0 ? digits : 3,
                        9,
                        true)
                .toFormatter(Locale.ROOT)
                .format(time);
    }

    /** The digits after the second that a timestamp has as text; 0 for any other value. */
    public static int digitsOf(AttributeValue time) {
        Matcher form = LOCAL.matcher(time instanceof StringValue text ? text.value() : "");
        return form.lookingAt() ? digits(form) : 0;
    }

    private static int digits(Matcher form) {
        return form.group(2) == null ? 0 : form.group(2).length();
    }

    private static ZoneId zone(Matcher form) {
        try {
            return ZoneId.of(form.group(form.group(4) == null ? 3 : 4).strip());
        } catch (DateTimeException unknownRegion) {
            return ZoneOffset.of(form.group(3).strip());
        }
    }
}
