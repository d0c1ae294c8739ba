package io.partita.engine.api.column;

import java.util.Arrays;
import java.util.List;

/**
 * AND or OR, in three-valued logic. An operand sees only the rows that those before it have not decided.
 *
 * @param decisive the truth that decides: 0 for AND, 1 for OR
 */
public record Junction(List<VectorExpression> operands, long decisive) implements VectorKernel {

    @Override
    public ValueVector of(RowBatch batch) {
        long[] truths = BatchArrays.unsetLongs(batch.size());
        Arrays.fill(truths, 1 - decisive);
        int[] open = null;
        RowBatch rest = batch;
        for (int operand = 0; operand < operands.size() && rest.size() > 0; operand++) {
            long[] own = operands.get(operand).of(rest).truths();
            for (int i = 0; i < own.length; i++) {
                int row = open == null ? i : open[i];
                truths[row] = own[i] == decisive || (truths[row] >= 0 && own[i] >= 0) ? own[i] : ValueVector.NULL;
            }
            int[] undecided = ValueVector.rowsWithout(own, decisive);
            open = RowBatch.among(open, undecided);
            rest = rest.keep(undecided);
        }
        return new ValueVector(truths, WordCoding.TRUTH);
    }

    public static ValueVector not(ValueVector operand) {
        long[] truths = BatchArrays.copy(operand.truths());
        for (int row = 0; row < truths.length; row++) {
            truths[row] = ValueVector.isCode(truths[row]) ? 1 - truths[row] : ValueVector.NULL;
        }
        return new ValueVector(truths, WordCoding.TRUTH);
    }
}
