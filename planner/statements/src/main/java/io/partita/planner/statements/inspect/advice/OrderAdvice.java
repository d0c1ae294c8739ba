package io.partita.planner.statements.inspect.advice;

import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** For the scans of a plan, the statements that order a key or an index so that a range serves instead, or that let a join look its rows up. */
public final class OrderAdvice {
    private OrderAdvice() {}

    public static List<String> of(Plan plan, ReadContext context) {
        boolean bounded = plan instanceof Plan.Locking locking
                ? locking.limit() != null
                : plan instanceof Plan.Reading && context.execution().maxRows() > 0;
        return queries(plan)
                .flatMap(query -> of(query, bounded, context))
                .distinct()
                .toList();
    }

    /** A refusal of the scan policy with a line for each statement. */
    public static QueryException addedTo(QueryException refusal, Plan plan, ReadContext context) {
        return new QueryException(
                refusal.code(),
                of(plan, context).stream()
                        .map(statement -> "\nto avoid it: " + statement)
                        .collect(Collectors.joining("", refusal.getMessage(), "")));
    }

    private static Stream<RowNode> queries(Plan plan) {
        if (plan instanceof Plan.Reading reading) {
            return Stream.of(reading.root());
        } else if (plan instanceof Plan.Locking locking) {
            return queries(locking.query());
        }
        return plan instanceof Plan.Writing writing
                ? Stream.ofNullable(RowTree.queryOf(writing.write()))
                : Stream.empty();
    }

    /** A condition or a join goes before an order, because it ends the read however few rows qualify. */
    private static Stream<String> of(RowNode query, boolean bounded, ReadContext context) {
        List<TableAccess> scans = RowTree.accesses(query).stream()
                .filter(access -> access.path().spansAll())
                .toList();
        List<String> forConditions = scans.stream()
                .flatMap(access ->
                        OrderingStatements.of(access, context).stream().flatMap(OrderingStatements::forConditions))
                .toList();
        if (!forConditions.isEmpty() || scans.isEmpty()) {
            return forConditions.stream();
        }
        List<String> forJoins = JoinAdvice.in(query, context).toList();
        if (!forJoins.isEmpty()) {
            return forJoins.stream();
        }
        return WantedOrder.in(query, bounded)
                .flatMap(order ->
                        OrderingStatements.of(order.access(), context)
                                .flatMap(statements -> statements.forOrder(order))
                                .stream());
    }
}
