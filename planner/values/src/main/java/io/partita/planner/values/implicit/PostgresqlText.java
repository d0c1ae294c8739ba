package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.StoredTimeText;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.expression.TypeBounds;
import io.partita.planner.values.type.ArrayText;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Values as PostgreSQL prints them. */
public final class PostgresqlText {
    private static final DateTimeFormatter TIMESTAMP = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .appendLiteral(' ')
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .optionalStart()
            .appendOffset("+HH:mm:ss", "+00")
            .toFormatter(Locale.ROOT);

    /** A floating-point number has an exponent outside of these powers of ten. */
    private static final int SMALLEST_PLAIN = -4;

    private static final int LARGEST_PLAIN = 14;
    private static final int LARGEST_PLAIN_REAL = 5;

    private static final Pattern BARE_FIELD = Pattern.compile("[^\\s(),\"\\\\]+");
    private static final Pattern WHOLE_HOURS = Pattern.compile("T.*[-+]\\d\\d$");

    private PostgresqlText() {}

    /** Whether H2 and DuckDB give the values of a column the same text: those are decimals and times. */
    public static boolean isCommon(ColumnDescription column) {
        SqlType type = column.inItsForm().certainType();
        return type == SqlType.NUMBER || type == SqlType.TIME || type.isTimestamp();
    }

    /** The text of a value in a column of a type, or null if it is the same as in the dialect {@code sql}. */
    public static @Nullable String of(AttributeValue value, SqlType type, ValueForm form, Supplier<ZoneId> zone) {
        if (type == SqlType.JSON) {
            // The caller has given a string its quotes.
            return value instanceof AttributeValue.StringValue ? null : Jsonb.text(value);
        } else if (value instanceof AttributeValue.ListValue vector && form.equals(ValueForm.VECTOR)) {
            return vector.elements().stream()
                    .map(each -> each instanceof AttributeValue.NumberValue number
                            ? floating(number.value(), true)
                            : Jsonb.text(each))
                    .collect(Collectors.joining(",", "[", "]"));
        } else if (value instanceof AttributeValue.ListValue array && form.element() != null) {
            return array.elements().stream()
                    .map(element -> element(element, form, zone))
                    .collect(Collectors.joining(",", "{", "}"));
        } else if (value instanceof AttributeValue.NumberValue number) {
            return type == SqlType.DOUBLE
                    ? floating(
                            number.value(),
                            form.equals(ValueForm.REAL)
                                    && Float.isFinite(number.value().floatValue()))
                    : form.padded(number.value()).toPlainString();
        } else if (value instanceof AttributeValue.StringValue text) {
            return type.isTimestamp() || type == SqlType.TIME
                    ? time(text.value(), type, zone)
                    : form.padded(text.value());
        } else if (value instanceof AttributeValue.BinaryValue binary) {
            return "\\x" + HexFormat.of().formatHex(binary.bytes());
        }
        return value instanceof AttributeValue.BooleanValue bool && type == SqlType.BOOLEAN
                ? (bool.value() ? "t" : "f")
                : null;
    }

    private static String element(AttributeValue value, ValueForm array, Supplier<ZoneId> zone) {
        SqlType type = Objects.requireNonNull(array.element());
        if (!Truth.isKnown(value)) {
            return "NULL";
        } else if (value instanceof AttributeValue.ListValue && type != SqlType.JSON) {
            return Objects.requireNonNull(of(value, SqlType.LIST, array, zone));
        }
        return ArrayText.element(unquoted(value, array, zone));
    }

    private static String unquoted(AttributeValue element, ValueForm array, Supplier<ZoneId> zone) {
        SqlType type = Objects.requireNonNull(array.element());
        return Objects.requireNonNullElseGet(
                of(element, type == SqlType.ANY ? SqlType.of(element.type()) : type, array.ofElement(), zone),
                () -> Jsonb.text(element));
    }

    /** An array of the same dimensions with the text of each element. NULL stays NULL. */
    static AttributeValue elements(AttributeValue.ListValue array, ValueForm form, Supplier<ZoneId> zone) {
        return AttributeValue.of(array.elements().stream()
                .map(each -> each instanceof AttributeValue.ListValue inner && form.element() != SqlType.JSON
                        ? elements(inner, form, zone)
                        : Truth.isKnown(each) ? AttributeValue.of(unquoted(each, form, zone)) : each)
                .toList());
    }

    /** A field of a row, with quotes where it needs them. */
    static String field(AttributeValue value) {
        String text = Objects.requireNonNullElseGet(
                of(value, SqlType.of(value.type()), ValueForm.NONE, Arguments.NONE::timeZone), () -> Jsonb.text(value));
        return BARE_FIELD.matcher(text).matches()
                ? text
                : '"' + text.replace("\\", "\\\\").replace("\"", "\"\"") + '"';
    }

    private static String floating(BigDecimal exact, boolean isReal) {
        BigDecimal number = TypeBounds.shortest(isReal ? exact.floatValue() : exact.doubleValue(), isReal)
                .stripTrailingZeros();
        int exponent = number.precision() - number.scale() - 1;
        return exponent >= SMALLEST_PLAIN && exponent <= (isReal ? LARGEST_PLAIN_REAL : LARGEST_PLAIN)
                ? number.toPlainString()
                : number.scaleByPowerOfTen(-exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
    }

    /** JSON has a T within a timestamp, and the minutes of every offset. */
    static String inJson(String stored, SqlType type, Supplier<ZoneId> zone) {
        return WHOLE_HOURS.matcher(time(stored, type, zone).replace(' ', 'T')).replaceFirst("$0:00");
    }

    private static String time(String stored, SqlType type, Supplier<ZoneId> zone) {
        Temporal time;
        try {
            time = StoredTimeText.parse(stored);
        } catch (QueryException noTime) {
            return stored;
        }
        if (time instanceof LocalTime) {
            return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
        } else if (time instanceof LocalDateTime local) {
            return TIMESTAMP.format(type == SqlType.TIMESTAMPTZ ? local.atZone(zone.get()) : local);
        } else if (!time.isSupported(ChronoField.INSTANT_SECONDS)) {
            return stored;
        }
        ZonedDateTime shown = Instant.from(time).atZone(zone.get());
        return TIMESTAMP.format(type == SqlType.LOCAL_TIMESTAMP ? shown.toLocalDateTime() : shown);
    }
}
