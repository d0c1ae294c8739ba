package io.partita.shell.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.progress.Progress;
import io.partita.shell.session.DatabaseAddress;
import io.partita.shell.source.CsvOptions;
import io.partita.shell.source.Destination;
import io.partita.shell.source.FileForm;
import io.partita.shell.source.RecordSource;
import io.partita.shell.source.Records;
import io.partita.shell.source.SourceFile;
import io.partita.tck.fixtures.Seeds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    private Object key(String type, int number) {
        return switch (type) {
            case "NUMBER" -> new BigDecimal(number).movePointLeft(number % 5);
            case "BINARY" -> new byte[] {(byte) number, (byte) (number >> 8), 0};
            default -> number + random.text();
        };
    }

    @ParameterizedTest
    @EnumSource(FileForm.class)
    void keepsStringsOfJsonColumns(FileForm form) throws Exception {
        execute("CREATE TABLE things (id INT PRIMARY KEY, d JSONB)");
        execute("CREATE TABLE copies (id INT PRIMARY KEY, d JSONB)");
        execute("INSERT INTO things VALUES (1, '\"12\"'), (2, '12'), (3, '\"[x\"'), (4, '{\"a\": \"b\"}')");
        StringWriter file = new StringWriter();
        new Exporter(connection, new PrintWriter(file), Progress.NONE, false).table("things", form);
        assertThat(read(file.toString(), form).failed()).isZero();
        assertThat(stored("copies")).containsExactlyInAnyOrderElementsOf(stored("things"));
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
        StringWriter file = new StringWriter();
        try (PrintWriter writer = new PrintWriter(file)) {
            new Exporter(connection, writer, Progress.NONE, false).table("things", form);
        }
        ImportSummary summary = read(file.toString(), form);
        assertThat(summary.failed()).as("seed %d", seed).isZero();
        assertThat(stored("copies"))
                .as("seed %d", seed)
                .containsExactlyInAnyOrderElementsOf(stored("things"))
                .hasSizeGreaterThan(ITEMS / 2);
        assertThat(stored("things"))
                .as("seed %d", seed)
                .isSubsetOf(items.stream().map(RandomCells::canonical).toList());
    }

    private ImportSummary read(String text, FileForm form) throws SQLException, IOException, InterruptedException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        TableKey key = TableKey.of(connection, "copies").orElseThrow();
        CsvOptions csv = new CsvOptions(
                CsvOptions.ANY_SEPARATOR,
                true,
                List.of(),
                key.types(),
                CsvOptions.DEFAULT.otherwise(),
                CsvOptions.NULL_TEXT);
        ImportOptions options = new ImportOptions("copies", ConflictRule.FAIL, 2, 50, -1);
        try (SourceFile source = SourceFile.of(new ByteArrayInputStream(bytes), bytes.length, "things");
                RecordSource records = Records.open(
                        source.content(), "things", form, null, csv, new Destination("things", List.of()))) {
            return new Importer(address, options, key.attributes(), Progress.NONE).run(records, source);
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
