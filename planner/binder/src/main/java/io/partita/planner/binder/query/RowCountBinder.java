package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** LIMIT and OFFSET: a number that belongs to the plan, or a parameter. */
final class RowCountBinder {
    private static final BigDecimal MOST = BigDecimal.valueOf(Long.MAX_VALUE);

    private final Binding binding;
    private final RelationBinder relations;

    RowCountBinder(Binding binding) {
        this(new RelationBinder(binding));
    }

    RowCountBinder(RelationBinder relations) {
        this.binding = relations.binding();
        this.relations = relations;
    }

    BoundRelation.Bounds bounds(Query query) {
        return new BoundRelation.Bounds(bind(query.offset(), "OFFSET"), bind(query.limit(), "LIMIT"));
    }

    @Nullable
    Scalar bind(Optional<Expression> count, String clause) {
        if (count.isEmpty()) {
            return null;
        }
        Expression expression =
                count.get() instanceof Expression.Cast cast && cast.operand() instanceof Expression.Parameter
                        ? cast.operand()
                        : count.get();
        if (expression instanceof Expression.Parameter parameter) {
            Scalar argument = binding.parameters().bind(parameter, false);
            binding.parameters().expect(parameter, SqlType.BIGINT, null);
            return argument;
        } else if (Operands.hasSubquery(expression)
                || Operands.anyMatch(expression, Expression.Parameter.class::isInstance)) {
            return relations
                    .computedFirst(expression, RowCountBinder::whole, List.of())
                    .operands()
                    .get(0);
        }
        AttributeValue value = expression instanceof Expression.NumberLiteral number
                ? AttributeValue.of(number.value())
                : computed(expression);
        if (value instanceof AttributeValue.NumberValue number && isCount(number.value())) {
            return new Scalar.Constant(value);
        } else if (value != null && !Truth.isKnown(value)) {
            return null;
        }
        throw BindingRefusals.invalid(
                clause + " takes a whole number that is not negative, an expression of constants, or a parameter",
                expression.position());
    }

    /** Returns null if the value is known only to an execution. */
    private @Nullable AttributeValue computed(Expression expression) {
        return folded(new ExpressionBinder(binding, null).bind(whole(expression)));
    }

    private static Expression whole(Expression count) {
        Position at = count.position();
        return new Expression.Cast(count, new TypeName("BIGINT", List.of(), at), false, at);
    }

    private @Nullable AttributeValue folded(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call)) {
            return binding.literals().value(scalar);
        }
        List<Scalar> operands = call.operands().stream()
                .map(this::folded)
                .filter(Objects::nonNull)
                .<Scalar>map(Scalar.Constant::new)
                .toList();
        return operands.size() == call.operands().size() && call.function().isDeterministic()
                ? new Scalar.Call(call.function(), operands).evaluate(Row.EMPTY, Arguments.NONE)
                : null;
    }

    private static boolean isCount(BigDecimal value) {
        return value.signum() >= 0 && value.stripTrailingZeros().scale() <= 0 && value.compareTo(MOST) <= 0;
    }
}
