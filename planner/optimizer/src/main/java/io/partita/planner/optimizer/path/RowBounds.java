package io.partita.planner.optimizer.path;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** OFFSET and LIMIT. Each is a constant number, an argument, or null. */
public record RowBounds(@Nullable Scalar offset, @Nullable Scalar limit) {
    public static final RowBounds NONE = new RowBounds(null, null);
    public static final RowBounds ONE = new RowBounds(null, new Scalar.Constant(AttributeValue.of(1)));

    /** So many rows are expected of a LIMIT or OFFSET that is a parameter. */
    private static final BigDecimal OF_PARAMETER = BigDecimal.valueOf(50);

    /** How many rows are expected to be read, the skipped ones included; null if that is not limited. */
    public @Nullable Long read() {
        if (limit == null) {
            return null;
        }
        BigDecimal rows = expected(limit);
        BigDecimal skipped = offset == null ? BigDecimal.ZERO : expected(offset);
        BigDecimal read = rows.signum() == 0 ? rows : rows.add(skipped);
        return read.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue();
    }

    /** The same where the caller takes at most so many rows, which stand in for a missing LIMIT; null for all. */
    public @Nullable Long read(@Nullable Long taken) {
        return limit != null || taken == null
                ? read()
                : new RowBounds(offset, new Scalar.Constant(AttributeValue.of(taken))).read();
    }

    private static BigDecimal expected(Scalar count) {
        return count instanceof Scalar.Constant constant && constant.value() instanceof NumberValue number
                ? number.value()
                : OF_PARAMETER;
    }

    /** The same as a scalar, for a sort that keeps no more; null if there is no limit. */
    public @Nullable Scalar kept() {
        return offset == null || limit == null ? limit : new Scalar.Call(ScalarFunctions.PLUS, List.of(offset, limit));
    }

    public RowNode cut(RowNode input) {
        return offset == null && limit == null ? input : new RowNode.Limit(input, offset, limit);
    }

    /** Sorts an input that is in the order of so many of the terms, unless these are all, and then cuts. */
    public RowNode sortAndCut(RowNode input, List<SortTerm> terms, int presorted) {
        return cut(presorted == terms.size() ? input : new RowNode.Sort(input, terms, kept(), presorted));
    }
}
