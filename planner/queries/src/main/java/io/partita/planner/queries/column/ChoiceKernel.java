package io.partita.planner.queries.column;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.CodeMemo;
import io.partita.engine.api.column.NumberCoding;
import io.partita.engine.api.column.ResultCoder;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.column.VectorExpression;
import io.partita.engine.api.column.VectorKernel;
import io.partita.engine.api.column.VectorMemory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** CASE or COALESCE. An operand sees only the rows that need it. */
final class ChoiceKernel implements VectorKernel {

    private final List<VectorExpression> operands;
    private final boolean isCase;
    private final ResultCoder coder;
    private final List<CodeMemo> memos;

    /** The values that an operand gives to some rows. */
    @SuppressWarnings("ArrayRecordComponent")
    private record TakenRows(CodeMemo memo, ValueVector values, int[] rows) {}

    ChoiceKernel(List<VectorExpression> operands, boolean isCase, VectorMemory memory) {
        this.operands = operands;
        this.isCase = isCase;
        this.coder = new ResultCoder(memory);
        this.memos = operands.stream().map(each -> new CodeMemo(memory)).toList();
    }

    @Override
    public ValueVector of(RowBatch batch) {
        List<TakenRows> shares = shares(batch);
        for (TakenRows share : shares) {
            if (share.values.coding() instanceof NumberCoding numbers) {
                coder.expect(numbers);
            }
        }
        long[] codes = BatchArrays.longs(batch.size());
        Arrays.fill(codes, ValueVector.NULL);
        do {
            for (TakenRows share : shares) {
                long[] own = coded(share);
                for (int i = 0; i < own.length; i++) {
                    codes[share.rows[i]] = own[i];
                }
            }
        } while (isRenewed());
        return new ValueVector(codes, coder.coding());
    }

    private boolean isRenewed() {
        boolean isRenewed = coder.renew();
        if (isRenewed) {
            memos.forEach(CodeMemo::clear);
        }
        return isRenewed;
    }

    private long[] coded(TakenRows share) {
        if (coder.coding() instanceof NumberCoding own && share.values.coding() instanceof NumberCoding) {
            return own.codesOf(share.values);
        }
        return share.memo.map(share.values, row -> coder.code(share.values.value(row)));
    }

    private List<TakenRows> shares(RowBatch batch) {
        List<TakenRows> shares = new ArrayList<>();
        int[] open = null;
        RowBatch rest = batch;
        for (int place = 0; place < operands.size() && rest.size() > 0; place++) {
            ValueVector values = operands.get(place).of(rest);
            boolean isCondition = isCase && place + 1 < operands.size();
            long[] takes = isCondition ? values.truths() : taken(values);
            int[] rows = ValueVector.rowsWith(takes, 1);
            place += isCondition ? 1 : 0;
            if (rows.length > 0) {
                ValueVector chosen = isCondition ? operands.get(place).of(rest.keep(rows)) : values.vector(rows);
                shares.add(new TakenRows(memos.get(place), chosen, RowBatch.among(open, rows)));
            }
            int[] others = ValueVector.rowsWithout(takes, 1);
            open = RowBatch.among(open, others);
            rest = rest.keep(others);
        }
        return shares;
    }

    /** ELSE takes all rows that reach it, and an operand of COALESCE those for which it has a value. */
    private long[] taken(ValueVector values) {
        long[] codes = values.codes();
        long[] takes = BatchArrays.longs(codes.length);
        for (int row = 0; row < codes.length; row++) {
            takes[row] = isCase || ValueVector.isKnown(codes[row]) ? 1 : 0;
        }
        return takes;
    }
}
