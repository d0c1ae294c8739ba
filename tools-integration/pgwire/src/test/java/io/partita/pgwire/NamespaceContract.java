package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Databases, temporary tables and unusual names. PostgreSQL passes the same tests. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class NamespaceContract {
    static final String LISTING =
            "SELECT table_name FROM information_schema.tables WHERE table_schema = 'public' ORDER BY 1";

    Connection root;
    Connection one;
    Connection other;

    /** Connects in the dialect postgresql. */
    abstract Connection connect(String database) throws SQLException;

    @BeforeEach
    void createDatabase() throws SQLException {
        root = connect("postgres");
        assertThat(run(root, "CREATE DATABASE shop ENCODING 'UTF8' TEMPLATE template0"))
                .isEqualTo("#0");
        one = connect("shop");
        other = connect("shop");
        assertThat(run(
                        one,
                        "CREATE TABLE stock (id INT PRIMARY KEY, n INT)",
                        "INSERT INTO stock VALUES (1, 5), (2, 6)"))
                .isEqualTo("#0 #2");
    }

    @AfterEach
    void dropDatabase() throws SQLException {
        one.close();
        other.close();
        assertThat(run(root, "DROP DATABASE IF EXISTS shop WITH (FORCE)")).isEqualTo("#0");
        root.close();
    }

    @Test
    void aCopyOfATemplateSharesNoLaterWriteSequenceViewOrLock() throws SQLException {
        assertThat(run(
                        one,
                        "CREATE TYPE mood AS ENUM ('sad')",
                        "CREATE TABLE sales (id SERIAL PRIMARY KEY, code TEXT UNIQUE, item INT REFERENCES stock, m mood)",
                        "INSERT INTO sales (code, item) VALUES ('a', 1)",
                        "CREATE VIEW sold AS SELECT count(*) FROM sales",
                        "CREATE TEMPORARY TABLE scratch (id INT)",
                        "BEGIN",
                        "UPDATE stock SET n = 0 WHERE id = 2"))
                .isEqualTo("#0 #0 #1 #0 #0 #0 #1");
        assertThat(run(
                        root,
                        "CREATE DATABASE twin TEMPLATE Shop",
                        "CREATE DATABASE twin TEMPLATE shop",
                        "CREATE DATABASE third TEMPLATE absent"))
                .isEqualTo("#0 !42P04 !3D000");

        try (Connection twin = connect("twin")) {
            assertThat(run(
                            twin,
                            "UPDATE stock SET n = n + 1 WHERE id = 2 RETURNING n",
                            "INSERT INTO sales (code, item, m) VALUES ('b', 2, 'sad') RETURNING id",
                            "INSERT INTO sales (code) VALUES ('a')",
                            "DELETE FROM stock WHERE id = 1",
                            "SELECT * FROM sold",
                            "DROP VIEW sold",
                            "SELECT * FROM scratch"))
                    .isEqualTo("7 2 !23505 !23503 2 #0 !42P01");
            assertThat(run(one, "COMMIT", "SELECT * FROM sold", "INSERT INTO sales (code) VALUES ('b') RETURNING id"))
                    .isEqualTo("#0 1 2");
        } finally {
            assertThat(run(root, "DROP DATABASE twin WITH (FORCE)")).isEqualTo("#0");
        }
    }

    @Test
    void aDatabaseHasItsOwnTablesViewsTypesAndLocks() throws SQLException {
        assertThat(run(
                        one,
                        "CREATE TYPE mood AS ENUM ('sad')",
                        "CREATE VIEW shop.public.few AS SELECT n FROM \"shop\".\"public\".stock WHERE id = 1",
                        "SELECT n, current_database(), pg_try_advisory_lock(7)::int FROM few",
                        LISTING))
                .isEqualTo("#0 #0 5,shop,1 few/stock");
        assertThat(one.getCatalog()).isEqualTo("shop");
        assertThat(run(
                        root,
                        "SELECT * FROM stock",
                        "SELECT * FROM few",
                        "SELECT count(*) FROM pg_enum",
                        "SELECT pg_try_advisory_lock(7)::int",
                        LISTING))
                .isEqualTo("!42P01 !42P01 0 1 ");
        assertThat(run(other, "SELECT pg_try_advisory_lock(7)::int", "SELECT * FROM partita.public.stock"))
                .startsWith("0 !0A");
    }

    @Test
    void databasesAreCreatedAndDroppedByThemselves() {
        assertThat(run(
                        one,
                        "CREATE DATABASE Shop",
                        "DROP DATABASE shop",
                        "DROP DATABASE absent",
                        "BEGIN",
                        "CREATE DATABASE third",
                        "ROLLBACK"))
                .isEqualTo("!42P04 !55006 !3D000 #0 !25001 #0");
        assertThat(run(
                        one,
                        "CREATE DATABASE sho",
                        "SELECT datname FROM pg_database WHERE datname LIKE 'sho%' ORDER BY 1",
                        "DROP DATABASE sho",
                        "SELECT count(*) FROM stock"))
                .isEqualTo("#0 sho/shop #0 2");
        assertThatThrownBy(() -> connect("sho")).hasFieldOrPropertyWithValue("SQLState", "3D000");
    }

    @Test
    void aTemporaryTableIsPrivateAndHidesAPermanentOne() {
        assertThat(run(
                        one,
                        "CREATE VIEW kept AS SELECT id, n FROM stock",
                        "CREATE TEMP TABLE Stock AS SELECT id, n * 10 AS n FROM stock",
                        "SELECT sum(stock.n) FROM stock",
                        "SELECT sum(n) FROM public.stock",
                        "SELECT sum(n) FROM kept",
                        LISTING))
                .isEqualTo("#0 #2 110 11 11 kept/stock");
        assertThat(run(
                        one,
                        "INSERT INTO public.stock SELECT id + 2, n FROM pg_temp.stock",
                        "DELETE FROM kept WHERE id = 1",
                        "UPDATE public.stock p SET n = t.n FROM stock t WHERE t.id = p.id",
                        "SELECT relpersistence FROM pg_class WHERE oid = 'stock'::regclass"))
                .isEqualTo("#2 #1 #1 t");
        assertThat(run(
                        other,
                        "DROP TABLE IF EXISTS pg_temp.stock",
                        "SELECT sum(n) FROM stock",
                        "CREATE TEMP TABLE stock (word TEXT)",
                        "SELECT count(word) FROM stock"))
                .isEqualTo("#0 170 #0 0");
        assertThat(run(
                        one,
                        "ALTER TABLE stock RENAME TO mine",
                        "SELECT sum(n) FROM stock",
                        "SELECT sum(n) FROM mine",
                        "CREATE TEMP TABLE mine (a INT)",
                        "DROP TABLE mine",
                        "SELECT * FROM mine"))
                .isEqualTo("#0 170 110 !42P07 #0 !42P01");
    }

    @Test
    void aTemporaryTableHasConstraintsAndTransactions() {
        assertThat(run(
                        one,
                        "CREATE TEMP TABLE tree (id SERIAL PRIMARY KEY, up INT REFERENCES tree, word TEXT UNIQUE)",
                        "CREATE INDEX by_up ON tree (up)",
                        "INSERT INTO tree (word) VALUES ('a') RETURNING id",
                        "INSERT INTO tree (word) VALUES ('a')",
                        "INSERT INTO tree (up) VALUES (9)",
                        "DROP INDEX by_up",
                        "ALTER TABLE tree DROP CONSTRAINT tree_word_key"))
                .isEqualTo("#0 #0 1 !23505 !23503 #0 #0");
        assertThat(run(
                        one,
                        "BEGIN",
                        "DELETE FROM tree",
                        "CREATE TEMP TABLE late (a INT)",
                        "ROLLBACK",
                        "SELECT word FROM tree",
                        "SELECT * FROM late",
                        "CREATE TEMP TABLE child (id INT REFERENCES stock)"))
                .startsWith("#0 #1 #0 #0 a !42P01 !42");
    }

    @Test
    void aCommitDropsOrEmptiesTheTablesThatAskForIt() {
        run(one, "CREATE TEMP TABLE emptied (a INT) ON COMMIT DELETE ROWS");
        for (int round = 0; round < 2; round++) {
            assertThat(run(
                            one,
                            "BEGIN",
                            "CREATE TEMP TABLE brief ON COMMIT DROP AS SELECT n FROM stock",
                            "INSERT INTO emptied SELECT n FROM brief",
                            "SELECT count(*) FROM emptied",
                            "COMMIT",
                            "SELECT count(*) FROM emptied",
                            "SELECT * FROM brief"))
                    .isEqualTo("#0 #2 #2 2 #0 0 !42P01");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Sales 2026", "größe", "a/b*c:$1", "表😀"})
    void aTableMayHaveAnyName(String name) throws SQLException {
        String table = '"' + name + '"';
        assertThat(run(
                        one,
                        "CREATE TABLE " + table + " (id SERIAL PRIMARY KEY, up INT REFERENCES " + table
                                + ", word TEXT UNIQUE)",
                        "INSERT INTO " + table + " (word) VALUES ('a')",
                        "SELECT " + table + ".word FROM " + table,
                        "SELECT relname FROM pg_class WHERE oid = '" + table + "'::regclass"))
                .isEqualTo("#0 #1 a " + name);
        try (ResultSet key = one.getMetaData().getPrimaryKeys(null, "public", name)) {
            assertThat(ServedPorts.rows(key)).endsWith(name + ",id,1," + name + "_pkey");
        }
        assertThat(run(one, "DROP TABLE " + table, "ALTER TABLE stock RENAME TO " + table, LISTING))
                .isEqualTo("#0 #0 " + name);
    }

    @Test
    void aDateIsSubtractedAsAParameter() throws SQLException {
        try (PreparedStatement days = one.prepareStatement("SELECT DATE '2024-03-31' - ?")) {
            days.setObject(1, LocalDate.of(2024, 3, 1));
            try (ResultSet row = days.executeQuery()) {
                assertThat(row.next()).isTrue();
                assertThat(row.getInt(1)).isEqualTo(30);
            }
        }
    }

    @Test
    void aTableOfTheOpenTransactionIsDescribedAsDeclared() throws SQLException {
        run(one, "BEGIN", "CREATE TABLE tokens (id UUID)");
        try (PreparedStatement select = one.prepareStatement("SELECT id FROM tokens")) {
            assertThat(select.getMetaData().getColumnTypeName(1)).isEqualTo("uuid");
        }
        run(one, "ROLLBACK");
    }

    @Test
    void theCatalogHasWhatToolsCompare() {
        run(
                one,
                "CREATE TABLE posts (id INT GENERATED ALWAYS AS IDENTITY (START 3), tags TEXT[] DEFAULT '{a}')",
                "CREATE INDEX latest ON posts (id DESC)");
        assertThat(run(
                        one,
                        "SELECT COALESCE(identity_start, split_part(column_default, ':', 1)) FROM information_schema.columns WHERE table_name = 'posts' ORDER BY ordinal_position",
                        "SELECT count(*) FROM information_schema.sequences",
                        "SELECT opcname, pg_index_column_has_property(indexrelid, 1, 'desc')::int FROM pg_index JOIN pg_opclass c ON c.oid = indclass[0] WHERE indexrelid = 'latest'::regclass",
                        "SELECT (pg_identify_object('pg_class'::regclass, oid, 0)).identity FROM pg_class WHERE relname = 'posts' AND age(xmin) >= 0",
                        "SELECT deptype FROM pg_depend WHERE objid = 'stock_pkey'::regclass AND NOT '0'",
                        "SELECT option_value FROM pg_options_to_table(ARRAY['a=b'])"))
                .isEqualTo("3/'{a}' 0 int4_ops,1 public.posts i b");
    }

    @Test
    void aSubqueryOfLimitWritesNothing() {
        assertThat(run(one, "BEGIN READ ONLY", "SELECT n FROM stock ORDER BY id LIMIT (SELECT 1)", "COMMIT"))
                .isEqualTo("#0 5 #0");
        assertThat(run(one, "EXPLAIN (ANALYZE, FORMAT XML) SELECT 1")).contains("<Node-Type>");
    }

    @Test
    void setConfigIsAnOrdinaryFunction() {
        assertThat(run(
                        one,
                        "SELECT set_config('app.tenant', n::text, false), set_config('lock_timeout', '2s', false) FROM stock WHERE id = 1",
                        "SELECT current_setting('app.tenant')",
                        "SHOW lock_timeout"))
                .isEqualTo("5,2s 5 2s");
        assertThat(run(
                        one,
                        "BEGIN",
                        "WITH s AS (SELECT set_config('app.tenant', 'b', true) AS v) SELECT pg_try_advisory_xact_lock(1)::int FROM s",
                        "SHOW app.tenant",
                        "COMMIT",
                        "SHOW app.tenant"))
                .isEqualTo("#0 1 b #0 5");
    }
}
