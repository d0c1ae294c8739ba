package io.partita.shell.source;

import io.partita.shell.source.ColumnEvidence.Sighting;
import io.partita.shell.source.CsvColumn.CsvDialect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The columns of a CSV file: named by its header, and typed by its records. */
final class CsvColumns {
    private final List<String> written;
    private final List<String> names;
    private final CsvOptions options;
    private final CsvDialect dialect;
    /** A column for each field of a record; null where fields are not read. */
    private final List<@Nullable CsvColumn> columns = new ArrayList<>();
    /** Fields that were empty in the sample and have no name. */
    private final Set<Integer> nameless = new HashSet<>();

    private final List<String> notes = new ArrayList<>();

    /**
     * @param names of the header, or of the options if there is none
     * @throws IOException if they cannot be the names of attributes
     */
    CsvColumns(List<String> names, CsvOptions options, CsvDialect dialect, Collection<CsvRecord> sample)
            throws IOException {
        this.options = options;
        this.written = options.header() ? distinct(names, sample) : names;
        this.names = written.stream().map(this::spelled).toList();
        this.dialect = dialect;
        nameColumns(sample);
    }

    /** Numbers the names that the header repeats, and names the columns that have values but no name. Surveys have both. */
    private List<String> distinct(List<String> header, Collection<CsvRecord> sample) throws IOException {
        if (options.columns().isEmpty()
                && header.size() > 1
                && !header.get(0).isEmpty()
                && header.stream().skip(1).allMatch(String::isEmpty)
                && hasData(1, sample)) {
            throw new IOException(
                    "the header " + header + " looks like a title; remove that line, or name the other columns in it");
        }
        Set<String> taken = new HashSet<>(header);
        Set<String> seen = new HashSet<>();
        List<String> distinct = new ArrayList<>(header);
        for (int i = 0; i < header.size(); i++) {
            String given = header.get(i);
            if (given.isEmpty() ? hasData(i, sample) : !seen.add(given)) {
                String stem = given.isEmpty() ? "column_" : given + "_";
                int number = given.isEmpty() ? i + 1 : 2;
                while (!taken.add(stem + number)) {
                    number++;
                }
                distinct.set(i, stem + number);
                notes.add("column " + (i + 1) + (given.isEmpty() ? " has no name" : " repeats the name " + given)
                        + ", so it is called " + distinct.get(i) + "; --columns names the columns to read");
            }
        }
        return distinct;
    }

    private static boolean hasData(int column, Collection<CsvRecord> sample) {
        List<String> values = values(column, sample);
        return !values.isEmpty() && !(column == 0 && areRowNumbers(values));
    }

    private static List<String> values(int column, Collection<CsvRecord> sample) {
        return sample.stream()
                .filter(record -> record.fields().size() > column)
                .map(record -> record.fields().get(column).content())
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** Returns the table's spelling of a name, if only the case differs and the match is unambiguous. */
    private String spelled(String name) {
        Set<String> known = options.attributes().stream().anyMatch(name::equalsIgnoreCase)
                ? options.attributes()
                : options.types().keySet();
        List<String> alike = known.stream().filter(name::equalsIgnoreCase).toList();
        if (alike.size() > 1) {
            // A declared column takes precedence over sampled attributes.
            alike = alike.stream().filter(options.types()::containsKey).toList();
        }
        if (alike.size() != 1
                || alike.contains(name)
                || written.stream().filter(name::equalsIgnoreCase).count() > 1) {
            return name;
        }
        notes.add("column " + name + " is " + alike.get(0) + " in the table");
        return alike.get(0);
    }

    /** Whether the file has the column, in its own spelling or in that of the table. */
    boolean has(String name) {
        return written.contains(name) || names.contains(name);
    }

    private void nameColumns(Collection<CsvRecord> sample) throws IOException {
        List<String> wanted = options.columns();
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            if (name.isEmpty()) {
                if (wanted.isEmpty()) {
                    passOver(i, sample);
                }
                columns.add(null);
                continue;
            }
            if (!seen.add(name)) {
                throw new IOException("--columns names the column \"" + name + "\" twice");
            }
            boolean isRead = wanted.isEmpty() || wanted.contains(name) || wanted.contains(written.get(i));
            ColumnType type = options.type(options.types().containsKey(written.get(i)) ? written.get(i) : name);
            columns.add(isRead ? new CsvColumn(name, type, dialect) : null);
        }
        for (String name : wanted) {
            if (name.isEmpty() || !has(name)) {
                throw new IOException("the file has no column \"" + name + "\"; it has " + names);
            }
        }
    }

    /** Leaves out a column without a name. It is empty, or has the numbers of the rows, as pandas and R write them. */
    private void passOver(int column, Collection<CsvRecord> sample) {
        if (values(column, sample).isEmpty()) {
            nameless.add(column);
        } else {
            notes.add("the first column has no name and was left out; it numbers the rows");
        }
    }

    private static boolean areRowNumbers(List<String> values) {
        String first = values.get(0);
        if (!first.equals("0") && !first.equals("1")) {
            return false;
        }
        for (int i = 0; i < values.size(); i++) {
            if (!values.get(i).equals(String.valueOf(i + first.charAt(0) - '0'))) {
                return false;
            }
        }
        return true;
    }

    /** Whether a record has, in some column, the sum of the records that were sampled. */
    boolean haveSumIn(CsvRecord record) {
        return IntStream.range(0, columns.size())
                .anyMatch(i -> columns.get(i) != null
                        && columns.get(i)
                                .evidence()
                                .hasSum(record.fields().get(i).content()));
    }

    void sample(CsvRecord record) {
        for (int i = 0; i < columns.size(); i++) {
            CsvColumn column = columns.get(i);
            if (column != null) {
                column.sample(record.fields().get(i), record.line());
            }
        }
    }

    /** Decides what the columns hold, after the last record. */
    void settle() throws IOException {
        DecimalStyle common = options.decimals() != null ? options.decimals() : commonStyle();
        boolean isComma = options.decimals() == null && common == DecimalStyle.COMMA;
        for (CsvColumn column : columns) {
            if (column == null) {
                continue;
            }
            ColumnEvidence evidence = column.evidence();
            // Between commas, "38,40" may be a list. It must not turn the 1.250 of another column into 1250.
            boolean isWeak = isComma && dialect.separator() == ',' && evidence.hasUnsurePoint();
            Sighting unsure = common == null || isWeak ? evidence.ambiguity(dialect.separator(), isWeak) : null;
            if (unsure != null && column.isDeclaredNumber()) {
                throw new IOException("column " + column.name() + ": " + question(unsure));
            }
            column.settle(style(column, common), unsure != null);
            note(column, unsure);
        }
    }

    /** The style that columns prove, if they prove only one; else null. */
    private @Nullable DecimalStyle commonStyle() {
        List<CsvColumn> commas = proving(DecimalStyle.COMMA);
        for (CsvColumn column : commas) {
            notes.add("column " + column.name() + " was read with a decimal comma: "
                    + column.proof(DecimalStyle.COMMA).words() + "; --decimal . reads a decimal point, and "
                    + ColumnType.TEXT.optionFor(column.name()) + " keeps the text");
        }
        if (commas.isEmpty() == proving(DecimalStyle.POINT).isEmpty()) {
            return null;
        }
        return commas.isEmpty() ? DecimalStyle.POINT : DecimalStyle.COMMA;
    }

    private List<CsvColumn> proving(DecimalStyle style) {
        return columns.stream()
                .filter(column -> column != null && column.proof(style) != null)
                .toList();
    }

    private static DecimalStyle style(CsvColumn column, @Nullable DecimalStyle common) {
        if (common != null) {
            return common;
        }
        return column.proof(DecimalStyle.COMMA) != null ? DecimalStyle.COMMA : DecimalStyle.POINT;
    }

    private void note(CsvColumn column, @Nullable Sighting unsure) {
        String name = column.name();
        Sighting date = column.evidence().unsortedDate();
        if (column.isFoundDate()) {
            notes.add("column " + name + " has dates such as " + ColumnEvidence.excerpt(date.text())
                    + ", which were read as day, month and year; " + ColumnType.TEXT.optionFor(name)
                    + " keeps the text");
            return;
        } else if (!column.isFoundText()
                && !column.evidence().isQuotedNumbers()
                && !(column.isDeclaredText() && date != null)) {
            return;
        }
        Sighting spoiler = column.evidence().spoiler();
        Sighting nullWord = column.evidence().nullWord();
        if (unsure != null) {
            notes.add("column " + name + " was read as text: " + question(unsure));
        } else if (column.evidence().isQuotedNumbers() && options.type(name) == ColumnType.AUTO) {
            notes.add("column " + name + " was read as text, because all its numbers are in quotes; "
                    + ColumnType.NUMBER.optionFor(name) + " reads numbers");
        } else if (date != null) {
            notes.add("column " + name + " has dates such as " + ColumnEvidence.excerpt(date.text())
                    + ". They were read as text and do not sort by time; dates such as 2024-01-31 do"
                    + (column.evidence().isDottedDates()
                            ? ", and " + ColumnType.DATE.optionFor(name) + " stores them so"
                            : ""));
        } else if (spoiler != null) {
            notes.add("column " + name + " was read as text, because " + spoiler.words() + "; "
                    + ColumnType.NUMBER.optionFor(name) + " reads numbers, and reports such lines");
        } else if (nullWord != null && column.isFoundText()) {
            notes.add("column " + name + ": " + nullWord.words() + ", which was read as text; --null " + nullWord.text()
                    + " reads it as NULL");
        }
    }

    private static String question(Sighting unsure) {
        return unsure.words() + ", which may be "
                + DecimalStyle.POINT.number(unsure.text()).toPlainString() + " or "
                + DecimalStyle.COMMA.number(unsure.text()).toPlainString()
                + "; say which with --decimal . or --decimal ,";
    }

    /** What the caller should know of how the file was understood. */
    List<String> notes() {
        return Stream.concat(
                        notes.stream(),
                        columns.stream().filter(Objects::nonNull).flatMap(column -> column.changes().notes().stream()))
                .toList();
    }

    /** The names of the columns that are read. */
    List<String> read() {
        List<String> read = new ArrayList<>();
        for (CsvColumn column : columns) {
            if (column != null) {
                read.add(column.name());
            }
        }
        return read;
    }

    int count() {
        return columns.size();
    }

    /**
     * The attributes of a record.
     *
     * @throws IllegalArgumentException if a field cannot have the type of its column
     */
    Map<String, @Nullable Object> attributes(CsvRecord record) {
        Map<String, @Nullable Object> attributes = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            CsvColumn column = columns.get(i);
            CsvField field = record.fields().get(i);
            if (column != null && !column.isAbsent(field)) {
                attributes.put(column.name(), column.value(field, record.line()));
            } else if (column == null && nameless.contains(i) && !field.isAbsent()) {
                throw new IllegalArgumentException("field " + (i + 1) + " has the value "
                        + ColumnEvidence.excerpt(field.text()) + ", but its column has no name");
            }
        }
        return attributes;
    }
}
