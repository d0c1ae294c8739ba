package io.partita.planner.binder.scope;

import io.partita.parser.syntax.AssignedPart;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.IndexStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.planner.values.session.Execution.Warning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Brackets after a name or a value, which mean one thing in a path of PartiQL and another with the arrays of SQL. */
public final class Subscripts {
    public static final Warning COMPUTED =
            new Warning(Warning.SUBSCRIPT, "subscripts count from 0; ELEMENT_AT(list, n) counts from 1");

    private Subscripts() {}

    /** Reads {@code ARRAY[1]} and {@code ARRAY['a']} as lists, unless a column has that name. Returns any other expression unchanged. */
    public static Expression orArray(Expression written, @Nullable Scope scope) {
        if (!(written instanceof PathExpression path)
                || path.steps().isEmpty()
                || path.root().quoted()
                || !path.root().text().equalsIgnoreCase("ARRAY")
                || !path.steps().get(0).isSubscript()
                || (scope != null && scope.knows(path.root()))) {
            return written;
        }
        Expression list = new Expression.ListLiteral(
                List.of(AssignedPart.subscript(path.steps().get(0))), path.position());
        List<PathStep> further = path.steps().subList(1, path.steps().size());
        return further.isEmpty() ? list : new Expression.StepInto(list, further, path.position());
    }

    /** Whether a step may have been counted from 1. */
    public static boolean mayCountFromOne(PathStep step) {
        return step instanceof IndexStep index && index.index() > 0 && step.isSubscript();
    }

    public static Warning warning(IndexStep step) {
        return new Warning(
                Warning.SUBSCRIPT,
                "subscripts count from 0, so [" + step.index() + "] is element number " + (step.index() + 1L)
                        + "; ELEMENT_AT(list, " + step.index() + ") counts from 1, and list -> " + step.index()
                        + " counts from 0 without this warning");
    }
}
