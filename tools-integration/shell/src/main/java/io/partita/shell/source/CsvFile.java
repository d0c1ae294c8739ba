package io.partita.shell.source;

import io.partita.shell.source.CsvColumn.CsvDialect;
import io.partita.shell.source.TextLines.Line;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A CSV file (RFC 4180). A field without quotes and without text is an absent attribute. Its first megabyte shows the separator and the
 * header, and all its records show the types of the columns.
 */
public final class CsvFile {
    private static final Pattern SPACES = Pattern.compile("^[\\s\\u00A0]+|[\\s\\u00A0]+$");
    private static final Pattern TOTAL = Pattern.compile("(?i)(grand )?totals?:?|sum:?|summe:?|gesamt(summe)?:?");

    private final IOSupplier<FileSample> text;
    private final List<String> notes = new ArrayList<>();
    private final char separator;
    private final QuoteStyle quotes;
    private final CsvColumns columns;

    /** The line before the first record. */
    private final long lastAbove;

    private long lineOfTotals = -1;

    /**
     * Reads the whole file once.
     *
     * @param isSheet whether the text was made of a workbook, so that its separator, quotes and numbers need no guess
     * @throws IOException if the file has no usable header, or cannot be understood without being told more
     */
    CsvFile(IOSupplier<FileSample> text, CsvOptions given, boolean isSheet) throws IOException {
        this.text = text;
        CsvOptions options = isSheet
                ? new CsvOptions(
                        ',',
                        given.header(),
                        given.columns(),
                        given.types(),
                        given.otherwise(),
                        given.nullText(),
                        DecimalStyle.POINT,
                        true,
                        given.attributes())
                : given;
        try (CsvRecordReader reader = new CsvRecordReader(new TextLines(text.get()))) {
            this.separator = layOut(reader, options);
            CsvRecord header = options.header() ? header(reader) : null;
            Deque<CsvRecord> sample = takeSample(reader);
            this.lastAbove =
                    sample.isEmpty() ? Long.MAX_VALUE : sample.element().line() - 1;
            this.quotes = isSheet ? QuoteStyle.TEXTS : quotes(header, sample);
            CsvDialect dialect = new CsvDialect(
                    separator, quotes, options.nullText(), options.decimals() != null, options.rawText());
            List<String> names = header == null
                    ? options.columns()
                    : header.fields().stream()
                            .map(dialect::restored)
                            .map(field -> field.quoted() && !isSheet
                                    ? field.text()
                                    : SPACES.matcher(field.text()).replaceAll(""))
                            .toList();
            requireWidth(names, sample);
            if (header != null && ColumnEvidence.isNumber(names.get(0))) {
                notes.add(
                        "line " + header.line()
                                + " begins with a number, and was read as the header; --no-header with --columns reads it as a record");
            }
            if (quotes == QuoteStyle.EVERYWHERE && options.otherwise() == ColumnType.AUTO) {
                notes.add(
                        "every field is in quotes, so numbers in quotes are read as numbers; --types text reads text");
            }
            this.columns = new CsvColumns(names, options, dialect, sample);
            noteSpaces(header, sample);
            judge(() -> sample.isEmpty() ? reader.read() : sample.remove());
        }
    }

    /** Shows every record to the columns, except for a last line of totals. */
    private void judge(IOSupplier<@Nullable CsvRecord> records) throws IOException {
        CsvRecord last = null;
        for (CsvRecord record = records.get(); record != null; record = records.get()) {
            if (record.width() > 0 && fits(record, columns.count())) {
                if (last != null) {
                    columns.sample(last);
                }
                last = record;
            }
        }
        if (last != null && isCalledTotal(last) && columns.haveSumIn(last)) {
            lineOfTotals = last.line();
        } else if (last != null) {
            columns.sample(last);
            if (isCalledTotal(last)) {
                notes.add("line " + last.line()
                        + " is called a total, but has the sum of no column, so it is read as a record");
            }
        }
        columns.settle();
    }

    private static boolean isCalledTotal(CsvRecord record) {
        return record.fields().stream()
                .filter(field -> !field.isAbsent())
                .limit(1)
                .anyMatch(field -> TOTAL.matcher(field.content()).matches());
    }

    /** Finds the separator, and passes over what stands above the header. */
    private char layOut(CsvRecordReader reader, CsvOptions options) throws IOException {
        List<Line> lines = reader.peek(FileSample.LENGTH);
        Character named = CsvLayout.named(lines);
        if (named != null) {
            reader.skipLine();
            lines = lines.subList(1, lines.size());
        }
        char told = options.separator() == CsvOptions.ANY_SEPARATOR && named != null ? named : options.separator();
        CsvLayout layout = told == CsvOptions.ANY_SEPARATOR ? CsvLayout.of(lines) : CsvLayout.of(lines, told);
        reader.setSeparator(layout.separator());
        for (int i = 0; options.header() && i < layout.above(); i++) {
            CsvRecord above = reader.read();
            if (above != null && above.filled() > 0) {
                notes.add("line " + above.line() + " is above the header and was left out: "
                        + ColumnEvidence.excerpt(above.fields().get(0).content()));
            }
        }
        return layout.separator();
    }

    private static CsvRecord header(CsvRecordReader reader) throws IOException {
        CsvRecord header = reader.read();
        if (header == null) {
            throw new IOException("the file is empty; its first line should name the columns");
        }
        if (header.problem() != null) {
            throw new IOException("line " + header.line() + ", the header: " + header.problem());
        }
        return header;
    }

    private static Deque<CsvRecord> takeSample(CsvRecordReader reader) throws IOException {
        Deque<CsvRecord> sample = new ArrayDeque<>();
        long characters = 0;
        for (CsvRecord record = reader.read();
                record != null;
                record = characters < FileSample.LENGTH ? reader.read() : null) {
            sample.add(record);
            for (CsvField field : record.fields()) {
                characters += field.text().length() + 1;
            }
        }
        return sample;
    }

    /** Refuses a file whose header belongs to other records than it has. */
    private static void requireWidth(List<String> names, Collection<CsvRecord> sample) throws IOException {
        CsvRecord misfit = null;
        int misfits = 0;
        for (CsvRecord record : sample) {
            if (record.problem() == null && !fits(record, names.size())) {
                misfits++;
                misfit = misfit == null ? record : misfit;
            }
        }
        if (misfit != null && 2 * misfits > sample.size()) {
            throw new IOException(
                    "there are " + names.size() + " columns, " + names + ", but line " + misfit.line() + " has "
                            + misfit.fields().size()
                            + " fields, as most lines do; name the separator with --separator, or add the missing name to the header");
        }
    }

    private static QuoteStyle quotes(@Nullable CsvRecord header, Collection<CsvRecord> sample) {
        boolean hasValues = false;
        for (CsvRecord record : sample) {
            for (CsvField field : record.fields()) {
                if (!field.quoted() && !field.isAbsent()) {
                    hasValues = true;
                    if (isText(field.content())) {
                        return QuoteStyle.WHERE_NEEDED;
                    }
                }
            }
        }
        boolean isHeaderQuoted = header != null
                && header.fields().stream().allMatch(field -> field.quoted() || field.isAbsent())
                && header.fields().stream().anyMatch(field -> field.text().matches("\\w+"));
        return isHeaderQuoted && !hasValues && !sample.isEmpty() ? QuoteStyle.EVERYWHERE : QuoteStyle.TEXTS;
    }

    private static boolean isText(String unquoted) {
        return DecimalStyle.POINT.number(unquoted) == null
                && !ColumnEvidence.isBoolean(unquoted)
                && !ColumnEvidence.isMissingNumber(unquoted);
    }

    /** Says that texts lose the spaces around them, unless the header shows that they belong to the separators. */
    private void noteSpaces(@Nullable CsvRecord header, Collection<CsvRecord> sample) {
        boolean isSpaced = header != null
                && header.fields().size() > 1
                && header.fields().stream()
                        .skip(1)
                        .allMatch(field -> field.text().startsWith(" "));
        for (CsvRecord record : sample) {
            for (CsvField field : record.width() == 0 ? List.<CsvField>of() : record.fields()) {
                String text = isSpaced ? field.text().stripLeading() : field.text();
                if (!field.quoted() && !text.equals(field.content()) && isText(field.content())) {
                    notes.add("line " + record.line() + " has " + ColumnEvidence.excerpt(text)
                            + ", which was read without its spaces; quotes around a field keep them");
                    return;
                }
            }
        }
    }

    private static boolean fits(CsvRecord record, int columns) {
        return record.fields().size() == columns || (record.fields().size() > columns && record.width() <= columns);
    }

    /** Whether quotes say which fields are text, as in an export. */
    public boolean marksText() {
        return quotes == QuoteStyle.TEXTS;
    }

    /** Adds a note for each column of {@code --types} that the file lacks. */
    public void noteUnusedTypes(Set<String> typed) {
        typed.stream()
                .filter(name -> !columns.has(name))
                .sorted()
                .forEach(name -> notes.add("--types has no effect on \"" + name
                        + "\": the file has no such column; the import reads " + columns.read()));
    }

    /**
     * Refuses a file that lacks columns which every record needs.
     *
     * @throws IOException with the columns that there are
     */
    public void requireColumns(List<String> needed) throws IOException {
        List<String> read = columns.read();
        for (String name : needed) {
            if (!read.contains(name)) {
                boolean isSplitWrongly = read.size() == 1 && read.get(0).matches(".*[;,\\t|].*");
                throw new IOException("the file has no column \"" + name + "\", which is the key of the table; it has "
                        + read
                        + (isSplitWrongly ? "; if the file has another separator, name it with --separator" : ""));
            }
        }
    }

    /** The records, with some notes before those of the file. */
    RecordSource read(List<String> firstNotes) throws IOException {
        CsvRecordReader reader = new CsvRecordReader(new TextLines(text.get()));
        reader.setSeparator(separator);
        return new RecordSource() {
            @Override
            public @Nullable SourceRecord next() throws IOException {
                CsvRecord record = reader.read();
                while (record != null
                        && (record.line() <= lastAbove || (record.problem() == null && record.width() == 0))) {
                    record = reader.read();
                }
                return record == null ? null : converted(record);
            }

            @Override
            public List<String> columns() {
                return columns.read();
            }

            @Override
            public List<String> notes() {
                return Stream.of(firstNotes, notes, columns.notes())
                        .flatMap(List::stream)
                        .toList();
            }

            @Override
            public void close() throws IOException {
                reader.close();
            }
        };
    }

    private SourceRecord converted(CsvRecord record) {
        if (record.problem() != null) {
            return new SourceRecord.Malformed(record.line(), record.problem());
        } else if (!fits(record, columns.count())) {
            return new SourceRecord.Malformed(
                    record.line(), record.fields().size() + " fields, but there are " + columns.count() + " columns");
        } else if (record.line() == lineOfTotals) {
            return new SourceRecord.Malformed(
                    record.line(),
                    "this is the total of the other lines, and a sum would count it twice; delete the line");
        }
        try {
            return new SourceRecord.Item(record.line(), columns.attributes(record));
        } catch (IllegalArgumentException e) {
            return new SourceRecord.Malformed(record.line(), String.valueOf(e.getMessage()));
        }
    }
}
