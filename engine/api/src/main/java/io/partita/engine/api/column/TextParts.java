package io.partita.engine.api.column;

import io.partita.engine.api.encoding.EncodedValues;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/** Tests in their stored bytes whether texts begin with a first part, end with a last one, and have further ones between them. */
public final class TextParts implements VectorKernel {

    /** The search for a part takes its length times that of the text, and cannot be cancelled. */
    private static final int LONGEST_PART = 64;

    private final VectorExpression operand;
    private final byte[][] parts;

    private TextParts(VectorExpression operand, byte[][] parts) {
        this.operand = operand;
        this.parts = parts;
    }

    /** The search for two or more parts, or null if one does not suit it. */
    public static @Nullable TextParts of(VectorExpression operand, List<String> parts) {
        return parts.stream().anyMatch(part -> part.length() > LONGEST_PART || utf8(part) == null)
                ? null
                : new TextParts(operand, parts.stream().map(TextParts::utf8).toArray(byte[][]::new));
    }

    /** Returns null for a text with half of a surrogate pair. */
    static byte @Nullable [] utf8(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return new String(bytes, StandardCharsets.UTF_8).equals(text) ? bytes : null;
    }

    /** The truths of a test of the texts among some values. All other rows are left open. */
    public static ValueVector ofTexts(ValueVector vector, EncodedValues values, IntToLongFunction test) {
        long[] codes = vector.codes();
        long[] truths = BatchArrays.unsetLongs(codes.length);
        for (int row = 0; row < codes.length; row++) {
            boolean isText = ValueVector.isCode(codes[row]) && values.isText((int) codes[row]);
            truths[row] = isText ? test.applyAsLong((int) codes[row]) : ValueVector.OTHER;
        }
        return new ValueVector(truths, WordCoding.TRUTH);
    }

    @Override
    public @Nullable ValueVector of(RowBatch batch) {
        ValueVector vector = operand.of(batch);
        if (!(vector.coding() instanceof ByteCoding stored)) {
            return null;
        }
        EncodedValues values = stored.values();
        return ofTexts(vector, values, row -> hasParts(values.bytes(), values.textStart(row), values.end(row)) ? 1 : 0);
    }

    @Override
    public int @Nullable [] trueRows(RowBatch batch) {
        return parts.length == 2 && parts[1].length == 0 ? rowsBeginning(operand.of(batch), parts[0], false) : null;
    }

    /**
     * The rows whose texts begin with some bytes, or null unless all are stored texts. Such a test picks the items of an entity view, so it runs for
     * every item of a table. It compares eight bytes at once, without a branch.
     *
     * @param isWhole whether nothing may follow those bytes
     */
    static int @Nullable [] rowsBeginning(ValueVector vector, byte[] beginning, boolean isWhole) {
        if (!(vector.coding() instanceof ByteCoding stored) || beginning.length == 0) {
            return null;
        }
        EncodedValues values = stored.values();
        byte[] bytes = values.bytes();
        long mask = -1L >>> (Byte.SIZE * Math.max(0, Long.BYTES - beginning.length));
        long first = EncodedValues.wordAt(Arrays.copyOf(beginning, Long.BYTES), 0);
        long[] codes = vector.codes();
        int[] rows = BatchArrays.unsetInts(codes.length);
        int count = 0;
        for (int row = 0; row < codes.length; row++) {
            int place = (int) codes[row];
            if (!ValueVector.isCode(codes[row]) || !values.isText(place)) {
                return null;
            }
            int start = values.textStart(place);
            int rest = values.end(place) - start - beginning.length;
            long difference = ((EncodedValues.wordAt(bytes, start) & mask) ^ first)
                    | (isWhole ? rest : rest >> (Integer.SIZE - 1));
            rows[count] = row;
            count += beginning.length <= Long.BYTES
                    ? (int) (~(difference | -difference) >>> (Long.SIZE - 1))
                    : difference == 0 && hasAt(bytes, start, beginning) ? 1 : 0;
        }
        return BatchArrays.first(rows, count);
    }

    private boolean hasParts(byte[] text, int from, int to) {
        byte[] last = parts[parts.length - 1];
        int at = from + parts[0].length;
        int end = to - last.length;
        if (at > end || !hasAt(text, from, parts[0]) || !hasAt(text, end, last)) {
            return false;
        }
        for (int i = 1; i < parts.length - 1 && at <= end; i++) {
            at = find(text, parts[i], at, end - parts[i].length) + parts[i].length;
        }
        return at <= end;
    }

    /** The first position of a part from one position up to another, or a later one if there is none. */
    private static int find(byte[] text, byte[] part, int first, int last) {
        if (part.length == 0) {
            return first;
        }
        int distance = part.length - 1;
        long initials = EncodedValues.EACH_BYTE * (part[0] & 0xff);
        long finals = EncodedValues.EACH_BYTE * (part[distance] & 0xff);
        for (int at = first; at <= last; at += Long.BYTES) {
            // It tests eight positions at once for the first and the last byte of the part. A zero byte marks a
            // candidate.
            long differences =
                    (EncodedValues.wordAt(text, at) ^ initials) | (EncodedValues.wordAt(text, at + distance) ^ finals);
            long candidates = (differences - EncodedValues.EACH_BYTE) & ~differences & (EncodedValues.EACH_BYTE << 7);
            for (; candidates != 0; candidates &= candidates - 1) {
                int found = at + Long.numberOfTrailingZeros(candidates) / Byte.SIZE;
                if (found <= last && hasAt(text, found, part)) {
                    return found;
                }
            }
        }
        return Math.max(first, last + 1);
    }

    private static boolean hasAt(byte[] text, int at, byte[] part) {
        int equal = 0;
        while (equal < part.length && text[at + equal] == part[equal]) {
            equal++;
        }
        return equal == part.length;
    }
}
