package io.partita.tck.sql.migration;

import static io.partita.tck.sql.migration.BesideDraftsTest.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.MemoryHome;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What depends on a table, a view, a type or a sequence: alone, and beside the drafts of other clients. */
@Timeout(300)
class DependenciesTest {
    private static final String POSTGRESQL = "dialect=postgresql";

    private final Home home = home();
    private final List<Client> clients = new ArrayList<>();
    private String url;
    private Client one;
    private Client hasty;

    Home home() {
        return new MemoryHome();
    }

    @BeforeEach
    void open() throws SQLException {
        url = home.open() + "?scanPolicy=allow&";
        one = connect(POSTGRESQL);
        hasty = connect(POSTGRESQL + "&lockTimeout=0");
        one.script("""
                CREATE TYPE mood AS ENUM ('sad', 'glad')
                CREATE SEQUENCE counter
                CREATE TABLE tab (id SERIAL PRIMARY KEY, a INT, "B" INT)
                INSERT INTO tab (a, "B") VALUES (2, 3)""");
    }

    @AfterEach
    void close() throws SQLException {
        for (Client client : clients) {
            client.close();
        }
        home.close();
    }

    private Client connect(String properties) throws SQLException {
        Client client = new Client(url + properties);
        clients.add(client);
        return client;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ALTER TABLE tab DROP COLUMN IF EXISTS b; SELECT "B" FROM tab | 3
            CREATE VIEW v AS SELECT a FROM tab; DROP TABLE tab | 2BP01
            CREATE VIEW v AS SELECT a FROM tab; ALTER TABLE tab DROP a | 2BP01
            CREATE VIEW v AS SELECT a FROM tab; ALTER TABLE tab ALTER a TYPE TEXT | 2BP01
            CREATE VIEW v AS SELECT a FROM tab; CREATE VIEW w AS SELECT a FROM v; DROP VIEW v | 2BP01
            CREATE VIEW v AS SELECT a, id FROM tab; CREATE OR REPLACE VIEW v AS SELECT a FROM tab | 2BP01
            CREATE TABLE t2 (a BIGINT); CREATE VIEW v AS SELECT a FROM tab; CREATE OR REPLACE VIEW v AS SELECT a FROM t2 | 2BP01
            CREATE TABLE t2 (a FLOAT8); CREATE VIEW v AS SELECT a FROM t2; CREATE OR REPLACE VIEW v AS SELECT a FROM tab | 2BP01
            CREATE TABLE t2 (a NUMERIC); CREATE VIEW v AS SELECT * FROM t2; CREATE OR REPLACE VIEW v AS SELECT a FROM tab | 2BP01
            CREATE VIEW v AS SELECT 1 AS a; CREATE OR REPLACE VIEW v AS SELECT a FROM tab | ``
            CREATE VIEW v AS SELECT NULL::integer AS a; CREATE OR REPLACE VIEW v AS SELECT a FROM tab | ``
            CREATE VIEW v AS SELECT a + 1 AS a, length('x') AS id FROM tab; CREATE OR REPLACE VIEW v AS SELECT a, id FROM tab | ``
            CREATE VIEW v AS SELECT MAX(a) AS a FROM tab; CREATE OR REPLACE VIEW v AS SELECT a FROM tab | ``
            CREATE VIEW v AS SELECT * FROM tab; ALTER TABLE tab ADD secret INT DEFAULT 9; SELECT secret FROM v | 42703
            CREATE TABLE t2 (LIKE tab INCLUDING ALL); INSERT INTO t2 (a) VALUES (1) RETURNING id | 2
            CREATE TABLE t2 (n INT DEFAULT nextval('tab_id_seq')); DROP TABLE tab | 2BP01
            ALTER SEQUENCE counter OWNED BY tab.a; ALTER TABLE tab DROP a; SELECT nextval('counter') | 42P01
            CREATE INDEX ON tab (abs(a)); DROP INDEX tab_a_idx | 42704
            CREATE UNIQUE INDEX one ON tab (a); ALTER TABLE tab DROP CONSTRAINT IF EXISTS one; INSERT INTO tab (a) VALUES (2) | 23505
            ALTER TABLE tab RENAME TO old; CREATE TABLE tab (id INT PRIMARY KEY); ALTER TABLE tab DROP CONSTRAINT tab_pkey | 42704
            CREATE VIEW v AS SELECT id, a FROM tab GROUP BY id; ALTER TABLE tab DROP CONSTRAINT tab_pkey | 2BP01
            CREATE VIEW v AS SELECT a FROM tab GROUP BY id; ALTER TABLE tab DROP CONSTRAINT tab_pkey CASCADE; SELECT a FROM v | 42P01
            ALTER TABLE tab ADD CONSTRAINT other PRIMARY KEY (id) | 42000
            ALTER TABLE tab ADD UNIQUE (a) INCLUDE ("B"); ALTER TABLE tab DROP CONSTRAINT tab_a_key | 42704
            CREATE INDEX tab_pkey ON tab (a) | 42P07
            CREATE TABLE "Post" (id SERIAL PRIMARY KEY); SELECT pg_get_serial_sequence('"Post"', 'id') | public."Post_id_seq"
            ALTER TABLE tab ADD c INT NOT NULL DEFAULT 0, ALTER c DROP DEFAULT | 42703
            """)
    void aDefinitionRespectsNamesAndDependents(String script, String expected) throws SQLException {
        assertThat(outcome(one, "BEGIN; " + script)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ALTER TABLE tab ADD CONSTRAINT # CHECK (a > 0); SELECT count(*) FROM pg_constraint WHERE conname = '#' | 1
            ALTER TABLE tab ADD # INT; SELECT count(*) FROM information_schema.columns WHERE column_name IN ('a', '#') | 2
            CREATE TABLE # (id SERIAL); SELECT count(*) FROM pg_class WHERE oid = '#'::regclass | 1
            CREATE TABLE # (# SERIAL); SELECT nextval(pg_get_serial_sequence('#', '#')) | 1
            CREATE SEQUENCE #; SELECT setval('#', 5); SELECT nextval('#') | 6
            CREATE SEQUENCE #; ALTER TABLE tab ALTER a SET DEFAULT nextval('#'); DROP SEQUENCE # | 2BP01
            SELECT length('#') FROM pg_class WHERE relname = 'tab' | 70
            """)
    void aLongNameIsCutWhereAStringNamesIt(String script, String result) throws SQLException {
        assertThat(outcome(one, script.replace("#", "long_".repeat(14)))).isEqualTo(result);
    }

    @Test
    void aSequenceTakesAnotherCaseOfItsName() throws SQLException {
        one.run("ALTER SEQUENCE tab_id_seq RENAME TO \"Tab_Id_Seq\"");

        assertThat(one.run("SELECT pg_get_serial_sequence('tab', 'id')")).containsExactly("public.\"Tab_Id_Seq\"");
        assertThat(one.run("INSERT INTO tab (a) VALUES (1) RETURNING id")).containsExactly("2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CREATE VIEW v AS SELECT a FROM tab; CREATE VIEW w AS SELECT a FROM v; DROP VIEW v CASCADE; CREATE VIEW w AS SELECT 1 AS a | ``
            CREATE VIEW v AS SELECT a FROM tab; CREATE VIEW w AS SELECT 1 AS a FROM v; ALTER TABLE tab DROP a CASCADE; SELECT a FROM w | 42P01
            CREATE VIEW v AS SELECT id FROM tab; ALTER TABLE tab DROP a CASCADE; SELECT id FROM v | 1
            CREATE TEMP VIEW v AS SELECT a FROM tab; CREATE TEMP VIEW w AS SELECT a FROM v; DROP VIEW v CASCADE; CREATE TEMP VIEW w AS SELECT 1 AS a | ``
            ALTER SEQUENCE tab_id_seq OWNED BY tab.a; ALTER TABLE tab ALTER a SET DEFAULT nextval('tab_id_seq'); ALTER TABLE tab DROP id; INSERT INTO tab ("B") VALUES (1) RETURNING a | 2
            ALTER SEQUENCE tab_id_seq OWNED BY NONE; DROP TABLE tab; SELECT nextval('tab_id_seq') | 2
            CREATE TABLE t2 (n INT); ALTER SEQUENCE counter OWNED BY t2.n; ALTER SEQUENCE counter OWNED BY tab.a; DROP TABLE t2; SELECT nextval('counter') | 1
            CREATE TEMP TABLE tab (id SERIAL); SELECT setval('tab_id_seq', 50); INSERT INTO public.tab (a) VALUES (1) RETURNING id | 2
            CREATE TEMP TABLE tab (id SERIAL, a INT); SELECT setval('tab_id_seq', 50); INSERT INTO tab (a) VALUES (1) RETURNING id | 51
            ALTER TABLE tab ADD CONSTRAINT k CHECK (a > 0), DROP CONSTRAINT IF EXISTS k; UPDATE tab SET a = 0 | 23514
            ALTER TABLE tab ADD UNIQUE (z), ADD y INT CHECK (y < z), ADD z INT; UPDATE tab SET y = 2, z = 1 | 23514
            ALTER TABLE tab DROP id, DROP a, DROP "B", ADD n INT DEFAULT 4; SELECT * FROM tab | 4
            ALTER TABLE tab ADD j JSONB, ADD UNIQUE (a, j); INSERT INTO tab (a, j) VALUES (1, '{"x": 1, "y": 2}'), (1, '{"y": 2.0, "x": 1}') | 23505
            SELECT a, id INTO TEMP copied FROM tab; SELECT a FROM copied | 2
            SELECT ENCODE(DIGEST('a', 'sha1'), 'hex') | 86f7e437faa5a7fce15d1ddcb9eaeaea377667b8
            SELECT GET_BYTE(DECODE('01ff', 'hex'), 1) + OCTET_LENGTH(GEN_RANDOM_BYTES(19)) | 274
            """)
    void bothDialectsGetTheseResults(String script, String expected) throws SQLException {
        for (String properties : List.of("dialect=sql", POSTGRESQL)) {
            Client client = connect(properties + "&tablePrefix=p" + clients.size() + "_");
            client.script("""
                    CREATE SEQUENCE counter
                    CREATE TABLE tab (id SERIAL PRIMARY KEY, a INT, "B" INT)
                    INSERT INTO tab (a, "B") VALUES (2, 3)""");
            assertThat(outcome(client, script)).as(properties).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DELETE FROM twins x USING twins y WHERE x.ctid > y.ctid AND x.n = y.n
            DELETE FROM twins WHERE ctid NOT IN (SELECT MIN(ctid) FROM twins GROUP BY n)
            DELETE FROM twins x WHERE EXISTS (SELECT 1 FROM twins y WHERE x.n = y.n AND x.ctid > y.ctid)
            DELETE FROM twins WHERE ctid IN (SELECT ctid FROM (SELECT ctid, ROW_NUMBER() OVER (PARTITION BY n ORDER BY ctid) r FROM twins) s WHERE r > 1)
            """)
    void ctidTellsEqualRowsApart(String delete) throws SQLException {
        one.script(
                "CREATE TABLE twins (n INT, s TEXT)\nINSERT INTO twins VALUES (1, 'a'), (1, 'b'), (2, 'c'), (2, 'c'), (3, 'd')");
        assertThat(outcome(one, delete + "; SELECT s FROM twins ORDER BY s")).isEqualTo("a c d");
    }

    @Test
    void aJoinInTheCatalogDescribesOnlyItsTables() throws SQLException {
        one.script("CREATE TABLE docs (id INT PARTITION KEY)\nINSERT INTO docs VALUE {'id': 1, 'more': 2}");
        String join =
                "SELECT column_name FROM pg_class c JOIN information_schema.columns i ON i.table_name = c.relname WHERE c.relname ";
        assertThat(outcome(one, join + "= 'tab' ORDER BY ordinal_position")).isEqualTo("id a B");
        assertThat(one.run("EXPLAIN ANALYZE " + join + "= 'tab'").toString())
                .containsPattern("information_schema.columns, +yielded: 3 rows");
        assertThat(outcome(one, join + "IN ('tab', 'docs') ORDER BY 1")).isEqualTo("B a id id more");
    }

    @Test
    void aSqlTableTakesAHundredIndexes() {
        String add = "DO $$ BEGIN FOR i IN 1..100 LOOP EXECUTE 'CREATE INDEX ON tab (a, id)';END LOOP;END $$";
        assertThat(outcome(one, add + "; INSERT INTO tab (a) VALUES (7); SELECT id FROM tab WHERE a = 7"))
                .isEqualTo("2");
        assertThat(outcome(one, "CREATE INDEX ON tab (a)")).isEqualTo("54000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CREATE VIEW v AS SELECT a FROM tab | ALTER TABLE tab RENAME a TO x | SELECT a FROM v | 2
            CREATE VIEW v AS SELECT a FROM tab | DROP TABLE tab CASCADE | CREATE VIEW v AS SELECT 1 AS a | ``
            CREATE TABLE t2 (m mood) | ALTER TYPE mood ADD VALUE 'calm' | INSERT INTO t2 VALUES ('calm') RETURNING m | calm
            CREATE TEMP TABLE t2 (m mood) | ALTER TYPE mood ADD VALUE 'calm' | INSERT INTO t2 VALUES ('calm') RETURNING m | calm
            CREATE TABLE t2 (m mood); INSERT INTO t2 VALUES ('sad') | ALTER TYPE mood RENAME VALUE 'sad' TO 'blue' | SELECT m FROM t2 | blue
            ALTER TYPE mood RENAME VALUE 'sad' TO 'blue' | CREATE TABLE t2 (m mood) | INSERT INTO t2 VALUES ('blue') RETURNING m | blue
            ALTER TYPE mood RENAME VALUE 'sad' TO 'blue' | ALTER TABLE tab ADD m mood | UPDATE tab SET m = 'blue' RETURNING m | blue
            """)
    void aDefinitionWaitsForADraftThatUsesItsObject(String drafted, String other, String query, String expected) {
        assertThat(outcome(one, "BEGIN; " + drafted)).isEmpty();
        assertThat(outcome(hasty, other)).isEqualTo("55P03");
        assertThat(outcome(
                        hasty,
                        "UPDATE tab SET \"B\" = 4; INSERT INTO tab (id) VALUES (9); DELETE FROM tab WHERE id = 9"))
                .isEmpty();
        assertThat(outcome(one, "COMMIT")).isEmpty();
        assertThat(outcome(hasty, other)).isEmpty();
        assertThat(outcome(one, query)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ALTER SEQUENCE counter MAXVALUE 99 | `` | 4
            ALTER SEQUENCE counter INCREMENT BY 10 | `` | 12
            ALTER SEQUENCE counter OWNED BY tab.a | `` | 4
            ALTER SEQUENCE counter RESTART | `` | 1
            ALTER SEQUENCE counter RESTART 500; SELECT nextval('counter') | `` | 501
            CREATE TABLE t2 (n INT); SELECT setval('counter', 70) | `` | 72
            ALTER SEQUENCE counter MAXVALUE 99; SELECT nextval('counter') | 40001 | 4
            """)
    void aDraftCommitsBesideOtherDrawsUnlessBothHaveOneNumber(String drafted, String ofCommit, String next) {
        String draw = "SELECT nextval('counter')";
        outcome(hasty, draw + "; " + draw);
        outcome(one, "BEGIN; " + drafted);
        outcome(hasty, draw);
        assertThat(outcome(one, "COMMIT")).isEqualTo(ofCommit);
        assertThat(outcome(hasty, draw)).isEqualTo(next);
    }
}
