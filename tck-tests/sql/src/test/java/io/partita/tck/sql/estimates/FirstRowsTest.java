package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaStatement;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statements that want few rows read few items, and give the rows of a table without order and indexes. */
class FirstRowsTest {
    private static final String URL = "jdbc:partita:mem:first-rows?timeZone=UTC";
    private static Client owner;

    @BeforeAll
    static void load() throws SQLException {
        owner = new Client(URL).script("""
                CREATE TABLE users (id INT PRIMARY KEY, name TEXT, active BOOLEAN)
                INSERT INTO users SELECT g, 'n' || g, g % 5 > 0 FROM GENERATE_SERIES(1, 500) g
                CREATE TABLE plain (id INT PRIMARY KEY, author INT, at TIMESTAMP, score INT, shown BOOLEAN) WITH (ordered = false)
                INSERT INTO plain SELECT g, g % 500 + 1, TIMESTAMP '2025-01-01 00:00:00' + g * INTERVAL '1' HOUR, NULLIF(FLOOR(g / 4), 7), g % 3 > 0 FROM GENERATE_SERIES(1, 2000) g
                CREATE TABLE posts (id INT PRIMARY KEY, author INT, at TIMESTAMP, score INT, shown BOOLEAN, INDEX by_author (author), INDEX by_at (at), INDEX by_score (score), INDEX by_shown (shown, at))
                INSERT INTO posts SELECT * FROM plain
                SELECT MAX(at) FROM posts
                """).describeAgain("users", "posts", "plain");
    }

    @Test
    void anExistenceCheckReadsOnlyTheBeginningOfEachCollection() throws SQLException {
        try (Client client = new Client(URL)) {
            client.script("""
                    CREATE TABLE views (reader INT, n INT, PRIMARY KEY (reader, n))
                    INSERT INTO views SELECT g % 4 + 1, g FROM GENERATE_SERIES(1, 4000) g
                    ANALYZE views
                    BEGIN
                    DELETE FROM views WHERE reader = 1 AND n < 3990
                    DELETE FROM views WHERE reader = 2
                    """);
            String query =
                    "SELECT id FROM users u WHERE id IN (1, 2, 3, 4, 5) AND NOT EXISTS (SELECT 1 FROM views WHERE reader = u.id) ORDER BY id";
            assertThat(client.run(query)).containsExactly("2", "5");
            client.script("ROLLBACK");
            assertThat(client.run(query)).containsExactly("5");
            assertThat(client.consumed().itemsRead()).isLessThan(200);
        }
    }

    @AfterAll
    static void drop() throws SQLException {
        owner.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0  | 300 | SELECT id FROM posts WHERE score > 490 ORDER BY id LIMIT 20
            0  | 70  | SELECT id FROM posts WHERE score > 1 ORDER BY id LIMIT 20
            0  | 900 | SELECT id FROM posts WHERE score > 50 ORDER BY id LIMIT 20
            0  | 300 | SELECT * FROM posts WHERE at > '2025-03-24' AND id > 100 ORDER BY id LIMIT 5 OFFSET 5
            0  | 300 | SELECT id FROM posts WHERE id < 40 ORDER BY score DESC, id DESC LIMIT 10
            0  | 300 | SELECT id FROM posts WHERE id < 40 ORDER BY score DESC NULLS LAST, author LIMIT 10
            0  | 300 | SELECT id FROM posts WHERE score IS NULL ORDER BY at DESC LIMIT 10
            0  | 300 | SELECT id FROM posts WHERE id < 5 OR id > 1995 OR score > 498 ORDER BY id LIMIT 7
            0  | 300 | SELECT MIN(id) FROM posts WHERE at > '2025-03-24'
            0  | 300 | SELECT name FROM posts p JOIN users u ON u.id = author WHERE score > 490 ORDER BY p.id LIMIT 5
            0  | 30  | SELECT id FROM posts WHERE shown ORDER BY at DESC LIMIT 20
            0  | 100 | SELECT name FROM posts JOIN users u ON u.id = author WHERE active ORDER BY at DESC LIMIT 10
            0  | 100 | SELECT name FROM posts JOIN users u ON u.id = author WHERE active = TRUE AND name <> 'n9' ORDER BY at LIMIT 10
            0  | 520 | SELECT at FROM posts JOIN users u ON u.id = author WHERE name = 'n9' ORDER BY at LIMIT 10
            0  | 30  | SELECT id FROM posts p WHERE EXISTS (SELECT 1 FROM users u WHERE u.id = p.author) ORDER BY at LIMIT 10
            0  | 5   | SELECT EXISTS (SELECT 1 FROM posts WHERE id > 5)
            0  | 40  | SELECT name FROM posts p JOIN users u ON u.id = author WHERE p.id BETWEEN 1 AND 20 ORDER BY name
            10 | 30  | SELECT name FROM posts JOIN users u ON u.id = author ORDER BY at DESC
            10 | 40  | SELECT name FROM posts p LEFT JOIN users u ON u.id = author ORDER BY p.id OFFSET 5
            10 | 300 | SELECT id FROM posts WHERE score > 490 ORDER BY id
            0  | 70  | SELECT name FROM posts p JOIN users u ON u.id = author ORDER BY at DESC LIMIT 3 FOR UPDATE OF p
            3  | 70  | SELECT name FROM posts JOIN users u ON u.id = author ORDER BY at FOR SHARE
            0  | 600 | SELECT id FROM posts WHERE score > 490 ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED
            """)
    void alsoInATransaction(int maxRows, int mostItems, String query) throws SQLException {
        try (Client client = new Client(URL)) {
            client.statement().setMaxRows(maxRows);
            List<String> expected = client.run(query.replace("posts", "plain"));
            assertThat(client.run(query)).isNotEmpty().isEqualTo(expected);
            assertThat(client.consumed().itemsRead()).isLessThanOrEqualTo(mostItems);

            String writes = """
                    UPDATE posts SET score = 495, at = at + INTERVAL '100' DAY WHERE id IN (2, 900)
                    DELETE FROM posts WHERE id IN (3, 1965, 2000)
                    """;
            client.script("BEGIN").script(writes).script(writes.replace("posts", "plain"));
            assertThat(client.run(query)).isEqualTo(client.run(query.replace("posts", "plain")));
            client.run("ROLLBACK");
        }
    }

    @Test
    void aRaceUnderAJoinNeedsNoMemoryForEachRow() throws SQLException {
        try (Client tight = new Client(URL + "&maxIntermediateBytes=200000")) {
            assertThat(
                            tight.run(
                                    "SELECT p.id FROM posts p JOIN users u ON u.id = author WHERE score > 0 AND p.id + u.id > 2495 ORDER BY p.id LIMIT 1"))
                    .containsExactly("1998");
        }
    }

    @Test
    void aRaceShowsTheAttributesOfItsLaterRows() throws SQLException {
        try (Client client = new Client(URL).script("""
                CREATE TABLE notes (id NUMBER PARTITION KEY, n NUMBER, GLOBAL INDEX by_n (n)) WITH (ordered = true)
                INSERT INTO notes (id, n) SELECT g, g FROM GENERATE_SERIES(1, 120) g
                SELECT COUNT(*) FROM notes.by_n
                """).describeAgain("notes")) {
            // No sample can have the attributes of an open transaction.
            client.script("BEGIN").script("UPDATE notes SET rare = 1 WHERE id IN (3, 113)");
            for (int least : List.of(0, 110)) {
                String query = "SELECT * FROM notes WHERE n > " + least + " ORDER BY id LIMIT 5";
                assertThat(client.explained("if few rows qualify", query)).hasSize(1);
                assertThat(client.statement().executeQuery(query).findColumn("rare"))
                        .isEqualTo(3);
            }
            client.run("ROLLBACK");
        }
    }

    @Test
    void theScanPolicyJudgesTheRangeThatAParameterLeaves() throws SQLException {
        try (Client frugal = new Client(URL + "&scanLimitUnits=2");
                PreparedStatement rest = frugal.statement()
                        .getConnection()
                        .prepareStatement("SELECT id FROM posts WHERE ? IS NULL OR id > ? ORDER BY id")) {
            rest.setInt(1, 1990);
            rest.setInt(2, 1990);
            assertThat(rest.executeQuery().next()).isTrue();

            rest.setObject(1, null);
            assertThatThrownBy(rest::executeQuery).hasMessageContaining("a wide range");
        }
    }

    @Test
    void aRivalThatNeedsTooMuchMemoryIsGivenUp() throws SQLException {
        try (Client tight = new Client(URL + "&maxIntermediateBytes=4000")) {
            assertThat(tight.run("SELECT id FROM posts WHERE score > 490 ORDER BY id LIMIT 3"))
                    .containsExactly("1964", "1965", "1966");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1500 | 1501 | id > ? ORDER BY id
                 | 1    | id > ? ORDER BY id
            100  | 399  | score < ? ORDER BY score DESC, id DESC
                 | 31   | score < ? ORDER BY score DESC, id DESC
            400  | 1602 | (score, id) > (?, 1601) ORDER BY score NULLS FIRST, id
            """)
    void aParameterTurnsABoundOff(Integer bound, int first, String rest) throws SQLException {
        try (PreparedStatement page = owner.statement()
                .getConnection()
                .prepareStatement("SELECT id FROM posts WHERE ? IS NULL OR " + rest + " LIMIT 1")) {
            page.setObject(1, bound);
            page.setObject(2, bound);
            ResultSet rows = page.executeQuery();
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isEqualTo(first);
            assertThat(page.unwrap(PartitaStatement.class).consumed().itemsRead())
                    .isLessThan(10);
        }
    }
}
