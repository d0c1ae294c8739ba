package io.partita.planner.optimize.path;

import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunctions;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.plan.RowNode.SortTerm;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** OFFSET and LIMIT. Each is a constant number, an argument, or null. */
public record RowBounds(@Nullable Scalar offset, @Nullable Scalar limit) {
    static final RowBounds NONE = new RowBounds(null, null);

    /** How many rows are read, the skipped ones included; null if that is not known or not limited. */
    public @Nullable Long read() {
        BigDecimal rows = constant(limit);
        BigDecimal skipped = offset == null ? BigDecimal.ZERO : constant(offset);
        if (rows == null || skipped == null) {
            return null;
        }
        BigDecimal read = rows.signum() == 0 ? rows : rows.add(skipped);
        return read.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue();
    }

    private static @Nullable BigDecimal constant(@Nullable Scalar count) {
        return count instanceof Scalar.Constant constant && constant.value() instanceof NumberValue number
                ? number.value()
                : null;
    }

    /** The same as a scalar, for a sort that keeps no more; null if there is no limit. */
    public @Nullable Scalar kept() {
        return offset == null || limit == null ? limit : new Scalar.Call(ScalarFunctions.PLUS, List.of(offset, limit));
    }

    public RowNode cut(RowNode input) {
        return offset == null && limit == null ? input : new RowNode.Limit(input, offset, limit);
    }

    /** Sorts by the terms, if there are any, and then cuts. */
    public RowNode sortAndCut(RowNode input, List<SortTerm> terms) {
        return cut(terms.isEmpty() ? input : new RowNode.Sort(input, terms, kept()));
    }
}
