package io.partita.planner.binder.write;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.binder.context.ParameterSlots;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.SqlType;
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
