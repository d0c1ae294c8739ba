package io.partita.planner.optimizer.algebra.node;

import org.apache.calcite.plan.Contexts;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;

/** How the planner builds Calcite's trees. */
public final class RelBuilders {
    /** Calcite would simplify by its own semantics, which are not those of the language. */
    private static final RelBuilder.Config CONFIG = RelBuilder.Config.DEFAULT
            .withSimplify(false)
            .withSimplifyLimit(false)
            .withSimplifyValues(false)
            .withPruneInputOfAggregate(false)
            .withAggregateUnique(true);

    public static final RelBuilderFactory FACTORY = RelBuilder.proto(Contexts.of(CONFIG));

    private RelBuilders() {}
}
