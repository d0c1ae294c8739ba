package io.partita.planner.statements;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.optimizer.compile.CompiledStatement;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.type.OperandTypes;
import io.partita.planner.values.type.ParameterDescription;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks and converts the values that a caller gives for the parameters of a statement. */
final class GivenParameters {
    private GivenParameters() {}

    static void requireAll(CompiledStatement statement, List<@Nullable AttributeValue> parameters) {
        int expected = statement.parameters().size();
        if (parameters.size() != expected) {
            throw new QueryException(
                    QueryErrorCode.PARAMETER_MISMATCH,
                    "the statement has " + expected + " parameters and " + parameters.size() + " were given");
        }
    }

    /** Converts the parameters that need a type. In Amazon's dialect nothing is less or more than NULL, and to ask is a mistake. */
    static List<@Nullable AttributeValue> accepted(
            List<ParameterDescription> descriptions, List<@Nullable AttributeValue> parameters) {
        List<@Nullable AttributeValue> converted = null;
        for (int i = 0; i < parameters.size(); i++) {
            ParameterDescription use = descriptions.get(i);
            AttributeValue value = parameters.get(i);
            if (!Truth.isKnown(value)) {
                if (use.operator() != null) {
                    throw OperandTypes.refused(use.operator(), AttributeValue.nullValue());
                }
            } else if (use.conversion() != null) {
                converted = converted == null ? new ArrayList<>(parameters) : converted;
                try {
                    converted.set(i, use.conversion().apply(value));
                } catch (QueryException unfit) {
                    throw QueryException.of(unfit.code(), "parameter " + (i + 1) + ": " + unfit.getMessage(), unfit);
                }
            }
        }
        return converted == null ? parameters : converted;
    }
}
