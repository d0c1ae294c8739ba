package io.partita.jdbc.value;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.NClob;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Attribute values as objects of a class that the caller names: what {@code getObject(column, type)} gives. */
public final class TypedReading {
    private static final Map<Class<?>, ValueConversion> CONVERSIONS = conversions();
    private static final Map<Class<?>, TimeConversion> TIMES = times();

    private TypedReading() {}

    /** One way to read a value. */
    private interface ValueConversion {
        @Nullable
        Object read(AttributeValue value) throws SQLException;
    }

    /** One way to read a date or time. */
    private interface TimeConversion {
        Object read(TemporalReading times, AttributeValue value) throws SQLException;
    }

    /** The value as an object of the type, dates and times in the zone of this JVM. */
    public static <T> @Nullable T as(AttributeValue value, Class<T> type) throws SQLException {
        return as(value, type, TemporalReading.ofThisProcess());
    }

    /**
     * The value as an object of the type.
     *
     * @return null only for the value NULL as an Object
     * @throws SQLException 07006 if there is no such conversion; 22xxx if this value does not convert
     */
    public static <T> @Nullable T as(AttributeValue value, Class<T> type, TemporalReading times) throws SQLException {
        if (type.isInstance(value)) {
            return type.cast(value);
        }
        TimeConversion time = TIMES.get(type);
        if (time != null) {
            return type.cast(time.read(times, value));
        }
        ValueConversion conversion = CONVERSIONS.get(type);
        if (conversion != null) {
            return type.cast(conversion.read(value));
        } else if (type.isPrimitive()) {
            return as(value, boxed(type), times);
        } else if (type.isEnum()) {
            return type.cast(constant(value, type));
        } else if (type.isRecord()) {
            return type.cast(new StructuredReading(times).record(value, type));
        } else if (type.isArray()) {
            return type.cast(new StructuredReading(times).array(value, type.getComponentType()));
        } else if (type == Calendar.class) {
            return type.cast(GregorianCalendar.from(times.offsetDateTime(value).toZonedDateTime()));
        }
        throw SqlErrors.of(
                SqlState.NO_SUCH_CONVERSION,
                "a column cannot be read as " + type.getName() + "; there are enums, records, arrays and "
                        + Stream.concat(CONVERSIONS.keySet().stream(), TIMES.keySet().stream())
                                .map(Class::getSimpleName)
                                .sorted()
                                .toList());
    }

    private static Map<Class<?>, ValueConversion> conversions() {
        Map<Class<?>, ValueConversion> conversions = new LinkedHashMap<>();
        conversions.put(Object.class, NaturalReading::of);
        conversions.put(String.class, ScalarReading::text);
        conversions.put(Boolean.class, ScalarReading::bool);
        conversions.put(byte[].class, ScalarReading::bytes);
        conversions.put(Character.class, TypedReading::character);
        conversions.put(Blob.class, value -> new MemoryBlob(ScalarReading.bytes(value)));
        conversions.put(Clob.class, value -> new MemoryClob(ScalarReading.text(value)));
        conversions.put(NClob.class, value -> new MemoryClob(ScalarReading.text(value)));
        putParsed(conversions, UUID.class, UUID::fromString);
        putParsed(conversions, URI.class, URI::create);
        putParsed(conversions, OffsetTime.class, OffsetTime::parse);
        putParsed(conversions, Year.class, Year::parse);
        putParsed(conversions, YearMonth.class, YearMonth::parse);
        putParsed(conversions, MonthDay.class, MonthDay::parse);
        putParsed(conversions, Duration.class, Duration::parse);
        putParsed(conversions, Period.class, Period::parse);
        putParsed(conversions, ZoneId.class, ZoneId::of);
        putParsed(conversions, ZoneOffset.class, ZoneOffset::of);
        putParsed(conversions, URL.class, text -> URI.create(text).toURL());
        putNumbers(conversions);
        conversions.put(Map.class, TypedReading::map);
        conversions.put(List.class, value -> unmodifiableList(elements(value, "a list")));
        conversions.put(Collection.class, value -> elements(value, "a collection"));
        conversions.put(Set.class, TypedReading::set);
        return Map.copyOf(conversions);
    }

    private static void putNumbers(Map<Class<?>, ValueConversion> conversions) {
        conversions.put(BigDecimal.class, ScalarReading::decimal);
        conversions.put(Number.class, ScalarReading::decimal);
        conversions.put(BigInteger.class, TypedReading::bigInteger);
        conversions.put(
                Byte.class, value -> (byte) ScalarReading.integer(value, Byte.MIN_VALUE, Byte.MAX_VALUE, "byte"));
        conversions.put(
                Short.class, value -> (short) ScalarReading.integer(value, Short.MIN_VALUE, Short.MAX_VALUE, "short"));
        conversions.put(Integer.class, value ->
                (int) ScalarReading.integer(value, Integer.MIN_VALUE, Integer.MAX_VALUE, "int"));
        conversions.put(Long.class, value -> ScalarReading.integer(value, Long.MIN_VALUE, Long.MAX_VALUE, "long"));
        conversions.put(Float.class, ScalarReading::singleFloating);
        conversions.put(Double.class, ScalarReading::floating);
    }

    private static Map<Class<?>, TimeConversion> times() {
        return Map.of(
                Instant.class, (times, value) -> times.instant(value, null),
                OffsetDateTime.class, TemporalReading::offsetDateTime,
                ZonedDateTime.class,
                        (times, value) -> times.offsetDateTime(value).toZonedDateTime(),
                LocalDateTime.class, TemporalReading::localDateTime,
                LocalDate.class, TemporalReading::localDate,
                LocalTime.class, TemporalReading::localTime,
                Timestamp.class, (times, value) -> times.timestamp(value, null),
                java.sql.Date.class, (times, value) -> times.date(value, null),
                Time.class, (times, value) -> times.time(value, null),
                Date.class, (times, value) -> times.timestamp(value, null));
    }

    private static Object constant(AttributeValue value, Class<?> type) throws SQLException {
        String name = ScalarReading.text(value);
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(name)) {
                return constant;
            }
        }
        throw ScalarReading.noSuchValue(name, "a constant of " + type.getName());
    }

    @SuppressWarnings("unchecked") // int.class is a Class<Integer>
    private static <T> Class<T> boxed(Class<T> primitive) {
        return (Class<T>) MethodType.methodType(primitive).wrap().returnType();
    }

    private static Character character(AttributeValue value) throws SQLException {
        String text = ScalarReading.text(value);
        if (text.length() != 1) {
            throw ScalarReading.noSuchValue(text, "one character");
        }
        return text.charAt(0);
    }

    /** Reads the text that {@code toString} writes. */
    private interface TextParser {
        Object parse(String text) throws MalformedURLException;
    }

    private static void putParsed(Map<Class<?>, ValueConversion> conversions, Class<?> type, TextParser parser) {
        conversions.put(type, value -> {
            String text = ScalarReading.text(value);
            try {
                return parser.parse(text);
            } catch (IllegalArgumentException | DateTimeException | MalformedURLException unfit) {
                throw ScalarReading.noSuchValue(text, "a " + type.getSimpleName());
            }
        });
    }

    private static BigInteger bigInteger(AttributeValue value) throws SQLException {
        BigDecimal decimal = ScalarReading.decimal(value);
        try {
            return decimal.toBigIntegerExact();
        } catch (ArithmeticException fraction) {
            throw SqlErrors.of(SqlState.NUMBER_OUT_OF_RANGE, decimal + " has a fraction", fraction);
        }
    }

    private static Object map(AttributeValue value) throws SQLException {
        Object natural = NaturalReading.of(value);
        if (natural instanceof Map<?, ?> map) {
            return map;
        }
        throw ScalarReading.noConversion(value, "a map");
    }

    private static Collection<?> elements(AttributeValue value, String what) throws SQLException {
        Collection<?> elements = NaturalReading.elements(value);
        if (elements == null) {
            throw ScalarReading.noConversion(value, what);
        }
        return elements;
    }

    private static Set<?> set(AttributeValue value) throws SQLException {
        Collection<?> elements = elements(value, "a set");
        return elements instanceof Set<?> set ? set : Collections.unmodifiableSet(new LinkedHashSet<>(elements));
    }

    private static List<?> unmodifiableList(Collection<?> elements) {
        return elements instanceof List<?> list ? list : Collections.unmodifiableList(new ArrayList<>(elements));
    }
}
