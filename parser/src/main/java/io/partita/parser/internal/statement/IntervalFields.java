package io.partita.parser.internal.statement;

import io.partita.parser.syntax.Expression.TemporalField;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the standard's {@code INTERVAL '1 02:30' DAY TO MINUTE}, whose numbers are the fields from the first one on. */
final class IntervalFields {
    private static final List<TemporalField> OF_MONTHS = List.of(TemporalField.YEAR, TemporalField.MONTH);
    private static final List<TemporalField> OF_DAYS =
            List.of(TemporalField.DAY, TemporalField.HOUR, TemporalField.MINUTE, TemporalField.SECOND);
    private static final Pattern NUMBERS = Pattern.compile("\\s*([+-]?)(\\d+(?:[-: ]\\d+){1,3}(?:\\.\\d+)?)\\s*");

    private IntervalFields() {}

    /** The same interval with its units in the text; empty if the text does not fit the fields. Further fields are cut off. */
    static Optional<String> withUnits(String text, TemporalField first, TemporalField last) {
        List<TemporalField> fields = first == TemporalField.YEAR ? OF_MONTHS : OF_DAYS;
        int from = fields.indexOf(first);
        int count = fields.indexOf(last) - from + 1;
        Matcher written = NUMBERS.matcher(text);
        String[] numbers = written.matches() ? written.group(2).split("[-: ]", -1) : new String[0];
        if (from < 0
                || count < 2
                || numbers.length < count
                || from + numbers.length > fields.size()
                || (first == TemporalField.DAY) != written.group(2).contains(" ")) {
            return Optional.empty();
        }
        // As in PostgreSQL, a sign before the days does not reach the time.
        return Optional.of(IntStream.range(0, count)
                .mapToObj(i -> (i > 0 && first == TemporalField.DAY ? "" : written.group(1)) + numbers[i] + " "
                        + fields.get(from + i))
                .collect(Collectors.joining(" ")));
    }
}
