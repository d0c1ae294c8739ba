package io.partita.planner.queries.operator.joins;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.JoinKey;
import io.partita.planner.queries.batch.BatchExpressions;
import io.partita.planner.queries.batch.BatchSummary;
import io.partita.planner.queries.batch.NumberSieve;
import io.partita.planner.queries.batch.NumberVector;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The numbers among the keys of a join's right rows, as one Bloom filter for each column of the key. A scan of the left side asks them before it
 * decodes an item. They let some items without a partner pass, which the join then drops. Safe for any number of threads.
 */
public final class PartnerKeys {

    private static final int KEYS_A_WORD = 4;
    private static final int BIT_NUMBER = 6;

    private final List<Filter> filters;

    /** Each number sets three bits of one word, so a test waits for memory once. */
    private static final class Filter {
        private final Scalar left;
        private final long[] words;

        Filter(Scalar left, int keys) {
            this.left = left;
            this.words = new long[2 * Integer.highestOneBit(Math.max(1, keys / KEYS_A_WORD))];
        }

        /** Returns false for a number that a test could not recognize. A value of another type equals no number. */
        boolean add(AttributeValue value) {
            long number = EncodedColumns.fixedPoint(value);
            if (number == EncodedColumns.NOT_FIXED) {
                return !(value instanceof AttributeValue.NumberValue);
            }
            long hash = hash(number);
            words[word(hash)] |= bits(hash);
            return true;
        }

        boolean lacks(long number) {
            long hash = hash(number);
            return number != EncodedColumns.NOT_FIXED && (~words[word(hash)] & bits(hash)) != 0;
        }

        private static long hash(long number) {
            long mixed = number * 0x9E3779B97F4A7C15L;
            return (mixed ^ (mixed >>> Integer.SIZE)) * 0x9E3779B97F4A7C15L;
        }

        private int word(long hash) {
            return (int) (hash >>> (3 * BIT_NUMBER)) & (words.length - 1);
        }

        private static long bits(long hash) {
            // A shift takes only the low six bits of its distance.
            long high = hash >>> (Long.SIZE - 3 * BIT_NUMBER);
            return (1L << high) | (1L << (high >>> BIT_NUMBER)) | (1L << (high >>> (2 * BIT_NUMBER)));
        }
    }

    private PartnerKeys(List<Filter> filters) {
        this.filters = filters;
    }

    static PartnerKeys of(List<JoinKey> columns, Collection<TupleKey> keys) {
        List<Filter> filters = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            int column = i;
            Filter filter = new Filter(columns.get(column).left(), keys.size());
            if (keys.stream().allMatch(key -> filter.add(key.value(column)))) {
                filters.add(filter);
            }
        }
        return new PartnerKeys(filters);
    }

    /** Returns what drops the rows that certainly have no partner, or null if no column of the key has a vector. */
    public @Nullable BatchSummary overBatches(BatchExpressions expressions) {
        List<NumberSieve.Criterion> criteria = new ArrayList<>();
        for (Filter filter : filters) {
            NumberVector numbers = expressions.numbers(filter.left);
            if (numbers != null) {
                criteria.add(new NumberSieve.Criterion(
                        numbers,
                        scale -> number ->
                                filter.lacks(EncodedColumns.fixedPoint(number, scale, EncodedColumns.SCALE))));
            }
        }
        return criteria.isEmpty() ? null : new NumberSieve(criteria);
    }
}
