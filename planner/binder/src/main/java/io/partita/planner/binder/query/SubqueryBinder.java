package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.bound.BoundField;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.NestedBinder;
import io.partita.planner.binder.expression.StoredQuantifiers;
import io.partita.planner.binder.expression.TimeComparison;
import io.partita.planner.binder.syntax.RowPredicates;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Objects;

/** Subqueries within expressions: each becomes a field of the SELECT that it stands in. */
final class SubqueryBinder {
    private final RelationBinder relations;
    private final RelationScope scope;
    private final ExpressionBinder expressions;

    SubqueryBinder(RelationBinder relations, RelationScope scope, ExpressionBinder expressions) {
        this.relations = relations;
        this.scope = scope;
        this.expressions = expressions;
    }

    static boolean isCollection(Query query, Binding binding) {
        return NestedBinder.selectsValues(query) && binding.has(Meaning.PARTIQL_COLLECTIONS);
    }

    Scalar bind(Expression expression) {
        if (expression instanceof Expression.ScalarSubquery subquery) {
            if (isCollection(subquery.query(), expressions.binding())) {
                return array(subquery);
            }
            BoundRelation.Query bound = query(subquery.query(), 1, subquery.position());
            ColumnDescription column = bound.columns().get(0);
            BoundField value = new BoundField.Value(bound.relation());
            Scalar.Column field = scope.fields()
                    .field(
                            value,
                            () -> value,
                            new ColumnDescription("", column.certainType(), null, null)
                                    .withOrigin(column.origin())
                                    .withForm(column.form()),
                            expression);

            return field;
        } else if (expression instanceof Expression.FunctionCall array) {
            return array((Expression.ScalarSubquery) array.arguments().get(0));
        } else if (expression instanceof Expression.Exists exists) {
            BoundRelation.Query bound = relations.bind(exists.query(), scope);
            return scope.fields().field(new BoundField.Exists(bound.relation()), SqlType.BOOLEAN, expression);
        } else if (expression instanceof Expression.InQuery in) {
            return in(in);
        } else if (expression instanceof Expression.Quantified quantified) {
            return quantified(quantified);
        }
        throw new IllegalArgumentException("no subquery: " + expression);
    }

    /** {@code ARRAY(SELECT ..)}. */
    private Scalar array(Expression.ScalarSubquery subquery) {
        return array(query(subquery.query(), 1, subquery.position()), subquery);
    }

    private Scalar array(BoundRelation.Query bound, Expression subquery) {
        ColumnDescription column = bound.columns().get(0).inItsForm();
        BoundField rows = new BoundField.Rows(bound.relation());
        return ArrayOperator.OF_ROWS.of(scope.fields()
                .field(
                        rows,
                        () -> rows,
                        new ColumnDescription("", SqlType.LIST, null, null)
                                .withForm(column.form().array(column.certainType())),
                        subquery));
    }

    private Scalar in(Expression.InQuery in) {
        Expression.RowValue row = RowPredicates.row(in.operand());
        List<Expression> operands = row == null ? List.of(in.operand()) : row.elements();
        List<Scalar> bound = expressions.bindAll(operands);
        BoundRelation.Query query = query(in.query(), operands.size(), in.position());
        for (int place = 0; place < bound.size(); place++) {
            expressions
                    .strict()
                    .requireRelated(
                            operands.get(place),
                            bound.get(place),
                            query.columns().get(place));
        }
        TimeComparison.WithQuery compared = expressions.compared().withQuery(operands, bound, query, false);
        Scalar field =
                scope.fields().field(new BoundField.In(compared.operands(), compared.relation()), SqlType.BOOLEAN, in);
        return in.negated() ? new Scalar.Call(ScalarFunctions.NOT, List.of(field)) : field;
    }

    private Scalar quantified(Expression.Quantified quantified) {
        Scalar operand = expressions.bind(quantified.left());
        BoundRelation.Query query = query(quantified.query(), 1, quantified.position());
        expressions
                .strict()
                .requireRelated(quantified.left(), operand, query.columns().get(0));
        boolean asksOrder = quantified.operator() != Expression.ComparisonOperator.EQUAL
                && quantified.operator() != Expression.ComparisonOperator.NOT_EQUAL;
        if (asksOrder
                && new StoredQuantifiers(expressions)
                        .needsEachPair(operand, query.columns().get(0))) {
            return StoredQuantifiers.ofArray(operand, quantified, array(query, quantified));
        }
        TimeComparison.WithQuery compared = Objects.requireNonNullElseGet(
                expressions.types().enums().ordered(operand, query),
                () -> expressions.compared().withQuery(List.of(quantified.left()), List.of(operand), query, asksOrder));
        return scope.fields()
                .field(
                        new BoundField.Quantified(
                                compared.operands().get(0),
                                quantified.operator(),
                                quantified.quantifier(),
                                compared.relation()),
                        SqlType.BOOLEAN,
                        quantified);
    }

    private BoundRelation.Query query(Query query, int width, Position position) {
        BoundRelation.Query bound = relations.bind(query, scope);
        if (bound.columns().size() != width) {
            throw BindingRefusals.invalid(
                    "this subquery has " + bound.columns().size() + " columns where " + width
                            + (width == 1 ? " is" : " are") + " needed",
                    position);
        }
        return bound;
    }
}
