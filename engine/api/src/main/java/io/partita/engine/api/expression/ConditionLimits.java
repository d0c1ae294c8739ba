package io.partita.engine.api.expression;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;

/**
 * The limits of a condition, which also bound how deep its evaluation goes.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Constraints.html#limits-expression-parameters">Expression
 * parameters</a>.
 */
public final class ConditionLimits {
    /** The most operators of one expression. */
    public static final int MAX_OPERATORS = 300;

    /** The most candidates of one IN. */
    public static final int MAX_CANDIDATES = 100;

    private final String parameter;
    private int operators;

    private ConditionLimits(String parameter) {
        this.parameter = parameter;
    }

    /**
     * Refuses a condition that is too large. Every comparison, function and NOT is an operator, and every AND and OR
     * between two conditions.
     *
     * @param parameter what the protocol calls the expression, for instance {@code FilterExpression}
     * @throws StoreException VALIDATION
     */
    public static void check(Condition condition, String parameter) {
        new ConditionLimits(parameter).visit(condition);
    }

    /**
     * The same for the condition of a write in Partita's engine. The condition that an item is as it was read passes at any width: it has no
     * depth, and SQL needs it for rows of many columns.
     *
     * @throws StoreException VALIDATION
     */
    public static void checkInEngine(Condition condition) {
        if (!isAsRead(condition)) {
            check(condition, "ConditionExpression");
        }
    }

    /** Whether a condition says that an attribute exists, and then only that others exist, are absent or have some value. */
    private static boolean isAsRead(Condition condition) {
        return condition instanceof Condition.And and
                && and.conditions().size() > MAX_OPERATORS / 2
                && and.conditions().get(0) instanceof Condition.Exists
                && and.conditions().stream()
                        .allMatch(each -> each instanceof Condition.Exists
                                || each instanceof Condition.NotExists
                                || (each instanceof Condition.Comparison test
                                        && test.comparator() == Condition.Comparator.EQUAL));
    }

    /** Whether a condition has at most so many operators, and no IN with too many candidates. */
    public static boolean fits(Condition condition, int operators) {
        ConditionLimits limits = new ConditionLimits("");
        try {
            limits.visit(condition);
        } catch (StoreException tooLarge) {
            return false;
        }
        return limits.operators <= operators;
    }

    private void visit(Condition condition) {
        if (condition instanceof Condition.And and) {
            count(and.conditions().size() - 1);
            and.conditions().forEach(this::visit);
        } else if (condition instanceof Condition.Or or) {
            count(or.conditions().size() - 1);
            or.conditions().forEach(this::visit);
        } else {
            count(1);
            if (condition instanceof Condition.Not not) {
                visit(not.condition());
            } else if (condition instanceof Condition.In in && in.candidates().size() > MAX_CANDIDATES) {
                throw invalid(RefusalTexts.tooManyCandidates(in.candidates().size()));
            }
        }
    }

    private void count(int more) {
        // What connects nothing still is a level to go down.
        operators += Math.max(1, more);
        if (operators > MAX_OPERATORS) {
            throw invalid("The expression contains too many operators; operator count: " + (MAX_OPERATORS + 1));
        }
    }

    private StoreException invalid(String message) {
        return StoreException.validation("Invalid " + parameter + ": " + message);
    }
}
