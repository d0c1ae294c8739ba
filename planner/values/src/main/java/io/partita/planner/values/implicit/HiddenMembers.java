package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import java.util.List;
import java.util.stream.Stream;

/**
 * The equations in the conditions of a view. As a predicate it is their conjunction, and it reports each member that they hide. Its operands are the
 * equations that may lead to a key, the other equations, and the test for a member.
 *
 * @param refuses whether such a member ends the statement
 */
public record HiddenMembers(String view, boolean refuses) implements ScalarFunction {
    /** The conjuncts, with the equations that may lead to a key in the place of each such call. */
    public static List<Scalar> opened(List<Scalar> conjuncts) {
        return opened(conjuncts, 1);
    }

    /** The conjuncts as the view was written with them. */
    public static List<Scalar> written(List<Scalar> conjuncts) {
        return opened(conjuncts, 2);
    }

    private static List<Scalar> opened(List<Scalar> conjuncts, int operands) {
        if (conjuncts.stream().noneMatch(HiddenMembers::is)) {
            return conjuncts;
        }
        return conjuncts.stream()
                .flatMap(conjunct -> is(conjunct)
                        ? ((Scalar.Call) conjunct)
                                .operands().stream().limit(operands).flatMap(HiddenMembers::parts)
                        : Stream.of(conjunct))
                .toList();
    }

    private static Stream<Scalar> parts(Scalar all) {
        if (all instanceof Scalar.Call and && and.function() == ScalarFunctions.AND) {
            return and.operands().stream();
        }
        return all instanceof Scalar.Constant ? Stream.empty() : Stream.of(all);
    }

    public static boolean is(Scalar scalar) {
        return scalar instanceof Scalar.Call call && call.function() instanceof HiddenMembers;
    }

    @Override
    public String symbol() {
        return "equations";
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        boolean isShown =
                operands.get(0).isTrue(row, arguments) && operands.get(1).isTrue(row, arguments);
        Execution execution = arguments.execution();
        if (!isShown && execution != null && operands.get(2).isTrue(row, arguments.unnoticed())) {
            String cause = "the view " + view + " hides an item of its entity that breaks one of its equations";
            String cure =
                    "; CHECK VIEW lists such items, REPAIR VIEW mends their index keys, and WITH RULES keeps them visible";
            if (refuses) {
                throw new QueryException(
                        QueryErrorCode.WRONG_STATE, cause + ", and this write would take it for missing" + cure);
            }
            execution.warn(new Execution.Warning(Execution.Warning.VIEW_AFFECTED, cause + cure));
        }
        return AttributeValue.of(isShown);
    }
}
