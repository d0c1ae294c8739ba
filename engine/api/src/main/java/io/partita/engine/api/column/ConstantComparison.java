package io.partita.engine.api.column;

import io.partita.engine.api.encoding.EncodedValues;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares numbers with a number, or texts with a text. It leaves all other values open, NULL too. For one thread. */
public final class ConstantComparison implements VectorKernel {

    /** It lies beyond all codes, and its difference from one does not overflow. */
    private static final long FAR = 1L << 62;

    private final VectorExpression operand;
    private final AttributeValue constant;
    private final byte @Nullable [] text;

    /** The truths for less, equal and greater. */
    private final long[] truths;

    /** The last coding, and its first codes that are not less than the constant, and greater. */
    private @Nullable Coding coding;

    private long firstEqual;
    private long firstGreater;

    public ConstantComparison(VectorExpression operand, Condition.Comparator comparator, AttributeValue constant) {
        this.operand = operand;
        this.constant = constant;
        this.text = constant instanceof StringValue string ? TextParts.utf8(string.value()) : null;
        this.truths = truths(comparator);
    }

    /** The truths of a comparison if its left operand is less, equal and greater. */
    public static long[] truths(Condition.Comparator comparator) {
        return IntStream.of(-1, 0, 1)
                .mapToLong(order -> comparator.holds(order) ? 1 : 0)
                .toArray();
    }

    @Override
    public @Nullable ValueVector of(RowBatch batch) {
        ValueVector vector = operand.of(batch);
        if (vector.coding() instanceof ByteCoding stored && text != null) {
            EncodedValues values = stored.values();
            return TextParts.ofTexts(
                    vector,
                    values,
                    row -> truths[
                            1
                                    + Integer.signum(Arrays.compareUnsigned(
                                            values.bytes(),
                                            values.textStart(row),
                                            values.end(row),
                                            text,
                                            0,
                                            text.length))]);
        } else if (!follows(vector.coding())) {
            return null;
        }
        long[] codes = vector.codes();
        long[] results = BatchArrays.unsetLongs(codes.length);
        for (int row = 0; row < codes.length; row++) {
            // The signs of two differences give the order without a branch.
            long code = codes[row];
            int order = (int)
                    (((firstEqual - 1 - code) >>> (Long.SIZE - 1)) + ((firstGreater - 1 - code) >>> (Long.SIZE - 1)));
            results[row] = ValueVector.isCode(code) ? truths[order] : ValueVector.OTHER;
        }
        return new ValueVector(results, WordCoding.TRUTH);
    }

    /** Finds the constant among the codes of a coding, and returns whether they can be compared with it. */
    private boolean follows(Coding next) {
        if (!next.equals(coding)) {
            coding = next;
            firstEqual = next.firstFrom(constant, false);
            firstGreater = next.firstFrom(constant, true);
        }
        return firstEqual != ValueVector.OTHER;
    }

    @Override
    public int @Nullable [] trueRows(RowBatch batch) {
        ValueVector vector = operand.of(batch);
        if (text != null && vector.coding() instanceof ByteCoding && truths[0] + truths[2] == 0) {
            return TextParts.rowsBeginning(vector, text, true);
        } else if (truths[0] + truths[2] == 2 || vector.coding() instanceof ByteCoding || !follows(vector.coding())) {
            return null;
        }
        long least = truths[0] == 1 ? -FAR : truths[1] == 1 ? firstEqual : firstGreater;
        long greatest = truths[2] == 1 ? FAR : (truths[1] == 1 ? firstGreater : firstEqual) - 1;
        long[] codes = vector.codes();
        int[] rows = BatchArrays.unsetInts(codes.length);
        int count = 0;
        for (int row = 0; row < codes.length; row++) {
            long code = codes[row];
            if (!ValueVector.isCode(code)) {
                return null;
            }
            rows[count] = row;
            count += (int) (~((code - least) | (greatest - code)) >>> (Long.SIZE - 1));
        }
        return BatchArrays.first(rows, count);
    }
}
