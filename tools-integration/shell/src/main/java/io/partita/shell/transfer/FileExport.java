package io.partita.shell.transfer;

import io.partita.shell.progress.Progress;
import io.partita.shell.source.FileForm;
import io.partita.shell.source.SourceFile;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Writes a table, the rows of a query, or with both the whole items that a query selects from that table, as a file of any form.
 *
 * @param table or empty
 * @param query or empty
 * @param rawText whether CSV leaves text that looks like a formula unescaped
 */
public record FileExport(Connection connection, String table, String query, boolean rawText) {
    /** Writes the file, and returns how many rows it has. */
    public long write(FileForm form, OutputStream target, Progress progress) throws SQLException, IOException {
        if (form != FileForm.PARQUET) {
            return writeText(form, target, progress);
        }
        long[] count = new long[1];
        try (SourceFile rows = SourceFile.copyOf("rows", copy -> count[0] = writeText(form, copy, progress))) {
            ParquetFile.write(rows, declared(), target, progress);
        }
        return count[0];
    }

    private long writeText(FileForm form, OutputStream target, Progress progress) throws SQLException, IOException {
        Exporter exporter = new Exporter(
                connection,
                new PrintWriter(new BufferedWriter(new OutputStreamWriter(target, StandardCharsets.UTF_8))),
                progress,
                rawText);
        return query.isEmpty()
                ? exporter.table(table, form)
                : table.isEmpty() ? exporter.query(query, form) : exporter.items(table, query, form);
    }

    private Map<String, ParquetColumn.Declared> declared() throws SQLException {
        Map<String, ParquetColumn.Declared> declared = new LinkedHashMap<>();
        String sql = table.isEmpty() ? query : "SELECT /*+ SCAN(allow) */ * FROM " + SqlName.quoted(table);
        boolean hasWholeItems = ItemQuery.of(sql, connection)
                .filter(items -> items.sql().equals(sql))
                .isPresent();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            ResultSetMetaData columns = hasWholeItems ? null : statement.getMetaData();
            for (int i = 1; columns != null && i <= columns.getColumnCount(); i++) {
                declared.put(
                        columns.getColumnLabel(i),
                        ParquetColumn.Declared.of(columns.getColumnType(i), columns.getScale(i)));
            }
        }
        return declared;
    }
}
