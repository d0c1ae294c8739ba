package io.partita.planner.queries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ValueJson;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * What LIMIT and OFFSET mean in one execution.
 *
 * @param kept {@link Long#MAX_VALUE} for all
 */
public record Bounds(long skipped, long kept, boolean limited) {

    /**
     * The values of the clauses.
     *
     * @throws QueryException INVALID_VALUE if one of them is no number of rows
     */
    public static Bounds of(RowNode.Limit limit, Arguments arguments) {
        return of(limit.offset(), limit.limit(), arguments);
    }

    public static Bounds of(@Nullable Scalar offset, @Nullable Scalar limit, Arguments arguments) {
        return new Bounds(
                value(offset, "OFFSET", 0, arguments), value(limit, "LIMIT", Long.MAX_VALUE, arguments), limit != null);
    }

    /** How much is asked of what is below. */
    public Demand below(Demand demand) {
        long rows = Math.min(kept, demand.items());
        long items = rows > Long.MAX_VALUE - skipped ? Long.MAX_VALUE : rows + skipped;
        return limited || demand.bounded() ? new Demand(items, true, !limited && demand.waitsForEnd()) : demand;
    }

    static long value(@Nullable Scalar scalar, String clause, long otherwise, Arguments arguments) {
        AttributeValue value = scalar == null ? null : scalar.evaluate(Row.EMPTY, arguments);
        if (value == null || value == NullValue.NULL) {
            return otherwise;
        }
        if (value instanceof NumberValue number
                && number.value().signum() >= 0
                && number.value().scale() <= 0) {
            return number.value().min(BigDecimal.valueOf(Long.MAX_VALUE)).longValueExact();
        }
        throw new QueryException(
                QueryErrorCode.INVALID_VALUE,
                clause + " takes a whole number that is not negative, not " + ValueJson.of(value));
    }
}
