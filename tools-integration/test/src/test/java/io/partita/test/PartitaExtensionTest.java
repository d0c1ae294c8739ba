package io.partita.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each way to register the extension. A repetition fails if it sees what the one before has written. */
class PartitaExtensionTest {
    private static final String CREATE = "CREATE TABLE things (id INT PRIMARY KEY)";
    private static final String FILL = "INSERT INTO things VALUES (1); SELECT COUNT(*) FROM things";

    @Nested
    class InAStaticField {
        @RegisterExtension
        static final PartitaExtension PARTITA = new PartitaExtension().keepingTables();

        @BeforeAll
        static void create() throws SQLException {
            run(PARTITA.jdbcUrl(), CREATE);
        }

        @RepeatedTest(2)
        void keepsTablesWithoutRows() throws SQLException {
            assertThat(run(PARTITA.jdbcUrl(), FILL)).containsExactly("1");
        }
    }

    @Nested
    class WithASetup {
        @RegisterExtension
        static final PartitaExtension PARTITA = new PartitaExtension()
                .startingWith(
                        server -> run(
                                server.jdbcUrl(),
                                "CREATE TABLE members (id SERIAL PRIMARY KEY, mail TEXT UNIQUE); INSERT INTO members (mail) VALUES ('a')"));

        @RepeatedTest(3)
        void beginsWithItsRowsSequencesAndDefinitions() throws SQLException {
            assertThat(run(PARTITA.jdbcUrl(), "INSERT INTO members (mail) VALUES ('b'); SELECT SUM(id) FROM members"))
                    .containsExactly("3");
            assertThat(run(PARTITA.jdbcUrl(), "ALTER TABLE members ADD COLUMN n INT; " + CREATE + ";" + FILL))
                    .containsExactly("1");
        }
    }

    @Nested
    class InAnInstanceField {
        private static final List<PartitaTestServer> USED = new ArrayList<>();

        @RegisterExtension
        final PartitaExtension partita = new PartitaExtension();

        @RepeatedTest(2)
        void stopsItsServerAfterTheTest() {
            USED.forEach(earlier -> assertThatThrownBy(earlier::reset).hasMessageContaining("is closed"));
            USED.add(partita.server());
        }
    }

    @Nested
    @ExtendWith(PartitaExtension.class)
    class AsAParameter {
        @RepeatedTest(2)
        void startsWithoutTables(PartitaTestServer server) throws SQLException {
            assertThat(run(server.jdbcUrl(), CREATE + ";" + FILL)).containsExactly("1");
        }
    }

    private static List<String> run(String url, String script) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            return PartitaTestServerTest.run(connection, script);
        }
    }
}
