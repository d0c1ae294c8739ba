package io.partita.examples.patterns;

import static io.partita.examples.patterns.CostSheet.execute;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/** Runs the patterns that are SQL scripts: the data model of the same name if there is one, and then the script. */
public final class PatternScripts {
    /** After this line, each statement follows a comment with its name. */
    private static final Pattern STEPS = Pattern.compile("(?m)^-- (Access patterns|Measured)$");

    private PatternScripts() {}

    /** Takes a script, such as {@code examples/patterns/sparse-index.sql}. */
    public static void main(String[] arguments) throws IOException, SQLException {
        if (arguments.length != 1) {
            throw new IllegalArgumentException("Name one script, such as examples/patterns/sparse-index.sql");
        }
        System.out.print(run(Path.of(arguments[0])));
    }

    static CostSheet run(Path script) throws IOException, SQLException {
        String[] parts = STEPS.split(Files.readString(script), 2);
        if (parts.length < 2) {
            throw new IllegalArgumentException(script + " has no line -- Measured or -- Access patterns");
        }
        Path model = script.resolveSibling("models").resolve(script.getFileName());
        boolean limitsUnits = parts[0].contains("max_read_units");
        try (Connection connection =
                DriverManager.getConnection(limitsUnits ? CostSheet.THROTTLED : CostSheet.DATABASE)) {
            for (Path first : List.of(script.resolveSibling("numbers.sql"), model)) {
                if (Files.exists(first)) {
                    prepare(connection, STEPS.split(Files.readString(first), 2)[0]);
                }
            }
            prepare(connection, parts[0]);
            CostSheet sheet = new CostSheet();
            for (String step : statements(parts[1])) {
                String[] nameAndSql = step.split("\\R", 2);
                sheet.measure(nameAndSql[0].substring("-- ".length()), connection, nameAndSql[1]);
            }
            return sheet;
        }
    }

    private static void prepare(Connection connection, String text) throws SQLException {
        for (String sql : statements(text)) {
            execute(connection, sql);
        }
    }

    private static List<String> statements(String text) {
        return Pattern.compile("(?m);$")
                .splitAsStream(text)
                .map(String::strip)
                .filter(sql -> !sql.isEmpty())
                .toList();
    }
}
