package io.partita.planner.queries.reduction;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.ByteCoding;
import io.partita.engine.api.column.CodeMemo;
import io.partita.engine.api.column.Coding;
import io.partita.engine.api.column.NumberCoding;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.column.VectorExpression;
import io.partita.engine.api.column.WordCoding;
import io.partita.engine.api.encoding.EncodedValues;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.column.BatchScalars;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TextReadings;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the rows of batches that {@link FirstOfPage} has to see. For one thread. */
final class FirstCandidates {

    private final List<RowNode.SortTerm> terms;
    private final int count;
    private final BatchScalars scalars;
    private final List<VectorExpression> keys;
    private final List<CodeMemo> doubts;

    /** For each term whether a row with a number was passed on. */
    private final boolean[] hadNumber;

    /** The first key of the last wanted row, and the test whether a row comes behind it. */
    private @Nullable AttributeValue bound;

    private @Nullable VectorExpression isBehind;

    FirstCandidates(PagePlan.FirstRows wanted, BatchScalars scalars) {
        this.terms = wanted.terms();
        this.count = wanted.count();
        this.scalars = scalars;
        this.keys = terms.stream().map(term -> scalars.of(term.value())).toList();
        this.doubts = terms.stream().map(term -> new CodeMemo(scalars.memory())).toList();
        this.hadNumber = new boolean[terms.size()];
    }

    /** @param lastWanted the keys of the last wanted row so far, or null */
    RowBatch among(RowBatch batch, @Nullable AttributeValue @Nullable [] lastWanted) {
        if (terms.isEmpty()) {
            return batch;
        }
        long[] dropped = behind(batch, lastWanted == null ? null : lastWanted[0]);
        dropWithin(keys.get(0).of(batch), dropped);
        for (int term = 0; term < keys.size(); term++) {
            keepDoubtful(term, keys.get(term).of(batch), dropped);
        }
        return batch.keep(ValueVector.rowsWithout(dropped, 1));
    }

    /** Has 1 for each row whose first key comes behind a value. */
    private long[] behind(RowBatch batch, @Nullable AttributeValue last) {
        RowNode.SortTerm first = terms.get(0);
        if (!(last instanceof NumberValue) && !(last instanceof StringValue)) {
            return BatchArrays.longs(batch.size());
        } else if (!last.equals(bound)) {
            bound = last;
            isBehind = scalars.translated((first.ascending() ? ScalarFunctions.GREATER : ScalarFunctions.LESS)
                    .of(first.value(), new Scalar.Constant(last)));
        }
        long[] behind =
                BatchArrays.copy(Objects.requireNonNull(isBehind).of(batch).truths());
        long[] codes = keys.get(0).of(batch).codes();
        for (int row = 0; !first.nullsFirst() && row < behind.length; row++) {
            behind[row] = ValueVector.isKnown(codes[row]) ? behind[row] : 1;
        }
        return behind;
    }

    /** Drops the rows that have enough others of their batch before them. The latest rows of a table are mostly behind all that were read before. */
    private void dropWithin(ValueVector first, long[] dropped) {
        int[] rows = ValueVector.rowsWithout(dropped, 1);
        if (rows.length <= 2 * count || !first.coding().isOrdered()) {
            return;
        }
        long sign = terms.get(0).ascending() ? 1 : -1;
        long[] ranks = BatchArrays.longs(rows.length);
        int known = 0;
        for (int row : rows) {
            ranks[known] = sign * first.codes()[row];
            known += ValueVector.isCode(first.codes()[row]) ? 1 : 0;
        }
        Arrays.sort(ranks, 0, known);
        for (int i = 0; known > count && i < rows.length; i++) {
            long code = first.codes()[rows[i]];
            dropped[rows[i]] = ValueVector.isCode(code) && sign * code > ranks[count - 1] ? 1 : 0;
        }
    }

    /** A statement fails if a key has both numbers and their texts, so it has to see a row of each kind. */
    private void keepDoubtful(int term, ValueVector values, long[] dropped) {
        long[] codes = values.codes();
        if (values.coding() instanceof WordCoding) {
            doubts.get(term).map(values, row -> dropped[row] = 0);
            return;
        }
        for (int row = 0; row < codes.length; row++) {
            long code = codes[row];
            if (code == ValueVector.OTHER || (ValueVector.isCode(code) && isDoubtful(term, values.coding(), code))) {
                dropped[row] = 0;
            }
        }
    }

    private boolean isDoubtful(int term, Coding coding, long code) {
        if (coding instanceof ByteCoding stored) {
            EncodedValues values = stored.values();
            int row = (int) code;
            return !values.isText(row)
                    || (values.bytes()[values.textStart(row)] < 'A'
                            && TextReadings.number(((StringValue) coding.value(code)).value()) != null);
        } else if (coding instanceof NumberCoding && !hadNumber[term]) {
            hadNumber[term] = true;
            return true;
        }
        return false;
    }
}
