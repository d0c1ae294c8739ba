package io.partita.planner.statements.inspect.forecast;

import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;

/**
 * A number that is not negative, with the bounds that hold however the values are distributed. The bounds trust the
 * sizes of tables, and take the items of a table to be of one size.
 *
 * @param most infinite if there is no bound
 */
public record Amount(double least, double expected, double most) {
    public static final Amount ALL = of(Double.POSITIVE_INFINITY);
    public static final Amount ZERO = of(0);
    static final Amount ONE = of(1);

    private static final int TRUSTED_FACTOR = 3;

    public Amount {
        least = Math.min(least, most);
        expected = Math.max(least, Math.min(expected, most));
    }

    public static Amount of(double exact) {
        return new Amount(exact, exact, exact);
    }

    static Amount guess(double expected) {
        return new Amount(0, expected, Double.POSITIVE_INFINITY);
    }

    /** A part of some rows. */
    static Amount share(double expected) {
        return new Amount(0, expected, 1);
    }

    /** Whether the real number may be off by more than a factor of 3. The difference between none and one does not count. */
    public boolean isGuess() {
        return most > TRUSTED_FACTOR * expected || expected > Math.max(1, TRUSTED_FACTOR * least);
    }

    boolean isAll() {
        return Double.isInfinite(least);
    }

    public Amount plus(Amount other) {
        return with(other, Double::sum);
    }

    Amount times(Amount other) {
        return with(other, (one, two) -> one == 0 || two == 0 ? 0 : one * two);
    }

    public Amount atMost(Amount other) {
        return with(other, Math::min);
    }

    Amount atLeast(Amount other) {
        return with(other, Math::max);
    }

    Amount orLess() {
        return new Amount(0, expected, most);
    }

    Amount orMore() {
        return new Amount(least, expected, Double.POSITIVE_INFINITY);
    }

    /** The input rows that it takes to get this many, if each gives so many. */
    Amount per(Amount yield) {
        return with(
                new Amount(1 / yield.most, 1 / yield.expected, 1 / yield.least),
                (rows, each) -> rows == 0 || Double.isInfinite(rows) ? rows : Math.max(1, rows * each));
    }

    /** The result of a function that never falls as its argument rises. */
    Amount map(DoubleUnaryOperator rising) {
        return new Amount(rising.applyAsDouble(least), rising.applyAsDouble(expected), rising.applyAsDouble(most));
    }

    private Amount with(Amount other, DoubleBinaryOperator rising) {
        return new Amount(
                rising.applyAsDouble(least, other.least),
                rising.applyAsDouble(expected, other.expected),
                rising.applyAsDouble(most, other.most));
    }
}
