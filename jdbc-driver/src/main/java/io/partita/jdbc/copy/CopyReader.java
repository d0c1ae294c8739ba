package io.partita.jdbc.copy;

import io.partita.engine.api.item.AttributeValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.plans.CopyFormat;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits the data of COPY FROM into rows and fields. For one thread. */
public final class CopyReader implements CopyRows {
    /** An item has 400 KB, and its text at most a few characters for each byte. */
    private static final int LONGEST_ROW = 4 << 20;

    private static final int END = -1;

    private final Reader input;
    private final CopyFormat format;
    private final List<String> columns;
    private final char[] buffer = new char[8 << 10];
    private final StringBuilder field = new StringBuilder();
    private int position;
    private int filled;
    private int length;
    private long line;
    private long nextLine = 1;
    private boolean isQuoted;
    private @Nullable String plain;
    private @Nullable Boolean endsWithReturns;

    public CopyReader(Reader input, CopyFormat format, List<String> columns) {
        this.input = input;
        this.format = format;
        this.columns = columns;
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public @Nullable List<@Nullable AttributeValue> next() throws IOException, SQLException {
        List<@Nullable String> row = line == 0 ? begin() : null;
        if (row == null) {
            skipEmptyLines();
            row = fields();
        }
        if (row != null && row.size() != columns.size()) {
            throw malformed("the line has " + row.size() + " fields for " + columns.size() + " columns ("
                    + String.join(", ", columns) + "); the delimiter is "
                    + (format.delimiter() == '\t' ? "a tab" : "'" + format.delimiter() + "'"));
        }
        if (row == null) {
            return null;
        }
        List<@Nullable AttributeValue> values = new ArrayList<>(row.size());
        row.forEach(text -> values.add(text == null ? null : AttributeValue.of(text)));
        return values;
    }

    /** With several columns, an empty line can be no row. Returns whether there was one. */
    private boolean skipEmptyLines() throws IOException, SQLException {
        long first = nextLine;
        while (columns.size() > 1 && (peek() == '\n' || peek() == '\r')) {
            length = 0;
            read();
        }
        return nextLine > first;
    }

    /** Passes a byte order mark and the header. Returns the first row if it has read that too. */
    private @Nullable List<@Nullable String> begin() throws IOException, SQLException {
        skip('\uFEFF');
        boolean isAfterEmptyLine = format.header() != CopyFormat.Header.NONE && skipEmptyLines();
        List<@Nullable String> names = format.header() == CopyFormat.Header.NONE ? null : fields();
        if (isAfterEmptyLine
                && format.header() != CopyFormat.Header.MATCH
                && names != null
                && names.stream()
                        .noneMatch(name -> columns.stream().anyMatch(column -> column.equalsIgnoreCase(name)))) {
            // The empty line was the header, as in PostgreSQL.
            return names;
        } else if (format.header() == CopyFormat.Header.MATCH && !columns.equals(names)) {
            throw malformed("the header must name the columns " + String.join(", ", columns) + " in this order");
        }
        return null;
    }

    private @Nullable List<@Nullable String> fields() throws IOException, SQLException {

        line = nextLine;
        length = 0;
        if (peek() == END) {
            return null;
        }
        List<@Nullable String> row = new ArrayList<>(columns.size());
        int end;
        do {
            end = readField();
            if (row.isEmpty() && end != format.delimiter() && !isQuoted && "\\.".contentEquals(field)) {
                return null;
            }
            row.add(value(row.size()));
        } while (end == format.delimiter());
        if (end != END) {
            endLine(end);
        }
        return row;
    }

    /** A carriage return alone ends lines only in data that has no other line ends. Otherwise it is part of a value. */
    private void endLine(int end) throws IOException, SQLException {
        boolean isBare = end == '\r' && peek() != '\n';
        if (endsWithReturns != null && endsWithReturns != isBare && columns.size() == 1) {
            throw malformed("a carriage return stands within a line; "
                    + (format.isCsv() ? "quote the value" : "write it as \\r"));
        }
        endsWithReturns = isBare;
        if (end == '\r') {
            skip('\n');
        }
    }

    /** Returns the character that has ended the field. Escapes of the text format stay as they are written. */
    private int readField() throws IOException, SQLException {
        field.setLength(0);
        isQuoted = false;
        plain = plainField();
        if (plain != null) {
            return read();
        }
        while (true) {
            int next = read();
            if (next == END || next == format.delimiter() || next == '\n' || next == '\r') {
                return next;
            } else if (format.isCsv() && next == format.quote()) {
                readQuoted();
            } else {
                field.append((char) next);
                if (!format.isCsv() && next == '\\' && peek() != END) {
                    field.append((char) read());
                }
            }
        }
    }

    /** Takes a field that ends within the buffer and has neither quotes nor backslashes, or returns null. */
    private @Nullable String plainField() {
        char delimiter = format.delimiter();
        char quote = format.isCsv() ? format.quote() : '\\';
        for (int end = position; end < filled; end++) {
            char next = buffer[end];
            if (next == delimiter || next == '\n' || next == '\r') {
                String text = new String(buffer, position, end - position);
                length += text.length();
                position = end;
                return text;
            } else if (next == quote || next == '\\') {
                break;
            }
        }
        return null;
    }

    private void readQuoted() throws IOException, SQLException {
        isQuoted = true;
        for (int next = read(); next != END; next = read()) {
            if (next == format.escape() && (peek() == format.quote() || peek() == format.escape())) {
                field.append((char) read());
            } else if (next == format.quote()) {
                return;
            } else {
                field.append((char) next);
            }
        }
        throw malformed("a quote that opens here is never closed");
    }

    private @Nullable String value(int place) throws SQLException {
        String text = plain != null ? plain : field.toString();
        if (text.equals(format.nullText()) && place < columns.size()) {
            String column = columns.get(place);
            if (isQuoted
                    ? CopyFormat.has(format.forceNull(), column)
                    : !CopyFormat.has(format.forceNotNull(), column)) {
                return null;
            }
        }
        try {
            return format.isCsv() || plain != null ? text : CopyEscapes.decode(text);
        } catch (CharacterCodingException notText) {
            throw SqlErrors.of(
                    SqlState.BAD_COPY_DATA,
                    "the escaped bytes of field " + (place + 1)
                            + " are not UTF-8; for binary data, write \\\\x before its digits",
                    notText);
        }
    }

    private void skip(char expected) throws IOException, SQLException {
        if (peek() == expected) {
            read();
        }
    }

    private int read() throws IOException, SQLException {
        int next = peek();
        if (next != END) {
            position++;
        }
        if (next == '\n' || (next == '\r' && peek() != '\n')) {
            nextLine++;
        }
        if (++length > LONGEST_ROW) {
            throw malformed("the row has more than " + LONGEST_ROW
                    + " characters, but an item holds 400 KB; look for a quote that is never closed");
        }
        return next;
    }

    private int peek() throws IOException {
        while (position == filled) {
            position = 0;
            filled = input.read(buffer);
        }
        return filled < 0 ? END : buffer[position];
    }

    private static SQLException malformed(String cause) {
        return SqlErrors.of(SqlState.BAD_COPY_DATA, cause);
    }
}
