package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** On Partita's engine, a file is loaded whole or not at all. */
@ParameterizedClass
@ValueSource(strings = {"sql", "postgresql"})
class WholeImportsTest {
    @Parameter
    private String dialect;

    @TempDir
    private Path directory;

    private String url;
    private Connection connection;

    @BeforeEach
    void open() throws SQLException {
        url = "jdbc:partita:mem:" + UUID.randomUUID() + "?dialect=" + dialect;
        connection = DriverManager.getConnection(url);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5,1      | --on-conflict
            701,-1   | n_check
            701,many | not a number
            701,1,2  | 3 fields
            """)
    void oneBadRecordLeavesTheTableUnchanged(String last, String cause) throws Exception {
        sql("CREATE TABLE t (id INT PRIMARY KEY, n INT CHECK (n > 0))");
        Path file = file("id,n\n" + numbered(700) + last + "\n800,1\n");

        CommandRun refused = CommandRun.of("import", url, file, "--table", "t");

        assertThat(refused.code()).isOne();
        assertThat(refused.errors()).containsOnlyOnce("line 702: ").contains(cause);
        assertThat(refused.output()).startsWith("0 items written, 1 line failed; the table is unchanged");
        assertThat(sql("SELECT COUNT(*) FROM t")).isEqualTo("0");
        assertThat(CommandRun.of("import", url, file, "--table", "t", "--max-errors", "-1")
                        .output())
                .isEqualTo("701 items written, 1 line failed\n");
    }

    @Test
    void aFractionIsNotRoundedIntoAColumnOfWholeNumbers() throws Exception {
        sql("CREATE TABLE t (id INT PRIMARY KEY, n INT)");

        assertThat(CommandRun.of("import", url, file("id;n\n1;1.250\n2;2.500\n"), "--table", "t")
                        .errors())
                .contains("column n takes whole numbers");
        assertThat(CommandRun.of("import", url, file("id,n\n1,2.0\n"), "--table", "t")
                        .code())
                .isZero();
        assertThat(CommandRun.of(
                                "export",
                                url,
                                "--query",
                                "SELECT id, n AS id FROM t",
                                "-o",
                                directory.resolve("t.jsonl"))
                        .errors())
                .contains("two columns are called id");
    }

    @Test
    void aRefusedFileLeavesNoTable() throws Exception {
        Path file = file("id,n\n" + numbered(700) + "5,1\n");

        assertThat(CommandRun.of("import", url, file, "--table", "t", "--create", "--key", "id")
                        .code())
                .isOne();

        assertThat(sql("SELECT COUNT(*) FROM information_schema.tables WHERE table_name = 't'"))
                .isEqualTo("0");
    }

    @Test
    void aNewTableHasTheColumnsOfTheWholeFile() throws Exception {
        String early = IntStream.range(0, 3_000)
                .mapToObj(id -> id + ",,,31.03.2026,1067,true\n")
                .collect(Collectors.joining());
        Path file = file("id,discount,unused,day,zip,paid\n" + early + "0,2.5,,01.04.2026,01234,false\n");

        assertThat(CommandRun.of("import", url, file, "--table", "t", "--create")
                        .output())
                .isEqualTo("3,001 items written\n");

        assertThat(
                        sql(
                                "SELECT STRING_AGG(data_type, ' ' ORDER BY ordinal_position) FROM information_schema.columns WHERE table_name = 't'"))
                .isEqualTo("bigint numeric text date text boolean");
        assertThat(sql("SELECT zip || ' ' || day FROM t WHERE discount = 2.5")).isEqualTo("01234 2026-04-01");
    }

    private static String numbered(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(id -> id + ",1\n").collect(Collectors.joining());
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("t.csv"), text);
    }

    private String sql(String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(text) && statement.getResultSet().next()
                    ? statement.getResultSet().getString(1)
                    : "";
        }
    }
}
