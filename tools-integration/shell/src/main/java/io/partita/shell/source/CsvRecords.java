package io.partita.shell.source;

import io.partita.shell.source.CsvColumn.CsvDialect;
import io.partita.shell.source.TextLines.Line;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records of a CSV file (RFC 4180, UTF-8). A field without quotes and without text is an absent attribute. What the file
 * leaves open (its separator, a title above the header, how it writes numbers) its first megabyte tells.
 */
public final class CsvRecords implements RecordSource {
    private static final Pattern SPACES = Pattern.compile("^[\\s\\u00A0]+|[\\s\\u00A0]+$");
    private static final Pattern TOTAL = Pattern.compile("(?i)(grand )?totals?:?|sum:?|summe:?|gesamt:?");

    private final CsvRecordReader reader;
    private final Deque<CsvRecord> sample = new ArrayDeque<>();
    private final List<String> notes = new ArrayList<>();
    private final CsvColumns columns;
    private @Nullable CsvRecord last;

    /**
     * Reads the header and a sample of the records.
     *
     * @throws IOException if the file has no usable header, or cannot be understood without being told more
     */
    public CsvRecords(InputStream input, CsvOptions options) throws IOException {
        this(FileSample.of(input, null), options);
    }

    CsvRecords(FileSample beginning, CsvOptions options) throws IOException {
        this.reader = new CsvRecordReader(new TextLines(beginning));
        char separator = layOut(options);
        CsvRecord header = options.header() ? header() : null;
        takeSample();
        QuoteStyle quotes = quotes(header, sample);
        CsvDialect dialect =
                new CsvDialect(separator, quotes, options.nullText(), options.decimals() != null, options.rawText());
        List<String> names = header == null
                ? options.columns()
                : header.fields().stream()
                        .map(dialect::restored)
                        .map(CsvRecords::name)
                        .toList();
        requireWidth(names);
        if (quotes == QuoteStyle.EVERYWHERE && options.otherwise() == ColumnType.AUTO) {
            notes.add("every field is in quotes, so numbers in quotes are read as numbers; --types text reads text");
        }
        this.columns = new CsvColumns(names, options, dialect, sample);
        noteSpaces(header);
    }

    /** Finds the separator, and passes over what stands above the header. */
    private char layOut(CsvOptions options) throws IOException {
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

    private CsvRecord header() throws IOException {
        CsvRecord header = reader.read();
        if (header == null) {
            throw new IOException("the file is empty; its first line should name the columns");
        }
        if (header.problem() != null) {
            throw new IOException("line " + header.line() + ", the header: " + header.problem());
        }
        return header;
    }

    private static String name(CsvField field) {
        return field.quoted() ? field.text() : SPACES.matcher(field.text()).replaceAll("");
    }

    private void takeSample() throws IOException {
        long characters = 0;
        while (characters < FileSample.LENGTH) {
            CsvRecord record = reader.read();
            if (record == null) {
                return;
            }
            sample.add(record);
            for (CsvField field : record.fields()) {
                characters += field.text().length() + 1;
            }
        }
    }

    /** Refuses a file whose header belongs to other records than it has. */
    private void requireWidth(List<String> names) throws IOException {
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
    private void noteSpaces(@Nullable CsvRecord header) {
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

    private void noteTotals() {
        if (last != null) {
            String first = last.fields().stream()
                    .filter(field -> !field.isAbsent())
                    .findFirst()
                    .map(CsvField::content)
                    .orElse("");
            if (TOTAL.matcher(first).matches()) {
                notes.add("line " + last.line() + " looks like a total of the other lines, and is read as a record");
            }
        }
    }

    private static boolean fits(CsvRecord record, int columns) {
        return record.fields().size() == columns || (record.fields().size() > columns && record.width() <= columns);
    }

    @Override
    public List<String> notes() {
        return Stream.concat(notes.stream(), columns.notes().stream()).toList();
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

    /** The columns that are read, in the order of the file. */
    public List<String> names() {
        return columns.read();
    }

    @Override
    public @Nullable SourceRecord next() throws IOException {
        CsvRecord record = sample.isEmpty() ? reader.read() : sample.remove();
        while (record != null && record.problem() == null && record.width() == 0) {
            record = sample.isEmpty() ? reader.read() : sample.remove();
        }
        if (record == null) {
            noteTotals();
            last = null;
            return null;
        }
        last = record;
        if (record.problem() != null) {
            return new SourceRecord.Malformed(record.line(), record.problem());
        }
        if (!fits(record, columns.count())) {
            return new SourceRecord.Malformed(
                    record.line(), record.fields().size() + " fields, but there are " + columns.count() + " columns");
        }
        try {
            return new SourceRecord.Item(record.line(), columns.attributes(record));
        } catch (IllegalArgumentException e) {
            return new SourceRecord.Malformed(record.line(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
