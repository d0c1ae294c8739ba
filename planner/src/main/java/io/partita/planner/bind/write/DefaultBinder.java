package io.partita.planner.bind.write;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.syntax.Expression;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.context.Literals;
import io.partita.planner.bind.context.ParameterSlots;
import io.partita.planner.bind.expression.ExpressionBinder;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.catalog.SqlCatalog;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.column.IdentityColumn;
import io.partita.planner.model.column.RowDefaults;
import io.partita.planner.model.constraint.RuleText;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.session.SessionOptions;
import io.partita.planner.model.type.SqlType;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The defaults of columns, which a table keeps as text. */
public final class DefaultBinder {
    private DefaultBinder() {}

    /** Those of a table. */
    public static RowDefaults of(SqlTable table, SqlCatalog catalog, SessionOptions options) {

        Map<String, Scalar> values = new HashMap<>();
        for (Column column : table.columns()) {
            if (column.byDefault() instanceof ColumnDefault.Value value) {
                values.put(column.name(), bind(value, catalog, options));
            }
        }
        return new RowDefaults(values, IdentityColumn.of(table.description().definition()));
    }

    public static Scalar bind(ColumnDefault.Value value, SqlCatalog catalog, SessionOptions options) {
        Binding own = new Binding(
                RuleText.SELECT + value.expression(), catalog.stored(), options, new ParameterSlots(), Literals.FIXED);
        return bind(RuleText.parse(value.expression()), own.ofStoredText());
    }

    /** A default that is a JSON string reaches its column as JSON text. */
    public static Scalar bind(Expression value, Binding binding) {
        ExpressionBinder expressions = new ExpressionBinder(binding, null);
        return expressions.types().asTextOfJson(expressions.bind(value), SqlType.STRING);
    }

    /** The expression of a column's default, to be bound with fixed literals; null if it has none. */
    static @Nullable Expression expression(SqlTable table, String attribute) {
        for (Column column : table.columns()) {
            if (column.name().equals(attribute) && column.byDefault() instanceof ColumnDefault.Value value) {
                return RuleText.parse(value.expression());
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
}
