package io.partita.engine.api.column;

import java.util.Arrays;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/** Computes a long once for each distinct value of some vectors, as far as its memory allows. For one thread. */
public final class CodeMemo {

    /** Marks a result that is not known yet. */
    private static final long UNKNOWN = ValueVector.OTHER + 1;

    /** The places of MISSING and NULL precede those of words. */
    private static final int MARKS = 2;

    private final VectorMemory memory;

    /** What the results belong to. One {@link ByteCoding} stands for all of them, because their keys are bytes. */
    private @Nullable Coding coding;

    private int width;
    private KeyTable keys = new KeyTable(1);
    private long[] results = {};
    private long heapBytes;

    public CodeMemo(VectorMemory memory) {
        this.memory = memory;
    }

    public void clear() {
        coding = null;
    }

    /**
     * The result for each row of a vector.
     *
     * @param ofRow computes the result for the value of a row
     */
    public long[] map(ValueVector vector, IntToLongFunction ofRow) {
        int[] places = places(vector);
        long[] mapped = BatchArrays.unsetLongs(places.length);
        for (int row = 0; row < mapped.length; row++) {
            int place = places[row];
            long result = place < 0 ? UNKNOWN : results[place];
            if (result == UNKNOWN) {
                result = ofRow.applyAsLong(row);
                if (place >= 0) {
                    results[place] = result;
                }
            }
            mapped[row] = result;
        }
        return mapped;
    }

    /** For each row the place of its result, or -1 if none is kept. */
    private int[] places(ValueVector vector) {
        follow(vector.coding());
        long[] codes = vector.codes();
        if (vector.coding() instanceof WordCoding words) {
            reserve(MARKS + words.size());
            int[] places = BatchArrays.unsetInts(codes.length);
            for (int row = 0; row < codes.length; row++) {
                long code = codes[row];
                places[row] = ValueVector.isCode(code)
                        ? MARKS + (int) code
                        : code == ValueVector.OTHER ? -1 : code == ValueVector.NULL ? 1 : 0;
            }
            return places;
        }
        long[][] sought = vector.coding() instanceof ByteCoding bytes ? bytes.keys(codes, width) : new long[][] {codes};
        int[] places = memory.hasRoom() ? keys.add(sought, codes.length) : keys.find(sought, codes.length);
        reserve(keys.size());
        for (int row = 0; row < codes.length; row++) {
            places[row] = sought[0][row] == ValueVector.OTHER ? -1 : places[row];
        }
        return places;
    }

    private void follow(Coding next) {
        int needed = next instanceof ByteCoding bytes ? bytes.keyWidth() : 1;
        if (next instanceof ByteCoding ? !(coding instanceof ByteCoding) || needed > width : !next.equals(coding)) {
            coding = next;
            width = needed;
            keys = new KeyTable(width);
            results = new long[0];
        }
    }

    private void reserve(int places) {
        int before = results.length;
        if (places > before) {
            results = Arrays.copyOf(results, Math.max(places, 2 * before));
            Arrays.fill(results, before, results.length, UNKNOWN);
            long bytes = keys.heapBytes() + (long) Long.BYTES * results.length;
            memory.hold(bytes - heapBytes);
            heapBytes = bytes;
        }
    }
}
