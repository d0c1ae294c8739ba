package io.partita.planner.catalog.column;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts its first operand as a declared column of a type does. NULL and MISSING stay as they are. */
public final class ColumnConversion implements ScalarFunction {
    private final ColumnDefinition column;
    private final ColumnRule rule;
    private final String declared;

    /** The stored type whose values all stay as they are, or null. */
    private final @Nullable AttributeType kept;

    /** @param declared the text of the type, such as {@code DECIMAL(6, 2)} */
    public ColumnConversion(String name, SqlType type, String declared) {
        this.declared = declared;
        this.column = new ColumnDefinition(
                name,
                Objects.requireNonNull(type.stored()),
                declared,
                ColumnDefinition.Nullability.NULLABLE,
                null,
                null);
        // Only the rule of a key makes a time of a number.
        this.rule = new ColumnRule(column, type, ColumnRule.Role.INDEX_KEY, false, null, null);
        this.kept = rule.takesAll() ? type.stored() : null;
    }

    public String declared() {
        return declared;
    }

    /** Whether a function is such a conversion, and leaves all values of a stored type as they are. */
    public static boolean keeps(ScalarFunction function, @Nullable AttributeType stored) {
        return function instanceof ColumnConversion conversion && stored != null && conversion.kept == stored;
    }

    @Override
    public String symbol() {
        return column.name() + " " + column.typeName();
    }

    @Override
    public SqlType resultType() {
        return rule.type();
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public boolean isStrict(int place) {
        return place == 0;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        return !Truth.isKnown(value) || value.type() == kept ? value : rule.assign(value, arguments);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ColumnConversion conversion && column.equals(conversion.column);
    }

    @Override
    public int hashCode() {
        return column.hashCode();
    }
}
