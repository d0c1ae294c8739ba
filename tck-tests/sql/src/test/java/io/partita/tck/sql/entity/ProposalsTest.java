package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.estimates.Client;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** SHOW ENTITIES finds the designs that libraries make, and says what it could not find out. */
class ProposalsTest {
    private Client client;

    @BeforeEach
    void open() throws SQLException {
        client = new Client("jdbc:partita:mem:?scanPolicy=allow")
                .script(
                        "CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY, GLOBAL INDEX gsi1 (gsi1pk STRING PARTITION KEY))");
    }

    @AfterEach
    void close() throws SQLException {
        client.close();
    }

    private void fill(String key) throws SQLException {
        client.run("""
    INSERT INTO app SELECT 'O#' || n AS pk, 'META' AS sk, 'o' || n AS id, n * 7 AS nr, ['OPEN', 'PAID', 'SENT'][n % 3] AS status,
        'n' || n % 5 AS name, '2026-0' || (1 + n % 4) || '-11T10:00:00.000Z' AS placed, {'city': 'c' || n % 6} AS address
    FROM generate_series(1, 30) g (n)""");
        client.run("UPDATE app SET gsi1pk = " + key + " WHERE (" + key + ") IS NOT NULL");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
    'N#' || LPAD('' || nr, 3, '0'); nr = 1234; N#1234
    CASE WHEN status = 'OPEN' THEN 'OPEN' END; status = 'PAID';
    CASE WHEN status <> 'PAID' THEN 'N#' || name END; status = 'SENT', name = 'x'; N#x
    'MONTH#' || LEFT(placed, 7); placed = TIMESTAMP '2027-02-03 04:05:06.789123'; MONTH#2027-02
    'AT#' || placed; placed = TIMESTAMP '2027-02-03 04:05:06.789123'; AT#2027-02-03T04:05:06.789Z
    'CITY#' || address.city; address.city = 'Ulm'; CITY#Ulm
    name || id; name = 'x'; xo3
    status || ',' || name; name = 'x'; OPEN,x
    'S#' || LOWER(status) || '#' || name || '-' || nr; nr = 1; S#open#n3-1
    """)
    void aWriteThroughAProposalKeepsTheKeyRight(String key, String assignment, String expected) throws SQLException {
        fill(key);
        String proposal = Proposals.create(client, "app");
        assertThat(Proposals.warnings(client, "UPDATE app_o_meta SET " + assignment + " WHERE id = 'o3'"))
                .as(proposal)
                .isEmpty();
        assertThat(client.run("SELECT CONCAT('', gsi1pk) FROM app WHERE id = 'o3'"))
                .as(proposal)
                .containsExactly(Objects.toString(expected, ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MD5(name)",
                "'SHARD#' || nr % 4",
                "CASE WHEN nr % 4 = 0 AND nr > 50 OR nr % 5 = 0 THEN 'HOT' END"
            })
    void anUnexplainedKeyIsNamedAndWarnedOf(String key) throws SQLException {
        fill(key);
        assertThat(Proposals.of(client, "app", "notes"))
                .singleElement()
                .asString()
                .contains("whole table", "index key gsi1pk");
        Proposals.create(client, "app");
        assertThat(Proposals.warnings(client, "UPDATE app_o_meta SET nr = 1 WHERE id = 'o3'"))
                .contains("01P17", "gsi1pk");
    }

    @Test
    void aNewRowThatLacksAnAttributeOfAllItemsGivesAWarning() throws SQLException {
        fill("'S#' || status");
        Proposals.create(client, "app");
        assertThat(
                        Proposals.warnings(
                                client,
                                "INSERT INTO app_o_meta (o_id, id, nr, status, placed, address) VALUES ('x', 'x', 1, 'NEW', NOW(), {})"))
                .contains("01P17", "no name,");
    }

    @Test
    void theNameOfAKeyTellsEqualAttributesApart() throws SQLException {
        client.script("""
    CREATE TABLE posts (id STRING PARTITION KEY, GLOBAL INDEX byBlog (blog STRING PARTITION KEY, "status#updatedAt" STRING SORT KEY))
    INSERT INTO posts SELECT 'p' || n AS id, 'b' AS blog, 'S' || n AS status, t AS createdAt, t AS updatedAt, 'S' || n || '#' || t AS "status#updatedAt" \
        FROM (SELECT n, '2026-01-0' || n || 'T10:00:00.000Z' AS t FROM generate_series(1, 9) g (n)) times""");
        Proposals.create(client, "posts");
        client.run("UPDATE posts_item SET status = 'NEW' WHERE id = 'p1'");
        assertThat(
                        client.run(
                                "SELECT id FROM posts WHERE \"status#updatedAt\" = 'NEW#' || updatedAt AND updatedAt > createdAt"))
                .containsExactly("p1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
    'sk': 'x' || n, 'cls': ['Cat', 'Dog'][n % 2]; app_cat app_dog
    'sk': ['ORDER_', 'CART_'][n % 2] || (100 + n); app_cart app_order
    'sk': ['order_', 'cart_'][n % 2] || n, 'nr': n; app_cart app_order
    'sk': 'x' || n, 'species': ['Cat', 'Dog'][n % 2], 'lives': [9, MISSING][n % 2], 'tricks': [MISSING, 2][n % 2]; app_cat app_dog
    'sk': 'x' || n, 'type': ['cat', 'dog'][n % 2]; app_cat app_dog
    'sk': 'x' || n, 'type': CASE WHEN n = 5 THEN MISSING ELSE ['cat', 'dog'][n % 2] END; app_cat app_dog app_item
    'sk': 'x' || n, 'species': CASE WHEN n = 1 THEN 'Eel' ELSE ['Cat', 'Dog'][n % 2] END, 'lives': [9, MISSING][n % 2], 'tricks': [MISSING, 2][n % 2]; app_cat app_dog app_eel
    'sk': 'PET#' || n, 'type': ['cat', 'dog'][n % 2]; app_pet
    'sk': CASE WHEN n = 5 THEN 'x#1' ELSE ['ORDER:', 'CART:'][n % 2] || n END; app_cart app_order app_item
    'sk': 'x' || n, 'colour': ['red', 'blue'][n % 2]; app_item
    'sk': 'TAG#' || n || CASE WHEN n = 5 THEN '#b' ELSE '' END, 'hits': 1; app_tag
    """)
    void itemsFallIntoTheirEntities(String attributes, String views) throws SQLException {
        client.run(
                "INSERT INTO app SELECT VALUE {'pk': 'p' || n, " + attributes + "} FROM generate_series(1, 60) g (n)");
        assertThat(Proposals.of(client, "app", "view_name")).containsExactlyInAnyOrder(views.split(" ", -1));
        String proposal = Proposals.create(client, "app");
        long shown = 0;
        for (String view : views.split(" ", -1)) {
            shown += client.run("SELECT * FROM " + view).size();
        }
        assertThat(shown).as(proposal).isEqualTo(60);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
    type; `'day': '2026-01-05', 'nr': 'o0', 'total': 1`; 121
    type; `'type': 'ORDER', 'day': '2026-01-05', 'nr': 'o0', 'total': '1'`; 121
    type; `'type': NULL, 'day': 20260105, 'nr': 'o0', 'total': 'none'`; 121
    type; `'type': 'ORDER'`; 121
    _type; `'day': '2026-01-05', 'nr': 'o0', 'total': 1`; 120
    """)
    void oneIrregularItemLeavesTheProposalAsItIs(String kind, String attributes, String shown) throws SQLException {
        client.script("""
    INSERT INTO app (pk, sk, @, id) SELECT 'USER#u' || n, 'PROFILE', 'USER', 'u' || n FROM generate_series(0, 39) g (n)
    INSERT INTO app (pk, sk, @, id, day, nr, total) SELECT 'USER#u' || n % 40, 'ORDER#2026-01-0' || (1 + n % 9) || '#o' || n, 'ORDER', 'u' || n % 40, \
        '2026-01-0' || (1 + n % 9), 'o' || n, n FROM generate_series(1, 120) g (n)""".replace("@", kind));
        List<String> regular = Proposals.of(client, "app", "statement");
        client.run(
                "INSERT INTO app VALUE {'pk': 'USER#u0', 'sk': 'ORDER#2026-01-05#o0', 'id': 'u0', " + attributes + "}");
        assertThat(Proposals.of(client, "app", "statement")).isEqualTo(regular);
        assertThat(Proposals.create(client, "app")).contains("begins_with(sk, 'ORDER#')", "total NUMBER", "day DATE");
        assertThat(client.run("SELECT COUNT(*) FROM app_order")).containsExactly(shown);
        assertThat(Proposals.of(client, "app", "breaking_rules").get(0))
                .isEqualTo(String.valueOf(client.run("CHECK VIEW app_order").size()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
    seen; 1767225600 + n; seen TIMESTAMPTZ STORED AS 1577836800)
    customerId; 1767225600 + n; "customerId" NUMBER)
    seen; '2026-01-01 10:00:0' || n % 9; seen TIMESTAMP STORED AS '2020-01-01 00:00:00')
    seen; '2026-01-01T10:00:00+0' || n % 3 || ':00'; seen TIMESTAMPTZ)
    zip; CASE WHEN n < 9 THEN n ELSE '0' || n END; zip TEXT)
    done; n > 5; done BOOLEAN)
    data; [n, 'word'][n % 2]; RULES ()
    data; '{"n": ' || n || '}'; data STORED AS '{}')
    scores; {'u' || n: 1}; RULES ()
    """)
    void aColumnGetsTheTypeOfMostOfItsValues(String name, String value, String rules) throws SQLException {
        client.run("INSERT INTO app SELECT VALUE {'pk': 'p' || n, 'sk': 'x', '" + name + "': " + value
                + "} FROM generate_series(1, 30) g (n)");
        assertThat(Proposals.create(client, "app")).endsWith(rules);
        assertThat(client.run("SELECT * FROM app_x")).hasSize(30);
    }

    @Test
    void aCopyOfARowKeepsTheFractionOfItsSeconds() throws SQLException {
        client.run(
                "INSERT INTO app (pk, sk, seen) SELECT 'p', 'AT#' || t, t FROM (SELECT 1767225600.123456 + n AS t FROM generate_series(1, 9) g (n)) times");
        Proposals.create(client, "app");
        List<String> before = client.run("SELECT sk || seen FROM app");
        client.run("UPSERT INTO @ SELECT * FROM @"
                .replace("@", Proposals.of(client, "app", "view_name").get(0)));
        assertThat(client.run("SELECT sk || seen FROM app")).isEqualTo(before);
    }

    @Test
    void theSampleSkipsAheadWithinACollection() throws SQLException {
        client.script("""
    INSERT INTO app (pk, sk, text) SELECT 'T#' || t, 'AUDIT#' || n, REPEAT('x', 20000) FROM generate_series(1, 2) a (t), generate_series(1, 250) b (n)
    INSERT INTO app (pk, sk, name) SELECT 'T#' || t, 'USER#' || n, 'x' FROM generate_series(1, 2) a (t), generate_series(1, 200) b (n)""");
        assertThat(Proposals.of(client, "app", "view_name")).containsExactlyInAnyOrder("app_t_audit", "app_t_user");
        assertThat(Proposals.of(client, "app", "notes"))
                .allSatisfy(notes -> assertThat(notes).contains("of about 900"));
    }
}
