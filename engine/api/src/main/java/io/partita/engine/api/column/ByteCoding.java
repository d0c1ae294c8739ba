package io.partita.engine.api.column;

import io.partita.engine.api.encoding.EncodedValues;
import io.partita.engine.api.item.AttributeValue;
import java.util.Arrays;
import java.util.Objects;

/** Values of any type in their stored bytes. A code is the place of a value among them, so equal values may have different codes. */
public record ByteCoding(EncodedValues values) implements Coding {

    /** So many characters fit into a code. */
    public static final int MOST_BEGINNING = 8;

    private static final int ASCII_BITS = 7;

    /** Enough for the text of a UUID. */
    private static final int MOST_KEY_WORDS = 5;

    @Override
    public AttributeValue value(long code) {
        return Objects.requireNonNull(values.value((int) code));
    }

    @Override
    public long code(AttributeValue value) {
        return ValueVector.OTHER;
    }

    /**
     * Codes that are equal only where texts begin with the same characters, for a {@link CodeMemo}. They stand for no values. A value has none unless it
     * is a text whose first characters are of ASCII.
     *
     * @param characters at most {@link #MOST_BEGINNING}
     */
    public ValueVector beginnings(long[] codes, int characters) {
        long[] keys = BatchArrays.unsetLongs(codes.length);
        for (int row = 0; row < codes.length; row++) {
            keys[row] = ValueVector.isCode(codes[row]) ? beginning((int) codes[row], characters) : codes[row];
        }
        return new ValueVector(keys, Beginnings.CODING);
    }

    private long beginning(int place, int characters) {
        if (!values.isText(place)) {
            return ValueVector.OTHER;
        }
        byte[] bytes = values.bytes();
        int start = values.textStart(place);
        // The first bit tells texts of different lengths apart.
        long key = 1;
        for (int at = start, end = Math.min(values.end(place), start + characters); at < end; at++) {
            if (bytes[at] < 0) {
                return ValueVector.OTHER;
            }
            key = (key << ASCII_BITS) | bytes[at];
        }
        return key;
    }

    private enum Beginnings implements Coding {
        CODING;

        @Override
        public AttributeValue value(long code) {
            throw new IllegalStateException("the beginning of a text is only a key");
        }

        @Override
        public long code(AttributeValue value) {
            return ValueVector.OTHER;
        }
    }

    /** How many longs {@link #keys} needs for its longest value. */
    int keyWidth() {
        return Math.min(MOST_KEY_WORDS, (values.longest() + Long.BYTES - 1) / Long.BYTES);
    }

    /** The bytes of some values as keys of a {@link KeyTable}. One that is too long begins with {@link ValueVector#OTHER}, as no value does. */
    long[][] keys(long[] codes, int width) {
        long[][] keys = new long[width][];
        Arrays.setAll(keys, word -> BatchArrays.longs(codes.length));
        for (int row = 0; row < codes.length; row++) {
            if (!ValueVector.isCode(codes[row])) {
                keys[0][row] = codes[row];
            } else if (values.length((int) codes[row]) > width * Long.BYTES) {
                keys[0][row] = ValueVector.OTHER;
            } else {
                for (int word = 0; word < width; word++) {
                    keys[word][row] = values.word((int) codes[row], word);
                }
            }
        }
        return keys;
    }
}
