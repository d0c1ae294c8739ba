package io.partita.jdbc;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.metadata.Listing;
import io.partita.jdbc.metadata.ListingColumns;
import io.partita.jdbc.refusal.SelfWrapper;
import io.partita.jdbc.value.DeclaredReading;
import io.partita.jdbc.value.JdbcType;
import io.partita.jdbc.value.StoredValues;
import io.partita.jdbc.value.TemporalReading;
import io.partita.jdbc.value.TypeMapping;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A list or set as JDBC's array. Elements keep their own types, so that the base type says only what all of them are. */
final class ElementArray implements Array, SelfWrapper {
    private static final TypeMapping ELEMENTS = new TypeMapping(true, false);

    private final SqlType declared;
    private @Nullable String text;
    private @Nullable List<@Nullable Object> elements;

    private ElementArray(List<@Nullable Object> elements, SqlType declared) {
        this.declared = declared;
        this.elements = elements;
    }

    /** An array of the elements as they are now. */
    static ElementArray of(Collection<?> elements) {
        return of(elements, null);
    }

    /** The same with a base type, if the language has one of this name. */
    static ElementArray of(Collection<?> elements, @Nullable String typeName) {
        SqlType type = typeName == null ? null : TypeNames.find(typeName.toUpperCase(Locale.ROOT));
        return new ElementArray(new ArrayList<>(elements), type == null ? SqlType.ANY : type);
    }

    /** A stored array, with objects of the type of its elements. JSON values are text. */
    static ElementArray read(ListValue stored, SqlType type, TemporalReading times, @Nullable String text)
            throws SQLException {
        List<@Nullable Object> elements = new ArrayList<>();
        for (AttributeValue element : stored.elements()) {
            if (type == SqlType.JSON && element.type() != AttributeType.NULL) {
                elements.add(Jsonb.text(element));
            } else {
                elements.add(
                        element instanceof ListValue inner
                                ? read(inner, type, times, null).getArray()
                                : DeclaredReading.of(element, type, times));
            }
        }
        ElementArray array = new ElementArray(elements, type == SqlType.JSON ? SqlType.STRING : type);
        array.text = text;
        return array;
    }

    private List<@Nullable Object> elements() throws SQLException {
        List<@Nullable Object> held = elements;
        if (held == null) {
            throw SqlErrors.of(SqlState.OBJECT_CLOSED, "the array was freed");
        }
        return held;
    }

    @Override
    public Object getArray() throws SQLException {
        return typed(elements());
    }

    @Override
    public Object getArray(@Nullable Map<String, Class<?>> map) throws SQLException {
        requireNoMap(map);
        return getArray();
    }

    @Override
    public Object getArray(long index, int count) throws SQLException {
        return typed(slice(index, count));
    }

    @Override
    public Object getArray(long index, int count, @Nullable Map<String, Class<?>> map) throws SQLException {
        requireNoMap(map);
        return getArray(index, count);
    }

    private List<@Nullable Object> slice(long index, int count) throws SQLException {
        List<@Nullable Object> held = elements();
        if (index < 1 || count < 0 || index - 1 > held.size()) {
            throw SqlErrors.of(
                    SqlState.INVALID_VALUE,
                    "there are no " + count + " elements from " + index + " on; there are " + held.size());
        }
        int from = (int) (index - 1);
        return held.subList(from, Math.min(held.size(), from + Math.min(count, held.size() - from)));
    }

    @Override
    public int getBaseType() throws SQLException {
        JdbcType type = baseType();
        return type.javaClass() == Object.class ? Types.OTHER : type.code();
    }

    @Override
    public String getBaseTypeName() throws SQLException {
        return baseType().name();
    }

    private boolean allAre(Class<?> type) throws SQLException {
        return elements().stream().allMatch(element -> element == null || type.isInstance(element));
    }

    /** The type that the array was created with, or else that of all elements but NULL. */
    private JdbcType baseType() throws SQLException {
        if (elements().stream().anyMatch(Objects::nonNull) && declared == SqlType.ANY) {
            for (SqlType type : List.of(SqlType.STRING, SqlType.NUMBER, SqlType.BINARY, SqlType.BOOLEAN)) {
                JdbcType candidate = JdbcType.of(type, ELEMENTS);
                if (allAre(candidate.javaClass())) {
                    return candidate;
                }
            }
        }
        return JdbcType.of(declared, ELEMENTS);
    }

    /** Callers cast the array to that of its base type, such as {@code String[]}. */
    private Object typed(List<@Nullable Object> part) throws SQLException {
        Class<?> type = baseType().javaClass();
        return allAre(type) ? part.toArray((Object[]) java.lang.reflect.Array.newInstance(type, 0)) : part.toArray();
    }

    @Override
    public ResultSet getResultSet() throws SQLException {
        return resultSet(1, elements());
    }

    @Override
    public ResultSet getResultSet(@Nullable Map<String, Class<?>> map) throws SQLException {
        requireNoMap(map);
        return getResultSet();
    }

    @Override
    public ResultSet getResultSet(long index, int count) throws SQLException {
        return resultSet(index, slice(index, count));
    }

    @Override
    public ResultSet getResultSet(long index, int count, @Nullable Map<String, Class<?>> map) throws SQLException {
        requireNoMap(map);
        return getResultSet(index, count);
    }

    private static ResultSet resultSet(long first, List<@Nullable Object> elements) throws SQLException {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (Object element : elements) {
            rows.add(new @Nullable Object[] {first + rows.size(), StoredValues.of(element)});
        }
        return CursorResultSet.listed(Listing.of(ListingColumns.ELEMENTS, rows));
    }

    private static void requireNoMap(@Nullable Map<String, Class<?>> map) throws SQLException {
        if (map != null && !map.isEmpty()) {
            throw SqlErrors.unsupported("a map of user-defined types");
        }
    }

    @Override
    public void free() {
        elements = null;
    }

    @Override
    public String toString() {
        return text == null ? String.valueOf(elements) : text;
    }
}
