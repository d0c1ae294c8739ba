package io.partita.planner.optimizer.algebra.conversion;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/** The equivalence classes of columns in an inner join. With {@code a.x = b.x AND b.x = c.x}, it may join {@code a} and {@code c} first. */
final class EqualColumns {
    private final Map<Integer, ImmutableBitSet> classes = new HashMap<>();

    EqualColumns(List<RexNode> conjuncts) {
        for (RexNode conjunct : conjuncts) {
            if (conjunct.isA(SqlKind.EQUALS)
                    && ((RexCall) conjunct).getOperands().get(0) instanceof RexInputRef one
                    && ((RexCall) conjunct).getOperands().get(1) instanceof RexInputRef other) {
                ImmutableBitSet united = of(one.getIndex()).union(of(other.getIndex()));
                united.forEach(column -> classes.put(column, united));
            }
        }
    }

    private ImmutableBitSet of(int column) {
        return classes.getOrDefault(column, ImmutableBitSet.of(column));
    }

    /** The first place in a list that has a column of the same class, or -1. */
    int placeOfEqual(int column, List<Integer> among) {
        ImmutableBitSet equal = classes.get(column);
        for (int place = 0; equal != null && place < among.size(); place++) {
            if (equal.get(among.get(place))) {
                return place;
            }
        }
        return -1;
    }
}
