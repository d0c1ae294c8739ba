package io.partita.planner.optimizer.algebra.node;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.optimizer.path.RowBounds;
import io.partita.planner.values.expression.Scalar;
import java.math.BigDecimal;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/** LIMIT and OFFSET, which Calcite wants as literals or parameters. */
public final class RowCounts {
    private RowCounts() {}

    public static @Nullable RexNode toRex(@Nullable Scalar count, RexBuilder builder) {
        if (count == null) {
            return null;
        } else if (count instanceof Scalar.Argument argument) {
            return builder.makeDynamicParam(Types.COUNT, argument.slot());
        } else if (count instanceof Scalar.Constant constant && constant.value() instanceof NumberValue number) {
            return builder.makeExactLiteral(number.value(), Types.COUNT);
        }
        throw new IllegalArgumentException("no count of rows: " + count);
    }

    public static RowBounds of(Sort sort) {
        return new RowBounds(toScalar(sort.offset), toScalar(sort.fetch));
    }

    private static @Nullable Scalar toScalar(@Nullable RexNode count) {
        if (count == null) {
            return null;
        } else if (count instanceof RexDynamicParam parameter) {
            return new Scalar.Argument(parameter.getIndex(), false);
        }
        return new Scalar.Constant(AttributeValue.of(value((RexLiteral) count)));
    }

    private static BigDecimal value(RexLiteral literal) {
        BigDecimal value = literal.getValueAs(BigDecimal.class);
        if (value == null) {
            throw new IllegalStateException("no count of rows: " + literal);
        }
        return value;
    }
}
