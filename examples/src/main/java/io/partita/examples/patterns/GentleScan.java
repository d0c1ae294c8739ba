package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** A scan in small pages at a limited rate, which leaves units for the other readers of its table. */
public final class GentleScan {

    private GentleScan() {}

    /** Prints what the design and the naive one cost. */
    public static void main(String[] arguments) throws SQLException {
        System.out.print(run());
    }

    static CostSheet run() throws SQLException {
        CostSheet sheet = new CostSheet();
        export(sheet, "Naive: export at full speed", "");
        export(sheet, "Export at 40 units a second", "&scanUnitsPerSecond=40&fetchSize=10&scanPolicy=allow");
        return sheet;
    }

    private static void export(CostSheet sheet, String step, String properties) throws SQLException {
        try (Connection connection = DriverManager.getConnection(CostSheet.THROTTLED + "&scanSegments=1" + properties);
                Statement scan = connection.createStatement()) {
            execute(connection, "CREATE TABLE articles (id INT PRIMARY KEY, body TEXT) WITH (max_read_units = 48)");
            try (PreparedStatement insert =
                    connection.prepareStatement("INSERT INTO articles VALUES (?, REPEAT('x', 4000))")) {
                for (int id = 0; id < 240; id++) {
                    insert.setInt(1, id);
                    insert.addBatch();
                }
                insert.executeBatch();
            }

            int exported = 0;
            boolean starved = false;
            ResultSet rows = scan.executeQuery("SELECT id, body FROM articles");
            while (rows.next()) {
                if (exported++ % 20 == 0) {
                    starved |= isReaderRefused(connection);
                }
            }
            sheet.add(
                    step,
                    scan,
                    exported + " rows; " + (starved ? "a reader is refused" : "all readers are served"),
                    List.of());
        }
    }

    private static boolean isReaderRefused(Connection connection) throws SQLException {
        try {
            execute(connection, "SELECT body FROM articles WHERE id = 7");
            return false;
        } catch (SQLException failure) {
            if (!CostSheet.isThrottled(failure)) {
                throw failure;
            }
            return true;
        }
    }
}
