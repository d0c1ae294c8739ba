package io.partita.shell.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.shell.progress.Progress;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.source.CsvOptions;
import io.partita.shell.source.FileForm;
import io.partita.shell.source.FileReading;
import io.partita.shell.source.SourceFile;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What an export writes, an import reads back: every item, with all its types. */
class RoundTripTest {
    private static final int ITEMS = 300;

    private final DatabaseAddress address = DatabaseAddress.of("mem:RoundTripTest", Map.of());
    private final long seed = Seeds.one();
    private final RandomCells random = new RandomCells(seed);
    private final List<String> notes = new ArrayList<>();
    private final Progress progress = new Progress() {
        @Override
        public void at(double fraction, long rows) {}

        @Override
        public void note(String line) {
            notes.add(line);
        }

        @Override
        public void end(long rows) {}
    };
    private Connection connection;

    @BeforeEach
    void open() throws SQLException {
        connection = address.connect();
    }

    @AfterEach
    void close() throws SQLException {
        execute("DROP TABLE IF EXISTS things");
        execute("DROP TABLE IF EXISTS copies");
        connection.close();
    }

    @ParameterizedTest
    @CsvSource({
        "DYNAMODB_JSON, STRING",
        "DYNAMODB_JSON, NUMBER",
        "DYNAMODB_JSON, BINARY",
        "JSONL, STRING",
        "JSONL, NUMBER",
        "JSONL, BINARY"
    })
    void keepsItemsOfAllTypes(FileForm form, String keyType) throws Exception {
        List<Map<String, @Nullable Object>> items = new ArrayList<>();
        for (int i = 0; i < ITEMS; i++) {
            Map<String, @Nullable Object> item = new LinkedHashMap<>();
            item.put("id", key(keyType, i));
            for (int attribute = 0; attribute < i % 7; attribute++) {
                item.put("a" + random.text(), random.value(0));
            }
            items.add(item);
        }
        assertSurvives(items, form, keyType);
    }

    /** CSV has texts, numbers, booleans, NULL and nothing, which may share a column. */
    @ParameterizedTest
    @CsvSource({"CSV, STRING", "CSV, NUMBER"})
    void keepsScalarsInCsv(FileForm form, String keyType) throws Exception {
        List<String> names = List.of("plain", " with \"quotes\", and spaces ", "größe", "third");
        List<Map<String, @Nullable Object>> items = new ArrayList<>();
        for (int i = 0; i < ITEMS; i++) {
            Map<String, @Nullable Object> item = new LinkedHashMap<>();
            item.put("id", key(keyType, i));
            for (int attribute = 0; attribute < names.size(); attribute++) {
                if ((i + attribute) % 3 > 0) {
                    item.put(names.get(attribute), random.scalar());
                }
            }
            items.add(item);
        }
        assertSurvives(items, form, keyType);
    }

    /** Each column has one kind of value, except for a stray one. Some columns begin late, and some are rare. */
    @ParameterizedTest
    @EnumSource(names = "XLSX", mode = EnumSource.Mode.EXCLUDE)
    void aNewTableGetsEqualRowsUnlessTheExportNamesTheColumn(FileForm form) throws Exception {
        for (long each : Seeds.several(Level.pick(3, 40)).toArray()) {
            execute("DROP TABLE IF EXISTS things, copies");
            fill(each);
            notes.clear();
            copy(form, new NewTable("copies", List.of()));

            boolean isJson = form == FileForm.JSONL || form == FileForm.DYNAMODB_JSON;
            String named = isJson
                    ? ""
                    : String.join(
                            "\n",
                            notes.stream()
                                    .filter(note -> note.contains("export as"))
                                    .toList());
            assertThat(rows("copies", named, isJson))
                    .as("seed %d: %s", each, notes)
                    .containsExactlyInAnyOrderElementsOf(rows("things", named, isJson));
        }
    }

    private void fill(long tableSeed) throws SQLException {
        Random dice = new Random(tableSeed);
        RandomCells cells = new RandomCells(tableSeed);
        List<Supplier<@Nullable Object>> kinds = List.of(
                cells::text,
                cells::number,
                cells::binary,
                cells::scalar,
                dice::nextBoolean,
                () -> cells.value(0),
                () -> new BigDecimal(dice.nextLong()),
                () -> BigDecimal.valueOf(dice.nextInt(), 2),
                () -> Map.of("k", List.of(cells.text())),
                () -> LocalDate.ofEpochDay(dice.nextInt(30_000)).toString(),
                () -> "2026-03-01T10:00:0" + dice.nextInt(10),
                () -> "2026-03-01 10:00:0" + dice.nextInt(10),
                () -> "2026-03-01T10:00:0" + dice.nextInt(10) + ".120Z",
                () -> "2026-03-01T10:00:0" + dice.nextInt(10) + "Z",
                () -> "2026-03-01T10:00:0" + dice.nextInt(10) + "+02:00",
                () -> "1" + dice.nextInt(10) + ".03.2026");
        List<Map<String, @Nullable Object>> items = IntStream.range(0, ITEMS)
                .<Map<String, @Nullable Object>>mapToObj(id -> new LinkedHashMap<>(Map.of("id", new BigDecimal(id))))
                .toList();
        for (int column = 0; column < kinds.size(); column++) {
            String name = "c" + (char) ('a' + column);
            for (int id = dice.nextBoolean() ? 0 : dice.nextInt(ITEMS), step = dice.nextInt(4) == 0 ? 97 : 1;
                    id < ITEMS;
                    id += step) {
                items.get(id).put(name, kinds.get(column).get());
            }
            if (dice.nextInt(3) == 0) {
                items.get(dice.nextInt(ITEMS)).put(name, cells.scalar());
            }
        }
        execute("CREATE TABLE things (id NUMBER PARTITION KEY)");
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT /*+ STORED(values) */ INTO things VALUE ?")) {
            for (Map<String, @Nullable Object> item : items) {
                insert.setObject(1, item);
                insert.executeUpdate();
            }
        }
    }

    /** The items without the columns that some notes name. A row has no difference between NULL and a missing attribute. */
    private List<Object> rows(String table, String named, boolean keepsNull) throws SQLException {
        List<Object> rows = stored(table);
        rows.forEach(row -> ((Map<?, ?>) row)
                .entrySet()
                .removeIf(attribute -> (!keepsNull && attribute.getValue().equals("null"))
                        || Pattern.compile("\\b" + attribute.getKey() + "\\b")
                                .matcher(named)
                                .find()));
        return rows;
    }

    private Object key(String type, int number) {
        return switch (type) {
            case "NUMBER" -> new BigDecimal(number).movePointLeft(number % 5);
            case "BINARY" -> new byte[] {(byte) number, (byte) (number >> 8), 0};
            default -> number + random.text();
        };
    }

    @ParameterizedTest
    @CsvSource({
        "CSV, sql",
        "JSONL, sql",
        "DYNAMODB_JSON, sql",
        "PARQUET, sql",
        "CSV, postgresql",
        "JSONL, postgresql",
        "PARQUET, postgresql"
    })
    void keepsStringsOfJsonColumns(FileForm form, String dialect) throws Exception {
        connection.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.DIALECT, dialect);
        execute("CREATE TABLE things (id INT PRIMARY KEY, d JSONB)");
        execute("CREATE TABLE copies (id INT PRIMARY KEY, d JSONB)");
        execute("INSERT INTO things VALUES (1, '\"12\"'), (2, '12'), (3, '\"[x\"'), (4, '{\"a\": \"b\"}')");
        assertThat(copy(form, null).failed()).isZero();
        assertThat(stored("copies")).containsExactlyInAnyOrderElementsOf(stored("things"));
    }

    @ParameterizedTest
    @EnumSource(names = "XLSX", mode = EnumSource.Mode.EXCLUDE)
    void keepsTheNullOfJsonOrNamesItsColumn(FileForm form) throws Exception {
        connection.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.DIALECT, "postgresql");
        execute("CREATE TABLE things (id INT PRIMARY KEY, d JSONB)");
        execute("CREATE TABLE copies (id INT PRIMARY KEY, d JSONB)");
        execute("INSERT INTO things VALUES (1, 'null'), (2, NULL), (3, '\"null\"'), (4, '[null]'), (5, '\"[1]\"')");
        assertThat(copy(form, null).failed()).isZero();
        if (form == FileForm.CSV || form == FileForm.PARQUET) {
            assertThat(notes).anyMatch(note -> note.startsWith("column d has JSON's null"));
        } else {
            assertThat(stored("copies")).containsExactlyInAnyOrderElementsOf(stored("things"));
        }
    }

    private void assertSurvives(List<Map<String, @Nullable Object>> items, FileForm form, String keyType)
            throws Exception {
        execute("CREATE TABLE things (id " + keyType + " PARTITION KEY)");
        execute("CREATE TABLE copies (id " + keyType + " PARTITION KEY)");
        try (PreparedStatement insert = connection.prepareStatement("UPSERT INTO things VALUE ?")) {
            for (Map<String, @Nullable Object> item : items) {
                insert.setObject(1, item);
                insert.executeUpdate();
            }
        }
        ImportSummary summary = copy(form, null);
        assertThat(summary.failed()).as("seed %d", seed).isZero();
        assertThat(stored("copies"))
                .as("seed %d", seed)
                .containsExactlyInAnyOrderElementsOf(stored("things"))
                .hasSizeGreaterThan(ITEMS / 2);
        assertThat(stored("things"))
                .as("seed %d", seed)
                .isSubsetOf(items.stream().map(RandomCells::canonical).toList());
    }

    /** Exports the table things, and imports the file into the table copies. */
    private ImportSummary copy(FileForm form, @Nullable NewTable wanted)
            throws SQLException, IOException, InterruptedException {
        ImportOptions options = new ImportOptions("copies", ConflictRule.FAIL, 2, 50, 0);
        try (SourceFile file = SourceFile.copyOf(
                        "things",
                        target -> new FileExport(connection, "things", "", false).write(form, target, progress));
                FileImport judged = new FileImport(
                        connection,
                        file,
                        new FileReading(form, null, null, CsvOptions.DEFAULT),
                        "copies",
                        wanted,
                        Progress.NONE)) {
            ImportSummary summary = judged.load(address, options, progress);
            assertThat(summary.isComplete()).as("seed %d: %s", seed, notes).isTrue();
            return summary;
        }
    }

    private List<Object> stored(String table) throws SQLException {
        List<Object> items = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("SELECT /*+ SCAN(allow) */ VALUE item FROM " + table + " AS item")) {
            while (rows.next()) {
                items.add(RandomCells.canonical(rows.getObject(1, Map.class)));
            }
        }
        return items;
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
