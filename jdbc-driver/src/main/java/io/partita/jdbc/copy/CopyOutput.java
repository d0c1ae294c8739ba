package io.partita.jdbc.copy;

import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.plans.CopyFormat;
import java.io.IOException;
import java.io.Writer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the data of COPY TO. */
public record CopyOutput(CopyFormat format, Writer output) {
    /** Writes the rows as they are read, and returns their number. */
    public long write(ResultSet rows) throws SQLException {
        List<String> columns = new ArrayList<>();
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
            columns.add(rows.getMetaData().getColumnLabel(column));
        }
        try {
            header(columns);
            long count = 0;
            for (; rows.next(); count++) {
                List<@Nullable String> values = new ArrayList<>(columns.size());
                for (int column = 1; column <= columns.size(); column++) {
                    values.add(text(rows, column));
                }
                row(columns, values);
            }
            output.flush();
            return count;
        } catch (IOException failure) {
            throw SqlErrors.of(SqlState.STREAM_FAILED, "COPY cannot write its rows: " + failure.getMessage(), failure);
        }
    }

    /** Writes the names of the columns, if the format has them. */
    public void header(List<String> columns) throws IOException {
        if (format.header() != CopyFormat.Header.NONE) {
            line(columns.stream().map(name -> field(name, false)).toList());
        }
    }

    public void row(List<String> columns, List<@Nullable String> values) throws IOException {
        List<String> fields = new ArrayList<>(columns.size());
        for (String column : columns) {
            String value = values.get(fields.size());
            fields.add(value == null ? format.nullText() : field(value, CopyFormat.has(format.forceQuote(), column)));
        }
        line(fields);
    }

    private static @Nullable String text(ResultSet rows, int column) throws SQLException {
        return rows.getObject(column) instanceof byte[] bytes
                ? "\\x" + HexFormat.of().formatHex(bytes)
                : rows.getString(column);
    }

    private void line(List<String> fields) throws IOException {
        output.write(String.join(String.valueOf(format.delimiter()), fields));
        output.write('\n');
    }

    private String field(String value, boolean isAlwaysQuoted) {
        if (!format.isCsv()) {
            return CopyEscapes.encode(value, format.delimiter());
        }
        boolean needsQuotes = isAlwaysQuoted
                || value.equals(format.nullText())
                || value.equals("\\.")
                || value.chars()
                        .anyMatch(each ->
                                each == format.delimiter() || each == format.quote() || each == '\n' || each == '\r');
        if (!needsQuotes) {
            return value;
        }
        StringBuilder quoted = new StringBuilder().append(format.quote());
        for (int i = 0; i < value.length(); i++) {
            char next = value.charAt(i);
            if (next == format.quote() || next == format.escape()) {
                quoted.append(format.escape());
            }
            quoted.append(next);
        }
        return quoted.append(format.quote()).toString();
    }
}
