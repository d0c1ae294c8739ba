package io.partita.planner.queries.reduction;

import io.partita.planner.plans.RowNode;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.SourceName;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a side of a join is made of, so that their scan can drop those without a partner.
 *
 * @param input the side itself, or the rows that it groups by the keys of the join
 * @param keys of the join, over those rows
 */
record JoinedRows(RowNode input, List<Scalar> keys, boolean isGrouped) {

    /** Returns null if the keys cannot be evaluated in a scan. */
    static @Nullable JoinedRows of(RowNode side, List<Scalar> keys) {
        List<Scalar> below = keys;
        RowNode node = side;
        while (below != null && node instanceof RowNode.Compute compute) {
            below = chosen(below, compute.outputs());
            node = compute.input();
        }
        JoinedRows rows = new JoinedRows(side, keys, false);
        if (below != null
                && node instanceof RowNode.Aggregate groups
                && groups.sets().isEmpty()) {
            below = chosen(below, groups.keys());
            rows = below == null ? rows : new JoinedRows(groups.input(), below, true);
        }
        return !keys.isEmpty() && rows.keys.stream().allMatch(PortableFunctions::isPortable) ? rows : null;
    }

    /** The outputs that some columns stand for, or null if one is no such column. */
    private static @Nullable List<Scalar> chosen(List<Scalar> columns, List<Scalar> outputs) {
        List<Scalar> chosen = new ArrayList<>();
        for (Scalar each : columns) {
            if (!(SourceName.strip(each) instanceof Scalar.Column column) || column.index() >= outputs.size()) {
                return null;
            }
            chosen.add(outputs.get(column.index()));
        }
        return chosen;
    }
}
