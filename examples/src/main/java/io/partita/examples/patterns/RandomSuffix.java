package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Write sharding with a random suffix: the uploads of one day go to 20 partition keys instead of one. */
public final class RandomSuffix {
    private static final int SHARDS = 20;
    private static final String BODY = "x".repeat(102_000);

    private RandomSuffix() {}

    /** Prints what the design and the naive one cost. */
    public static void main(String[] arguments) throws SQLException {
        System.out.print(run());
    }

    static CostSheet run() throws SQLException {
        try (Connection connection = DriverManager.getConnection(CostSheet.THROTTLED)) {
            for (String table : List.of("plain", "sharded")) {
                execute(
                        connection,
                        "CREATE TABLE " + table + " (day STRING PARTITION KEY, id NUMBER SORT KEY, body STRING)");
            }
            execute(connection, "CREATE VIEW uploads AS SELECT UNSHARD(day, " + SHARDS + ") AS day, id FROM sharded");

            Random random = new Random(1); // The seed keeps the figures of the manual the same.
            List<List<Object>> plain = new ArrayList<>();
            List<List<Object>> sharded = new ArrayList<>();
            for (int id = 0; id < 20; id++) {
                plain.add(List.of("2026-03-01", id, BODY));
                sharded.add(List.of("2026-03-01#" + random.nextInt(SHARDS), id, BODY));
            }

            CostSheet sheet = new CostSheet();
            sheet.burst("Naive: 20 uploads to one key, each", connection, "INSERT INTO plain VALUES (?, ?, ?)", plain);
            sheet.burst("20 uploads to 20 shards, each", connection, "INSERT INTO sharded VALUES (?, ?, ?)", sharded);
            sheet.measure("Read the day", connection, "SELECT id FROM uploads WHERE day = '2026-03-01' ORDER BY id");
            sheet.measure("Read one upload", connection, "SELECT id FROM uploads WHERE day = '2026-03-01' AND id = 7");
            return sheet;
        }
    }
}
