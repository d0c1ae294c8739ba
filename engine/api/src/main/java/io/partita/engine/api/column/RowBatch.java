package io.partita.engine.api.column;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Some rows, column by column. It makes the vector of a column when that is asked for, and only of its own rows. For one thread. */
public final class RowBatch {

    /** The usual number of rows. A vector of them stays in the processor's first cache. */
    public static final int ROWS = 2_048;

    private final int size;
    private final ValueSource[] sources;

    /** For each column which rows of its source this has, or null for all. */
    private final int[] @Nullable [] rows;

    private final @Nullable ValueVector[] vectors;

    private RowBatch(int size, ValueSource[] sources, int[] @Nullable [] rows) {
        this.size = size;
        this.sources = sources;
        this.rows = rows;
        this.vectors = new ValueVector[sources.length];
    }

    /** All rows of some sources. */
    public static RowBatch of(int size, List<? extends ValueSource> sources) {
        return new RowBatch(size, sources.toArray(ValueSource[]::new), new int[sources.size()][]);
    }

    public int size() {
        return size;
    }

    public ValueVector vector(int column) {
        ValueVector vector = vectors[column];
        if (vector == null) {
            vector = sources[column].vector(rows[column]);
            vectors[column] = vector;
        }
        return vector;
    }

    /** A column, whose vector is not made yet. */
    public ValueSource source(int column) {
        return some -> some == null ? vector(column) : sources[column].vector(among(rows[column], some));
    }

    /** Some of its rows, in any order and any number of times. */
    public RowBatch select(int[] some) {
        int[] @Nullable [] chosen = new int[rows.length][];
        for (int column = 0; column < rows.length; column++) {
            boolean isLikeBefore = column > 0 && rows[column] == rows[column - 1];
            chosen[column] = isLikeBefore ? chosen[column - 1] : among(rows[column], some);
        }
        return new RowBatch(some.length, sources, chosen);
    }

    /** Some of its rows, which are distinct and in their order. */
    public RowBatch keep(int[] some) {
        return some.length == size ? this : select(some);
    }

    /** The rows for which all predicates are true. Each is evaluated for the rows that have passed those before it, if there are any. */
    public RowBatch where(List<VectorExpression> predicates) {
        RowBatch rest = this;
        for (int i = 0; i < predicates.size() && rest.size > 0; i++) {
            rest = rest.keep(predicates.get(i).trueRows(rest));
        }
        return rest;
    }

    /** The elements at some places of an array, for which null stands if each is its own place. */
    public static int[] among(int @Nullable [] all, int[] places) {
        if (all == null) {
            return places;
        }
        int[] some = BatchArrays.unsetInts(places.length);
        for (int i = 0; i < places.length; i++) {
            some[i] = all[places[i]];
        }
        return some;
    }

    public static int[] range(int from, int to) {
        int[] numbers = BatchArrays.unsetInts(to - from);
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = from + i;
        }
        return numbers;
    }

    /** The same rows with only the columns from one up to another. */
    public RowBatch columns(int from, int to) {
        return to - from == sources.length
                ? this
                : new RowBatch(size, Arrays.copyOfRange(sources, from, to), Arrays.copyOfRange(rows, from, to));
    }

    /** Its columns, and then those of a batch with as many rows. */
    public RowBatch beside(RowBatch other) {
        return new RowBatch(size, joined(sources, other.sources), joined(rows, other.rows));
    }

    private static <T> T[] joined(T[] first, T[] second) {
        T[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
