package io.partita.jdbc.value;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.sql.Array;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.time.Duration;
import java.time.Period;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Date;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Java objects as attribute values: what {@code setObject} takes. */
public final class StoredValues {
    private StoredValues() {}

    /**
     * The value of an object: text, numbers, booleans, bytes, UUIDs, enums, dates and times, and records, maps, lists, sets and
     * arrays of these.
     *
     * @return null for null
     * @throws SQLException 22003 if a number does not fit the data model, 22001 if containers lie too deep in each
     *     other, 22023 if a set is empty or mixed, 07006 if the store has no value of this kind
     */
    public static @Nullable AttributeValue of(@Nullable Object object) throws SQLException {
        return inZone(object, ZoneId.systemDefault());
    }

    /** The same in a session, whose zone says what time a {@code Timestamp} shows. */
    public static @Nullable AttributeValue inZone(@Nullable Object object, ZoneId zone) throws SQLException {
        return of(object, 0, zone);
    }

    /** A number. */
    public static AttributeValue of(BigDecimal number) throws SQLException {
        try {
            return AttributeValue.of(number);
        } catch (IllegalArgumentException outOfRange) {
            throw SqlErrors.of(SqlState.NUMBER_OUT_OF_RANGE, String.valueOf(outOfRange.getMessage()), outOfRange);
        }
    }

    /** A number by its shortest decimal digits: 0.1 is 0.1. */
    public static AttributeValue of(double number) throws SQLException {
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            throw SqlErrors.of(SqlState.NUMBER_OUT_OF_RANGE, "the store has no number " + number);
        }
        return of(BigDecimal.valueOf(number));
    }

    /** A number by its shortest decimal digits as a float. */
    public static AttributeValue of(float number) throws SQLException {
        return Float.isFinite(number) ? of(new BigDecimal(Float.toString(number))) : of((double) number);
    }

    static @Nullable AttributeValue of(@Nullable Object object, int depth, ZoneId zone) throws SQLException {
        if (object == null) {
            return null;
        } else if (object instanceof String text) {
            return AttributeValue.of(text);
        } else if (object instanceof Number number) {
            return number(number);
        } else if (object instanceof Boolean bool) {
            return AttributeValue.of(bool);
        } else if (object instanceof byte[] bytes) {
            return AttributeValue.of(bytes.clone());
        } else if (object instanceof AttributeValue value) {
            return value;
        } else if (object instanceof Array array) {
            return of(array.getArray(), depth, zone);
        } else if (isPgObject(object.getClass())) {
            return of(textOfPgObject(object), depth, zone);
        }
        AttributeValue text = text(object, zone);
        return text == null ? StoredContainers.of(object, depth, zone) : text;
    }

    /** Programs for PostgreSQL wrap JSON, labels and intervals in this class of its driver, on which Partita does not depend. */
    private static boolean isPgObject(@Nullable Class<?> type) {
        return type != null
                && (type.getName().equals("org.postgresql.util.PGobject") || isPgObject(type.getSuperclass()));
    }

    private static @Nullable Object textOfPgObject(Object object) throws SQLException {
        try {
            return object.getClass().getMethod("getValue").invoke(object);
        } catch (ReflectiveOperationException unreadable) {
            throw SqlErrors.of(
                    SqlState.NO_SUCH_CONVERSION, "the value of the PGobject cannot be read; bind its text", unreadable);
        }
    }

    private static AttributeValue number(Number number) throws SQLException {
        if (number instanceof BigDecimal decimal) {
            return of(decimal);
        } else if (number instanceof BigInteger integer) {
            return of(new BigDecimal(integer));
        } else if (number instanceof Double) {
            return of(number.doubleValue());
        } else if (number instanceof Float) {
            return of(number.floatValue());
        } else if (isInteger(number)) {
            return AttributeValue.of(number.longValue());
        }
        throw unknown(number);
    }

    private static boolean isInteger(Number number) {
        return number instanceof Long
                || number instanceof Integer
                || number instanceof Short
                || number instanceof Byte
                || number instanceof AtomicInteger
                || number instanceof AtomicLong;
    }

    private static @Nullable AttributeValue text(Object object, ZoneId zone) throws SQLException {
        if (object instanceof UUID
                || object instanceof Character
                || object instanceof URL
                || object instanceof URI
                || object instanceof Duration
                || object instanceof Period
                || object instanceof ZoneId) {
            return AttributeValue.of(object.toString());
        } else if (object instanceof Enum<?> constant) {
            return AttributeValue.of(constant.name());
        } else if (object instanceof TemporalAccessor temporal) {
            return AttributeValue.of(StoredTimes.of(temporal));
        } else if (object instanceof Date date) {
            return AttributeValue.of(StoredTimes.of(date, null, zone));
        } else if (object instanceof Calendar calendar) {
            return AttributeValue.of(StoredTimes.of(calendar.toInstant()));
        } else if (object instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return AttributeValue.of(bytes);
        } else if (object instanceof SQLXML) {
            throw SqlErrors.unsupported("SQLXML (setString binds its text)");
        }
        return StreamedValues.of(object, StreamedValues.TO_THE_END);
    }

    static SQLException unknown(Object object) {
        return SqlErrors.of(
                SqlState.NO_SUCH_CONVERSION,
                "an object of " + object.getClass().getName()
                        + " cannot be stored; bind text, a number, a boolean, bytes, a date or time, a UUID, or a Map, List,"
                        + " Set, array or record of these");
    }
}
