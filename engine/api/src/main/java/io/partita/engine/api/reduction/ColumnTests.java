package io.partita.engine.api.reduction;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.reduction.ColumnTest.Verdict;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes the tests of numbers, texts and dates on some columns. Each method returns null if it has no test for its operands. */
public record ColumnTests(EncodedColumns columns) {
    /** The search for a part takes its length times that of the text, and cannot be cancelled. */
    private static final int LONGEST_PART = 64;

    /** Compares an attribute with a number or a text. */
    public @Nullable ColumnTest compare(Path path, Comparator comparator, @Nullable AttributeValue value) {
        int place = placeOf(path);
        Verdict[] verdicts = verdicts(comparator);
        long number = value == null ? EncodedColumns.NOT_FIXED : EncodedColumns.fixedPoint(value);
        byte[] text = value instanceof AttributeValue.StringValue string ? utf8(string.value()) : null;
        if (place < 0) {
            return null;
        } else if (text != null) {
            return () -> columns.isText(place)
                    ? verdicts[1 + Integer.signum(columns.compareText(place, text))]
                    : Verdict.DECODE;
        }
        return number == EncodedColumns.NOT_FIXED ? null : () -> order(columns.fixedPoint(place), verdicts, number);
    }

    /** Compares the midnight of a date with a time. */
    public @Nullable ColumnTest compareDate(Path path, Comparator comparator, LocalDateTime time) {
        int place = placeOf(path);
        Verdict[] verdicts = verdicts(comparator);
        long day = time.getYear() * 10_000L + time.getMonthValue() * 100L + time.getDayOfMonth();
        // Even numbers stand for midnights, and odd ones for all times between them.
        long halves = 2 * day + (time.toLocalTime().equals(LocalTime.MIDNIGHT) ? 0 : 1);
        return place < 0
                ? null
                : () -> {
                    long date = columns.date(place);
                    return order(date == EncodedColumns.NOT_FIXED ? date : 2 * date, verdicts, halves);
                };
    }

    public @Nullable ColumnTest compareDates(Path one, Comparator comparator, Path other) {
        int first = placeOf(one);
        int second = placeOf(other);
        Verdict[] verdicts = verdicts(comparator);
        return first < 0 || second < 0 ? null : () -> order(columns.date(first), verdicts, columns.date(second));
    }

    /** Tests whether a text begins with the first of at least two parts, ends with the last, and has the others between them. */
    public @Nullable ColumnTest hasParts(Path path, List<String> parts) {
        int place = placeOf(path);
        if (place < 0 || parts.stream().anyMatch(part -> part.length() > LONGEST_PART || utf8(part) == null)) {
            return null;
        }
        byte[][] encoded = parts.stream().map(ColumnTests::utf8).toArray(byte[][]::new);
        return () -> columns.isText(place) ? Verdict.of(columns.hasParts(place, encoded)) : Verdict.DECODE;
    }

    /** Tests the type of an attribute that is a number or a text. */
    public @Nullable ColumnTest hasType(Path path, Predicate<AttributeType> test) {
        int place = placeOf(path);
        return place < 0
                ? null
                : () -> columns.isText(place)
                        ? Verdict.of(test.test(AttributeType.S))
                        : columns.fixedPoint(place) == EncodedColumns.NOT_FIXED
                                ? Verdict.DECODE
                                : Verdict.of(test.test(AttributeType.N));
    }

    private int placeOf(Path path) {
        return path.isTopLevel() ? columns.shape().placeOf(path.attribute()) : -1;
    }

    /** Returns null for a text with half of a surrogate pair. */
    private static byte @Nullable [] utf8(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return new String(bytes, StandardCharsets.UTF_8).equals(text) ? bytes : null;
    }

    private static Verdict order(long left, Verdict[] verdicts, long right) {
        return left == EncodedColumns.NOT_FIXED || right == EncodedColumns.NOT_FIXED
                ? Verdict.DECODE
                : verdicts[1 + Integer.signum(Long.compare(left, right))];
    }

    /** The verdicts for less, equal and greater. */
    private static Verdict[] verdicts(Comparator comparator) {
        return IntStream.of(-1, 0, 1)
                .mapToObj(order -> Verdict.of(comparator.holds(order)))
                .toArray(Verdict[]::new);
    }
}
