package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A function or operator of the language; all of them are constants of {@link ScalarFunctions}, by which a
 * plan and its explanation name them. Operands come unevaluated, so that AND, CASE and COALESCE may stop
 * early.
 */
public interface ScalarFunction {

    /** As EXPLAIN prints it: {@code =}, {@code begins_with}. */
    String symbol();

    /** The value, or null for MISSING. */
    @Nullable
    AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments);

    /** Whether the same operands always give the same value. */
    default boolean isDeterministic() {
        return true;
    }

    /** Whether each call may give a new value within one statement, so that a plan must not repeat it. */
    default boolean isVolatile() {
        return false;
    }

    /** Whether it fails for some values of a row. A plan then must not fail for a row that a condition excludes. */
    default boolean canFail() {
        return true;
    }

    /** The same for a call with these operands. */
    default boolean canFail(List<Scalar> operands) {
        return canFail();
    }

    /** Whether its value is NULL or MISSING whenever the operand at a place is. */
    default boolean isStrict(int place) {
        return false;
    }

    /** Whether it is not true whenever the operand at a place is NULL or MISSING. */
    default boolean rejectsNull(int place) {
        return isStrict(place);
    }

    /** Whether it may leave an operand after the first one unevaluated, as CASE does. */
    default boolean isConditional() {
        return false;
    }

    /** Returns the type of every result, or null if the binder has to derive it from the operands. */
    default @Nullable SqlType resultType() {
        return null;
    }

    /** Tests whether the planner added the call, so that EXPLAIN prints only its first operand. */
    default boolean isImplicit() {
        return false;
    }
}
