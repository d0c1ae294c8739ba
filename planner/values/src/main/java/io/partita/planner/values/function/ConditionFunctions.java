package io.partita.planner.values.function;

import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Theme;
import java.util.List;

/** Functions that choose among their arguments. NULL in their descriptions stands for MISSING too. */
final class ConditionFunctions {
    static final List<NamedFunction> ALL = List.of(
            operator("COALESCE(value T, ...) T", "the first that is not NULL", ScalarFunctions.COALESCE),
            operator(
                    "IFNULL(value T, otherwise T) T",
                    "the second if the first is NULL",
                    ScalarFunctions.COALESCE,
                    "NVL"),
            choice(
                    "NVL2(value ANY, then T, otherwise T) T",
                    "the second if the first is not NULL, or else the third",
                    Choices::ifKnown),
            operator("NULLIF(value T, other T) T", "NULL if both are equal, or else the first", ScalarFunctions.NULLIF),
            choice(
                    "IIF(condition BOOLEAN, then T, otherwise T) T",
                    "the second if the condition is true, or else the third",
                    Choices::ifTrue,
                    "IF"),
            choice(
                    "DECODE(value ANY, candidate ANY, result ANY, ...) ANY",
                    "the result after the first candidate that equals the value, NULL equal to NULL, or else the last"
                            + " alone",
                    Choices::decode),
            free(
                    "GREATEST(value T, ...) T",
                    "the greatest that is not NULL",
                    (operands, row, arguments) -> Choices.extreme(operands, row, arguments, 1)),
            free(
                    "LEAST(value T, ...) T",
                    "the least that is not NULL",
                    (operands, row, arguments) -> Choices.extreme(operands, row, arguments, -1)));

    private ConditionFunctions() {}

    private static NamedFunction operator(
            String signature, String description, ScalarFunctions operator, String... aliases) {
        return NamedFunction.operator(Theme.CONDITION, signature, description, operator, aliases);
    }

    private static NamedFunction choice(
            String signature, String description, LibraryFunction.Choice body, String... aliases) {
        return free(signature, description, body, aliases);
    }

    private static NamedFunction free(
            String signature, String description, LibraryFunction.FreeBody body, String... aliases) {
        return NamedFunction.free(Theme.CONDITION, signature, description, body, aliases);
    }
}
