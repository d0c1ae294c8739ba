package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.jdbc.PartitaStatement;
import io.partita.tck.sql.golden.home.ServerHome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The statements of {@code shapes.txt} read at most three times the rows that PostgreSQL reads, and 64 more. */
@Tag("ci")
class ToolShapesTest {
    private static final Pattern VALUE = Pattern.compile("\\{(\\d+|'[^']*')}");
    private static final Set<String> NEED_STATISTICS = Set.of("limits", "estimates");

    /** Amazon has no ordered keys, so it scans for a range however that is written. */
    private static final Pattern NEEDS_ORDER = Pattern.compile(" (<|>=|BETWEEN|LIKE|ORDER BY mail)");

    private record Shape(String section, String rows, long mostItems, String text) {
        Shape atAmazon() {
            return NEED_STATISTICS.contains(section)
                            || NEEDS_ORDER.matcher(text).find()
                    ? new Shape(section, rows, Long.MAX_VALUE, text)
                    : this;
        }
    }

    private record Answer(String rows, long items) {}

    private static List<Shape> shapes() throws IOException {
        List<Shape> shapes = new ArrayList<>();
        String section = "";
        try (InputStream file = ToolShapesTest.class.getResourceAsStream("/shapes.txt")) {
            for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                String[] parts = line.split(" \\| ", 3);
                if (line.startsWith("# ")) {
                    section = line.substring(2);
                } else if (parts.length == 3) {
                    shapes.add(new Shape(section, parts[0], 3 * Long.parseLong(parts[1]) + 64, parts[2]));
                }
            }
        }
        return shapes;
    }

    private static void check(Client client, List<Shape> shapes) throws SQLException {
        SoftAssertions softly = new SoftAssertions();
        for (Shape shape : shapes) {
            for (boolean binds : List.of(false, true)) {
                Answer answer = answer(client, shape.text(), binds);
                String name = shape.text() + (binds ? " with parameters" : "");
                softly.assertThat(answer.rows()).as(name).isEqualTo(shape.rows());
                softly.assertThat(answer.items()).as(name).isLessThanOrEqualTo(shape.mostItems());
            }
        }
        softly.assertAll();
    }

    private static Answer answer(Client client, String text, boolean binds) throws SQLException {
        try (PreparedStatement query = prepare(client, VALUE.matcher(text).replaceAll(binds ? "?" : "$1"))) {
            int place = 0;
            for (Matcher value = VALUE.matcher(text); binds && value.find(); ) {
                String written = value.group(1);
                query.setObject(++place, written.startsWith("'") ? written.replace("'", "") : Integer.valueOf(written));
            }
            return answer(query);
        }
    }

    private static PreparedStatement prepare(Client client, String text) throws SQLException {
        return client.statement().getConnection().prepareStatement(text);
    }

    private static Answer answer(PreparedStatement query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return new Answer(
                String.join(" ", values),
                query.unwrap(PartitaStatement.class).consumed().itemsRead());
    }

    private static Client shop(String url) throws SQLException {
        return new Client(url + (url.contains("?") ? "&" : "?") + Shop.PROPERTIES).script(Shop.SCRIPT);
    }

    @Test
    void onTheEngine() throws IOException, SQLException {
        try (Client client = shop("jdbc:partita:mem:")) {
            check(client, shapes());
            client.script("BEGIN\nINSERT INTO line VALUES (9999, 1200, 'y')\nDELETE FROM line WHERE id = 9999");
            check(client, shapes());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void onAServer(String execution) throws IOException, SQLException {
        ServerHome home = new ServerHome();
        try (Client client = shop(home.open() + "?execution=" + execution)) {
            check(client, shapes());
        } finally {
            home.close();
        }
    }

    @Test
    void atAmazon() throws IOException, SQLException {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Client client = shop(amazon.url() + "&atomicStatements=false")) {
            client.run("ALTER TABLE buyer SET (writers = 'sql')");
            check(client, shapes().stream().map(Shape::atAmazon).toList());
        }
    }

    @Test
    void eachValueOfAnOptionalFilterGetsItsPlan() throws SQLException {
        try (Client client = shop("jdbc:partita:mem:");
                PreparedStatement query = prepare(
                        client,
                        "SELECT count(*) FROM sale WHERE buyer_id = COALESCE(?, buyer_id) AND (?::int IS NULL OR agent_id = ?)")) {
            for (int turn = 0; turn < 2; turn++) {
                assertThat(optional(query, 7, null)).isEqualTo(new Answer("3", 3));
                assertThat(optional(query, null, 7)).isEqualTo(new Answer("1", 1));
                assertThat(optional(query, null, null).rows()).isEqualTo("1200");
                assertThat(optional(query, 7, 7).rows()).isEqualTo("0");
            }
        }
    }

    private static Answer optional(PreparedStatement query, Integer buyer, Integer agent) throws SQLException {
        query.setObject(1, buyer);
        query.setObject(2, agent);
        query.setObject(3, agent);
        return answer(query);
    }

    @Test
    void twoTablesAreJoinedBeforeTheOneThatConnectsThem() throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:?" + Shop.PROPERTIES).script("""
                CREATE TABLE award (id INT PRIMARY KEY, film INT)
                CREATE TABLE role (id INT PRIMARY KEY, film INT)
                CREATE TABLE film (id INT PRIMARY KEY, made INT)
                CREATE INDEX ON role (film)
                INSERT INTO award SELECT g, 5 * g FROM generate_series(1, 20) g
                INSERT INTO role SELECT g, g % 100 + 1 FROM generate_series(1, 5000) g
                INSERT INTO film SELECT g, g % 20 FROM generate_series(1, 9000) g
                """)) {
            String query =
                    "SELECT count(*) FROM award a JOIN role r ON r.film = a.film JOIN film f ON f.id = r.film WHERE f.made = 5";

            assertThat(client.run(query)).containsExactly("250");
            assertThat(client.items(query)).isEqualTo(20 + 20 + 250);
        }
    }

    @Test
    void writesReachTheirKeysToo() throws SQLException {
        try (Client client = shop("jdbc:partita:mem:")) {
            assertThat(client.items("UPDATE line SET note = 'y' WHERE sale_id::int = COALESCE(7, sale_id)"))
                    .isLessThan(64);
            assertThat(client.items("DELETE FROM line WHERE id IN (SELECT id FROM report WHERE mail::text = 'm9')"))
                    .isLessThan(64);
            assertThat(client.run("SELECT count(*) || ' ' || count(NULLIF(note, 'x')) FROM line"))
                    .containsExactly("2394 2");
        }
    }

    /** These ran before outer joins were simplified, because no row that a join had left out met the expression. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT l.id FROM line l LEFT JOIN fact f ON f.id = l.sale_id WHERE f.id > 0 AND f.value::int > 6",
                "SELECT l.id FROM fact f RIGHT JOIN line l ON f.id = l.sale_id WHERE f.value::int IN (7, 8)",
                "SELECT l.id FROM line l FULL JOIN fact f ON f.id = l.sale_id WHERE l.id > 0 AND f.value::int > 6",
                "SELECT l.id FROM fact f LEFT JOIN line l ON f.id = l.sale_id AND f.value::int > 6 WHERE l.id > 0",
                "SELECT l.id FROM line l LEFT JOIN fact f ON f.id = l.sale_id WHERE l.sale_id = f.value::int"
            })
    void anInnerJoinInThePlaceOfAnOuterOneFailsForNoFurtherRow(String query) throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:?" + Shop.PROPERTIES).script("""
                CREATE TABLE line (id INT PRIMARY KEY, sale_id INT)
                CREATE TABLE fact (id INT PRIMARY KEY, value TEXT)
                INSERT INTO line VALUES (13, 7), (14, 8000)
                INSERT INTO fact VALUES (7, '7'), (9000, 'red')
                """)) {
            assertThat(client.run(query)).containsExactly("13");
        }
    }

    @Test
    void aValueThatCannotBeAKeyStillFindsNothing() throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:").script("""
                        CREATE TABLE docs (pk STRING PARTITION KEY)
                        INSERT INTO docs VALUE {'pk': 'a'}
                        """);
                PreparedStatement query = prepare(client, "SELECT pk FROM docs WHERE pk = COALESCE(?, pk)")) {
            for (Object value : List.of(new byte[] {1}, 5, "", "x".repeat(5_000))) {
                query.setObject(1, value);
                assertThat(answer(query).rows()).isEmpty();
            }
        }
    }
}
