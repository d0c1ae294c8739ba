package io.partita.parser.syntax;

import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import java.util.List;

/** Recognizes {@code ->} and {@code ->>} with a literal key. The tree has them as a step and its cast, so only positions show them. */
public final class Arrows {
    private Arrows() {}

    public static boolean isArrow(PathStep step) {
        return !step.position().equals(Position.NONE)
                && (step instanceof NameStep name
                        ? name.name().quoted()
                                && name.position().equals(name.name().position())
                        : !step.isSubscript());
    }

    /** A step that the binder has made up has the position of its whole path. */
    public static boolean isWritten(PathStep step, Expression path) {
        return step.position().offset() > path.position().offset();
    }

    /** Whether a cast stands for {@code ->>}. */
    public static boolean isText(Expression.Cast cast) {
        return cast.type().position().equals(cast.position()) && endsWithArrow(cast.operand());
    }

    /** Whether PostgreSQL reads a cast as one of the key, as in {@code d -> 'a'::text}. */
    public static boolean isOfKey(Expression.Cast cast) {
        return !isText(cast)
                && cast.position().offset() == cast.operand().position().offset()
                && endsWithArrow(cast.operand());
    }

    /** The steps that a value ends with. */
    public static List<PathStep> steps(Expression value) {
        return value instanceof PathExpression path
                ? path.steps()
                : value instanceof Expression.StepInto into ? into.steps() : List.of();
    }

    private static boolean endsWithArrow(Expression value) {
        List<PathStep> steps = steps(value);
        return !steps.isEmpty()
                && isArrow(steps.get(steps.size() - 1))
                && isWritten(steps.get(steps.size() - 1), value);
    }
}
