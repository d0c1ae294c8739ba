package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaStatement;
import io.partita.parser.script.ScriptReader;
import io.partita.tck.sql.estimates.Client;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A view with rules shows the members that break them, and its writes keep what it does not describe. */
class EntityRulesTest {
    private static final String SCHEMA = """
    CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY, GLOBAL INDEX gsi1 (gsi1pk STRING PARTITION KEY))
    INSERT INTO app VALUE {'pk': 'U#1', 'sk': 'P', 'id': '1', 'email': 'new@x', 'gsi1pk': 'E#old@x', 'hash': 'h', 'version': 4}
    INSERT INTO app VALUE {'pk': 'U#2', 'sk': 'P', 'id': '2', 'email': 'b@x', 'gsi1pk': 'E#b@x', 'hash': 'h', 'version': 1}
    INSERT INTO app VALUE {'pk': 'U#3', 'sk': 'P', 'id': '3', 'email': 'c@x'}
    INSERT INTO app VALUE {'pk': 'U#1', 'sk': 'O#007', 'id': '1', 'nr': 7, 'status': 'OPEN', 'gsi1pk': 'OPEN'}
    INSERT INTO app VALUE {'pk': 'U#1', 'sk': 'O#8', 'id': '1', 'nr': 8, 'status': 'PAID', 'gsi1pk': 'OPEN'}
    INSERT INTO app VALUE {'pk': 'U#9', 'sk': 'O#001', 'id': '9', 'nr': 1, 'status': 'PAID'}
    CREATE VIEW users AS SELECT id, email FROM app WHERE begins_with(pk, 'U#') AND sk = 'P' \
        WITH RULES (pk = 'U#' || id, gsi1pk = 'E#' || email RELY, version DEFAULT 1 ON UPDATE COALESCE(version, 0) + 1, \
        CHECK (attribute_type(id, 'S')))
    CREATE VIEW orders AS SELECT id, nr, status FROM app WHERE begins_with(pk, 'U#') AND begins_with(sk, 'O#') \
        WITH RULES (pk = 'U#' || id, sk = 'O#' || LPAD('' || nr, 3, '0'), gsi1pk = 'OPEN' WHEN status = 'OPEN' RELY)
    CREATE VIEW hiding AS SELECT id, email FROM app WHERE pk = 'U#' || id AND sk = 'P' AND gsi1pk = 'E#' || email""";

    private static final String ORPHANS =
            "DELETE FROM orders o WHERE NOT EXISTS (SELECT 1 FROM %s u WHERE u.id = o.id)";

    private String database;
    private Client client;

    /** Ends with the sign before a further property. */
    String database() {
        return "jdbc:partita:mem:" + UUID.randomUUID() + "?";
    }

    @BeforeEach
    void open() throws SQLException {
        database = database() + "scanPolicy=allow";
        client = new Client(database).script(SCHEMA);
    }

    @AfterEach
    void close() throws Exception {
        client.close();
    }

    private List<String> stored(String columns, String where) throws SQLException {
        return client.run("SELECT CONCAT_WS(' ', " + columns + ") FROM app WHERE " + where + " ORDER BY pk, sk");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    SELECT COUNT(*) FROM users | 3 | SegmentedScan app | false
    SELECT email FROM users WHERE id = '1' | new@x | KeyLookup | true
    SELECT email FROM users WHERE id = '1' AND email = 'new@x' | new@x | KeyLookup | true
    SELECT id FROM users WHERE email = 'b@x' | 2 | IndexQuery | true
    SELECT COUNT(*) FROM users WHERE email LIKE '%@x' | 3 | SegmentedScan app | false
    SELECT SUM(nr) FROM orders WHERE id = '1' | 15 | KeyQuery | true
    SELECT nr FROM orders WHERE status = 'OPEN' | 7 | IndexQuery | true
    SELECT COUNT(*) FROM orders WHERE status = 'PAID' | 2 | SegmentedScan app | false
    SELECT SUM(nr) FROM users u JOIN orders o USING (id) WHERE u.id = '1' | 15 | KeyQuery | true
    """)
    void readsShowEveryMemberOrSayWhatTheyTrust(String query, String result, String path, boolean trusts)
            throws SQLException {
        assertThat(client.run(query)).containsExactly(result);
        String plan = String.join("\n", client.run("EXPLAIN " + query));
        assertThat(plan).contains(path);
        assertThat(plan.contains("trusts the rules")).as(plan).isEqualTo(trusts);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM orders o WHERE NOT EXISTS (SELECT 1 FROM users u WHERE u.id = o.id AND u.email = 'new@x')",
                "DELETE FROM orders WHERE id NOT IN (SELECT id FROM users WHERE email = 'new@x')",
                "DELETE FROM orders o WHERE (SELECT COUNT(*) FROM users u WHERE u.email = 'new@x' AND u.id = o.id) = 0",
                "DELETE FROM orders WHERE id IN (SELECT o.id FROM orders o LEFT JOIN users u ON u.id = o.id AND email = 'new@x' WHERE u.id IS NULL)",
                "DELETE FROM orders WHERE id IN (SELECT id FROM orders EXCEPT SELECT id FROM users WHERE email = 'new@x')",
                "WITH known AS (SELECT id FROM users WHERE email = 'new@x') DELETE FROM orders WHERE id NOT IN (SELECT id FROM known)"
            })
    void aWriteThatDependsOnAnAbsenceTrustsNoRule(String write) throws SQLException {
        client.run(write);
        assertThat(client.run("SELECT nr FROM orders ORDER BY nr")).containsExactly("7", "8");
    }

    @Test
    void aMemberWithAnOddPrimaryKeyIsWrittenWhereItIs() throws SQLException {
        client.run("UPDATE orders o SET status = 'SENT' FROM users u WHERE u.id = o.id AND o.id = '1'");
        assertThat(stored("sk, status, gsi1pk", "pk = 'U#1' AND nr > 0")).containsExactly("O#007 SENT", "O#8 SENT");
    }

    @ParameterizedTest
    @CsvSource({"users", "hiding"})
    void aJobRepairsTheKeysThatACheckLists(String view) throws SQLException {
        assertThat(EntityViewsTest.column(client.statement().executeQuery("CHECK VIEW " + view), "expected"))
                .containsExactlyInAnyOrder("{\"gsi1pk\":\"E#new@x\"}", "{\"gsi1pk\":\"E#c@x\"}");
        assertThat(client.run("CHECK VIEW " + view + " WHERE id = '3'")).containsExactly("U#3");
        assertThat(client.statement().executeUpdate("REPAIR /*+ JOB(keys) */ VIEW " + view))
                .isEqualTo(2);
        assertThat(client.run("CHECK VIEW " + view)).isEmpty();
        assertThat(stored("gsi1pk, version", "sk = 'P'")).containsExactly("E#new@x 4", "E#b@x 1", "E#c@x");
        client.run("UNDO JOB keys");
        assertThat(client.run("CHECK VIEW " + view)).hasSize(2);
    }

    @Test
    void anUndoCountsTheVersionUpAndServesTwoJobsInTurn() throws SQLException {
        client.run("UPDATE /*+ JOB(first) */ users SET email = 'one' WHERE id IN ('2', '3')");
        client.run("UPDATE /*+ JOB(second) */ users SET email = 'two' WHERE id IN ('2', '3')");
        client.run("UNDO JOB second");
        client.run("UNDO JOB first");
        assertThat(stored("email, version", "sk = 'P' AND id <> '1'")).containsExactly("b@x 5", "c@x 4");
    }

    @Test
    void aRuleThatNoItemFollowsIsNoticed() throws SQLException {
        client.run("REPAIR VIEW users");
        client.run(
                "CREATE VIEW quoted AS SELECT id, email FROM app WHERE sk = 'P' WITH RULES (gsi1pk = \"E#\" || email)");
        assertThat(String.valueOf(client.statement().getWarnings())).contains("no sampled item follows");
        Proposals.assertRefused(client, "REPAIR VIEW quoted", "42000");
        assertThat(client.run("CHECK VIEW users")).isEmpty();
    }

    @Test
    void aDefaultTimeTakesTheFormOfTheSample() throws SQLException {
        client.script("""
    CREATE TABLE log (pk STRING PARTITION KEY)
    INSERT INTO log (pk, made) SELECT 'L#' || n, 1700000000 + n FROM generate_series(1, 3) g (n)
    CREATE VIEW lines AS SELECT pk FROM log WITH RULES (made DEFAULT CURRENT_TIMESTAMP)
    INSERT INTO lines VALUES ('L#4')""");
        assertThat(client.run("SELECT COUNT(*) FROM log WHERE attribute_type(made, 'N')"))
                .containsExactly("4");
    }

    @Test
    void aRepairRemovesAKeyAndMovesNoItem() throws SQLException {
        assertThat(client.statement().executeUpdate("REPAIR VIEW orders")).isOne();
        assertThat(stored("sk, gsi1pk", "pk = 'U#1' AND nr > 0")).containsExactly("O#007 OPEN", "O#8");
        assertThat(EntityViewsTest.column(client.statement().executeQuery("CHECK VIEW orders"), "rules"))
                .containsExactly("sk");
    }

    @Test
    void aViewWithEquationsAsConditionsNoticesTheMembersThatItHides() throws SQLException {
        assertThat(Proposals.warnings(client, "SELECT * FROM hiding WHERE id = '1'"))
                .contains("01P17", "CHECK VIEW");
        assertThat(Proposals.warnings(client, "SELECT * FROM hiding WHERE id = '2'"))
                .isEmpty();
        Proposals.assertRefused(client, ORPHANS.formatted("hiding"), "55000");
        assertThat(client.run("SELECT nr FROM orders WHERE id = '1'")).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    UPDATE users SET email = 'a@x' WHERE id = '1' | U#1 | a@x E#a@x h 5
    UPDATE users SET email = NULL WHERE id = '1' | U#1 | h 5
    UPDATE users SET email = 'a@x' WHERE id = '3' | U#3 | a@x E#a@x 1
    UPSERT INTO users VALUES ('1', 'a@x') | U#1 | a@x E#a@x h 5
    UPSERT INTO users (id) VALUES ('1') | U#1 | h 5
    UPSERT INTO users VALUE {'id': '1', 'email': 'a@x'} | U#1 | a@x E#a@x h 5
    UPSERT INTO users SELECT '1', 'a@x' | U#1 | a@x E#a@x h 5
    UPSERT INTO users VALUES ('4', 'a@x') | U#4 | a@x E#a@x 1
    INSERT INTO users VALUES ('1', 'a@x') ON CONFLICT (id) DO UPDATE SET email = CONCAT(users.email, EXCLUDED.email) | U#1 | new@xa@x E#new@xa@x h 5
    MERGE INTO users u USING (VALUES ('1')) s (id) ON u.id = s.id WHEN MATCHED THEN UPDATE SET email = 'a@x' | U#1 | a@x E#a@x h 5
    """)
    void aWriteKeepsWhatTheViewDoesNotDescribe(String write, String key, String item) throws SQLException {
        String where = "pk = '" + key + "' AND sk = 'P'";
        client.script("BEGIN\n" + write);
        assertThat(stored("email, gsi1pk, hash, version", where)).containsExactly(item);
        client.script("ROLLBACK\n" + write);
        assertThat(stored("email, gsi1pk, hash, version", where)).containsExactly(item);
        assertThat(stored("pk", "attribute_type(email, 'NULL')")).isEmpty();
    }

    @Test
    void anUpsertThroughAViewWithEquationsKeepsOtherAttributes() throws SQLException {
        client.run("UPSERT INTO hiding VALUES ('1', 'a@x')");
        client.run("UPSERT INTO hiding VALUES ('2', 'a@x')");
        assertThat(stored("hash", "email = 'a@x'")).containsExactly("h", "h");
    }

    @Test
    void copyWritesThroughAView() throws SQLException {
        assertThat(client.statement()
                        .unwrap(PartitaStatement.class)
                        .copyIn("COPY orders FROM STDIN (FORMAT csv)", new StringReader("5,2,OPEN\n5,3,\n")))
                .isEqualTo(2);
        assertThat(stored("sk, TYPEOF(nr), gsi1pk", "pk = 'U#5'")).containsExactly("O#002 N OPEN", "O#003 N");
    }

    @Test
    void aLoneConstantBesideAnEquationIsTheKeyOfASparseIndex() throws SQLException {
        client.script("""
    CREATE VIEW old AS SELECT id, nr, status FROM app WHERE pk = 'U#' || id AND sk = 'O#' || LPAD('' || nr, 3, '0') \
        AND (status <> 'OPEN' OR gsi1pk = 'OPEN')
    UPDATE old SET status = 'DONE' WHERE nr = 7
    INSERT INTO old VALUES ('1', 9, 'OPEN')""");
        assertThat(stored("sk, gsi1pk", "nr IN (7, 9)")).containsExactly("O#007", "O#009 OPEN");
        assertThatThrownBy(() -> client.run("INSERT INTO old VALUES ('1', 1234, 'NEW')"))
                .hasMessageContaining("LPAD");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
    INSERT INTO orders VALUES ('1', 1234, 'NEW'); 22023
    INSERT INTO users VALUES (7, 'a@x'); 23514
    INSERT INTO users VALUE {'id': '7', 'hash': 'x'}; 42703
    CHECK VIEW app; 42809
    CREATE VIEW v AS SELECT COUNT(*) AS n FROM app WITH RULES (); 42000
    CREATE VIEW v AS SELECT id FROM users WITH RULES (); 42000
    CREATE VIEW v AS SELECT id FROM app WHERE pk = 'U#' || id WITH RULES (); 42000
    CREATE VIEW v AS SELECT id FROM app WITH RULES (pk = id WHEN id > 'a'); 42000
    CREATE VIEW v AS SELECT id FROM app WITH RULES (pk = id, pk = 'a'); 42000
    CREATE VIEW v AS SELECT id FROM app WITH RULES (pk = sk, sk = pk); 42000
    CREATE VIEW v AS SELECT id FROM app WITH RULES (pk = '' || CURRENT_DATE); 42000
    CREATE VIEW v AS SELECT id FROM app WITH RULES (email DEFAULT id); 42000
    CREATE VIEW v AS SELECT id FROM app WITH RULES (email STORED AS 'text'); 42000
    """)
    void aRefusalChangesNothing(String statement, String state) throws SQLException {
        String before = client.dump();
        Proposals.assertRefused(client, statement, state);
        assertThat(client.dump()).isEqualTo(before);
    }

    @Test
    void aMistakeInTheRulesNamesNoTokenOfTheGrammar() {
        assertThatThrownBy(() -> client.run("CREATE VIEW v AS SELECT id FROM app WITH RULES (pk = id, 7)"))
                .hasMessageContaining("unexpected 7")
                .hasMessageNotContaining("RULE_CHECK");
    }

    @Test
    void rulesOutlastARenamingAndADumpAndServeAViewOfTheView() throws SQLException {
        client.script("ALTER VIEW users RENAME TO people\nCREATE VIEW mails AS SELECT email AS mail, id FROM people");
        try (Client loaded = new Client("jdbc:partita:mem:")) {
            for (ScriptReader.Piece piece :
                    ScriptReader.statements(client.dump()).toList()) {
                loaded.run(piece.text());
            }
            loaded.run("UPDATE mails SET mail = 'a@x' WHERE id = '1'");
            assertThat(loaded.run("SELECT gsi1pk || version FROM app WHERE email = 'a@x'"))
                    .containsExactly("E#a@x5");
        }
    }

    @Test
    void anUndoDoesNotRestoreAKeyWhoseOtherInputHasChanged() throws SQLException {
        client.script("""
    CREATE VIEW held AS SELECT id, nr, status, agent FROM app WHERE begins_with(sk, 'O#') WITH RULES (gsi1pk = agent || '#' || status)
    UPDATE /*+ JOB(hold) */ held SET status = 'HELD' WHERE nr IN (1, 7)
    UPDATE held SET agent = 'ann' WHERE nr = 7
    ALTER TABLE app ADD COLUMN note STRING""");
        assertThat(Proposals.warnings(client, "UNDO JOB hold")).contains("01P62");
        assertThat(stored("status, gsi1pk", "nr IN (1, 7)")).containsExactly("HELD ann#HELD", "PAID");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/* DRY_RUN */", "/* +DRY_RUN */", "/*dry_run*/", "/* JOB(a) RATE(units 5) */", "--+ DRY_RUN\n"})
    void aHintWithoutItsPlusIsRefused(String comment) throws SQLException {
        String write = "UPDATE " + comment + " users SET email = 'a@x' WHERE id = '2'";
        Proposals.assertRefused(client, write, "42000");
        client.run("UPDATE /* no dry_run */ users SET email = '/* DRY_RUN */' WHERE id = '2'");
    }

    @Test
    void aReaderMayTryAndReadsTheViewsOfAFileByTheirListedNames(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(
                folder.resolve("views.sql"),
                "create view Listed as select id, email from app where sk = 'P'\nwith rules (pk = 'U#' || id);");
        try (Client reader = new Client(database + "&readOnly=true&viewsFile=" + file)) {
            assertThat(reader.run("SELECT email FROM public.listed WHERE id = '2'"))
                    .containsExactly("b@x");
            assertThat(reader.run("UPDATE /*+ DRY_RUN */ listed SET email = 'a@x'"))
                    .startsWith("would write");
            assertThat(reader.run("REPAIR /*+ DRY_RUN */ VIEW users")).startsWith("would write");
            Proposals.assertRefused(reader, "REPAIR VIEW users", "25006");
        }
    }

    @Test
    void aViewWithOnlyABeginningHasItsOwnTypesAndRangesOfItsParts() throws SQLException {
        client.script("""
    UPDATE app SET status = 1 WHERE sk = 'P'
    CREATE VIEW parts AS SELECT pk, SPLIT_PART(sk, '#', 2) AS part, status FROM app WHERE begins_with(sk, 'O#')""");
        assertThat(client.statement()
                        .executeQuery("SELECT status FROM parts")
                        .getMetaData()
                        .getColumnTypeName(1))
                .isEqualTo(client.statement()
                        .executeQuery("SELECT pk FROM parts")
                        .getMetaData()
                        .getColumnTypeName(1));
        for (String condition : List.of("part = '8'", "part > '1'", "part LIKE '8%'")) {
            String query = "SELECT status FROM parts WHERE pk = 'U#1' AND " + condition;
            assertThat(client.run(query)).containsExactly("PAID");
            assertThat(client.items(query)).as(query).isOne();
        }
    }
}
