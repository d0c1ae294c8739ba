package io.partita.jdbc.value;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.type.SqlType;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Attribute values as objects of their column's type: what {@code getObject(column)} gives. An item may hold another
 * type than its column declares; such a value is read as what it is.
 */
public final class DeclaredReading {
    private DeclaredReading() {}

    /** The value, with maps, lists and sets as JSON text, and dates and times in the zone of this JVM. */
    public static @Nullable Object of(AttributeValue value, SqlType declared) throws SQLException {
        return of(value, declared, TemporalReading.ofThisProcess());
    }

    /** The value, with maps, lists and sets as JSON text. */
    public static @Nullable Object of(AttributeValue value, SqlType declared, TemporalReading times)
            throws SQLException {
        return switch (value.type()) {
            case N -> number(value, declared, times);
            case S -> declared.isTemporal() ? temporal(value, declared, times) : ScalarReading.text(value);
            case M, L, SS, NS, BS -> ScalarReading.text(value);
            case B, BOOL, NULL -> NaturalReading.of(value);
        };
    }

    private static @Nullable Object number(AttributeValue value, SqlType declared, TemporalReading times)
            throws SQLException {
        return switch (declared) {
            case INTEGER -> orNatural(value, Integer.class, times);
            case BIGINT -> orNatural(value, Long.class, times);
            case BOOLEAN ->
                NaturalReading.of(Objects.requireNonNullElse(
                        TextReadings.bool(((AttributeValue.NumberValue) value).text()), value));
            case DOUBLE -> ScalarReading.floating(value);
            case DATE, TIMESTAMP, LOCAL_TIMESTAMP, TIMESTAMPTZ -> temporal(value, declared, times);
            default -> NaturalReading.of(value);
        };
    }

    private static @Nullable Object temporal(AttributeValue value, SqlType declared, TemporalReading times) {
        return switch (declared) {
            case DATE -> orNatural(value, java.sql.Date.class, times);
            case TIME -> orNatural(value, java.sql.Time.class, times);
            default -> orNatural(value, java.sql.Timestamp.class, times);
        };
    }

    private static @Nullable Object orNatural(AttributeValue value, Class<?> type, TemporalReading times) {
        try {
            return TypedReading.as(value, type, times);
        } catch (SQLException anotherTypeThanDeclared) {
            return NaturalReading.of(value);
        }
    }
}
