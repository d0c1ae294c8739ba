package io.partita.planner.queries.operator.joins;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.column.VectorExpression;
import io.partita.planner.plans.JoinKind;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the rows of a join of a left batch, whose partners are known by their keys.
 *
 * @param right ends with a row of NULL
 * @param condition over pairs, or null
 * @param action takes batches that have rows
 */
record BatchPairs(JoinKind kind, RowBatch right, @Nullable VectorExpression condition, Consumer<RowBatch> action) {

    /**
     * Joins a batch, in parts of about the usual size.
     *
     * @param first for each left row its first right one, or a negative number
     * @param next the same for each right row
     */
    void add(RowBatch left, int[] first, int[] next, int mostPartners) {
        for (int row = 0; row < first.length; ) {
            int from = row;
            int count = 0;
            int[] lefts = BatchArrays.unsetInts(Math.max(RowBatch.ROWS, 2 * mostPartners));
            int[] rights = BatchArrays.unsetInts(lefts.length);
            for (; row < first.length && (row == from || count + mostPartners <= lefts.length); row++) {
                for (int partner = first[row]; partner >= 0; partner = next[partner]) {
                    lefts[count] = row;
                    rights[count++] = partner;
                }
            }
            RowBatch joined =
                    joined(left, from, row, BatchArrays.first(lefts, count), BatchArrays.first(rights, count));
            if (joined.size() > 0) {
                action.accept(joined);
            }
        }
    }

    /** The result of the left rows from one up to another. */
    private RowBatch joined(RowBatch left, int from, int to, int[] candidates, int[] partners) {
        int[] lefts = candidates;
        int[] rights = partners;
        if (condition != null && lefts.length > 0) {
            int[] passing = ValueVector.rowsWith(
                    condition.of(pairs(left, lefts, rights)).truths(), 1);
            lefts = RowBatch.among(lefts, passing);
            rights = RowBatch.among(rights, passing);
        }
        if (kind == JoinKind.INNER) {
            return pairs(left, lefts, rights);
        }
        int[] rows = BatchArrays.unsetInts(kind == JoinKind.LEFT ? lefts.length + to - from : to - from + 1);
        int[] beside = BatchArrays.unsetInts(rows.length);
        int count = 0;
        int pair = 0;
        for (int row = from; row < to; row++) {
            boolean hasPartner = pair < lefts.length && lefts[pair] == row;
            for (; pair < lefts.length && lefts[pair] == row; pair++) {
                rows[count] = row;
                beside[count] = rights[pair];
                count += kind == JoinKind.LEFT ? 1 : 0;
            }
            if (hasPartner == (kind == JoinKind.SEMI)) {
                rows[count] = row;
                beside[count++] = right.size() - 1;
            }
        }
        rows = BatchArrays.first(rows, count);
        return kind == JoinKind.LEFT ? pairs(left, rows, BatchArrays.first(beside, count)) : left.keep(rows);
    }

    private RowBatch pairs(RowBatch left, int[] lefts, int[] rights) {
        return left.select(lefts).beside(right.select(rights));
    }
}
