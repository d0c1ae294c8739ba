package io.partita.planner.optimizer.algebra;

import io.partita.planner.optimizer.algebra.node.ScalarOperator;
import io.partita.planner.optimizer.algebra.node.Types;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;

/** What a subquery that is executed for each row reads of the queries around it, as they calculate it. */
final class OuterValues {
    private final RexBuilder builder;
    private final List<RexNode> values = new ArrayList<>();
    private final List<String> names = new ArrayList<>();

    OuterValues(RexBuilder builder) {
        this.builder = builder;
    }

    /**
     * A value within the subquery.
     *
     * @param value over the rows around it
     * @param name as it is written
     */
    RexNode within(RexNode value, String name) {
        int place = values.indexOf(value);
        if (place < 0) {
            place = values.size();
            values.add(value);
            names.add(name);
        }
        return builder.makeCall(Types.ANY, ScalarOperator.of(new Scalar.Outer(place)), List.of());
    }

    List<RexNode> values() {
        return List.copyOf(values);
    }

    List<String> names() {
        return List.copyOf(names);
    }
}
