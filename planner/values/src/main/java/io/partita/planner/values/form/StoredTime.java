package io.partita.planner.values.form;

import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Moments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueJson;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a key holds for a time of a condition. The operand is that time as it is compared: the text of a clock in the zone of the session.
 * A bound admits all times of its second, whatever digits they have after it.
 *
 * @param forms examples of the stored values, all text or all numbers; for EXACT only one
 * @param isInText whether a number is wanted as the part of a text
 */
public record StoredTime(List<AttributeValue> forms, Role role, boolean isInText) implements ScalarFunction {
    /** The form of dates. */
    public static final AttributeValue DATE = AttributeValue.of("2020-01-01");

    /** The bounds of these forms admit a time with any offset, or with none. */
    public static final List<AttributeValue> ANY_OFFSET =
            List.of(AttributeValue.of("2020-01-01 00:00:00-18:00"), AttributeValue.of("2020-01-01T00:00:00+18:00"));

    /** The groups are the separator, the offset and the region. */
    private static final Pattern TEXT = Pattern.compile("[-\\d]{10}([T ])[\\d:.]+ ?(Z|UTC|[-+][\\d:]+)?(\\[.+])?");

    private static final Pattern VARYING = Pattern.compile("\\.0+|[-+][\\d:]+(?=\\[)");
    private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.ROOT);
    private static final LocalDateTime FIRST = LocalDateTime.of(0, 1, 1, 0, 0);
    private static final LocalDateTime LAST = LocalDateTime.of(9999, 12, 31, 23, 59, 59);

    /** Between these seconds, all times have the same number of digits. */
    private static final BigDecimal FIRST_IN_TEXT = new BigDecimal("1000000000");

    private static final BigDecimal LAST_IN_TEXT = new BigDecimal("9999999999.999");

    /** Fewer seconds than any two stored times differ by. */
    private static final BigDecimal LEAST_STEP = new BigDecimal("1E-20");

    /** Daylight saving time moves the clocks of a region by at most so many hours. */
    private static final int SHIFT = 2;

    /** How the stored values relate to the time. */
    public enum Role {
        EXACT,
        FROM,
        AFTER,
        UNTIL,
        BEFORE;

        boolean isLower() {
            return this == FROM || this == AFTER;
        }
    }

    public Scalar of(Scalar time) {
        return new Scalar.Call(this, List.of(time));
    }

    /** The same bound for a key of text. Any other scalar stays as it is. */
    public static Scalar inText(Scalar bound) {
        return bound instanceof Scalar.Call call && call.function() instanceof StoredTime time
                ? new StoredTime(time.forms, time.role, true).of(call.operands().get(0))
                : bound;
    }

    /** The type of the times that have some forms. */
    public static SqlType typeOf(List<AttributeValue> forms) {
        return forms.equals(List.of(DATE))
                ? SqlType.DATE
                : forms.stream().anyMatch(TimeValues::isInstant) ? SqlType.TIMESTAMPTZ : SqlType.LOCAL_TIMESTAMP;
    }

    /** The example that stands for the form of a date or timestamp; null for any other value. */
    public static @Nullable AttributeValue formOf(AttributeValue value) {
        return value instanceof StringValue text && text.value().length() == 10 && TimeForm.isTime(text)
                ? DATE
                : TimeForm.exampleOf(value);
    }

    /** Whether a value lies between the bounds that are made for its time in some forms, and a lookup of that time finds it. */
    public static boolean isIn(List<AttributeValue> forms, AttributeValue value) {
        AttributeValue own = formOf(value);
        return own != null
                && forms.stream()
                        .map(StoredTime::formOf)
                        .anyMatch(form -> layout(own).equals(layout(form)))
                && (own.equals(DATE) || !(value instanceof StringValue) || isLookedUp(forms, value));
    }

    private static boolean isLookedUp(List<AttributeValue> forms, AttributeValue text) {
        Arguments inUtc = new Arguments(List.of(), Instant.EPOCH, ZoneOffset.UTC);
        return TimeValues.comparable(text, SqlType.TIMESTAMP, inUtc) instanceof StringValue clock
                && forms.stream()
                        .anyMatch(form -> new StoredTime(List.of(form), Role.EXACT, false)
                                .of(clock.value(), inUtc)
                                .equals(text));
    }

    /** What forms have in common that differ only in their digits after the second. */
    public static String layout(AttributeValue form) {
        return VARYING.matcher(ValueJson.of(form)).replaceAll("");
    }

    /** Whether values in some forms sort as their times do. */
    public static boolean keepOrder(List<AttributeValue> forms) {
        return forms.size() == 1
                && !(forms.get(0) instanceof StringValue text && text.value().endsWith("]"));
    }

    @Override
    public String symbol() {
        return "stored_time";
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return Spread.map(
                operands.get(0),
                row,
                arguments,
                time -> time instanceof StringValue clock ? of(clock.value(), arguments) : time);
    }

    private AttributeValue of(String clock, Arguments arguments) {
        Stream<AttributeValue> stored = forms.stream().map(form -> inForm(form, clock, arguments));
        return (role.isLower() ? stored.min(Values::compare) : stored.max(Values::compare)).orElseThrow();
    }

    private AttributeValue inForm(AttributeValue form, String clock, Arguments arguments) {
        // In an hour that clocks repeat, the text has the end of its first run, a tilde, and the time in its second
        // run.
        String[] runs = clock.split("~", -1);
        LocalDateTime local = LocalDateTime.parse(runs[0]);
        if (!(form instanceof StringValue example)) {
            return number(instant(runs, arguments), Moments.isMilliseconds(((NumberValue) form).value()) ? 3 : 0);
        }
        Matcher parts = TEXT.matcher(example.value());
        if (!parts.matches()) {
            LocalDateTime day =
                    role == Role.AFTER ? local.plusDays(1) : role == Role.BEFORE ? local.minusNanos(1) : local;
            return AttributeValue.of(writable(day).toLocalDate().toString());
        } else if (role == Role.EXACT) {
            String time =
                    parts.group(2) == null ? runs[0] : instant(runs, arguments).toString();
            return TimeForm.spelt(time, example, arguments);
        }
        if (parts.group(2) != null) {
            local = LocalDateTime.ofInstant(instant(runs, arguments), ZoneId.of(parts.group(2)))
                    .plusHours(parts.group(3) == null ? 0 : role.isLower() ? -SHIFT : SHIFT);
        } else if (runs.length > 1 && role == Role.BEFORE) {
            local = local.plusNanos(1);
        }
        String second = SECONDS.format(writable(role == Role.BEFORE ? local.minusNanos(1) : local))
                .replace("T", parts.group(1));
        return AttributeValue.of(role.isLower() ? second : second + "~");
    }

    private static LocalDateTime writable(LocalDateTime time) {
        return time.isBefore(FIRST) ? FIRST : time.isAfter(LAST) ? LAST : time;
    }

    /** A time that clocks skip lies at the moment of the jump. */
    private static Instant instant(String[] runs, Arguments arguments) {
        LocalDateTime local = LocalDateTime.parse(runs[runs.length - 1]);
        ZoneOffsetTransition jump = arguments.timeZone().getRules().getTransition(local);
        ZonedDateTime zoned = local.atZone(arguments.timeZone());
        return jump != null && jump.isGap()
                ? jump.getInstant()
                : (runs.length > 1 ? zoned.withLaterOffsetAtOverlap() : zoned).toInstant();
    }

    /** @param digits 3 for milliseconds, and 0 for seconds */
    private AttributeValue number(Instant time, int digits) {
        Instant widened = role == Role.FROM ? time.minusNanos(1) : role == Role.UNTIL ? time.plusNanos(1) : time;
        BigDecimal seconds = BigDecimal.valueOf(widened.getEpochSecond())
                .add(BigDecimal.valueOf(widened.getNano(), 9))
                .subtract(role == Role.BEFORE ? LEAST_STEP : BigDecimal.ZERO);
        if (!isInText) {
            return AttributeValue.of(seconds.movePointRight(digits).stripTrailingZeros());
        }
        String whole = seconds.max(FIRST_IN_TEXT)
                .min(LAST_IN_TEXT)
                .movePointRight(digits)
                .toBigInteger()
                .toString();
        return AttributeValue.of(role.isLower() ? whole : whole + "~");
    }
}
