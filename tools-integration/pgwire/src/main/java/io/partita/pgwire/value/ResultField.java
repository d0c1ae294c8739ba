package io.partita.pgwire.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.metadata.DescribedTypes;
import io.partita.jdbc.value.JdbcType;
import io.partita.jdbc.value.ScalarReading;
import io.partita.pgwire.frame.WireError;
import io.partita.planner.catalog.system.Oids;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.implicit.IntervalStyle;
import io.partita.planner.values.implicit.PostgresqlText;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.Jsonb;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A column as a client was told of it, and its values in that type.
 *
 * @param modifier PostgreSQL's code for a length, or for a precision and scale; -1 for none
 * @param isTyped false if nothing is known of its values, so that they are text
 */
public record ResultField(
        String label, WireType type, int modifier, ValueForm form, boolean isTyped, int tableOid, int numberInTable) {
    /** A field that is no column of a table. */
    public ResultField(String label, WireType type, int modifier, ValueForm form, boolean isTyped) {
        this(label, type, modifier, form, isTyped, 0, 0);
    }

    /** The same field without its table, whose other columns may come and go under a prepared statement. */
    public ResultField detached() {
        return new ResultField(label, type, modifier, form, isTyped);
    }

    public static ResultField of(ColumnDescription described, DescribedTypes types) {
        ColumnDescription column = described.inItsForm();
        JdbcType reported = types.of(column);
        WireType type = WireType.of(column, reported);
        JdbcType unsized = types.of(new ColumnDescription("", type.sqlType(), null, null));
        boolean isSized =
                !type.isArray() && (reported.precision() != unsized.precision() || reported.scale() != unsized.scale());
        int modifier = type.base().modifier(List.of(reported.precision(), reported.scale()));
        int number = types.numberInTable(described);
        return new ResultField(
                column.label(),
                type,
                isSized ? modifier : -1,
                column.form(),
                reported.javaClass() != Object.class || !type.equals(WireType.TEXT),
                number == 0 ? 0 : (int) Oids.ofTable(described.table()),
                number);
    }

    /** The same with the type that all of some values have, if there is one. */
    public ResultField typedBy(Stream<@Nullable AttributeValue> values) {
        List<WireType> seen = values.filter(Truth::isKnown)
                .map(value -> WireType.of(SqlType.of(value.type())))
                .distinct()
                .toList();
        return seen.size() == 1 ? new ResultField(label, seen.get(0), -1, form, true) : this;
    }

    /** A value as the settings of the session spell it. */
    public @Nullable AttributeValue styled(@Nullable AttributeValue value, Execution execution) {
        return value != null && type.base() == PostgresqlType.INTERVAL ? IntervalStyle.shown(value, execution) : value;
    }

    /** The bytes of a value, or null for NULL. */
    public byte @Nullable [] bytes(@Nullable AttributeValue value, boolean isBinary, ZoneId zone) throws SQLException {
        if (!Truth.isKnown(value)) {
            return null;
        }
        try {
            return isBinary ? binary(value, zone) : text(value, zone).getBytes(UTF_8);
        } catch (ArithmeticException | IllegalArgumentException | DateTimeException unfit) {
            throw mismatch(value);
        }
    }

    /** The text of a value that is not NULL. */
    public String text(AttributeValue value, ZoneId zone) throws SQLException {
        SqlType expected = type.isArray() ? SqlType.LIST : type.sqlType();
        if (expected == SqlType.JSON) {
            return Jsonb.text(value);
        } else if (expected != SqlType.STRING && expected.stored() != value.type()) {
            throw mismatch(value);
        }
        String text = PostgresqlText.of(value, expected, form, () -> zone);
        return text == null ? ScalarReading.text(value) : text;
    }

    private byte[] binary(AttributeValue value, ZoneId zone) throws SQLException {
        if (type.isArray() && value instanceof AttributeValue.ListValue) {
            ResultField element = new ResultField(label, type.element(), -1, form.ofElement(), true);
            return BinaryArrays.write(value, type, each -> element.bytes(each, true, zone));
        }
        return type.base() == PostgresqlType.BYTEA && value instanceof AttributeValue.BinaryValue binary
                ? binary.bytes()
                : BinaryValues.write(text(value, zone), type.base());
    }

    private SQLException mismatch(AttributeValue value) {
        return WireError.OTHER_TYPE.of("the column \"" + label + "\" has the type " + type.name() + ", but a row has a "
                + value.type().words() + " that does not fit it; select it with CAST(... AS TEXT) or TRY_CAST");
    }
}
