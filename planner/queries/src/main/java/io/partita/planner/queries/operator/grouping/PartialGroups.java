package io.partita.planner.queries.operator.grouping;

import io.partita.planner.plans.AggregateCall;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import java.util.List;

/**
 * Aggregates a part of the rows of a GROUP BY. {@link Grouping#merge} makes the groups of the states of all parts. For
 * one thread.
 */
public final class PartialGroups {
    private final GroupTable table;

    /** @param memory counts what the groups hold; the caller ends the part before that is too much */
    public PartialGroups(List<Scalar> keys, List<AggregateCall> calls, Arguments arguments, Execution memory) {

        this.table = new GroupTable(
                GroupKeys.of(keys, List.of(), arguments),
                calls.stream().map(call -> new Aggregation(call, arguments)).toList(),
                memory,
                0);
    }

    /** Whether the results of these calls can be made of states. */
    public static boolean canMerge(List<AggregateCall> calls) {
        return calls.stream().allMatch(call -> call.order().isEmpty() && !Aggregation.collects(call.function()));
    }

    public void add(Row row) {
        table.add(row);
    }

    /** A tuple for each group, in the order of their first rows: its keys, and then the state of each call. */
    public List<Tuple> states() {

        return table.states();
    }
}
