package io.partita.engine.api.column;

import io.partita.engine.api.encoding.EncodedValues;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Tests whether numbers or texts are among some constants. It leaves all other values open, NULL too. For one thread. */
public final class CandidateLookup implements VectorKernel {

    private final VectorExpression operand;
    private final List<AttributeValue> candidates;

    /** The keys of the candidates in the last coding. */
    private @Nullable Coding coding;

    private KeyTable keys = new KeyTable(1);
    private int width;

    public CandidateLookup(VectorExpression operand, List<AttributeValue> candidates) {
        this.operand = operand;
        this.candidates = candidates;
    }

    @Override
    public @Nullable ValueVector of(RowBatch batch) {
        ValueVector vector = operand.of(batch);
        long[] codes = vector.codes();
        if (vector.coding() instanceof ByteCoding stored) {
            followBytes(stored.keyWidth());
            long[][] sought = stored.keys(codes, width);
            int[] found = keys.find(sought, codes.length);
            return truths(
                    found,
                    row -> sought[0][row] != ValueVector.OTHER
                            && ValueVector.isCode(codes[row])
                            && stored.values().isText((int) codes[row]));
        } else if (vector.coding() instanceof WordCoding) {
            return null;
        } else if (!vector.coding().equals(coding)) {
            coding = vector.coding();
            width = 0;
            keys = new KeyTable(1);
            keys.add(new long[][] {candidates.stream().mapToLong(coding::code).toArray()}, candidates.size());
        }
        return truths(keys.find(new long[][] {codes}, codes.length), row -> ValueVector.isCode(codes[row]));
    }

    private void followBytes(int needed) {
        if (needed > width) {
            ByteCoding texts = new ByteCoding(EncodedValues.of(candidates.stream()
                    .filter(each -> each instanceof StringValue text && TextParts.utf8(text.value()) != null)
                    .<@Nullable AttributeValue>map(each -> each)
                    .toList()));
            int count = texts.values().size();
            coding = null;
            width = needed;
            keys = new KeyTable(width);
            keys.add(texts.keys(LongStream.range(0, count).toArray(), width), count);
        }
    }

    private static ValueVector truths(int[] found, IntPredicate isDecided) {
        long[] truths = BatchArrays.longs(found.length);
        for (int row = 0; row < truths.length; row++) {
            truths[row] = isDecided.test(row) ? ~found[row] >>> (Integer.SIZE - 1) : ValueVector.OTHER;
        }
        return new ValueVector(truths, WordCoding.TRUTH);
    }
}
