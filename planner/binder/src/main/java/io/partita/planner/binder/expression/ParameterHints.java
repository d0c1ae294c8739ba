package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.values.expression.CodedText;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.PostgresqlType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Infers the type of a parameter from the value that it stands beside. */
public final class ParameterHints {
    private final ExpressionBinder expressions;
    private final Binding binding;
    private final ScalarTypes types;
    private final @Nullable Scope scope;

    ParameterHints(ExpressionBinder expressions, @Nullable Scope scope) {
        this.expressions = expressions;
        this.binding = expressions.binding();
        this.types = expressions.types();
        this.scope = scope;
    }

    /** Notes of a parameter that it is compared with, or assigned to, what the scalar reads. */
    public void expect(Expression expression, Scalar counterpart) {
        boolean isLeaf = counterpart instanceof Scalar.Attribute || counterpart instanceof Scalar.Column;
        if (scope != null && isLeaf) {
            binding.parameters()
                    .expect(expression, expressions.spelling().writtenType(counterpart), scope.attribute(counterpart));
        }
        if (expression instanceof Expression.Parameter parameter
                && (scope == null || !isLeaf || scope.attribute(counterpart) == null)) {
            suggest(new Scalar.Argument(parameter.index(), false), counterpart);
        }
    }

    /** Notes the type that PostgreSQL would infer for a parameter that stands beside a value. */
    void suggest(Scalar parameter, Scalar beside) {
        if (parameter instanceof Scalar.Argument) {
            suggest(parameter, types.describe("", beside));
        }
    }

    /** The same beside a column of a query. */
    private void suggest(Scalar parameter, ColumnDescription beside) {
        if (parameter instanceof Scalar.Argument) {
            ColumnDescription column = beside.inItsForm();
            // LENGTH and other counts are BIGINT in a result, and their form has PostgreSQL's type.
            SqlType type = column.type() == SqlType.BIGINT && column.form().equals(ValueForm.INTEGER)
                    ? SqlType.INTEGER
                    : column.type();
            if (type.stored() == AttributeType.N
                    || type.isTemporal()
                    || type == SqlType.BOOLEAN
                    || type == SqlType.BINARY
                    || type == SqlType.INTERVAL) {
                binding.parameters().suggest(parameter, PostgresqlType.shortName(type, ""));
            }
        }
    }

    /** Reads the value of a parameter, which a client may send as text, by the type of the values beside it. A number is not rounded. */
    public Scalar typedAs(Scalar parameter, Scalar value, ColumnDescription beside) {
        suggest(parameter, beside);
        SqlType type = beside.certainType();
        CodedText coded = CodedText.of(beside.form());
        if (type == SqlType.JSON) {
            return JsonCoercion.JSONB.of(value);
        } else if (type == SqlType.LIST) {
            return beside.form().element() == null
                    ? value
                    : ArrayOperator.READ.of(
                            value, DocumentOperands.name(beside.form().element()));
        } else if (type.stored() == AttributeType.N) {
            return new Scalar.Call(
                    new IdleCast(type, beside.form()), List.of(Conversions.castOf(value, SqlType.NUMBER)));
        } else if (type == SqlType.BOOLEAN || type == SqlType.DATE || type == SqlType.TIMESTAMPTZ) {
            return Conversions.castOf(value, type);
        }
        return coded == null ? value : coded.of(value);
    }
}
