package io.partita.planner.binder.partiql;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.Arrays;
import java.util.List;

/** The functions that are conditions. */
record ConditionFunctionBinder(PartiqlBinding binding, OperandBinder operands) {

    Scalar condition(Expression.FunctionCall call) {
        String name = OperandBinder.name(call);
        boolean plain = !call.distinct()
                && !call.star()
                && call.filter().isEmpty()
                && call.over().isEmpty()
                && call.withinGroup().isEmpty();
        return switch (plain ? name : "") {
            case "attribute_exists" -> ScalarFunctions.NOT.of(isMissing(call));
            case "attribute_not_exists" -> isMissing(call);
            case "attribute_type" -> hasType(name, OperandBinder.arguments(call, 2));
            case "begins_with" -> search(ScalarFunctions.BEGINS_WITH, OperandBinder.arguments(call, 2));
            case "contains" -> search(ScalarFunctions.CONTAINS, OperandBinder.arguments(call, 2));
            case "size" -> {
                binding.extension(() -> PartiqlRefusals.invalid(
                        "The function is not allowed to be used this way in an expression; function: size"));
                yield operands.fixed(call);
            }
            default -> throw operands.unsupported(call);
        };
    }

    private Scalar isMissing(Expression.FunctionCall call) {
        return ScalarFunctions.IS_MISSING.of(
                operands.path(OperandBinder.arguments(call, 1).get(0), OperandBinder.name(call)));
    }

    private Scalar hasType(String name, List<Expression> arguments) {
        Scalar path = operands.path(arguments.get(0), name);
        Scalar type = operands.fixed(arguments.get(1));
        AttributeValue value = Literals.FIXED.value(type);
        if (value == null) {
            binding.extension(() -> PartiqlRefusals.operandType(name, "PATH"));
        } else if (!(value instanceof StringValue text)) {
            throw PartiqlRefusals.operandType(name, value.type().name());
        } else if (Arrays.stream(AttributeType.values())
                .noneMatch(each -> each.name().equals(text.value()))) {
            throw binding.variants().typeName(text.value());
        }
        return ScalarFunctions.HAS_TYPE.of(path, type);
    }

    private Scalar search(ScalarFunctions function, List<Expression> arguments) {
        Scalar searched = operands.subject(arguments.get(0), function.symbol());
        Scalar sought = operands.operand(arguments.get(1), binding.literals());
        AttributeType type = binding.literals().type(sought);
        if (function == ScalarFunctions.BEGINS_WITH
                && type != null
                && type != AttributeType.S
                && type != AttributeType.B) {
            binding.extension(() -> PartiqlRefusals.operandType(function.symbol(), type.name()));
        }
        return function.of(searched, sought);
    }
}
