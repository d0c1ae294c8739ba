package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.ListedFunction;
import io.partita.planner.values.function.declaration.NamedFunction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The functions of the library, of their page and of the metadata are the same. */
class FunctionTableTest {
    private static final Path PAGE = Path.of("../docs/sql/functions.md");
    private static final String BEGIN = "| function | what it gives | also called |";

    /** If it fails, its message has the table to paste. */
    @Test
    void thePageHasTheTableOfTheLibrary() throws IOException {
        String page = Files.readString(PAGE);
        for (List<String> lines : linesByTheme().values()) {
            String table = BEGIN + "\n|---|---|---|\n" + String.join("\n", lines) + "\n\n";
            assertThat(page).as("paste this into %s:%n%s", PAGE, table).contains(table);
        }
    }

    private static Map<String, List<String>> linesByTheme() {
        Map<String, List<String>> lines = new TreeMap<>();
        for (NamedFunction function : FunctionLibrary.all()) {
            lines.computeIfAbsent(function.theme().name(), theme -> new ArrayList<>())
                    .add(line(
                            function.signature().text(),
                            function.description(),
                            String.join(", ", function.aliases())));
        }
        for (ListedFunction function : ListedFunction.all()) {
            if (FunctionLibrary.find(function.name()) == null) {
                String signature = function.name() + "(" + function.arguments() + ") " + function.result();
                lines.computeIfAbsent(function.theme(), theme -> new ArrayList<>())
                        .add(line(signature, function.description(), ""));
            }
        }
        return lines;
    }

    private static String line(String signature, String description, String aliases) {
        return "| `" + signature.replace("|", "\\|") + "` | " + description.replace("|", "\\|") + " | " + aliases
                + " |";
    }

    @Test
    void theMetadataListsTheSame() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:function-table")) {
            DatabaseMetaData metaData = connection.getMetaData();
            List<String> expected =
                    ListedFunction.all().stream().map(ListedFunction::name).toList();

            assertThat(names(metaData.getFunctions(null, null, null))).isEqualTo(expected);
            assertThat(names(metaData.getFunctions(null, null, "lpad"))).containsExactly("LPAD");
            assertThat(names(metaData.getFunctions("somewhere", null, null))).isEmpty();
            assertThat(expected)
                    .contains((metaData.getStringFunctions() + "," + metaData.getNumericFunctions()).split(","))
                    .contains((metaData.getTimeDateFunctions() + "," + metaData.getSystemFunctions()).split(","));
        }
    }

    @Test
    void theMetadataListsParametersAndResults() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:function-table");
                ResultSet columns = connection.getMetaData().getFunctionColumns(null, null, "LPAD", null)) {
            List<String> found = new ArrayList<>();
            while (columns.next()) {
                found.add(columns.getInt("ORDINAL_POSITION") + " " + columns.getString("COLUMN_NAME") + " "
                        + columns.getString("TYPE_NAME"));
            }
            assertThat(found).containsExactly("0  VARCHAR", "1 text VARCHAR", "2 length DECIMAL", "3 fill VARCHAR");
        }
    }

    private static List<String> names(ResultSet functions) throws SQLException {
        List<String> names = new ArrayList<>();
        try (functions) {
            while (functions.next()) {
                names.add(functions.getString("FUNCTION_NAME"));
                assertThat(functions.getString("REMARKS")).isNotBlank();
            }
        }
        return names;
    }

    @Test
    void aStatementListsTheSame() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:function-table");
                ResultSet shown = connection.createStatement().executeQuery("SHOW FUNCTIONS")) {
            List<String> names = new ArrayList<>();
            while (shown.next()) {
                names.add(shown.getString("function_name").toUpperCase(Locale.ROOT));
            }
            assertThat(names.stream().collect(Collectors.joining(",")))
                    .isEqualTo(ListedFunction.all().stream()
                            .map(ListedFunction::name)
                            .collect(Collectors.joining(",")));
        }
    }
}
