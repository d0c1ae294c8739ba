package io.partita.planner.queries.batch;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;

/** Drops the rows with a number that an operator has no use for, such as one behind the limit of a sort, or one without a partner in a join. */
public final class NumberSieve implements BatchSummary {
    private final List<Criterion> criteria;
    private final NumberVector[] vectors;
    private final LongPredicate[] tests;

    /**
     * A reason to drop a row.
     *
     * @param isUseless gives the test for the numbers of a scale, and is asked before each batch
     */
    public record Criterion(NumberVector numbers, IntFunction<LongPredicate> isUseless) {}

    public NumberSieve(List<Criterion> criteria) {
        this.criteria = List.copyOf(criteria);
        this.vectors = criteria.stream().map(Criterion::numbers).toArray(NumberVector[]::new);
        this.tests = new LongPredicate[vectors.length];
    }

    @Override
    public void begin() {
        for (int i = 0; i < tests.length; i++) {
            tests[i] = criteria.get(i).isUseless().apply(vectors[i].scale());
        }
    }

    @Override
    public boolean takes(int row) {
        for (int i = 0; i < tests.length; i++) {
            long value = vectors[i].at(row);
            if (NumberVector.isNumber(value) && tests[i].test(value)) {
                return true;
            }
        }
        return false;
    }
}
