package io.partita.planner.queries.read.context;

import io.partita.planner.plans.TableAccess;
import io.partita.planner.queries.access.pushdown.ConditionTranslator;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one execution evaluates on the items that an access has read. */
public final class Remainders {
    private Remainders() {}

    /** The remainder of the plan, after the parts of its filter that the store can only narrow. Null if nothing remains. */
    public static @Nullable Scalar of(TableAccess access, Arguments arguments) {
        Scalar remainder = access.remainder() == null ? null : TimeValues.settled(access.remainder(), arguments);
        Scalar filter = access.filter();
        if (filter == null || ConditionTranslator.isExact(filter, arguments)) {
            return remainder;
        }
        List<Scalar> conjuncts = new ArrayList<>(PredicateSimplifier.conjunctsOf(filter));
        conjuncts.removeIf(conjunct -> ConditionTranslator.isExact(conjunct, arguments));
        if (remainder != null) {
            conjuncts.addAll(PredicateSimplifier.conjunctsOf(remainder));
        }
        return PredicateSimplifier.conjunction(conjuncts.stream().distinct().toList());
    }
}
