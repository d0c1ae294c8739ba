package io.partita.planner.binder.syntax;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression.IndexStep;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.ArrayList;
import java.util.List;

/** Binds the steps of a path that follow its first name. */
public final class PathSteps {
    private PathSteps() {}

    public static List<Path.Step> steps(List<PathStep> steps) {
        if (steps.isEmpty()) {
            return List.of();
        }
        List<Path.Step> path = new ArrayList<>(steps.size());
        for (PathStep step : steps) {
            path.add(
                    step instanceof IndexStep index
                            ? new Path.Index(index.index())
                            : new Path.Name(((NameStep) step).name().text()));
        }
        return path;
    }

    public static Scalar stepInto(Scalar base, List<PathStep> steps) {
        List<Scalar> operands = new ArrayList<>();
        operands.add(base);
        for (PathStep step : steps) {
            operands.add(new Scalar.Constant(
                    step instanceof IndexStep index
                            ? AttributeValue.of(index.index())
                            : AttributeValue.of(((NameStep) step).name().text())));
        }
        return new Scalar.Call(ScalarFunctions.STEP, operands);
    }
}
