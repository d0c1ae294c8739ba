package io.partita.shell.backup;

import io.partita.engine.api.restore.RestoreMark;
import io.partita.engine.api.scope.TablePrefix;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.partitions.archive.ArchivedDatabase.Restorable;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.transfer.SqlName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs CHECK TABLE on restored tables, each under its own prefix. That gives them their sequences and guards before an application has to wait
 * for those, and finds the rows of tables from different backups that do not fit together.
 *
 * @param report takes lines for the user
 */
public record RestoredConstraints(DatabaseAddress address, Consumer<String> report) {
    /** Tables that were under a change come first, because the change may yet alter their relatives. */
    public void build(List<Restorable> tables) {
        tables.stream()
                .filter(table -> RestoreMark.reachesBeyondTable(schema(table)))
                .filter(table -> !table.name().contains(SystemTable.FORMER))
                .sorted(Comparator.comparing(table -> !schema(table).isChanging()))
                .forEach(table -> check(
                        table.name().replace(SystemTable.NEXT, ""),
                        schema(table).options().getOrDefault(TablePrefix.OPTION, "")));
    }

    private static TableSchema schema(Restorable table) {
        return table.table().definition().schema();
    }

    private void check(String table, String ofSource) {
        String prefix = table.startsWith(ofSource) ? ofSource : "";
        // The last value in a URL counts.
        String url = address.url() + (address.url().contains("?") ? "&" : "?") + "dialect=sql&tablePrefix=" + prefix;
        try (Connection connection = new DatabaseAddress(url, address.properties()).connect();
                Statement statement = connection.createStatement();
                ResultSet violations =
                        statement.executeQuery("CHECK TABLE " + SqlName.quoted(table.substring(prefix.length())))) {
            reportWarnings(statement, report);
            if (violations.next()) {
                report.accept(table + ": some rows break its constraints; CHECK TABLE lists them");
            }
        } catch (SQLException failure) {
            report.accept(table + ": not checked, so its first write builds its constraints: " + failure.getMessage());
        }
    }

    public static void reportWarnings(Statement statement, Consumer<String> report) throws SQLException {
        for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
            report.accept("warning: " + warning.getMessage());
        }
    }
}
