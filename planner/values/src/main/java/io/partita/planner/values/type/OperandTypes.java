package io.partita.planner.values.type;

import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;

/** Which constants operators take; refusals have the text that Amazon DynamoDB answers. */
public final class OperandTypes {
    private OperandTypes() {}

    /** Whether values of a type are less or greater than each other; the store does not order booleans. */
    public static boolean isOrdered(AttributeType type) {
        return type.isOrdered() || type == AttributeType.BOOL;
    }

    /**
     * Requires a string, number, binary or boolean, or NULL, with which nothing is compared.
     *
     * @throws QueryException TYPE_MISMATCH for a type that has no order
     */
    public static void requireOrdered(String operator, AttributeValue constant) {
        if (!isOrdered(constant.type()) && constant.type() != AttributeType.NULL) {
            throw refused(operator, constant);
        }
    }

    /** The refusal of an operand. */
    public static QueryException refused(String operator, AttributeValue operand) {
        return new QueryException(
                QueryErrorCode.TYPE_MISMATCH,
                RefusalTexts.operandType(operator, operand.type().name()));
    }
}
