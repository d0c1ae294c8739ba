package io.partita.planner.statements.inspect.forecast;

import io.partita.engine.api.request.BatchGetRequest;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.queries.operator.grouping.RowCount;
import io.partita.planner.queries.operator.subqueries.ExecutedSubqueries;
import io.partita.planner.queries.read.context.Demand;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.SubqueryFunction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Follows a tree of row nodes as its execution would: the number of wanted rows goes down, and rows and costs come up. It guesses nothing itself, and adds bounds to what the planner expects. */
final class RowForecast {

    private final AccessForecast accesses;
    private final GivenValues values;
    private final Map<Integer, RowNode> unreadTables = new HashMap<>();
    private final Map<Integer, Amount> rowsOfTables = new HashMap<>();

    /** How many nodes above the current one give it values of their rows. */
    private int outerNodes;

    RowForecast(AccessForecast accesses, GivenValues values) {
        this.accesses = accesses;
        this.values = values;
    }

    /** One run of a node that ends after the wanted rows. */
    Flow of(RowNode node, Amount wanted) {
        Flow flow = uncut(node, wanted);
        return wanted.least() > 0
                ? flow.keeping(flow.rows().atMost(wanted))
                : flow.times(wanted.atMost(Amount.ONE)).keeping(flow.rows().atMost(wanted));
    }

    private Flow uncut(RowNode node, Amount wanted) {
        TableAccess counted = RowCount.accessOf(node);
        if (counted != null) {
            return accesses.ofCount(counted, outerNodes == 0);
        } else if (node instanceof RowNode.Access access) {
            return accesses.of(access.access(), wanted, outerNodes == 0);
        } else if (node instanceof RowNode.Project project) {
            return of(project.input(), wanted).computing(project.outputs());
        } else if (node instanceof RowNode.Compute compute) {
            return of(compute.input(), wanted).computing(compute.outputs());
        } else if (node instanceof RowNode.AllAttributes all) {
            return of(all.input(), wanted);
        } else if (node instanceof RowNode.Limit limit) {
            return limited(limit.input(), limit.offset(), limit.limit(), wanted);
        } else if (node instanceof RowNode.Sort sort) {
            return of(sort.input(), sort.presorted() > 0 ? wanted.orMore() : Amount.ALL);
        } else if (node instanceof RowNode.Window window) {
            return of(window.input(), window.isPresorted() ? wanted.orMore() : Amount.ALL);
        } else if (node instanceof RowNode.Aggregate aggregate) {
            return aggregate.runs().isEmpty()
                    ? grouped(aggregate)
                    : multiplied(aggregate.input(), Amount.share(aggregate.share()), wanted);
        } else if (node instanceof RowNode.Qualify qualify) {
            return qualify.ends()
                    ? of(
                            qualify.input(),
                            values.rows(
                                            ((Scalar.Call) qualify.predicate())
                                                    .operands()
                                                    .get(1),
                                            Amount.ALL)
                                    .orLess())
                    : multiplied(qualify.input(), Amount.share(qualify.share()), wanted);
        } else if (node instanceof RowNode.Distinct distinct) {
            return multiplied(distinct.input(), Amount.share(distinct.share()), wanted);
        } else if (node instanceof RowNode.Unnest unnest) {
            return multiplied(unnest.input(), Amount.guess(unnest.share()), wanted);
        } else if (node instanceof RowNode.OnlyIf onlyIf) {
            return of(onlyIf.input(), wanted.times(values.truth(onlyIf.conditions())));
        } else if (node instanceof RowNode.Constants constants) {
            return Flow.of(Amount.of(constants.rows().size()));
        } else if (node instanceof RowNode.Uncounted uncounted) {
            return Flow.of(Amount.guess(uncounted.rows()));
        }
        return combined(node, wanted);
    }

    private Flow combined(RowNode node, Amount wanted) {
        if (node instanceof RowNode.HashJoin join) {
            return joined(join, wanted);
        } else if (node instanceof RowNode.LookupJoin join) {
            return joined(join, wanted);
        } else if (node instanceof RowNode.Merge merge) {
            return together(merge.inputs(), wanted.per(Amount.ONE.orMore()));
        } else if (node instanceof RowNode.SetOperation operation) {
            boolean keepsAll = operation.kind() == RowNode.SetKind.UNION && operation.all();
            Flow all = together(
                    operation.inputs(),
                    wanted.isAll()
                            ? wanted
                            : keepsAll ? wanted.orLess() : wanted.orLess().orMore());
            return keepsAll ? all : all.keeping(all.rows().orLess());
        } else if (node instanceof RowNode.Recursion recursion) {
            return of(recursion.seed(), wanted.orMore())
                    .plus(ofOuterRow(recursion.step(), Amount.ALL).times(Amount.guess(recursion.steps())));
        } else if (node instanceof RowNode.Held held) {
            Flow all = of(held.input(), Amount.ALL).kept();
            return held.keys().isEmpty() ? all : all.keeping(all.rows().times(Amount.share(held.share())));
        } else if (node instanceof RowNode.CommonUse use) {
            return common(use, wanted);
        } else if (node instanceof RowNode.WithSubqueries with) {
            return withSubqueries(with, wanted);
        }
        throw new IllegalArgumentException("no row node: " + node);
    }

    Flow limited(RowNode input, @Nullable Scalar offset, @Nullable Scalar limit, Amount wanted) {
        Amount skipped = values.rows(offset, Amount.ZERO);
        Flow flow = of(input, wanted.atMost(values.rows(limit, Amount.ALL)).plus(skipped));
        return flow.keeping(flow.rows().map(rows -> Math.max(0, rows - skipped.expected())));
    }

    private Flow multiplied(RowNode input, Amount yield, Amount wanted) {
        Flow flow = of(input, wanted.per(yield));
        return flow.yielding(flow.rows().times(yield));
    }

    private Flow together(List<RowNode> inputs, Amount wanted) {
        return inputs.stream().map(input -> of(input, wanted)).reduce(Flow.NONE, Flow::plus);
    }

    private Flow grouped(RowNode.Aggregate aggregate) {
        Flow input = of(aggregate.input(), Amount.ALL);
        Amount groups = aggregate.keys().isEmpty()
                ? Amount.ONE
                : input.rows()
                        .times(Amount.share(aggregate.share()))
                        .atLeast(input.rows().atMost(Amount.ONE));
        return input.yielding(
                groups.times(Amount.of(Math.max(1, aggregate.sets().size()))));
    }

    private Flow joined(RowNode.HashJoin join, Amount wanted) {
        Flow right = of(join.right(), Amount.ALL);
        boolean isUnique = join.keys().stream().anyMatch(key -> key.right().equals(right.key()));
        Amount partners = join.keys().isEmpty()
                ? right.rows()
                : new Amount(0, join.share(), isUnique ? 1 : right.rows().most());
        Amount yield = yieldOf(join.kind(), partners, join.condition(), join.share());
        boolean needsRight = join.kind() == JoinKind.INNER || join.kind() == JoinKind.SEMI;
        Flow left = of(
                join.left(),
                wanted.per(yield).orMore().times(needsRight ? right.rows().map(Math::signum) : Amount.ONE));
        Amount rows = left.rows().times(yield);
        return left.plus(right)
                .yielding(join.kind() == JoinKind.FULL ? rows.plus(right.rows().orLess()) : rows);
    }

    /** A batch looks up each of its keys once, so rows that share a key may cost nearly nothing. */
    private Flow joined(RowNode.LookupJoin join, Amount wanted) {
        Flow ofKey = ofOuterRow(join.right(), Amount.ALL);
        Amount yield = yieldOf(join.kind(), ofKey.rows().orLess(), join.condition(), join.share());
        Flow left = of(join.left(), wanted.per(yield));
        boolean areDistinct = !join.hasBounds()
                && join.lookups().size() == 1
                && join.lookups().get(0).equals(left.key());
        Flow right = areDistinct && ofKey.costs().size() == 1
                ? accesses.ofDistinctKeys(ofKey.costs().get(0), left)
                : ofKey.times(left.rows().orLess(), join.hasBounds() ? 1 : BatchGetRequest.MAX_KEYS);
        return left.plus(right).yielding(left.rows().times(yield));
    }

    /** The rows that a join makes of one left row. */
    private static Amount yieldOf(JoinKind kind, Amount candidates, @Nullable Scalar condition, double share) {
        Amount partners = condition == null ? candidates : candidates.orLess();
        return switch (kind) {
            case SEMI -> partners.atMost(new Amount(1, share, 1));
            case ANTI -> Amount.share(share);
            case LEFT, FULL -> partners.atLeast(Amount.ONE);
            case INNER, RIGHT -> partners;
        };
    }

    private Flow ofOuterRow(RowNode node, Amount wanted) {
        outerNodes++;
        Flow flow = of(node, wanted);
        outerNodes--;
        return flow;
    }

    /** The first use of a common table pays for it, although a later one may read further. */
    private Flow common(RowNode.CommonUse use, Amount wanted) {
        int number = use.number();
        RowNode query = unreadTables.remove(number);
        if (query == null) {
            return Flow.of(rowsOfTables.getOrDefault(number, Amount.guess(use.rows())));
        }
        Flow flow = of(query, wanted.orMore()).kept();
        rowsOfTables.put(number, flow.rows());
        return flow;
    }

    /** A subquery is expected to run for each row of the largest access around it. */
    private Flow withSubqueries(RowNode.WithSubqueries with, Amount wanted) {
        with.subqueries().stream()
                .filter(subquery -> subquery.form() == SubqueryFunction.Form.TABLE)
                .forEach(table -> unreadTables.put(table.number(), table.query()));
        Flow query = of(with.input(), wanted);
        double outerRows = query.costs().stream()
                .map(AccessCost::rows)
                .reduce(query.rows(), Amount::atLeast)
                .expected();
        Flow all = query;
        for (RowNode.Subquery subquery : with.subqueries()) {
            if (subquery.form() != SubqueryFunction.Form.TABLE) {
                Demand demand = ExecutedSubqueries.demand(subquery);
                Amount rows = demand.isAll() ? Amount.ALL : Amount.of((double) demand.items());
                all = all.plus(
                        subquery.outer().isEmpty()
                                ? of(subquery.query(), rows).times(Amount.ONE.orLess())
                                : ofOuterRow(subquery.query(), rows).times(Amount.guess(outerRows)));
            }
        }
        return all.yielding(query.rows());
    }
}
