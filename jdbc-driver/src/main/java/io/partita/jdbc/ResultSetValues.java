package io.partita.jdbc;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Vectors;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.metadata.ResultColumns;
import io.partita.jdbc.refusal.SelfWrapper;
import io.partita.jdbc.value.DeclaredReading;
import io.partita.jdbc.value.MemoryBlob;
import io.partita.jdbc.value.MemoryClob;
import io.partita.jdbc.value.NaturalReading;
import io.partita.jdbc.value.ScalarReading;
import io.partita.jdbc.value.StoredValues;
import io.partita.jdbc.value.StreamedValues;
import io.partita.jdbc.value.TargetType;
import io.partita.jdbc.value.TemporalReading;
import io.partita.jdbc.value.TypedReading;
import io.partita.jdbc.value.XmlText;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.JDBCType;
import java.sql.NClob;
import java.sql.Ref;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.Calendar;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The getters and updaters of a result set, by number and by label, and the refusals of the types that a store lacks. */
abstract class ResultSetValues implements PartitaResultSet, SelfWrapper {

    /**
     * The value of a column of the current row, and remembers whether it was NULL or MISSING.
     *
     * @return null for NULL and for MISSING
     * @throws SQLException if there is no current row or no such column, or the result set is closed
     */
    abstract @Nullable AttributeValue read(int column) throws SQLException;

    abstract ResultColumns columns();

    /** As {@link #read}, for getters of text: a string in a JSON column has its quotes. */
    abstract @Nullable AttributeValue readText(int column) throws SQLException;

    // ---- scalars ----

    @Override
    public final @Nullable String getString(int column) throws SQLException {
        AttributeValue value = readText(column);
        String own = value == null ? null : columns().text(column, value);
        return value == null || own != null ? own : text(value);
    }

    private static String text(AttributeValue value) throws SQLException {
        try {
            return ScalarReading.text(value);
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }

    @Override
    public final boolean getBoolean(int column) throws SQLException {
        AttributeValue value = read(column);
        return value != null && ScalarReading.bool(value);
    }

    @Override
    public final byte getByte(int column) throws SQLException {
        return (byte) integer(column, Byte.MIN_VALUE, Byte.MAX_VALUE, "byte");
    }

    @Override
    public final short getShort(int column) throws SQLException {
        return (short) integer(column, Short.MIN_VALUE, Short.MAX_VALUE, "short");
    }

    @Override
    public final int getInt(int column) throws SQLException {
        return (int) integer(column, Integer.MIN_VALUE, Integer.MAX_VALUE, "int");
    }

    @Override
    public final long getLong(int column) throws SQLException {
        return integer(column, Long.MIN_VALUE, Long.MAX_VALUE, "long");
    }

    private long integer(int column, long min, long max, String type) throws SQLException {
        AttributeValue value = read(column);
        return value == null ? 0 : ScalarReading.integer(value, min, max, type);
    }

    @Override
    public final float getFloat(int column) throws SQLException {
        AttributeValue value = read(column);
        return value == null ? 0 : ScalarReading.singleFloating(value);
    }

    @Override
    public final double getDouble(int column) throws SQLException {
        AttributeValue value = read(column);
        return value == null ? 0 : ScalarReading.floating(value);
    }

    @Override
    public final @Nullable BigDecimal getBigDecimal(int column) throws SQLException {
        AttributeValue value = read(column);
        return value == null ? null : (BigDecimal) columns().padded(column, ScalarReading.decimal(value));
    }

    @Override
    @Deprecated
    public final @Nullable BigDecimal getBigDecimal(int column, int scale) throws SQLException {
        if (scale < 0 || scale > 130) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, "a scale is 0 to 130, not " + scale);
        }
        BigDecimal value = getBigDecimal(column);
        return value == null ? null : value.setScale(scale, RoundingMode.HALF_UP);
    }

    @Override
    public final byte @Nullable [] getBytes(int column) throws SQLException {
        AttributeValue value = read(column);
        return value == null ? null : ScalarReading.bytes(value);
    }

    // ---- dates and times ----

    private TemporalReading times() {
        return new TemporalReading(columns().timeZone());
    }

    @Override
    public final @Nullable Date getDate(int column) throws SQLException {
        return getDate(column, null);
    }

    @Override
    public final @Nullable Date getDate(int column, @Nullable Calendar calendar) throws SQLException {
        AttributeValue value = read(column);
        return value == null ? null : times().date(value, calendar);
    }

    @Override
    public final @Nullable Time getTime(int column) throws SQLException {
        return getTime(column, null);
    }

    @Override
    public final @Nullable Time getTime(int column, @Nullable Calendar calendar) throws SQLException {
        AttributeValue value = read(column);
        return value == null ? null : times().time(value, calendar);
    }

    @Override
    public final @Nullable Timestamp getTimestamp(int column) throws SQLException {
        return getTimestamp(column, null);
    }

    @Override
    public final @Nullable Timestamp getTimestamp(int column, @Nullable Calendar calendar) throws SQLException {
        AttributeValue value = read(column);
        return value == null ? null : times().timestamp(value, calendar);
    }

    // ---- objects ----

    /** An object of the column's type; a map, list or set as JSON text unless complexTypes=native. */
    @Override
    public final @Nullable Object getObject(int column) throws SQLException {
        AttributeValue value = readText(column);
        if (value == null) {
            return null;
        }
        float[] vector = columns().get(column).form().equals(ValueForm.VECTOR) ? Vectors.floats(value) : null;
        if (vector != null) {
            return vector.clone();
        } else if (columns().mapping().hasArrays()
                && columns().get(column).form().element() != null
                && value instanceof AttributeValue.ListValue) {
            return getArray(column);
        } else if (columns().mapping().hasJsonText() && columns().get(column).type() == SqlType.JSON) {
            return getString(column);
        } else if (columns().get(column).form().equals(ValueForm.UUID)
                && value instanceof AttributeValue.StringValue text
                && TypedText.isCanonicalUuid(text.value())) {
            return UUID.fromString(text.value());
        }
        try {
            return columns().mapping().nativeDocuments() && !isScalar(value)
                    ? nativeDocument(value)
                    : columns()
                            .padded(
                                    column,
                                    DeclaredReading.of(
                                            value, columns().get(column).type(), times()));
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }

    @Override
    public final @Nullable Object getStored(int column) throws SQLException {
        AttributeValue value = read(column);
        try {
            return value == null ? null : NaturalReading.of(value);
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }

    private static boolean isScalar(AttributeValue value) {
        return switch (value.type()) {
            case S, N, B, BOOL, NULL -> true;
            case M, L, SS, NS, BS -> false;
        };
    }

    private static @Nullable Object nativeDocument(AttributeValue value) {
        Collection<?> elements = NaturalReading.elements(value);
        return elements == null ? NaturalReading.of(value) : ElementArray.of(elements);
    }

    @Override
    public final @Nullable Object getObject(int column, @Nullable Map<String, Class<?>> map) throws SQLException {
        if (map != null && !map.isEmpty()) {
            throw SqlErrors.unsupported("a map of user-defined types");
        }
        return getObject(column);
    }

    @Override
    public final <T> @Nullable T getObject(int column, @Nullable Class<T> type) throws SQLException {
        if (type == null) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, "getObject needs a type to read the column as");
        } else if (type == Object.class) {
            return type.cast(getObject(column));
        } else if (type == Array.class) {
            return type.cast(getArray(column));
        } else if (type == String.class) {
            return type.cast(getString(column));
        } else if (type == BigDecimal.class) {
            return type.cast(getBigDecimal(column));
        }
        AttributeValue value = read(column);
        try {
            return value == null ? null : TypedReading.as(value, type, times());
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }

    @Override
    public final @Nullable Array getArray(int column) throws SQLException {
        AttributeValue value = read(column);
        if (value == null) {
            return null;
        }
        Collection<?> elements = NaturalReading.elements(value);
        if (elements == null) {
            throw SqlErrors.of(
                    SqlState.NO_SUCH_CONVERSION, "a " + value.type().words() + " cannot be read as an array");
        }
        SqlType type =
                columns().mapping().hasArrays() ? columns().get(column).form().element() : null;
        return type == null || type == SqlType.ANY || !(value instanceof AttributeValue.ListValue list)
                ? ElementArray.of(elements)
                : ElementArray.read(list, type, times(), getString(column));
    }

    // ---- streams ----

    @Override
    public final @Nullable InputStream getBinaryStream(int column) throws SQLException {
        byte[] bytes = getBytes(column);
        return bytes == null ? null : new ByteArrayInputStream(bytes);
    }

    /** The text; a character beyond ASCII is a question mark. */
    @Override
    public final @Nullable InputStream getAsciiStream(int column) throws SQLException {
        String text = getString(column);
        return text == null ? null : new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** The text in UTF-8. */
    @Override
    @Deprecated
    public final @Nullable InputStream getUnicodeStream(int column) throws SQLException {
        String text = getString(column);
        return text == null ? null : new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public final @Nullable Reader getCharacterStream(int column) throws SQLException {
        String text = getString(column);
        return text == null ? null : new StringReader(text);
    }

    @Override
    public final @Nullable Reader getNCharacterStream(int column) throws SQLException {
        return getCharacterStream(column);
    }

    @Override
    public final @Nullable String getNString(int column) throws SQLException {
        return getString(column);
    }

    @Override
    public final @Nullable URL getURL(int column) throws SQLException {
        String text = getString(column);
        try {
            return text == null ? null : new URL(text);
        } catch (MalformedURLException noUrl) {
            throw SqlErrors.of(SqlState.NO_SUCH_VALUE, "the text is not a URL: " + noUrl.getMessage(), noUrl);
        }
    }

    @Override
    public final @Nullable Blob getBlob(int column) throws SQLException {
        byte[] bytes = getBytes(column);
        return bytes == null ? null : new MemoryBlob(bytes);
    }

    @Override
    public final @Nullable Clob getClob(int column) throws SQLException {
        return getNClob(column);
    }

    @Override
    public final @Nullable NClob getNClob(int column) throws SQLException {
        String text = getString(column);
        return text == null ? null : new MemoryClob(text);
    }

    // ---- changed rows are not marked ----

    @Override
    public final boolean rowUpdated() throws SQLException {
        return false;
    }

    @Override
    public final boolean rowInserted() throws SQLException {
        return false;
    }

    @Override
    public final boolean rowDeleted() throws SQLException {
        return false;
    }

    @Override
    public final @Nullable String getString(@Nullable String label) throws SQLException {
        return getString(findColumn(label));
    }

    @Override
    public final boolean getBoolean(@Nullable String label) throws SQLException {
        return getBoolean(findColumn(label));
    }

    @Override
    public final byte getByte(@Nullable String label) throws SQLException {
        return getByte(findColumn(label));
    }

    @Override
    public final short getShort(@Nullable String label) throws SQLException {
        return getShort(findColumn(label));
    }

    @Override
    public final int getInt(@Nullable String label) throws SQLException {
        return getInt(findColumn(label));
    }

    @Override
    public final long getLong(@Nullable String label) throws SQLException {
        return getLong(findColumn(label));
    }

    @Override
    public final float getFloat(@Nullable String label) throws SQLException {
        return getFloat(findColumn(label));
    }

    @Override
    public final double getDouble(@Nullable String label) throws SQLException {
        return getDouble(findColumn(label));
    }

    @Override
    public final @Nullable BigDecimal getBigDecimal(@Nullable String label) throws SQLException {
        return getBigDecimal(findColumn(label));
    }

    @Override
    public final byte @Nullable [] getBytes(@Nullable String label) throws SQLException {
        return getBytes(findColumn(label));
    }

    @Override
    public final @Nullable Date getDate(@Nullable String label) throws SQLException {
        return getDate(findColumn(label));
    }

    @Override
    public final @Nullable Time getTime(@Nullable String label) throws SQLException {
        return getTime(findColumn(label));
    }

    @Override
    public final @Nullable Timestamp getTimestamp(@Nullable String label) throws SQLException {
        return getTimestamp(findColumn(label));
    }

    @Override
    public final @Nullable Object getObject(@Nullable String label) throws SQLException {
        return getObject(findColumn(label));
    }

    @Override
    public final @Nullable Array getArray(@Nullable String label) throws SQLException {
        return getArray(findColumn(label));
    }

    @Override
    public final @Nullable InputStream getAsciiStream(@Nullable String label) throws SQLException {
        return getAsciiStream(findColumn(label));
    }

    @Override
    public final @Nullable InputStream getBinaryStream(@Nullable String label) throws SQLException {
        return getBinaryStream(findColumn(label));
    }

    @Override
    public final @Nullable Reader getCharacterStream(@Nullable String label) throws SQLException {
        return getCharacterStream(findColumn(label));
    }

    @Override
    public final @Nullable Reader getNCharacterStream(@Nullable String label) throws SQLException {
        return getNCharacterStream(findColumn(label));
    }

    @Override
    public final @Nullable String getNString(@Nullable String label) throws SQLException {
        return getNString(findColumn(label));
    }

    @Override
    public final @Nullable URL getURL(@Nullable String label) throws SQLException {
        return getURL(findColumn(label));
    }

    @Override
    public final @Nullable Date getDate(@Nullable String label, @Nullable Calendar calendar) throws SQLException {
        return getDate(findColumn(label), calendar);
    }

    @Override
    public final @Nullable Time getTime(@Nullable String label, @Nullable Calendar calendar) throws SQLException {
        return getTime(findColumn(label), calendar);
    }

    @Override
    public final @Nullable Timestamp getTimestamp(@Nullable String label, @Nullable Calendar calendar)
            throws SQLException {
        return getTimestamp(findColumn(label), calendar);
    }

    @Override
    public final <T> @Nullable T getObject(@Nullable String label, @Nullable Class<T> type) throws SQLException {
        return getObject(findColumn(label), type);
    }

    @Override
    public final @Nullable Object getObject(@Nullable String label, @Nullable Map<String, Class<?>> map)
            throws SQLException {
        return getObject(findColumn(label), map);
    }

    @Override
    @Deprecated
    public final @Nullable BigDecimal getBigDecimal(@Nullable String label, int scale) throws SQLException {
        return getBigDecimal(findColumn(label), scale);
    }

    @Override
    @Deprecated
    public final @Nullable InputStream getUnicodeStream(@Nullable String label) throws SQLException {
        return getUnicodeStream(findColumn(label));
    }

    @Override
    public final @Nullable Blob getBlob(@Nullable String label) throws SQLException {
        return getBlob(findColumn(label));
    }

    @Override
    public final @Nullable Clob getClob(@Nullable String label) throws SQLException {
        return getClob(findColumn(label));
    }

    @Override
    public final @Nullable NClob getNClob(@Nullable String label) throws SQLException {
        return getNClob(findColumn(label));
    }

    /** Keeps a value for the next {@code updateRow} or {@code insertRow}; null is SQL NULL. */
    abstract void write(int column, @Nullable AttributeValue value) throws SQLException;

    @Override
    public final void updateArray(int column, @Nullable Array value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateAsciiStream(int column, @Nullable InputStream value) throws SQLException {
        updateObject(
                column,
                value == null
                        ? null
                        : StreamedValues.text(
                                new InputStreamReader(value, StandardCharsets.US_ASCII), StreamedValues.TO_THE_END));
    }

    @Override
    public final void updateAsciiStream(int column, @Nullable InputStream value, int length) throws SQLException {
        updateObject(
                column,
                value == null
                        ? null
                        : StreamedValues.text(new InputStreamReader(value, StandardCharsets.US_ASCII), length));
    }

    @Override
    public final void updateAsciiStream(int column, @Nullable InputStream value, long length) throws SQLException {
        updateObject(
                column,
                value == null
                        ? null
                        : StreamedValues.text(new InputStreamReader(value, StandardCharsets.US_ASCII), length));
    }

    @Override
    public final void updateBigDecimal(int column, @Nullable BigDecimal value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateBinaryStream(int column, @Nullable InputStream value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateBinaryStream(int column, @Nullable InputStream value, int length) throws SQLException {
        updateObject(column, value == null ? null : StreamedValues.bytes(value, length));
    }

    @Override
    public final void updateBinaryStream(int column, @Nullable InputStream value, long length) throws SQLException {
        updateObject(column, value == null ? null : StreamedValues.bytes(value, length));
    }

    @Override
    public final void updateBlob(int column, @Nullable Blob value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateBlob(int column, @Nullable InputStream value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateBlob(int column, @Nullable InputStream value, long length) throws SQLException {
        updateObject(column, value == null ? null : StreamedValues.bytes(value, length));
    }

    @Override
    public final void updateBoolean(int column, boolean value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateByte(int column, byte value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateBytes(int column, byte @Nullable [] value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateCharacterStream(int column, @Nullable Reader value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateCharacterStream(int column, @Nullable Reader value, int length) throws SQLException {
        updateObject(column, value == null ? null : StreamedValues.text(value, length));
    }

    @Override
    public final void updateCharacterStream(int column, @Nullable Reader value, long length) throws SQLException {
        updateObject(column, value == null ? null : StreamedValues.text(value, length));
    }

    @Override
    public final void updateClob(int column, @Nullable Clob value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateClob(int column, @Nullable Reader value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateClob(int column, @Nullable Reader value, long length) throws SQLException {
        updateObject(column, value == null ? null : StreamedValues.text(value, length));
    }

    @Override
    public final void updateDate(int column, @Nullable Date value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateDouble(int column, double value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateFloat(int column, float value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateInt(int column, int value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateLong(int column, long value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateNCharacterStream(int column, @Nullable Reader value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateNCharacterStream(int column, @Nullable Reader value, long length) throws SQLException {
        updateObject(column, value == null ? null : StreamedValues.text(value, length));
    }

    @Override
    public final void updateNClob(int column, @Nullable NClob value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateNClob(int column, @Nullable Reader value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateNClob(int column, @Nullable Reader value, long length) throws SQLException {
        updateObject(column, value == null ? null : StreamedValues.text(value, length));
    }

    @Override
    public final void updateNString(int column, @Nullable String value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateNull(int column) throws SQLException {
        updateObject(column, null);
    }

    @Override
    public final void updateObject(int column, @Nullable Object value) throws SQLException {
        write(column, StoredValues.inZone(value, columns().timeZone()));
    }

    @Override
    public final void updateObject(int column, @Nullable Object value, int scaleOrLength) throws SQLException {
        updateObject(column, value, value instanceof BigDecimal ? JDBCType.DECIMAL : JDBCType.OTHER, scaleOrLength);
    }

    @Override
    public final void updateObject(int column, @Nullable Object value, @Nullable SQLType type) throws SQLException {
        updateObject(column, value, type, -1);
    }

    @Override
    public final void updateObject(int column, @Nullable Object value, @Nullable SQLType type, int scaleOrLength)
            throws SQLException {
        write(
                column,
                TargetType.convert(
                        value, TargetType.code(type), scaleOrLength, columns().timeZone()));
    }

    @Override
    public final void updateShort(int column, short value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateString(int column, @Nullable String value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateTime(int column, @Nullable Time value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateTimestamp(int column, @Nullable Timestamp value) throws SQLException {
        updateObject(column, value);
    }

    @Override
    public final void updateArray(@Nullable String label, @Nullable Array value) throws SQLException {
        updateArray(findColumn(label), value);
    }

    @Override
    public final void updateAsciiStream(@Nullable String label, @Nullable InputStream value) throws SQLException {
        updateAsciiStream(findColumn(label), value);
    }

    @Override
    public final void updateAsciiStream(@Nullable String label, @Nullable InputStream value, int length)
            throws SQLException {
        updateAsciiStream(findColumn(label), value, length);
    }

    @Override
    public final void updateAsciiStream(@Nullable String label, @Nullable InputStream value, long length)
            throws SQLException {
        updateAsciiStream(findColumn(label), value, length);
    }

    @Override
    public final void updateBigDecimal(@Nullable String label, @Nullable BigDecimal value) throws SQLException {
        updateBigDecimal(findColumn(label), value);
    }

    @Override
    public final void updateBinaryStream(@Nullable String label, @Nullable InputStream value) throws SQLException {
        updateBinaryStream(findColumn(label), value);
    }

    @Override
    public final void updateBinaryStream(@Nullable String label, @Nullable InputStream value, int length)
            throws SQLException {
        updateBinaryStream(findColumn(label), value, length);
    }

    @Override
    public final void updateBinaryStream(@Nullable String label, @Nullable InputStream value, long length)
            throws SQLException {
        updateBinaryStream(findColumn(label), value, length);
    }

    @Override
    public final void updateBlob(@Nullable String label, @Nullable Blob value) throws SQLException {
        updateBlob(findColumn(label), value);
    }

    @Override
    public final void updateBlob(@Nullable String label, @Nullable InputStream value) throws SQLException {
        updateBlob(findColumn(label), value);
    }

    @Override
    public final void updateBlob(@Nullable String label, @Nullable InputStream value, long length) throws SQLException {
        updateBlob(findColumn(label), value, length);
    }

    @Override
    public final void updateBoolean(@Nullable String label, boolean value) throws SQLException {
        updateBoolean(findColumn(label), value);
    }

    @Override
    public final void updateByte(@Nullable String label, byte value) throws SQLException {
        updateByte(findColumn(label), value);
    }

    @Override
    public final void updateBytes(@Nullable String label, byte @Nullable [] value) throws SQLException {
        updateBytes(findColumn(label), value);
    }

    @Override
    public final void updateCharacterStream(@Nullable String label, @Nullable Reader value) throws SQLException {
        updateCharacterStream(findColumn(label), value);
    }

    @Override
    public final void updateCharacterStream(@Nullable String label, @Nullable Reader value, int length)
            throws SQLException {
        updateCharacterStream(findColumn(label), value, length);
    }

    @Override
    public final void updateCharacterStream(@Nullable String label, @Nullable Reader value, long length)
            throws SQLException {
        updateCharacterStream(findColumn(label), value, length);
    }

    @Override
    public final void updateClob(@Nullable String label, @Nullable Clob value) throws SQLException {
        updateClob(findColumn(label), value);
    }

    @Override
    public final void updateClob(@Nullable String label, @Nullable Reader value) throws SQLException {
        updateClob(findColumn(label), value);
    }

    @Override
    public final void updateClob(@Nullable String label, @Nullable Reader value, long length) throws SQLException {
        updateClob(findColumn(label), value, length);
    }

    @Override
    public final void updateDate(@Nullable String label, @Nullable Date value) throws SQLException {
        updateDate(findColumn(label), value);
    }

    @Override
    public final void updateDouble(@Nullable String label, double value) throws SQLException {
        updateDouble(findColumn(label), value);
    }

    @Override
    public final void updateFloat(@Nullable String label, float value) throws SQLException {
        updateFloat(findColumn(label), value);
    }

    @Override
    public final void updateInt(@Nullable String label, int value) throws SQLException {
        updateInt(findColumn(label), value);
    }

    @Override
    public final void updateLong(@Nullable String label, long value) throws SQLException {
        updateLong(findColumn(label), value);
    }

    @Override
    public final void updateNCharacterStream(@Nullable String label, @Nullable Reader value) throws SQLException {
        updateNCharacterStream(findColumn(label), value);
    }

    @Override
    public final void updateNCharacterStream(@Nullable String label, @Nullable Reader value, long length)
            throws SQLException {
        updateNCharacterStream(findColumn(label), value, length);
    }

    @Override
    public final void updateNClob(@Nullable String label, @Nullable NClob value) throws SQLException {
        updateNClob(findColumn(label), value);
    }

    @Override
    public final void updateNClob(@Nullable String label, @Nullable Reader value) throws SQLException {
        updateNClob(findColumn(label), value);
    }

    @Override
    public final void updateNClob(@Nullable String label, @Nullable Reader value, long length) throws SQLException {
        updateNClob(findColumn(label), value, length);
    }

    @Override
    public final void updateNString(@Nullable String label, @Nullable String value) throws SQLException {
        updateNString(findColumn(label), value);
    }

    @Override
    public final void updateNull(@Nullable String label) throws SQLException {
        updateNull(findColumn(label));
    }

    @Override
    public final void updateObject(@Nullable String label, @Nullable Object value) throws SQLException {
        updateObject(findColumn(label), value);
    }

    @Override
    public final void updateObject(@Nullable String label, @Nullable Object value, int scaleOrLength)
            throws SQLException {
        updateObject(findColumn(label), value, scaleOrLength);
    }

    @Override
    public final void updateObject(@Nullable String label, @Nullable Object value, @Nullable SQLType type)
            throws SQLException {
        updateObject(findColumn(label), value, type);
    }

    @Override
    public final void updateObject(
            @Nullable String label, @Nullable Object value, @Nullable SQLType type, int scaleOrLength)
            throws SQLException {
        updateObject(findColumn(label), value, type, scaleOrLength);
    }

    @Override
    public final void updateShort(@Nullable String label, short value) throws SQLException {
        updateShort(findColumn(label), value);
    }

    @Override
    public final void updateString(@Nullable String label, @Nullable String value) throws SQLException {
        updateString(findColumn(label), value);
    }

    @Override
    public final void updateTime(@Nullable String label, @Nullable Time value) throws SQLException {
        updateTime(findColumn(label), value);
    }

    @Override
    public final void updateTimestamp(@Nullable String label, @Nullable Timestamp value) throws SQLException {
        updateTimestamp(findColumn(label), value);
    }

    @Override
    public final Ref getRef(int column) throws SQLException {
        throw noSuchType("Ref");
    }

    @Override
    public final void updateRef(int column, @Nullable Ref value) throws SQLException {
        throw noSuchType("Ref");
    }

    @Override
    public final Ref getRef(@Nullable String label) throws SQLException {
        throw noSuchType("Ref");
    }

    @Override
    public final void updateRef(@Nullable String label, @Nullable Ref value) throws SQLException {
        throw noSuchType("Ref");
    }

    @Override
    public final RowId getRowId(int column) throws SQLException {
        throw noSuchType("RowId");
    }

    @Override
    public final void updateRowId(int column, @Nullable RowId value) throws SQLException {
        throw noSuchType("RowId");
    }

    @Override
    public final RowId getRowId(@Nullable String label) throws SQLException {
        throw noSuchType("RowId");
    }

    @Override
    public final void updateRowId(@Nullable String label, @Nullable RowId value) throws SQLException {
        throw noSuchType("RowId");
    }

    @Override
    public final @Nullable SQLXML getSQLXML(int column) throws SQLException {
        String text = getString(column);
        return text == null ? null : new XmlText(text);
    }

    @Override
    public final void updateSQLXML(int column, @Nullable SQLXML value) throws SQLException {
        throw noSuchType("SQLXML");
    }

    @Override
    public final @Nullable SQLXML getSQLXML(@Nullable String label) throws SQLException {
        return getSQLXML(findColumn(label));
    }

    @Override
    public final void updateSQLXML(@Nullable String label, @Nullable SQLXML value) throws SQLException {
        throw noSuchType("SQLXML");
    }

    @Override
    public final String getCursorName() throws SQLException {
        throw SqlErrors.unsupported("a named cursor (updateRow and deleteRow change the current row)");
    }

    private static SQLFeatureNotSupportedException noSuchType(String type) {
        return SqlErrors.unsupported(type + " (the store has no such type; use text or bytes)");
    }
}
