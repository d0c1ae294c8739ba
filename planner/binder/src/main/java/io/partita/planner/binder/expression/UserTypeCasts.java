package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.values.expression.EnumFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.implicit.DomainCheck;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.UserType;
import io.partita.planner.values.type.ValueForm;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Casts to enums and domains. */
final class UserTypeCasts {
    private UserTypeCasts() {}

    /** @param converted the operand, cast to the built-in type */
    static Scalar bind(Expression.Cast cast, UserType user, Scalar converted, ExpressionBinder expressions) {
        SqlType result = expressions.types().of(converted);
        if (user instanceof Domain domain) {
            ColumnScope scope = new ColumnScope(
                    domain.name(), List.of(new Column(Domain.VALUE, result, domain.base(), Column.Origin.DECLARED)));
            Map<String, Scalar> conditions = new TreeMap<>();
            domain.checks()
                    .forEach((name, text) -> conditions.put(
                            name,
                            scope.binder(text, expressions.binding().catalog()).condition(RuleText.parse(text))));
            return new Scalar.Call(new DomainCheck(domain, conditions, cast.lenient(), result), List.of(converted));
        }
        EnumType type = (EnumType) user;
        if (result == SqlType.STRING && !cast.lenient() && cast.operand() instanceof Expression.StringLiteral text) {
            AttributeValue label = AttributeValue.of(text.value());
            EnumOperands.require(type, label, text.position());
            return new Scalar.Constant(label, result, ValueForm.of(type));
        }
        if (!cast.lenient()) {
            List<Expression> elements = expressions.orArray(cast.operand()) instanceof Expression.ListLiteral list
                    ? list.elements()
                    : DocumentOperands.elements(cast.operand());
            for (Expression element : Objects.requireNonNullElse(elements, List.<Expression>of())) {
                if (element instanceof Expression.StringLiteral label) {
                    EnumOperands.require(type, AttributeValue.of(label.value()), label.position());
                }
            }
        }
        return (cast.lenient() ? EnumFunction.Kind.TRY_CAST : EnumFunction.Kind.CAST).of(converted, type, result);
    }
}
