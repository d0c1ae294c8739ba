package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.function.declaration.Parameter;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.function.time.TimeUnit;
import io.partita.planner.values.type.SqlType;
import java.util.List;

/** Derives whether a timestamp is a local time or an instant, and lets that type decide the direction of AT TIME ZONE. */
final class TimestampTypes {
    private TimestampTypes() {}

    static SqlType ofLiteral(Scalar.Constant literal) {
        return TimeValues.isInstant(literal.value()) ? SqlType.TIMESTAMP : SqlType.LOCAL_TIMESTAMP;
    }

    /** The type of a function whose signature says TIMESTAMP. Most functions keep the type of their operand. */
    static SqlType ofFunction(Signature function, List<Scalar> operands, ScalarTypes types) {
        int place = placeOfTime(function);
        if (place < 0) {
            return SqlType.TIMESTAMP;
        } else if (function.name().equals("TO_TIMESTAMP_TZ") || function.name().equals("TRUNC_IN_ZONE")) {
            return SqlType.TIMESTAMPTZ;
        }
        SqlType operand = types.of(operands.get(place));
        if (!changesZone(function)) {
            boolean keepsType =
                    operand.isTimestamp() || (function.parameter(0).isUnit() && staysAsItIs(operand, operands.get(0)));
            return keepsType ? operand : SqlType.TIMESTAMP;
        }
        return switch (operand) {
            case LOCAL_TIMESTAMP -> SqlType.TIMESTAMPTZ;
            case TIMESTAMPTZ, DATE -> SqlType.LOCAL_TIMESTAMP;
            default -> SqlType.TIMESTAMP;
        };
    }

    /** What is counted in days or more leaves a date a date. */
    private static boolean staysAsItIs(SqlType type, Scalar unit) {
        boolean ofDates = unit instanceof Scalar.Constant constant
                && constant.value() instanceof AttributeValue.StringValue name
                && TimeUnit.valueOf(name.value()).isOfDates();
        return type == SqlType.TIME || (type == SqlType.DATE && ofDates);
    }

    /** The type of the timestamp that a cast or a shift makes of an operand. */
    static SqlType madeOf(Scalar operand, ScalarTypes types) {
        SqlType type = types.of(operand);
        if (type.isTimestamp()) {
            return type;
        } else if (type == SqlType.DATE) {
            return SqlType.LOCAL_TIMESTAMP;
        }
        return operand instanceof Scalar.Constant literal ? ofLiteral(literal) : SqlType.TIMESTAMP;
    }

    /** The place of a function's first parameter that is a timestamp, or -1. */
    private static int placeOfTime(Signature function) {
        return function.parameters().stream().map(Parameter::expected).toList().indexOf(SqlType.TIMESTAMP);
    }

    /** Whether it is AT TIME ZONE. */
    static boolean changesZone(Signature function) {
        return function.name().equals("AT_TIME_ZONE") || function.name().equals("TIMEZONE");
    }

    /** Gives every value of a scalar the kind that a type says. Other types leave the scalar unchanged. */
    static Scalar as(Scalar value, SqlType type) {
        return type == type.general()
                ? value
                : ScalarFunctions.TIME_FORM.of(value, new Scalar.Constant(AttributeValue.of(type.name())));
    }
}
