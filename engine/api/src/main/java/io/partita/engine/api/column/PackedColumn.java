package io.partita.engine.api.column;

import io.partita.engine.api.encoding.EncodedValues;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Values in the coding that suits most of them, and in little memory. Immutable. */
public final class PackedColumn implements ValueSource {

    private static final int MOST_WORDS = 256;

    /** A longer fraction would leave too few digits for the other numbers. */
    private static final int MOST_SCALE = 9;

    private static final int USUAL_SCALE = 2;

    /** A decoded value takes about this much heap, and so many times its stored bytes if it is no text. */
    private static final int VALUE_BYTES = 72;

    private static final int GROWTH = 24;

    private final Coding coding;
    private final PackedCodes codes;
    private final @Nullable AttributeValue @Nullable [] others;
    private final long heapBytes;

    /** @param codingBytes what the coding takes on the heap */
    private PackedColumn(EncodedValues values, long[] codes, Coding coding, long codingBytes) {
        this.coding = coding;
        this.codes = new PackedCodes(codes);
        this.others = ValueVector.has(codes, ValueVector.OTHER) ? new AttributeValue[codes.length] : null;
        long bytes = VALUE_BYTES + codingBytes + this.codes.heapBytes();
        for (int row = 0; others != null && row < codes.length; row++) {
            others[row] = codes[row] == ValueVector.OTHER ? values.value(row) : null;
            bytes += Integer.BYTES + (others[row] == null ? 0 : decodedBytes(values, row));
        }
        this.heapBytes = bytes;
    }

    private static long decodedBytes(EncodedValues values, int row) {
        return VALUE_BYTES + (long) values.length(row) * (values.isText(row) || values.isNumber(row) ? 2 : GROWTH);
    }

    public static PackedColumn of(EncodedValues values) {
        PackedColumn column = ofNumbers(values);
        column = column == null ? ofTimes(values) : column;
        column = column == null ? ofWords(values) : column;
        return column == null
                ? new PackedColumn(values, rows(values), new ByteCoding(values), values.heapBytes())
                : column;
    }

    /** A column of decoded values. Those of most keys and amounts need no detour through their bytes. */
    public static PackedColumn of(List<@Nullable AttributeValue> values) {
        NumberCoding coding = new NumberCoding(
                values.get(0) instanceof NumberValue first && first.value().scale() > 0 ? USUAL_SCALE : 0);
        long[] codes = new long[values.size()];
        for (int row = 0; row < codes.length; row++) {
            codes[row] = ValueVector.code(values.get(row), coding);
            if (codes[row] == ValueVector.OTHER) {
                return of(EncodedValues.of(values));
            }
        }
        return new PackedColumn(EncodedValues.of(List.of()), codes, coding, 0);
    }

    /** The codes of NULL and MISSING, and for each other value the number of its row. */
    private static long[] rows(EncodedValues values) {
        long[] codes = new long[values.size()];
        for (int row = 0; row < codes.length; row++) {
            codes[row] = values.length(row) == 0 ? ValueVector.MISSING : values.isNull(row) ? ValueVector.NULL : row;
        }
        return codes;
    }

    private static boolean suits(long[] codes) {
        int lead = 0;
        for (long code : codes) {
            lead += ValueVector.isCode(code) ? 1 : code == ValueVector.OTHER ? -1 : 0;
        }
        return lead > 0;
    }

    private static @Nullable PackedColumn ofNumbers(EncodedValues values) {
        int scale = -1;
        for (int row = 0; row < values.size(); row++) {
            if (values.isNumber(row) && values.scale(row) <= MOST_SCALE) {
                scale = Math.max(scale, Math.max(0, values.scale(row)));
            }
        }
        if (scale < 0) {
            return null;
        }
        NumberCoding coding = new NumberCoding(scale);
        long[] codes = rows(values);
        for (int row = 0; row < codes.length; row++) {
            if (codes[row] == row) {
                long digits = values.digits(row);
                codes[row] =
                        digits == EncodedValues.NO_DIGITS ? ValueVector.OTHER : coding.code(digits, values.scale(row));
            }
        }
        return suits(codes) ? new PackedColumn(values, codes, coding, 0) : null;
    }

    /** The first text decides whether to try. */
    private static @Nullable PackedColumn ofTimes(EncodedValues values) {
        TimeCoding first = IntStream.range(0, values.size())
                .filter(values::isText)
                .limit(1)
                .mapToObj(row -> TimeCoding.of(Objects.requireNonNull(values.value(row))))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (first == null) {
            return null;
        }
        TimeCoding coding = first;
        long[] codes = times(values, first);
        int[] unfit = ValueVector.rowsWith(codes, ValueVector.OTHER);
        TimeCoding wide = first;
        for (int row : unfit) {
            boolean mayFit = !values.isText(row) || time(values, row, wide) != ValueVector.OTHER;
            wide = mayFit ? wide : wide.widened(Objects.requireNonNull(values.value(row)));
        }
        long[] wider = wide.equals(first) ? codes : times(values, wide);
        if (ValueVector.rowsWith(wider, ValueVector.OTHER).length < unfit.length) {
            coding = wide;
            codes = wider;
        }
        return suits(codes) ? new PackedColumn(values, codes, coding, 0) : null;
    }

    private static long[] times(EncodedValues values, TimeCoding coding) {
        long[] codes = rows(values);
        for (int row = 0; row < codes.length; row++) {
            if (codes[row] == row) {
                codes[row] = values.isText(row) ? time(values, row, coding) : ValueVector.OTHER;
            }
        }
        return codes;
    }

    private static long time(EncodedValues values, int row, TimeCoding coding) {
        return coding.code(values.bytes(), values.textStart(row), values.end(row));
    }

    private static @Nullable PackedColumn ofWords(EncodedValues values) {
        ByteCoding stored = new ByteCoding(values);
        long[] codes = rows(values);
        int width = Math.max(1, stored.keyWidth());
        if (values.longest() > width * Long.BYTES) {
            return null;
        }
        KeyTable table = new KeyTable(width);
        for (int from = 0; from < codes.length && table.size() <= MOST_WORDS; from += 2 * MOST_WORDS) {
            long[] some = Arrays.copyOfRange(codes, from, Math.min(codes.length, from + 2 * MOST_WORDS));
            int[] numbers = table.add(stored.keys(some, width), some.length);
            for (int i = 0; i < some.length; i++) {
                codes[from + i] = ValueVector.isCode(some[i]) ? numbers[i] : some[i];
            }
        }
        return table.size() > MOST_WORDS ? null : ofWords(values, codes, table.size());
    }

    private static PackedColumn ofWords(EncodedValues values, long[] codes, int count) {
        AttributeValue[] words = new AttributeValue[count];
        Arrays.fill(words, NullValue.NULL);
        long bytes = 0;
        for (int row = 0; row < codes.length; row++) {
            if (ValueVector.isCode(codes[row]) && words[(int) codes[row]] == NullValue.NULL) {
                words[(int) codes[row]] = Objects.requireNonNull(values.value(row));
                bytes += decodedBytes(values, row);
            }
        }
        if (Stream.of(words).allMatch(word -> word instanceof BooleanValue || word == NullValue.NULL)) {
            Arrays.setAll(
                    codes,
                    row -> ValueVector.isCode(codes[row])
                            ? WordCoding.TRUTH.code(words[(int) codes[row]])
                            : codes[row]);
            return new PackedColumn(values, codes, WordCoding.TRUTH, 0);
        }
        return new PackedColumn(values, codes, new WordCoding(List.of(words)), bytes);
    }

    public long heapBytes() {
        return heapBytes;
    }

    @Override
    public ValueVector vector(int @Nullable [] rows) {
        return new ValueVector(codes.unpack(rows), coding, ValueVector.among(others, rows));
    }
}
