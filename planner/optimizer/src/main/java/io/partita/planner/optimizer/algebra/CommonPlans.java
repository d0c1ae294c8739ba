package io.partita.planner.optimizer.algebra;

import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.CommonIdentity;
import io.partita.planner.optimizer.algebra.conversion.RelationConversion.Converted;
import io.partita.planner.optimizer.algebra.node.PlannedRel;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.path.Guesses;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.SubqueryFunction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;

/**
 * The common tables of one plan. Each is either planned within the query that uses it, where that query's conditions
 * reach its tables, or computed once for all its uses.
 */
final class CommonPlans {

    private final RelationPlanner planner;
    private final Set<CommonIdentity> chosen;
    private final Map<CommonIdentity, RowNode.CommonUse> shared = new HashMap<>();
    private final Map<CommonIdentity, RowNode.CommonUse> latest = new HashMap<>();
    private final Map<CommonIdentity, Integer> uses = new LinkedHashMap<>();
    private final Set<CommonIdentity> random = new HashSet<>();
    private int randomValues;
    private int latestUses;

    /** @param chosen the tables to compute once, beside those that have to be */
    CommonPlans(RelationPlanner planner, Set<CommonIdentity> chosen) {
        this.planner = planner;
        this.chosen = chosen;
    }

    RelNode use(BoundRelation.CommonUse common) {
        CommonIdentity table = common.table();
        if (!chosen.contains(table)
                && !Boolean.TRUE.equals(table.materialized())
                && !(common.query() instanceof BoundRelation.Recursive)) {
            int randomBefore = randomValues;
            int latestBefore = latestUses;
            RelNode rows = new RelationTree(planner).build(common.query(), null);
            if (randomValues > randomBefore) {
                random.add(table);
            }
            if (latestUses == latestBefore) {
                uses.merge(table, 1, Integer::sum);
            }
            return rows;
        }
        RowNode.CommonUse planned = shared.get(table);
        if (planned == null) {
            planned = plan(common);
            shared.put(table, planned);
        }
        return new PlannedRel(planner.relations(), planned, common.width(), planned.rows());
    }

    RelNode use(BoundRelation.Latest rows) {
        latestUses++;
        RowNode.CommonUse node = latest.get(rows.table());
        return new PlannedRel(planner.relations(), node, rows.width(), node.rows());
    }

    /** A recursion that reads the outer row runs again for each such row. */
    RelNode correlated(BoundRelation.Recursive recursive, OuterQuery outer) {
        if (outer.values() == null) {
            throw new QueryException(QueryErrorCode.NOT_SUPPORTED_YET, "a recursion reads the row around it");
        }
        Converted rows = recursion(recursive, outer);
        return new PlannedRel(planner.relations(), rows.node(), recursive.width(), rows.rows());
    }

    private RowNode.CommonUse plan(BoundRelation.CommonUse common) {
        int latestBefore = latestUses;
        int number = planner.nextNumber();
        Converted rows = common.query() instanceof BoundRelation.Recursive recursive
                ? recursion(recursive, null)
                : planner.convert(common.query(), null, false);
        if (latestUses > latestBefore) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "\"" + common.table().name()
                            + "\" is computed once, so it cannot read the recursive common table around it");
        }
        planner.add(new RowNode.Subquery(number, SubqueryFunction.Form.TABLE, List.of(), rows.node()), rows.units());
        return new RowNode.CommonUse(number, common.table().name(), common.columns(), rows.rows());
    }

    private Converted recursion(BoundRelation.Recursive recursive, @Nullable OuterQuery outer) {
        RowNode.CommonUse node = new RowNode.CommonUse(
                planner.nextNumber(),
                recursive.latest().table().name(),
                recursive.latest().columns(),
                Guesses.RECURSION);
        latest.put(recursive.latest().table(), node);
        Converted seed = planner.convert(recursive.seed(), outer, false);
        Converted step = planner.convert(recursive.step(), outer, true);
        latestUses--;
        return new Converted(
                new RowNode.Recursion(node, recursive.all(), seed.node(), step.node(), Guesses.RECURSION),
                seed.rows() + Guesses.RECURSION * step.rows(),
                seed.units() + step.units());
    }

    void noteRandomValue() {
        randomValues++;
    }

    /** The tables that were planned several times, and may be computed once instead. */
    List<CommonIdentity> repeated() {
        return uses.keySet().stream()
                .filter(table -> uses.get(table) > 1 && table.materialized() == null)
                .toList();
    }

    /** Whether two uses of a table would differ unless it is computed once. */
    boolean isRandom(CommonIdentity table) {
        return random.contains(table);
    }
}
