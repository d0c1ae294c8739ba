package io.partita.planner.bind.definition;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.ColumnDefinition.Nullability;
import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.planner.model.column.ColumnRules;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Scalar;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Function;

/** The declaration of a column to its definition. */
final class ColumnBinder {
    /** All declarations of a table share one record. */
    private static final int LONGEST_DEFAULT = 1_000;

    private final Function<Expression, Scalar> values;

    /**
     * A binder.
     *
     * @param values binds an expression that reads no table
     */
    ColumnBinder(Function<Expression, Scalar> values) {
        this.values = values;
    }

    ColumnDefinition bind(ColumnDeclaration column, String table) {
        AttributeType stored = KnownAttributeTypes.stored(KnownAttributeTypes.resolve(column.type()), column.type());
        boolean isRequired = column.notNull() || column.identity().isPresent();
        ColumnDefault sequence = null;
        if (column.identity().isPresent()) {
            Statement.Identity identity = column.identity().get();
            if (stored != AttributeType.N || column.defaultValue().isPresent()) {
                throw Refusal.invalid(
                        "an identity column has a type of numbers, such as BIGINT, and no DEFAULT",
                        identity.position());
            }
            sequence = new ColumnDefault.Identity(identity.always(), sequenceName(table, column));
        }
        ColumnDefinition definition = new ColumnDefinition(
                column.name().text(),
                stored,
                KnownAttributeTypes.text(column.type()),
                isRequired ? Nullability.NOT_NULL : Nullability.NULLABLE,
                sequence,
                null);
        return column.defaultValue()
                .map(value -> withDefault(definition, value))
                .orElse(definition);
    }

    static String sequenceName(String table, ColumnDeclaration column) {
        return table + "_" + column.name().text() + "_seq";
    }

    /** The column with a default, which is tried now so that no INSERT fails of it. */
    ColumnDefinition withDefault(ColumnDefinition column, Expression value) {
        String text = StatementFormatter.formatOperand(value);
        if (text.length() > LONGEST_DEFAULT) {
            throw Refusal.invalid("a DEFAULT has at most " + LONGEST_DEFAULT + " characters", value.position());
        }
        ColumnDefinition changed = column.withDefault(new ColumnDefault.Value(text));
        Scalar scalar = value(value);
        Arguments arguments = new Arguments(List.of(), Instant.EPOCH, ZoneOffset.UTC, Arguments.NONE.stopCheck());
        try {
            AttributeValue result = scalar.evaluate(Item.EMPTY, arguments);
            if (result != null && result.type() != AttributeType.NULL) {
                ColumnRules.ofPlain(changed).assign(result, arguments);
            }
        } catch (QueryException unfit) {
            throw new QueryException(
                    unfit.code(), "this cannot be the DEFAULT: " + unfit.getMessage(), value.position());
        }
        return changed;
    }

    Scalar value(Expression value) {
        return values.apply(value);
    }
}
