package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.MemoryHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * The golden statements of the dialect postgresql give their recorded rows, counts and SQLSTATEs to pgjdbc. The other
 * blocks of their files run through Partita's driver, on the same database.
 */
@Tag("ci")
class PostgresqlProtocolTest {
    @TestFactory
    Stream<DynamicTest> goldenFiles() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (Path file : GoldenTest.chosen()) {
            List<Block> blocks = Block.parse(Files.readAllLines(file));
            if (blocks.stream().anyMatch(PostgresqlProtocolTest::isOfTheDialect)) {
                tests.add(dynamicTest(GoldenFile.name(file), () -> run(blocks)));
            }
        }
        assertThat(tests).isNotEmpty();
        return tests.stream();
    }

    private static boolean isOfTheDialect(Block block) {
        return "postgresql".equals(Scenario.options(block).get("dialect"));
    }

    private static void run(List<Block> blocks) throws IOException, SQLException {
        SoftAssertions softly = new SoftAssertions();
        Home home = new MemoryHome();
        String url = home.open();
        try (Scenario scenario = new Scenario(url, Map.of());
                GatewayClient client = new GatewayClient(url);
                Statement statement = client.connection().createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute("SET TIME ZONE 'UTC'; SET application_name = ''");
            for (Block block : blocks) {
                if (block.is("schema")) {
                    scenario.define(block);
                } else if (block.is("data")) {
                    scenario.load(block);
                } else if (isOfTheDialect(block)) {
                    softly.assertThat(Report.essence(block.with(answer(statement, block))))
                            .as("line %d, %s", block.line(), block.title())
                            .isEqualTo(Report.essence(asSent(block)));
                } else {
                    scenario.ask(block, block.statement());
                }
            }
        } finally {
            home.close();
        }
        softly.assertAll();
    }

    /** The protocol has no MISSING, one spelling of a timestamp and of JSON's null, and PostgreSQL's code for a missing feature. */
    private static Block asSent(Block block) {
        Map<String, List<String>> sections = new HashMap<>(block.sections());
        sections.replaceAll((name, lines) -> lines.stream()
                .map(line -> line.replace("MISSING", "NULL")
                        .replaceAll("('[-\\d]{10})T([\\d:.]+')", "$1 $2")
                        .replace("X'6e756c6c'", "'null'")
                        .replace("0AP02", "0A000"))
                .toList());
        return block.with(sections);
    }

    private static Map<String, List<String>> answer(Statement statement, Block block) {
        try {
            if (!block.has("parameters")) {
                return outcome(statement.execute(block.statement()), statement, block);
            }
            try (PreparedStatement prepared = statement.getConnection().prepareStatement(block.statement())) {
                int place = 0;
                for (String literal : block.section("parameters")) {
                    prepared.setObject(++place, literal, literal.matches("TRUE|FALSE") ? Types.BOOLEAN : Types.NUMERIC);
                }
                return outcome(prepared.execute(), prepared, block);
            }
        } catch (SQLException refusal) {
            return Map.of(Report.ERROR, List.of(refusal.getSQLState()));
        }
    }

    private static Map<String, List<String>> outcome(boolean hasRows, Statement statement, Block block)
            throws SQLException {
        return hasRows
                ? Map.of(
                        block.has(Report.UNORDERED) ? Report.UNORDERED : Report.ROWS,
                        PgjdbcRows.lines(statement.getResultSet()))
                : Map.of(Report.COUNT, List.of(String.valueOf(statement.getUpdateCount())));
    }
}
