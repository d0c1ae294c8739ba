package io.partita.tck.sql.differential;

import io.partita.tck.fixtures.Level;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Each seed makes tables, and statements over them, which PostgreSQL and Partita must answer alike. Each seed is a test
 * that is called after it; {@code -Dpartita.seed=17} runs only that one, {@code -Ddifferential.seeds=2000} as many
 * after {@code -Dpartita.shift}, and {@code -Ddifferential.queries=500} asks more statements of each.
 */
@Tag("postgresql")
class PostgreSqlTest {
    private static PostgreSql server;
    private static RandomStatements statements;

    @BeforeAll
    static void start() throws IOException {
        server = PostgreSql.start();
        statements = new RandomStatements(server, Integer.getInteger("differential.queries", 100));
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
        statements.nearlyAllWereJudged();
    }

    @TestFactory
    Stream<DynamicTest> seeds() {
        return statements.tests(Long.getLong("differential.seeds", Level.pick(4, 200)));
    }
}
