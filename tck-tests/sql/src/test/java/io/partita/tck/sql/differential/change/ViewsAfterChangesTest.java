package io.partita.tck.sql.differential.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.differential.Choices;
import io.partita.tck.sql.differential.Databases;
import io.partita.tck.sql.differential.H2;
import io.partita.tck.sql.differential.RandomQuery;
import io.partita.tck.sql.differential.RandomTable;
import io.partita.tck.sql.differential.Reference;
import io.partita.tck.sql.reference.Rows;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A view gives the same rows before and after its tables get other names. */
@Tag("extended")
class ViewsAfterChangesTest {
    private static final List<String> SHOP = List.of(
            "CREATE TABLE goods (id INT PRIMARY KEY, price INT, cents INT, day DATE, tags LIST, doc MAP, INDEX by_cents (cents)) WITH (stream = 'new')",
            "CREATE TABLE sales (n INT, id INT, price INT, amount INT, PRIMARY KEY (n, id, amount))",
            "INSERT INTO goods VALUES (1, 3, 300, '2026-01-01', ['a'], {'price': 1}), (2, 5, 100, '2026-02-01', ['b', 'c'], {'price': 2}), (3, NULL, 3, NULL, [], {})",
            "INSERT INTO sales VALUES (1, 1, 3, 5), (2, 2, 4, 3), (3, 2, 5, 300)",
            "CREATE VIEW everything AS SELECT * FROM goods",
            "CREATE VIEW offers AS SELECT id, price FROM everything");

    private static final List<String> CHANGES = List.of(
            "ALTER TABLE goods RENAME COLUMN price TO euros",
            "ALTER TABLE goods RENAME COLUMN cents TO price",
            "ALTER TABLE goods RENAME COLUMN day TO \"Sold on\", RENAME COLUMN tags TO doc2, RENAME COLUMN doc TO tags",
            "ALTER TABLE goods RENAME COLUMN euros TO amount",
            "ALTER TABLE goods ADD COLUMN n INT DEFAULT 2 FIRST",
            "ALTER TABLE goods RENAME COLUMN amount TO g, RENAME COLUMN price TO amount, RENAME COLUMN g TO price",
            "ALTER TABLE goods RENAME COLUMN price TO g",
            "ALTER TABLE goods RENAME TO wares",
            "ALTER TABLE sales RENAME COLUMN id TO ware, RENAME TO goods");

    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        connection = DriverManager.getConnection("jdbc:partita:mem:?scanPolicy=allow&tablePrefix=shop_");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT id, PRICE, price + cents, (cents), doc.price AS p, tags[0] FROM goods WHERE price IS NOT NULL",
                "SELECT\"price\"FROM\"goods\"WHERE(cents>3)",
                "SELECT goods.price, goods['cents'], doc->>'price' AS p FROM public.goods",
                "SELECT id FROM goods.by_cents WHERE cents = 100 AND goods.price > 0",
                "SELECT /*+ INDEX(goods by_cents) */ price FROM goods WHERE cents = 100",
                "SELECT DATEADD(day, price, day), DATEDIFF(day, DATE '2026-01-01'), EXTRACT(day FROM day), price::text FROM goods",
                "SELECT cents AS euros FROM goods ORDER BY price LIMIT 1",
                "SELECT cents AS price FROM goods ORDER BY price LIMIT 1",
                "SELECT id % 2 AS amount, SUM(price) FROM goods GROUP BY amount HAVING MAX(cents) > 3",
                "SELECT id, RANK() OVER w AS n FROM goods WINDOW w AS (ORDER BY price) QUALIFY n = 1",
                "SELECT n, amount, g.price, cents FROM goods g JOIN sales s ON s.id = g.id",
                "SELECT n, price, cents FROM public.goods FULL JOIN sales USING (price)",
                "SELECT * FROM goods NATURAL JOIN sales",
                "SELECT n FROM sales WHERE EXISTS (SELECT * FROM goods WHERE price = amount AND id <= n)",
                "SELECT price FROM (SELECT * FROM goods ORDER BY 3 LIMIT 2)",
                "SELECT price FROM (SELECT * FROM goods ORDER BY cents LIMIT 2) x",
                "SELECT b FROM (SELECT * FROM goods) x (a, b, c, d, e, f)",
                "SELECT price FROM (SELECT * FROM goods UNION ALL SELECT * FROM everything) x",
                "SELECT price FROM goods UNION SELECT amount FROM sales ORDER BY price LIMIT 2",
                "WITH dear AS (SELECT * FROM goods WHERE price > 3) SELECT dear.price, cents FROM dear",
                "WITH RECURSIVE up AS (SELECT price FROM goods UNION SELECT price + 1 FROM up WHERE price < 7) SELECT * FROM up",
                "SELECT tag, price FROM goods g, g.tags AS tag",
                "SELECT twice, tag FROM goods g, LATERAL (SELECT price * 2 AS twice) x, UNNEST(tags) AS u (tag)",
                "SELECT * FROM goods PIVOT (SUM(price) FOR cents IN (100, 300) GROUP BY id)",
                "SELECT id, unit, v FROM goods UNPIVOT (v FOR unit IN (price, cents))",
                "SELECT VALUE price FROM goods",
                "SELECT x.item.price FROM (SELECT g AS item FROM goods g) x",
                "SELECT e.price, o.price AS offered FROM everything e JOIN offers o ON o.id = e.id WHERE cents > 3",
                "SELECT * FROM offers",
                "SELECT id FROM goods amount WHERE EXISTS (SELECT 1 FROM sales WHERE amount = amount.cents)",
                "SELECT n FROM sales price WHERE EXISTS (SELECT 1 FROM goods WHERE price = price.amount AND id = price.id + 1)",
                "SELECT n FROM sales price WHERE EXISTS (SELECT 1 FROM offers WHERE price = price.id + 2)",
                "SELECT n FROM sales doc WHERE EXISTS (SELECT 1 FROM goods WHERE doc.price = n)",
                "SELECT n FROM sales tags WHERE EXISTS (SELECT 1 FROM goods WHERE price = tags.price)",
                "SELECT n, cents FROM sales cents JOIN goods ON cents = cents.amount",
                "SELECT id, (WITH own AS (SELECT * FROM sales WHERE amount = amount.cents) SELECT MAX(n) FROM own) AS m FROM goods amount",
            })
    void aViewKeepsItsRowsAndLabels(String query) throws SQLException {
        Databases.execute(connection, SHOP);
        run("CREATE VIEW probe AS " + query);
        List<String> before = content("probe");

        for (String change : CHANGES) {
            run(change);
            assertThat(content("probe"))
                    .as("%s: %s", change, rows("SHOW CREATE VIEW probe"))
                    .isEqualTo(before);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT id FROM goods WHERE price IS NULL",
                "SELECT id FROM offers",
                "SELECT price FROM everything",
                "SELECT DISTINCT * FROM goods",
                "SELECT n FROM goods NATURAL JOIN sales",
                "SELECT * FROM goods ORDER BY 2 LIMIT 1",
                "SELECT n FROM sales WHERE EXISTS (SELECT 1 FROM goods WHERE price = 4)",
                "SELECT new.price FROM CHANGES(goods)"
            })
    void aViewGoesWithAColumnThatItUses(String query) throws SQLException {
        Databases.execute(connection, SHOP);
        run(
                "CREATE VIEW probe AS " + query,
                "ALTER TABLE goods DROP COLUMN price CASCADE",
                "ALTER TABLE goods RENAME COLUMN cents TO price");

        assertThatThrownBy(() -> content("probe")).hasFieldOrPropertyWithValue("SQLState", "42P01");
    }

    @Test
    void anAttributeOfAViewCanBeDeclaredLater() throws SQLException {
        run(
                "CREATE TABLE events (id STRING PARTITION KEY)",
                "CREATE VIEW kinds AS SELECT kind FROM events GROUP BY kind",
                "ALTER TABLE events ADD COLUMN kind NUMBER",
                "INSERT INTO events VALUE {'id': 'a', 'kind': 7}");

        assertThat(rows("SELECT kind FROM kinds")).containsExactly("7");
    }

    static LongStream seeds() {
        return Seeds.orElse(LongStream.rangeClosed(1, Long.getLong("differential.seeds", 2)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void randomViewsKeepTheirRowsWhenColumnsSwapNames(long seed) throws SQLException {
        Choices choices = Choices.of(seed);
        Reference kinds = new H2();
        List<RandomTable> tables = IntStream.range(0, 3)
                .mapToObj(i -> RandomTable.of(i, choices, kinds))
                .toList();
        for (RandomTable table : tables) {
            run(table.ours());
            Databases.execute(connection, table.inserts());
        }
        Map<String, List<String>> before = new TreeMap<>();
        for (int i = 0; i < 50; i++) {
            try {
                run("CREATE VIEW view" + i + " AS "
                        + new RandomQuery(choices, tables, kinds).statement().ours());
                before.put("view" + i, rows("SELECT * FROM view" + i));
            } catch (SQLException noView) {
                // Some statements are writes, repeat a label or divide by zero.
            }
        }
        assertThat(before).hasSizeGreaterThan(20);

        for (RandomTable table : tables) {
            run("ALTER TABLE " + table.name()
                    + " RENAME COLUMN n TO x, RENAME COLUMN m TO n, RENAME COLUMN s TO m, RENAME TO new_"
                    + table.name());
        }
        for (String view : before.keySet()) {
            assertThat(rows("SELECT * FROM " + view))
                    .as("%s", rows("SHOW CREATE VIEW " + view))
                    .isEqualTo(before.get(view));
        }
    }

    private void run(String... statements) throws SQLException {
        Databases.execute(connection, List.of(statements));
    }

    private List<String> rows(String query) throws SQLException {
        return Rows.of(connection, query, true).sorted().rows();
    }

    private List<String> content(String view) throws SQLException {
        return Stream.concat(rows("DESCRIBE " + view).stream(), rows("SELECT * FROM " + view).stream())
                .toList();
    }
}
