package io.partita.shell.source;

import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ExcelReaderException;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.jspecify.annotations.Nullable;

/** One sheet of an .xlsx file as CSV, so that titles, headers and totals are found as in any other table. Only its text is in quotes. */
final class Workbook implements Closeable {
    /** Excel shows no more digits, and stores 0.3 as 0.30000000000000004 after a sum. */
    private static final MathContext SHOWN_DIGITS = new MathContext(15);

    /** The parts of a number format that are no placeholders: quoted text, an escaped character, a colour or a locale. */
    private static final Pattern LITERALS =
            Pattern.compile("\"[^\"]*\"|\\\\.|_.|\\[(?![hms]+])[^]]*]|general", Pattern.CASE_INSENSITIVE);

    private final SourceFile file;
    private final List<String> notes = new ArrayList<>();
    private final SourceFile csv;

    /** How many line breaks the cells have that precede a line of the CSV. */
    private final TreeMap<Long, Long> extraLines = new TreeMap<>(Map.of(0L, 0L));

    /** @param name of the sheet; null for the first visible one that has cells */
    Workbook(SourceFile file, @Nullable String name) throws IOException {
        this.file = file;
        file.setPlaces(line -> "row " + (line - extraLines.floorEntry(line).getValue()));
        try (ReadableWorkbook book = open(file)) {
            Sheet sheet = sheet(book, name);
            int width = width(sheet);
            this.csv = SourceFile.copyOf("sheet", target -> write(sheet, width, target));
        } catch (ExcelReaderException | UncheckedIOException broken) {
            throw unreadable(broken);
        }
        csv.watch(read -> file.advance(read.fraction()));
    }

    private static ReadableWorkbook open(SourceFile file) throws IOException {
        try {
            return new ReadableWorkbook(file.path().toFile(), new ReadingOptions(true, false));
        } catch (IOException broken) {
            throw unreadable(broken);
        }
    }

    private static IOException unreadable(Exception cause) {
        return new IOException(
                "this is no readable .xlsx workbook (" + cause.getMessage() + ")" + ForeignFormat.BINARY_FILES, cause);
    }

    private Sheet sheet(ReadableWorkbook book, @Nullable String name) throws IOException {
        List<Sheet> filled = new ArrayList<>();
        for (Sheet sheet : book.getSheets().toList()) {
            if (name == null
                    ? sheet.getVisibility() == SheetVisibility.VISIBLE && hasCells(sheet)
                    : sheet.getName().equalsIgnoreCase(name)) {
                filled.add(sheet);
            }
        }
        if (filled.isEmpty()) {
            throw new IOException(
                    name == null
                            ? "the workbook has no cells"
                            : "the workbook has no sheet " + name + "; it has "
                                    + book.getSheets().map(Sheet::getName).toList());
        } else if (filled.size() > 1) {
            notes.add("only the first of the sheets "
                    + filled.stream().map(Sheet::getName).toList() + " was read; --sheet names another");
        }
        return filled.get(0);
    }

    private static boolean hasCells(Sheet sheet) throws IOException {
        try (Stream<Row> rows = sheet.openStream()) {
            return rows.anyMatch(row -> width(row) > 0);
        }
    }

    private int width(Sheet sheet) throws IOException {
        int width = 0;
        try (Stream<Row> rows = sheet.openStream()) {
            for (Iterator<Row> each = rows.iterator(); each.hasNext(); file.advance(0)) {
                width = Math.max(width, width(each.next()));
            }
        }
        return width;
    }

    private static int width(Row row) {
        return row.stream()
                .filter(Workbook::hasValue)
                .mapToInt(cell -> cell.getColumnIndex() + 1)
                .max()
                .orElse(0);
    }

    private static boolean hasValue(@Nullable Cell cell) {
        return cell != null
                && (cell.getValue() == null
                        ? cell.getType() == CellType.FORMULA && cell.getRawValue() == null
                        : !cell.getValue().equals(""));
    }

    private void write(Sheet sheet, int width, OutputStream target) throws IOException {
        Writer text = new BufferedWriter(new OutputStreamWriter(target, StandardCharsets.UTF_8));
        try (Stream<Row> rows = sheet.openStream()) {
            int written = 0;
            for (Iterator<Row> each = rows.iterator(); each.hasNext(); file.advance(0)) {
                Row row = each.next();
                text.write("\n".repeat(Math.max(0, row.getRowNum() - written - 1)));
                written = row.getRowNum();
                String line = IntStream.range(0, width(row) == 0 ? 0 : width)
                        .mapToObj(column ->
                                row.getOptionalCell(column).map(this::field).orElse(""))
                        .collect(Collectors.joining(","));
                if (line.contains("\n")) {
                    long extra = extraLines.lastEntry().getValue()
                            + line.chars()
                                    .filter(character -> character == '\n')
                                    .count();
                    extraLines.put(written + 1 + extra, extra);
                }
                text.write(line);
                text.write('\n');
            }
        }
        text.flush();
    }

    private String field(Cell cell) {
        if (cell.getType() == CellType.FORMULA && cell.getRawValue() == null) {
            throw new ExcelReaderException("the formula in " + cell.getAddress()
                    + " has no stored result; open the file in a spreadsheet, and save it");
        } else if (!hasValue(cell)) {
            if (cell.getType() == CellType.FORMULA
                    && notes.stream().noneMatch(note -> note.startsWith("the formula"))) {
                notes.add(
                        "the formula in " + cell.getAddress()
                                + " has an empty result; if a program has written the file, open it in a spreadsheet, and save it");
            }
            return "";
        } else if (cell.getValue() instanceof BigDecimal number) {
            return number(cell, (number.scale() > 0 ? number.round(SHOWN_DIGITS) : number).stripTrailingZeros());
        }
        String text = cell.getValue().toString();
        return cell.getValue() instanceof Boolean || cell.getType() == CellType.ERROR ? text : quoted(text);
    }

    private static String number(Cell cell, BigDecimal number) {
        String format = LITERALS.matcher(Objects.requireNonNullElse(cell.getDataFormatString(), ""))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
        boolean hasDay = format.contains("d") || format.contains("y") || format.contains("mmm");
        boolean hasTime = format.contains("h") || format.contains("s");
        if (hasDay) {
            LocalDateTime time = cell.asDate();
            return quoted(
                    hasTime || !time.toLocalTime().equals(LocalTime.MIDNIGHT)
                            ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time)
                            : time.toLocalDate().toString());
        } else if (hasTime) {
            long seconds = Math.round(
                    Math.abs(number.doubleValue()) * Duration.ofDays(1).toSeconds());
            return quoted(String.format(
                    Locale.ROOT,
                    "%s%02d:%02d:%02d",
                    number.signum() < 0 ? "-" : "",
                    seconds / 3600,
                    seconds / 60 % 60,
                    seconds % 60));
        }
        String digits = number.toPlainString();
        // A format such as 00000 shows a code, whose zeros count.
        return format.matches("00+") && digits.matches("\\d+")
                ? quoted("0".repeat(Math.max(0, format.length() - digits.length())) + digits)
                : digits;
    }

    private static String quoted(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }

    FileSample asCsv() throws IOException {
        return Records.opened(csv.read(), content -> FileSample.of(content, null));
    }

    List<String> notes() {
        return notes;
    }

    @Override
    public void close() throws IOException {
        csv.close();
    }
}
