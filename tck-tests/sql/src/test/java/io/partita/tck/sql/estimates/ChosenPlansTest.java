package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.jdbc.PartitaStatement;
import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.ServerHome;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements on tenants and common values read about what they return, with statistics and without. */
@Tag("ci")
class ChosenPlansTest {
    private static final String SCHEMA = """
            CREATE TABLE tickets (tenant INT, id INT, owner INT NOT NULL, state TEXT NOT NULL, mail TEXT NOT NULL, PRIMARY KEY (tenant, id))
            CREATE INDEX ON tickets (tenant, owner)
            CREATE INDEX ON tickets (state)
            CREATE INDEX ON tickets (mail)
            CREATE TABLE notes (tenant INT, ticket INT, no INT, reply_to INT, PRIMARY KEY (tenant, ticket, no))
            CREATE TABLE docs (pk STRING PARTITION KEY, sk NUMBER SORT KEY, state STRING, mail STRING, \
            GLOBAL INDEX by_a_state (state PARTITION KEY) PROJECTION ALL, GLOBAL INDEX by_mail (mail PARTITION KEY) PROJECTION ALL)
            """;
    private static final String ROWS = """
            INSERT INTO tickets SELECT 1, g, MOD(g, 200), CASE WHEN MOD(g, 200) = 0 THEN 'urgent' ELSE 'done' END, \
            CASE WHEN g > 300 THEN 'none' ELSE CONCAT('m', g) END FROM GENERATE_SERIES(1, 600) g
            INSERT INTO notes SELECT 1, g, n, 301 - g FROM GENERATE_SERIES(1, 300) g, GENERATE_SERIES(1, 2) n
            INSERT INTO docs (pk, sk, state, mail) SELECT 'ORG#1', g, 'active', CONCAT('m', MOD(g, 120)) FROM GENERATE_SERIES(1, 600) g
            """;
    private static final String BY_SCHEMA = """
            50 250 450 | SELECT id FROM tickets WHERE tenant = 1 AND owner = 50 ORDER BY id
            7 | SELECT id FROM tickets WHERE state = 'done' AND mail = 'm7'
            400 600 | SELECT id FROM tickets WHERE state = 'urgent' AND mail = 'none' ORDER BY id
            1 | SELECT COUNT(*) FROM tickets WHERE tenant = 1 AND state = 'done' AND mail = 'm299'
            5 9 205 405 | SELECT id FROM tickets WHERE tenant = 1 AND (owner = 5 OR id = 9) ORDER BY id
            m292 m292 | SELECT r.mail FROM tickets k JOIN notes n ON n.tenant = k.tenant AND n.ticket = k.id JOIN tickets r ON r.tenant = n.tenant AND r.id = n.reply_to WHERE k.tenant = 1 AND k.id = 9
            9 209 409 | SELECT o.id FROM tickets k JOIN tickets o ON o.tenant = k.tenant AND o.owner = k.id WHERE k.tenant = 1 AND k.id = 9 ORDER BY 1
            4 | SELECT COUNT(n.no) FROM tickets k LEFT JOIN notes n ON n.tenant = 1 AND n.ticket = k.id WHERE k.tenant = 1 AND k.owner = 9
            2 2 2 | SELECT (SELECT COUNT(*) FROM notes n WHERE n.tenant = k.tenant AND n.ticket = k.id) FROM tickets k WHERE k.tenant = 1 ORDER BY k.id LIMIT 3
            1 2 3 | SELECT id FROM tickets k WHERE tenant = 1 AND EXISTS (SELECT 1 FROM notes n WHERE n.tenant = k.tenant AND n.ticket = k.id) ORDER BY id LIMIT 3
            599 600 | SELECT id FROM tickets WHERE tenant = 1 AND id > (SELECT MAX(id) - 2 FROM tickets WHERE tenant = 1) ORDER BY id
            6 | SELECT COUNT(*) FROM tickets k JOIN notes n ON n.tenant = k.tenant AND n.ticket >= k.id - 3 AND k.id > n.ticket WHERE k.tenant = 1 AND k.id = 99
            5 | SELECT COUNT(*) FROM docs WHERE state = 'active' AND mail = 'm7'
            7 127 247 367 487 | SELECT sk FROM docs WHERE pk = 'ORG#1' AND mail = 'm7'
            7 8 127 128 247 248 367 368 487 488 | SELECT sk FROM docs WHERE pk = 'ORG#1' AND mail IN ('m8', 'm7')
            487 367 | SELECT sk FROM docs WHERE pk = 'ORG#1' AND mail = 'm7' ORDER BY sk DESC LIMIT 2
            """;
    private static final String BY_STATISTICS = """
            1 2 | SELECT id FROM tickets WHERE state = 'done' AND tenant = 1 ORDER BY id LIMIT 2
            7 127 | SELECT sk FROM docs WHERE pk = 'ORG#1' AND mail = 'm7' LIMIT 2
            300 299 | SELECT ticket, COUNT(*) FROM notes WHERE tenant = 1 GROUP BY ticket ORDER BY ticket DESC LIMIT 2
            3 3 | SELECT SUM(no) FROM notes WHERE tenant = 1 GROUP BY ticket LIMIT 2
            3 3 3 | SELECT SUM(no) OVER (PARTITION BY ticket) FROM notes WHERE tenant = 1 ORDER BY ticket LIMIT 3
            3 3 6 | SELECT SUM(no) OVER (ORDER BY ticket) FROM notes WHERE tenant = 1 ORDER BY ticket LIMIT 3
            2 2 | SELECT ticket FROM (SELECT ticket, RANK() OVER (ORDER BY ticket) AS n FROM notes WHERE tenant = 1) x WHERE n BETWEEN 2 AND 4
            1 1 | SELECT ticket FROM notes WHERE tenant = 1 ORDER BY ticket FETCH FIRST 1 ROWS WITH TIES
            1 1 1 | SELECT id FROM (SELECT id FROM tickets WHERE tenant = 1 UNION ALL SELECT ticket FROM notes WHERE tenant = 1) x ORDER BY id LIMIT 3
            6 206 406 | SELECT (SELECT MIN(o.id) FROM tickets o WHERE o.tenant = k.tenant AND o.id > k.id) FROM tickets k WHERE k.tenant = 1 AND k.owner = 5 ORDER BY k.id
            1 | SELECT no FROM notes WHERE tenant = 1 AND ticket >= 3 ORDER BY ticket, no LIMIT 1 FOR UPDATE
            """;

    private static final String VISITS = """
            CREATE TABLE visits (id INT PRIMARY KEY, tenant INT NOT NULL, ticket INT NOT NULL, day DATE NOT NULL, closed INT)
            CREATE INDEX ON visits (tenant, ticket, id)
            CREATE INDEX ON visits (tenant, day)
            CREATE INDEX ON visits (closed)
            INSERT INTO visits SELECT g, 1, CASE WHEN g > 400 THEN 1 ELSE g END, DATE '2026-01-01' + CAST(FLOOR(g / 4) AS INT), \
            CASE WHEN MOD(g, 400) = 0 THEN g END FROM GENERATE_SERIES(1, 900) g
            """;
    private static final String OF_VISITS = """
            400 800 | SELECT id FROM visits WHERE tenant = 1 AND closed IS NOT NULL ORDER BY id
            2 | SELECT COUNT(*) FROM visits WHERE closed IS NOT NULL
            1 | SELECT 1 WHERE EXISTS (SELECT 1 FROM tickets WHERE state = 'done')
            2026-01-01 2026-01-02 | SELECT DISTINCT day FROM visits WHERE tenant = 1 ORDER BY day LIMIT 2
            3 4 | SELECT COUNT(*) FROM visits WHERE tenant = 1 GROUP BY day ORDER BY day LIMIT 2
            2 2 | SELECT DISTINCT ON (ticket) no FROM notes WHERE tenant = 1 ORDER BY ticket, no DESC LIMIT 2
            2 3 4 | SELECT LEAD(id) OVER (ORDER BY id) FROM visits ORDER BY id LIMIT 3
            900 2 | SELECT (SELECT MAX(v.id) FROM visits v WHERE v.tenant = k.tenant AND v.ticket = k.id) FROM tickets k WHERE tenant = 1 AND id < 3 ORDER BY id
            1 2 | SELECT id FROM tickets k WHERE tenant = 1 AND id < 3 AND EXISTS (SELECT 1 FROM visits v WHERE v.tenant = k.tenant AND v.ticket = k.id) ORDER BY id
            900 899 | SELECT v.id FROM tickets k JOIN visits v ON v.tenant = k.tenant AND v.ticket = k.id WHERE k.tenant = 1 AND k.id = 1 ORDER BY v.id DESC LIMIT 2
            1 401 | SELECT v.id FROM visits v JOIN tickets k ON v.tenant = k.tenant AND v.ticket = k.id WHERE k.tenant = 1 AND k.id = 1 AND k.state = 'done' ORDER BY v.id LIMIT 2
            1 2 3 | SELECT id FROM tickets k WHERE tenant = 1 AND EXISTS (SELECT 1 FROM visits v WHERE v.tenant = k.tenant AND v.ticket = k.id AND v.day = DATE '2026-01-01') ORDER BY id
            1 1 | SELECT n.tenant FROM tickets k JOIN notes n ON n.tenant = k.tenant AND n.ticket = k.id WHERE k.tenant = 1 LIMIT 2
            """;
    private static final Pattern UNITS = Pattern.compile("\"CapacityUnits\":([0-9.]+)");

    private static void check(Client client, String cases) throws SQLException {
        SoftAssertions softly = new SoftAssertions();
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" \\| ", 2);
            List<String> rows = client.run(parts[1]);
            long items = client.consumed().itemsRead();
            String plan = parts[1] + "\n" + String.join("\n", client.run("EXPLAIN " + parts[1]));
            softly.assertThat(String.join(" ", rows)).as(plan).isEqualTo(parts[0]);
            softly.assertThat(items).as(plan).isLessThanOrEqualTo(3L * rows.size() + 64);
        }
        softly.assertAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {"&tablePrefix=shop_", "&dialect=postgresql"})
    void onTheEngine(String properties) throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:?timeZone=UTC" + properties).script(SCHEMA + ROWS)) {
            check(client, BY_SCHEMA + BY_STATISTICS);
            client.script(
                    "BEGIN\nINSERT INTO tickets VALUES (2, 1, 1, 'new', 'new')\nINSERT INTO notes VALUES (2, 1, 1, 1)");
            check(client, BY_SCHEMA + BY_STATISTICS);
        }
    }

    @Test
    void withDatesNullsAndOneCommonParent() throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:").script(SCHEMA + ROWS + VISITS)) {
            check(client, OF_VISITS);
            assertThat(client.run("SELECT LEAD(id) OVER (ORDER BY id) - id FROM visits ORDER BY id LIMIT 120"))
                    .hasSize(120)
                    .containsOnly("1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void onAServer(String execution) throws SQLException {
        ServerHome home = new ServerHome();
        try (Client client = new Client(with(home.open(), "execution=" + execution)).script(SCHEMA + ROWS)) {
            check(client, BY_SCHEMA + BY_STATISTICS);
        } finally {
            home.close();
        }
    }

    @Test
    @Tag("extended")
    void onACluster(@TempDir Path directory) throws Exception {
        ClusterHome home = new ClusterHome(directory, 4);
        try (Client client = new Client(with(home.open(), "consistentReads=true")).script(SCHEMA + ROWS)) {
            client.script("INSERT INTO notes SELECT 2, g, 1, 1 FROM GENERATE_SERIES(1, 2000) g\nANALYZE");
            check(client, BY_SCHEMA + BY_STATISTICS);
        } finally {
            home.stop();
        }
    }

    private static String with(String url, String property) {
        return url + (url.contains("?") ? "&" : "?") + property;
    }

    @Test
    void atAmazon() throws IOException, SQLException {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Client client = new Client(amazon.url() + "&atomicStatements=false&consistentReads=false")
                        .script(SCHEMA + ROWS)) {
            DoubleAdder units = new DoubleAdder();
            amazon.with((request, service) -> {
                Answer answer = service.apply(request);
                if (request.is("Scan")) {
                    UNITS.matcher(answer.body())
                            .results()
                            .limit(1)
                            .forEach(found -> units.add(Double.parseDouble(found.group(1))));
                }
                return answer;
            });
            check(client, BY_SCHEMA);
            System.out.println(units + " read units of planning at Amazon");
            assertThat(units.sum())
                    .as("only joins probe their tables: 100 items of each of five keys, once")
                    .isBetween(0.5, 5.0);
            String update = "UPDATE tickets SET mail = mail WHERE tenant = 1 AND mail = 'm7'";
            assertThat(client.items(update))
                    .as("a write does not rely on an index that may lag")
                    .isGreaterThanOrEqualTo(600);
            assertThat(client.run("SHOW STATISTICS")).isEmpty();
            client.run("ANALYZE");
            check(client, BY_SCHEMA + BY_STATISTICS);
            assertThat(client.items(update)).isGreaterThanOrEqualTo(600);
        }
    }

    @Test
    void aStatementPreparedOnEmptyTablesSuitsEachValue() throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:").script(SCHEMA);
                PreparedStatement query = client.statement()
                        .getConnection()
                        .prepareStatement("SELECT COUNT(*) FROM tickets WHERE state = ? AND mail LIKE ?")) {
            assertThat(items(query, "done", "m7%")).isZero();
            client.script(ROWS);
            for (int turn = 1; turn < 5; turn++) {
                assertThat(items(query, "done", "m29" + turn + "%")).isEqualTo(1);
                assertThat(items(query, "urgent", "n%")).isEqualTo(3);
                assertThat(client.items("SELECT id FROM tickets WHERE state = 'done' AND mail = 'm" + turn + "'"))
                        .isEqualTo(1);
                assertThat(client.items("SELECT id FROM tickets WHERE state = 'urgent' AND mail = 'none'"))
                        .isEqualTo(3);
            }
            client.run("UPDATE tickets SET state = 'urgent', mail = CONCAT('x', id)");
            assertThat(items(query, "urgent", "n%")).isZero();
        }
    }

    private static long items(PreparedStatement query, String state, String mail) throws SQLException {
        query.setString(1, state);
        query.setString(2, mail);
        query.executeQuery().close();
        return query.unwrap(PartitaStatement.class).consumed().itemsRead();
    }
}
