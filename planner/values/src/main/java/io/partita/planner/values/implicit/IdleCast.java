package io.partita.planner.values.implicit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cast that changes no value, such as that of a VARCHAR column to TEXT. The binder sees its type, and the optimizer drops it. */
public record IdleCast(SqlType resultType, ValueForm form) implements ScalarFunction {
    public static boolean is(Scalar scalar) {
        return scalar instanceof Scalar.Call call && call.function() instanceof IdleCast;
    }

    /** Whether a cast without bounds leaves every value of a type as it is stored. */
    public static boolean keeps(SqlType from, SqlType to) {
        return switch (to) {
            case STRING, BOOLEAN, INTEGER, DATE, TIMESTAMPTZ, LOCAL_TIMESTAMP -> from == to;
            case BIGINT -> from == to || from == SqlType.INTEGER;
            case NUMBER -> from == to || from == SqlType.INTEGER || from == SqlType.BIGINT;
            default -> false;
        };
    }

    @Override
    public String symbol() {
        return "idle cast";
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public boolean canFail() {
        return false;
    }

    @Override
    public boolean isStrict(int place) {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return operands.get(0).evaluate(row, arguments);
    }
}
