package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.Optional;

/** Restricts every aggregate in an expression of PIVOT to the rows of one of its columns. */
final class PivotCell {
    private final Expression matches;

    private PivotCell(Expression matches) {
        this.matches = matches;
    }

    /** @param matches the condition that a row belongs to the column */
    static Expression of(Expression value, Expression matches) {
        if (!combinesRows(value)) {
            throw noAggregate(value);
        }
        return new PivotCell(matches).filtered(value);
    }

    private static boolean combinesRows(Expression value) {
        return Operands.anyMatch(value, SingleTableQuery::combinesRows);
    }

    private static QueryException noAggregate(Expression value) {
        return BindingRefusals.invalid("PIVOT begins with an aggregate, such as SUM(x) or COUNT(*)", value.position());
    }

    private Expression filtered(Expression value) {
        Position at = value.position();
        if (!combinesRows(value)) {
            return value;
        } else if (value instanceof FunctionCall call) {
            return call(call);
        } else if (value instanceof Expression.Arithmetic sum) {
            return new Expression.Arithmetic(sum.operator(), filtered(sum.left()), filtered(sum.right()), at);
        } else if (value instanceof Expression.Signed signed) {
            return new Expression.Signed(signed.negative(), filtered(signed.operand()), at);
        } else if (value instanceof Expression.Cast cast) {
            return new Expression.Cast(filtered(cast.operand()), cast.type(), cast.lenient(), at);
        } else if (value instanceof Expression.Extract extract) {
            return new Expression.Extract(extract.part(), filtered(extract.operand()), at);
        } else if (value instanceof Expression.Trim trim) {
            return new Expression.Trim(
                    trim.side(), trim.characters().map(this::filtered), filtered(trim.operand()), at);
        } else if (value instanceof Expression.Case choice) {
            List<Expression.When> branches = choice.branches().stream()
                    .map(when ->
                            new Expression.When(filtered(when.condition()), filtered(when.result()), when.position()))
                    .toList();
            return new Expression.Case(
                    choice.operand().map(this::filtered),
                    branches,
                    choice.otherwise().map(this::filtered),
                    at);
        }
        return predicate(value);
    }

    private List<Expression> filtered(List<Expression> values) {
        return values.stream().map(this::filtered).toList();
    }

    private Expression predicate(Expression value) {
        Position at = value.position();
        List<Expression> operands = filtered(Operands.of(value));
        if (value instanceof Expression.Comparison comparison) {
            return new Expression.Comparison(comparison.operator(), operands.get(0), operands.get(1), at);
        } else if (value instanceof Expression.Between range) {
            return new Expression.Between(
                    operands.get(0), operands.get(1), operands.get(2), range.symmetric(), range.negated(), at);
        } else if (value instanceof Expression.InList in) {
            return new Expression.InList(operands.get(0), operands.subList(1, operands.size()), in.negated(), at);
        } else if (value instanceof Expression.Is is) {
            return new Expression.Is(operands.get(0), is.test(), is.negated(), at);
        } else if (value instanceof Expression.Not) {
            return new Expression.Not(operands.get(0), at);
        } else if (value instanceof Expression.And) {
            return new Expression.And(operands, at);
        } else if (value instanceof Expression.Or) {
            return new Expression.Or(operands, at);
        }
        throw BindingRefusals.invalid(
                "PIVOT does not take this expression around an aggregate; apply it to the columns of the result", at);
    }

    private Expression call(FunctionCall call) {
        if (call.over().isPresent()) {
            throw noAggregate(call);
        }
        boolean isAggregate = SingleTableQuery.combinesRows(call);
        Expression filter = call.filter()
                .<Expression>map(own -> new Expression.And(List.of(matches, own), own.position()))
                .orElse(matches);
        return new FunctionCall(
                call.name(),
                call.distinct(),
                call.star(),
                isAggregate ? call.arguments() : filtered(call.arguments()),
                call.withinGroup(),
                isAggregate ? Optional.of(filter) : call.filter(),
                Optional.empty(),
                call.position());
    }
}
