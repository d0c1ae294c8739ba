package io.partita.planner.bind.write;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.context.Literals;
import io.partita.planner.bind.context.ParameterSlots;
import io.partita.planner.bind.expression.ExpressionBinder;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.column.IdentityColumn;
import io.partita.planner.model.column.RowDefaults;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Scalar;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The defaults of columns, which a table keeps as text. */
final class DefaultBinder {
    private DefaultBinder() {}

    /** Those of a table. */
    static RowDefaults of(SqlTable table, Binding binding) {

        Map<String, Scalar> values = new HashMap<>();
        for (Column column : table.columns()) {
            if (column.byDefault() instanceof ColumnDefault.Value value) {
                String text = "SELECT " + value.expression();
                Binding own =
                        new Binding(text, binding.catalog(), binding.options(), new ParameterSlots(), Literals.FIXED);
                values.put(column.name(), new ExpressionBinder(own, null).bind(parse(text, column)));
            }
        }
        return new RowDefaults(values, IdentityColumn.of(table.description().definition()));
    }

    /** The expression of a column's default, to be bound with fixed literals; null if it has none. */
    static @Nullable Expression expression(SqlTable table, String attribute) {
        for (Column column : table.columns()) {
            if (column.name().equals(attribute) && column.byDefault() instanceof ColumnDefault.Value value) {
                return parse("SELECT " + value.expression(), column);
            }
        }
        return null;
    }

    /** Whether an expression is the word DEFAULT, which the grammar reads as a name. */
    static boolean isKeyword(Expression expression) {
        return expression instanceof Expression.PathExpression path
                && path.steps().isEmpty()
                && !path.root().quoted()
                && path.root().text().equalsIgnoreCase("DEFAULT");
    }

    private static Expression parse(String text, Column column) {
        String message = "the DEFAULT of column \"" + column.name()
                + "\" is no expression; set it again with ALTER TABLE .. ALTER COLUMN";
        try {
            if (StatementParser.parse(text) instanceof Statement.QueryStatement statement
                    && statement.query().body() instanceof Query.Select select
                    && select.items().size() == 1
                    && select.items().get(0) instanceof Query.Output output
                    && !Operands.anyMatch(output.expression(), Expression.Parameter.class::isInstance)) {
                return output.expression();
            }
        } catch (SyntaxException malformed) {
            throw QueryException.of(QueryErrorCode.INVALID_DEFINITION, message, malformed);
        }
        throw new QueryException(QueryErrorCode.INVALID_DEFINITION, message);
    }
}
