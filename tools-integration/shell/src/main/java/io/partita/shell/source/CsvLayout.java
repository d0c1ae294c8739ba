package io.partita.shell.source;

import io.partita.shell.source.TextLines.Line;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What the first records say of a CSV file.
 *
 * @param separator between fields
 * @param above how many records stand above the header: a title, or what the export was made of
 * @param columns how many fields most records have
 * @param agreement the part of the records that have as many fields as the header
 */
record CsvLayout(char separator, int above, int columns, double agreement) {
    private static final char[] SEPARATORS = {',', ';', '\t', '|'};
    private static final int RECORDS = 200;
    private static final int MOST_ABOVE = 20;
    /** The line that tells Excel what the separator is. */
    private static final Pattern SEPARATOR_LINE = Pattern.compile("\"?sep=(.)\"?\\s*", Pattern.CASE_INSENSITIVE);

    /** The separator that the first line names, or null if it is none that does. */
    static @Nullable Character named(List<Line> lines) {
        Matcher line =
                SEPARATOR_LINE.matcher(lines.isEmpty() ? "" : lines.get(0).text());
        return line.matches() ? line.group(1).charAt(0) : null;
    }

    /** The layout that fits best: most records have as many fields as the header. Of two such, commas are more likely text or decimals. */
    static CsvLayout of(List<Line> lines) {
        CsvLayout best = of(lines, SEPARATORS[0]);
        for (int i = 1; i < SEPARATORS.length; i++) {
            CsvLayout other = of(lines, SEPARATORS[i]);
            boolean fits = other.columns > 1 && other.agreement > 0;
            boolean better = best.columns <= 1
                    || other.agreement > best.agreement
                    || (other.agreement == best.agreement && (best.separator == ',' || other.columns > best.columns));
            best = fits && better ? other : best;
        }
        return best;
    }

    static CsvLayout of(List<Line> lines, char separator) {
        List<CsvRecord> records = records(lines, separator);
        int columns = usualWidth(records);
        int header = header(records, columns);
        long agreeing = records.stream()
                .skip(header + 1L)
                .filter(record ->
                        record.fields().size() == records.get(header).fields().size())
                .count();
        boolean isWide = header < records.size() && records.get(header).fields().size() >= columns;
        int following = records.size() - header - 1;
        double agreement = following <= 0 ? 1 : (double) agreeing / following;
        return new CsvLayout(separator, header, columns, isWide ? agreement : 0);
    }

    private static List<CsvRecord> records(List<Line> lines, char separator) {
        List<CsvRecord> records = new ArrayList<>();
        CsvRecordParser parser = new CsvRecordParser(separator);
        for (Line line : lines) {
            boolean isBlank = line.text().isBlank() && !parser.isWithinRecord();
            if (!isBlank && parser.add(line.text())) {
                records.add(new CsvRecord(line.number(), parser.fields(), parser.problem()));
                parser = new CsvRecordParser(separator);
            }
            if (records.size() == RECORDS) {
                break;
            }
        }
        return records;
    }

    private static int usualWidth(List<CsvRecord> records) {
        Map<Integer, Integer> counts = new HashMap<>();
        records.forEach(record -> counts.merge(record.fields().size(), 1, Integer::sum));
        int usual = 0;
        for (Map.Entry<Integer, Integer> width : counts.entrySet()) {
            int most = counts.getOrDefault(usual, 0);
            boolean wider = width.getValue() == most && width.getKey() > usual;
            usual = width.getValue() > most || wider ? width.getKey() : usual;
        }
        return usual;
    }

    /**
     * The record that names the columns: the first, unless that ends early, and one that can only be a header follows. Where a title has nearly
     * as many fields, numbers must stand below that header.
     */
    private static int header(List<CsvRecord> records, int columns) {
        for (int i = 0; i < Math.min(records.size(), MOST_ABOVE); i++) {
            CsvRecord record = records.get(i);
            if (record.width() >= columns) {
                boolean isEvident = records.stream().limit(i).allMatch(above -> isAbove(above, columns))
                        || hasNumbersBelow(records, i);
                return isEvident && isHeader(record, columns) ? i : firstWide(records, columns);
            }
        }
        return firstWide(records, columns);
    }

    /** A header may lack its last name. */
    private static int firstWide(List<CsvRecord> records, int columns) {
        int above = (int) records.stream()
                .limit(MOST_ABOVE)
                .takeWhile(record -> isAbove(record, columns))
                .count();
        return above < records.size() && isHeader(records.get(above), columns) ? above : 0;
    }

    private static boolean hasNumbersBelow(List<CsvRecord> records, int header) {
        List<CsvRecord> below = records.subList(header + 1, records.size());
        return !below.isEmpty()
                && IntStream.range(0, records.get(header).width())
                        .anyMatch(column ->
                                !records.get(header).fields().get(column).isAbsent()
                                        && below.stream()
                                                .allMatch(record ->
                                                        column < record.fields().size()
                                                                && ColumnEvidence.isNumber(record.fields()
                                                                        .get(column)
                                                                        .content())));
    }

    private static boolean isAbove(CsvRecord record, int columns) {
        return columns > 2 && record.filled() <= 2 && record.width() < columns - 1;
    }

    private static boolean isHeader(CsvRecord record, int columns) {
        Set<String> names = new HashSet<>();
        for (CsvField field : record.fields()) {
            String name = field.content();
            if (!name.isEmpty() && (ColumnEvidence.isNumber(name) || !names.add(name))) {
                return false;
            }
        }
        return record.fields().size() == columns && names.size() >= record.width() - 1;
    }
}
