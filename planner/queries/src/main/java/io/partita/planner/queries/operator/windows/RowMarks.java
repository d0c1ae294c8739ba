package io.partita.planner.queries.operator.windows;

import java.util.Arrays;

/** One bit for each row of a partition, which can be counted and found without looking at all of them. */
final class RowMarks {
    private long[] words = new long[1];

    /** For each word, the marks before it. */
    private int[] counts = new int[1];

    private int size;
    private int marks;

    void add(boolean isMarked) {
        if (isMarked) {
            words[size / Long.SIZE] |= 1L << size;
            marks++;
        }
        size = Math.incrementExact(size);
        if (size % Long.SIZE == 0) {
            if (size / Long.SIZE == words.length) {
                words = Arrays.copyOf(words, 2 * words.length);
                counts = Arrays.copyOf(counts, words.length);
            }
            counts[size / Long.SIZE] = marks;
        }
    }

    int count() {
        return marks;
    }

    /** The marks before a row, which may be the one after the last. */
    int before(int row) {
        return counts[row / Long.SIZE] + Long.bitCount(words[row / Long.SIZE] & ((1L << row) - 1));
    }

    /** The row of a mark, counted from 0; the number of rows for the mark after the last. */
    int rowOf(int mark) {
        if (mark >= marks) {
            return size;
        } else if (marks == size) {
            return mark;
        }
        int low = 0;
        for (int high = size / Long.SIZE; low < high; ) {
            int middle = (low + high + 1) >>> 1;
            if (counts[middle] <= mark) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        long word = words[low];
        for (int skipped = counts[low]; skipped < mark; skipped++) {
            word &= word - 1;
        }
        return low * Long.SIZE + Long.numberOfTrailingZeros(word);
    }
}
