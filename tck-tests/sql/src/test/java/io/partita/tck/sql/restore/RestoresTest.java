package io.partita.tck.sql.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** RESTORE, embedded and through a server, with and without a prefix. */
@ParameterizedClass
@CsvSource({"false, ''", "false, shop_", "true, ''", "true, shop_"})
@Tag("ci")
class RestoresTest {
    private final Home home;
    private final String url;
    private final String prefix;
    private final Client client;

    RestoresTest(boolean overHttp, String prefix) throws SQLException {
        this.home = overHttp ? new ServerHome() : Home.at("jdbc:partita:mem:" + UUID.randomUUID());
        this.url = home.open();
        this.prefix = prefix;
        this.client = Client.of(url, prefix);
    }

    @AfterEach
    void close() throws SQLException {
        client.close();
        home.close();
    }

    private void backUpPets() throws SQLException {
        client.run(Client.PETS + "; BACKUP TABLE owners; BACKUP TABLE pets");
    }

    /** A time after all writes so far, and before all later ones. */
    static String now() {
        return " AT TIMESTAMP '" + moment() + "'";
    }

    static Instant moment() {
        Instant time = Instant.now().plusMillis(2);
        while (!Instant.now().isAfter(time)) {
            Thread.onSpinWait();
        }
        return time;
    }

    @Test
    void aCopyIsNotTiedToLiveTables() throws SQLException {
        backUpPets();
        assertThat(client.run("RESTORE TABLE pets AS saved")).contains("pets_owner_fkey");
        client.run("DELETE FROM owners; DROP TABLE pets; DROP TABLE owners; INSERT INTO saved VALUES (3, 9, 3)");
        assertThat(client.rows("SELECT id FROM saved")).containsExactlyInAnyOrder("1", "2", "3");
        client.assertRefused("INSERT INTO saved VALUES (4, 1, 1)", "23505");
    }

    @Test
    void tablesOfOneStatementReferToEachOther() throws SQLException {
        backUpPets();
        assertThat(client.run("RESTORE TABLE pets AS pets2, owners AS owners2 FROM BACKUP"))
                .isEmpty();
        client.run("DELETE FROM owners WHERE id = 1; DELETE FROM owners2 WHERE id = 2");
        assertThat(client.rows("SELECT id FROM pets")).containsExactlyInAnyOrder("2");
        client.run("DROP TABLE pets, owners; ALTER TABLE owners2 RENAME TO owners; ALTER TABLE pets2 RENAME TO pets");
        assertThat(client.rows("SELECT id FROM pets")).containsExactlyInAnyOrder("1");
        client.assertRefused("INSERT INTO pets VALUES (5, 2, 5)", "23503");
    }

    @Test
    void aCycleComesBackFromATimeWhenItHadOtherNames() throws SQLException {
        client.run("CREATE TABLE teams (code TEXT UNIQUE, id INT PRIMARY KEY, head INT) WITH (pitr = 1)");
        client.run(
                "CREATE TABLE staff (id INT PRIMARY KEY, team TEXT REFERENCES teams (code), boss INT REFERENCES staff) WITH (pitr = 1)");
        client.run("ALTER TABLE teams ADD FOREIGN KEY (head) REFERENCES staff");
        client.run("INSERT INTO teams VALUES ('a', 1, NULL); INSERT INTO staff VALUES (1, 'a', 1)");
        String time = now();
        client.run("ALTER TABLE staff RENAME TO people; INSERT INTO people VALUES (2, 'a', 1)");
        assertThat(client.run("RESTORE TABLE teams AS teams2, people AS staff2" + time))
                .isEmpty();
        client.assertRefused("UPDATE teams2 SET head = 2", "23503");
        client.assertRefused("UPDATE staff2 SET boss = 2", "23503");
        client.assertRefused("DELETE FROM teams2", "23503");
    }

    @Test
    void aChildWaitsForItsParent() throws SQLException {
        backUpPets();
        assertThat(client.run("DROP TABLE pets, owners; RESTORE TABLE pets AS pets"))
                .contains("NOT ENFORCED");
        client.run("INSERT INTO pets VALUES (3, 1, 3); ALTER TABLE pets RENAME COLUMN owner TO keeper");
        assertThat(client.run("RESTORE TABLE owners AS owners")).contains("is enforced again");
        client.run("DELETE FROM owners WHERE id = 1");
        assertThat(client.rows("SELECT id FROM pets")).containsExactlyInAnyOrder("2");
        client.assertRefused("INSERT INTO pets VALUES (4, 2, 2)", "23505");
    }

    @Test
    void aChildWaitsForAParentWhoseBackupDoesNotKnowIt() throws SQLException {
        client.run("CREATE TABLE kinds (id INT PRIMARY KEY); INSERT INTO kinds VALUES (1); BACKUP TABLE kinds");
        client.run("CREATE TABLE notes (kind INT REFERENCES kinds) WITH (pitr = 1); INSERT INTO notes VALUES (1)");
        client.run("DROP TABLE notes, kinds; RESTORE TABLE notes AS notes");
        assertThat(client.run("RESTORE TABLE kinds AS kinds")).contains("is enforced again");
        client.assertRefused("DELETE FROM kinds", "23503");
    }

    @Test
    void aCopyKeepsItsInstantsAndLeavesTheViewsOfItsSource() throws SQLException {
        client.run("CREATE TABLE visits (id INT PRIMARY KEY, seen TIMESTAMPTZ, a INT) WITH (stream = 'new_and_old')");
        client.run("CREATE VIEW latest AS SELECT a FROM visits; ALTER TABLE visits RENAME COLUMN a TO b");
        client.run("BACKUP TABLE visits; RESTORE TABLE visits AS saved; ALTER TABLE saved RENAME COLUMN b TO c");
        for (String table : List.of("visits", "saved")) {
            client.run("INSERT INTO " + table + " VALUES (1, '2030-01-01 10:00:00', 7)");
        }
        assertThat(client.rows("SELECT * FROM saved")).isEqualTo(client.rows("SELECT * FROM visits"));
        assertThat(client.rows("SELECT a FROM latest")).containsExactly("7");
    }

    @Test
    void aReplacementKeepsItsParentAndNamesOrphans() throws SQLException {
        backUpPets();
        assertThat(client.run("DROP TABLE pets; DELETE FROM owners WHERE id = 1; RESTORE TABLE pets AS pets"))
                .contains("finds no parent");
        client.run("DELETE FROM owners WHERE id = 2");
        assertThat(client.rows("SELECT id FROM pets")).containsExactlyInAnyOrder("1");
    }

    @Test
    void aReplacementKeepsAParentWithoutConstraints() throws SQLException {
        client.run("CREATE TABLE kinds (id INT PRIMARY KEY); CREATE TABLE notes (kind INT REFERENCES kinds)");
        client.run("INSERT INTO kinds VALUES (1); INSERT INTO notes VALUES (1); BACKUP TABLE notes; DROP TABLE notes");
        assertThat(client.run("RESTORE TABLE notes AS notes")).isEmpty();
        client.assertRefused("DELETE FROM kinds", "23503");
    }

    @Test
    void aParentThatHasChangedIsNotReferredTo() throws SQLException {
        backUpPets();
        assertThat(client.run(
                        "DROP TABLE pets; ALTER TABLE owners RENAME COLUMN id TO num; RESTORE TABLE pets AS pets"))
                .contains("no longer has the key");
        client.run(
                "ALTER TABLE pets DROP CONSTRAINT pets_owner_fkey; ALTER TABLE pets ADD FOREIGN KEY (owner) REFERENCES owners");
        client.assertRefused("DELETE FROM owners", "23503");
    }

    @Test
    void aParentNamesTheChildrenThatItHasLost() throws SQLException {
        backUpPets();
        assertThat(client.run("DROP TABLE owners CASCADE; RESTORE TABLE owners AS owners"))
                .contains("no longer has a foreign key");
    }

    @Test
    void aFailedRestoreLeavesNothing() throws SQLException {
        backUpPets();
        client.run("ALTER TABLE owners SET (pitr = 1)");
        List<String> sequences = client.rows("SHOW SEQUENCES");
        assertThatThrownBy(() -> client.run("RESTORE TABLE owners AS one, pets AS two AT NOW()"))
                .hasMessageContaining("not enabled");
        client.assertRefused("RESTORE TABLE owners AS one, pets AS ONE", "42000");
        client.assertRefused("RESTORE TABLE owners AS one, owners AS two", "42000");
        client.assertRefused("SELECT * FROM one", "42P01");
        assertThat(client.rows("SHOW SEQUENCES")).isEqualTo(sequences);
    }

    @Test
    void sequencesAreThoseOfTheirTime() throws SQLException {
        client.run("CREATE SEQUENCE down START WITH 100 INCREMENT BY -5");
        client.run(
                "CREATE TABLE bills (id INT GENERATED BY DEFAULT AS IDENTITY (INCREMENT BY 10), a INT DEFAULT NEXT VALUE FOR down, b INT DEFAULT nextval('public.down'::regclass), n INT) WITH (pitr = 1)");
        client.run("ALTER SEQUENCE down OWNED BY bills.a");
        client.run("INSERT INTO bills (n) VALUES (1); INSERT INTO bills (n) VALUES (2); DELETE FROM bills WHERE n = 2");
        client.run("BACKUP TABLE bills AS 'first'");
        String time = now();
        List<String> next = client.rows("INSERT INTO bills (n) VALUES (3) RETURNING id, a, b");
        client.run("TRUNCATE bills RESTART IDENTITY");
        assertThat(client.run("RESTORE TABLE bills AS earlier" + time)).isEmpty();
        assertThat(client.run("DROP TABLE bills; RESTORE TABLE bills AS bills FROM BACKUP 'first'"))
                .isEmpty();
        client.run("INSERT INTO earlier (n) VALUES (4); INSERT INTO bills (n) VALUES (4)");
        assertThat(client.rows("SELECT id, a, b FROM earlier WHERE n = 4")).isEqualTo(next);
        assertThat(client.rows("SELECT id, a, b FROM bills WHERE n = 4")).isEqualTo(next);
        client.run("DROP TABLE bills, earlier");
        assertThat(client.rows("SHOW SEQUENCES")).isEmpty();
    }

    @Test
    void indexesAreThoseOfTheirTime() throws SQLException {
        client.run(
                "CREATE TABLE items (id INT PRIMARY KEY, a TEXT, b INT, c INT) WITH (pitr = 1, read_units = 900, write_units = 900)");
        client.run(
                "INSERT INTO items VALUES (1, '12', 2, 3); CREATE INDEX wide ON items (a, b, c); CREATE INDEX by_a ON items (a)");
        client.run("CREATE INDEX by_b ON items (b); BACKUP TABLE items");
        String time = now();
        client.run(
                "DROP INDEX wide; DROP INDEX by_b; CREATE INDEX wide ON items (c, b, a); CREATE INDEX later ON items (b, a, c)");
        client.run("ALTER TABLE items ALTER COLUMN a TYPE INT; RESTORE TABLE items AS earlier" + time);
        assertThat(client.rows("SELECT * FROM earlier.wide")).containsExactlyInAnyOrder("1|12|2|3");
        List<String> shown = client.rows("SHOW CREATE TABLE earlier");
        client.run("DROP TABLE earlier; RESTORE TABLE items AS earlier FROM BACKUP");
        assertThat(shown).isEqualTo(client.rows("SHOW CREATE TABLE earlier"));
    }

    @Test
    void aConnectionWithoutThePrefixRestoresToo() throws SQLException {
        backUpPets();
        try (Client all = Client.of(url, "")) {
            all.run("RESTORE TABLE " + prefix + "owners AS outside; RESTORE TABLE " + prefix + "owners AS " + prefix
                    + "inside");
            assertThat(all.rows("INSERT INTO outside (mail) VALUES ('cy') RETURNING id"))
                    .containsExactly("3");
        }
        assertThat(client.rows("INSERT INTO inside (mail) VALUES ('cy') RETURNING id"))
                .containsExactlyInAnyOrder("3");
        assertThat(client.rows("INSERT INTO owners (mail) VALUES ('cy') RETURNING id"))
                .containsExactlyInAnyOrder("3");
    }

    @Test
    void transactionsReadSnapshots() throws SQLException {
        client.run(Client.PETS);
        for (String begin : List.of("BEGIN READ ONLY", "BEGIN ISOLATION LEVEL SERIALIZABLE")) {
            client.run(begin);
            assertThat(client.rows("SELECT id FROM pets")).containsExactlyInAnyOrder("1", "2");
            client.run("COMMIT");
        }
    }
}
