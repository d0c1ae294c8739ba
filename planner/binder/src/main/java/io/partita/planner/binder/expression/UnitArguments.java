package io.partita.planner.binder.expression;

import io.partita.parser.syntax.Expression;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.declaration.NamedFunction;
import java.util.List;
import java.util.stream.IntStream;

/** The arguments of a call that look like columns and are units of time, such as {@code day} in {@code DATEADD(day, 1, d)}. */
public final class UnitArguments {
    private UnitArguments() {}

    public static List<Expression> of(Expression.FunctionCall call) {
        NamedFunction function = FunctionLibrary.find(call.name().text());
        if (function == null) {
            return List.of();
        }
        List<Expression> arguments = TimeBinder.arguments(call);
        return IntStream.range(
                        0, Math.min(arguments.size(), function.signature().most()))
                .filter(i -> function.signature().parameter(i).isUnit())
                .mapToObj(arguments::get)
                .toList();
    }
}
