package io.partita.planner.plans.path;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.OffsetTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.ComputedKey;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A column or expression by which the entries of a key are ordered.
 *
 * @param part its value is the one that statements compare
 * @param attribute holds the column, alone or packed with others
 * @param mayBeCutOff whether the packed attribute may end before the value does
 * @param holdsInstants whether every value is an instant
 */
public record KeyColumn(
        KeyPart part, KeyAttribute attribute, boolean isPacked, boolean mayBeCutOff, boolean holdsInstants) {
    public static KeyColumn plain(SqlTable table, KeyAttribute attribute, boolean isNullable) {
        String name = attribute.name();
        Optional<Column> column = table.column(name);
        SqlType type = column.map(Column::type).orElse(SqlType.of(attribute.type()));
        boolean isRequired = !isNullable || column.filter(Column::isRequired).isPresent();
        Scalar value = compared(new Scalar.Attribute(Path.of(name)), type);
        return new KeyColumn(
                new KeyPart(name, value, name, type, isRequired, 0),
                attribute,
                false,
                false,
                table.holdsInstants(name));
    }

    /** A packed part with the value that statements compare. That of a column has it already. */
    static KeyPart compared(KeyPart part) {
        return part.column() != null
                ? part
                : new KeyPart(
                        part.text(), compared(part.value(), part.type()), null, part.type(), false, part.mostBytes());
    }

    private static Scalar compared(Scalar value, SqlType type) {
        return type.isTemporal()
                ? ScalarFunctions.TIME_ORDER.of(
                        value,
                        new Scalar.Constant(AttributeValue.of(type.general().name())))
                : value;
    }

    public SqlType type() {
        return part.type().general();
    }

    /** Whether entries hold a date or time as it was written, and not as it is compared. */
    public boolean isSpelt() {
        return type().isTemporal() && (!isPacked || part.column() == null);
    }

    /** Packed bytes do not sort values of several types as ORDER BY does, nor the spellings of a computed timestamp. */
    public boolean givesOrder() {
        return !isPacked
                || part.column() != null
                || switch (type()) {
                    case STRING, BINARY, BOOLEAN, DATE, TIME -> true;
                    default -> type().stored() == AttributeType.N;
                };
    }

    /** Whether it is a timestamp that the store sorts by a text whose order is not quite that of the session. */
    public boolean sortsByText(boolean isInUtc) {
        return type().isTimestamp() && (!isPacked || (!isInUtc && !holdsInstants));
    }

    /** Whether a timestamp of an ordered key may be written with any offset. Only Partita's engine orders attributes that are not packed. */
    public boolean mayHaveOffsets(SqlTable table) {
        return type().isTimestamp() && !isPacked && OffsetTimes.mayBeIn(table, attribute.name(), true);
    }

    /** Whether the texts of such a timestamp may have another order than their times. */
    public boolean mayBreakOrder(SqlTable table) {
        return type().isTimestamp() && !isPacked && OffsetTimes.mayBreakOrder(table, attribute.name(), true);
    }

    /** Whether a range of entries holds no more than the same range of values. */
    boolean isExact() {
        return !isPacked && !type().isTemporal();
    }

    /** Whether a comparison of the column with a value can be true. */
    boolean accepts(@Nullable AttributeValue value) {
        if (value == null || value.type() == AttributeType.NULL) {
            return false;
        }
        return type().isTemporal() ? value.type() == AttributeType.S : isPacked || value.type() == attribute.type();
    }

    /** Whether a scalar of a statement is this column, as it is stored or as it is sorted. */
    public boolean is(Scalar value, KnownValues known) {
        Scalar bare = type().isTemporal() ? ComputedKey.unordered(value) : value;
        return new PackedTerms(List.of(), known).isSame(ComputedKey.unordered(part.value()), bare);
    }
}
