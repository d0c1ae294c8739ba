package io.partita.planner.queries.batch;

import io.partita.planner.values.type.IntegerRange;

/** The numbers of another vector, as long as they are in the range of an integer type. */
final class RangeVector extends ComputedVector {
    private final NumberVector input;
    private final long least;
    private final long greatest;

    RangeVector(NumberVector input, IntegerRange range) {
        this.input = input;
        this.least = range.min().longValueExact();
        this.greatest = range.max().longValueExact();
    }

    @Override
    void evaluate(int size) {
        // The digits of a fraction lie further from zero than the fraction does, so no number outside the range passes.
        scale = input.scale;
        for (int row = 0; row < size; row++) {
            long value = input.values[row];
            values[row] = isNumber(value) && (value < least || value > greatest) ? OTHER : value;
        }
    }
}
