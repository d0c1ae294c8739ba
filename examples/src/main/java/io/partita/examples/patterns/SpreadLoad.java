package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A bulk load that takes one row of each partition key in turn, instead of following a file sorted by key. */
public final class SpreadLoad {
    private static final String IMAGE = "x".repeat(102_000);

    private SpreadLoad() {}

    /** Prints what the design and the naive one cost. */
    public static void main(String[] arguments) throws SQLException {
        System.out.print(run());
    }

    /** The first row of each key, then the second row of each, and so on. */
    static List<List<Object>> spread(List<List<Object>> rows) {
        Map<Object, Integer> seen = new HashMap<>();
        Map<Integer, List<List<Object>>> turns = new TreeMap<>();
        for (List<Object> row : rows) {
            turns.computeIfAbsent(seen.merge(row.get(0), 1, Integer::sum), turn -> new ArrayList<>())
                    .add(row);
        }
        return turns.values().stream().flatMap(List::stream).toList();
    }

    static CostSheet run() throws SQLException {
        List<List<Object>> file = new ArrayList<>();
        for (int camera = 0; camera < 20; camera++) {
            for (int frame = 0; frame < 20; frame++) {
                file.add(List.of("camera " + camera, frame, IMAGE));
            }
        }
        try (Connection connection = DriverManager.getConnection(CostSheet.THROTTLED)) {
            for (String table : List.of("sorted", "spread")) {
                execute(
                        connection,
                        "CREATE TABLE " + table
                                + " (camera STRING PARTITION KEY, frame NUMBER SORT KEY, image STRING)");
            }
            CostSheet sheet = new CostSheet();
            sheet.burst(
                    "Naive: the first 20 rows in the order of the file, each",
                    connection,
                    "INSERT INTO sorted VALUES (?, ?, ?)",
                    file.subList(0, 20));
            sheet.burst(
                    "The first 20 rows in turns, each",
                    connection,
                    "INSERT INTO spread VALUES (?, ?, ?)",
                    spread(file).subList(0, 20));

            sheet.measure(
                    "Count the frames of one camera so far",
                    connection,
                    "SELECT COUNT(*) FROM spread WHERE camera = 'camera 7'");
            return sheet;
        }
    }
}
