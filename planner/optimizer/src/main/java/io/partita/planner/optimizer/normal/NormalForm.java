package io.partita.planner.optimizer.normal;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.predicate.PredicateKinds;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Drops idle casts, and the branches of a condition that the values of the execution rule out. So {@code mail::text = COALESCE(?, mail)} becomes
 * {@code mail = ?} in the plan for a parameter that is not NULL. The plain plan has all expressions as they are written.
 */
public record NormalForm(Estimator estimator) {
    private static final Scalar TRUE = new Scalar.Constant(AttributeValue.of(true));
    private static final Scalar FALSE = new Scalar.Constant(AttributeValue.of(false));

    /** A scalar with the same value. */
    public Scalar value(Scalar scalar) {
        if (estimator.isPlain() || !scalar.has(IdleCast::is)) {
            return scalar;
        }
        estimator.noteDeparture();
        return withoutCasts(scalar);
    }

    public List<Scalar> values(List<Scalar> scalars) {
        return scalars.stream().map(this::value).toList();
    }

    public SortTerm term(SortTerm term) {
        return new SortTerm(value(term.value()), term.ascending(), term.nullsFirst());
    }

    /** A predicate that is true for the same rows. It may be false where the given one is unknown. */
    public Scalar condition(Scalar predicate) {
        return estimator.isPlain() ? predicate : condition(value(predicate), false);
    }

    /** The same for the conjuncts on the items of a table, which stay simplified. */
    public List<Scalar> conjuncts(List<Scalar> conjuncts) {
        List<Scalar> normal = conjuncts.stream().map(this::condition).toList();
        return normal.equals(conjuncts)
                ? conjuncts
                : new PredicateSimplifier(Set.of()).conjuncts(PredicateSimplifier.conjunction(normal));
    }

    private static Scalar withoutCasts(Scalar scalar) {
        return scalar instanceof Scalar.Call call
                ? IdleCast.is(call) ? withoutCasts(call.operands().get(0)) : mapped(call, NormalForm::withoutCasts)
                : scalar;
    }

    private static Scalar mapped(Scalar.Call call, UnaryOperator<Scalar> step) {
        List<Scalar> operands = new ArrayList<>(call.operands());
        operands.replaceAll(step);
        return operands.equals(call.operands()) ? call : new Scalar.Call(call.function(), operands);
    }

    /** @param isBranch whether it lies within an alternative. A constant conjunct of the whole needs no plan of its own */
    private Scalar condition(Scalar predicate, boolean isBranch) {
        if (predicate.isConstant()) {
            Boolean holds = isBranch ? estimator.decide(predicate) : null;
            return holds == null ? predicate : holds ? TRUE : FALSE;
        }
        if (!(predicate instanceof Scalar.Call call)) {
            return predicate;
        } else if (call.function() == ScalarFunctions.AND) {
            return connected(call, TRUE, FALSE, isBranch);
        } else if (call.function() == ScalarFunctions.OR) {
            return connected(call, FALSE, TRUE, true);
        } else if (call.function() == Coercion.FLAG) {
            Scalar flag = condition(call.operands().get(0), isBranch);
            return PredicateKinds.isPredicate(flag) || flag.equals(TRUE) || flag.equals(FALSE)
                    ? flag
                    : Coercion.FLAG.of(decided(call.operands().get(0)));
        } else if (call.function() == ScalarFunctions.IN) {
            return mapped(withoutNulls(call), this::decided);
        } else if (call.function().isConditional()) {
            Scalar chosen = chosen(call);
            return chosen.equals(call) ? call : condition(chosen, isBranch);
        }
        return mapped(call, this::decided);
    }

    /** A NULL among the candidates makes no row qualify, and is no key. */
    private Scalar.Call withoutNulls(Scalar.Call in) {
        List<Scalar> operands = new ArrayList<>(in.operands());
        if (!operands.subList(1, operands.size()).removeIf(NormalForm::isNull) || operands.size() == 1) {
            return in;
        }
        estimator.noteDeparture();
        return new Scalar.Call(ScalarFunctions.IN, operands);
    }

    private static boolean isNull(Scalar value) {
        return value instanceof Scalar.Call call
                ? !call.operands().isEmpty()
                        && call.function().isStrict(0)
                        && isNull(call.operands().get(0))
                : value instanceof Scalar.Constant constant && !Truth.isKnown(constant.value());
    }

    /** It asks nothing about the operands behind a decisive one, so that more executions share the plan. */
    private Scalar connected(Scalar.Call call, Scalar neutral, Scalar decisive, boolean isBranch) {
        List<Scalar> operands = new ArrayList<>();
        for (Scalar operand : call.operands()) {
            Scalar normal = condition(operand, isBranch);
            if (normal.equals(decisive) && !operand.equals(decisive)) {
                return decisive;
            } else if (!normal.equals(neutral) || operand.equals(neutral)) {
                operands.add(normal);
            }
        }
        return operands.size() > 1
                ? new Scalar.Call(call.function(), operands)
                : operands.stream().findFirst().orElse(neutral);
    }

    private Scalar decided(Scalar value) {
        if (!(value instanceof Scalar.Call call) || call.isConstant()) {
            return value;
        }
        Scalar chosen = call.function().isConditional() ? chosen(call) : call;
        return chosen.equals(call) ? mapped(call, this::decided) : decided(chosen);
    }

    /** The branch that constants choose, or the call without the leading branches that they rule out. */
    private Scalar chosen(Scalar.Call call) {
        boolean isCase = call.function() == ScalarFunctions.CASE;
        int step = isCase ? 2 : 1;
        List<Scalar> rest = call.operands();
        while (rest.size() > 1 && (isCase || call.function() == ScalarFunctions.COALESCE)) {
            Boolean holds = estimator.decide(
                    isCase ? rest.get(0) : ScalarFunctions.NOT.of(ScalarFunctions.IS_NULL.of(rest.get(0))));
            if (holds == null) {
                break;
            } else if (holds) {
                return rest.get(step - 1);
            }
            rest = rest.subList(step, rest.size());
        }
        // COALESCE makes NULL of MISSING, so it stays around its last operand.
        return rest.isEmpty()
                ? new Scalar.Constant(AttributeValue.nullValue())
                : isCase && rest.size() == 1 ? rest.get(0) : new Scalar.Call(call.function(), rest);
    }
}
