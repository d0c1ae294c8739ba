package io.partita.tck.sql.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.LateBackups;
import io.partita.engine.remote.doctored.RestoresWithoutTags;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Amazon's backups have no schema records, so the driver carries them. */
@Tag("extended")
class RestoresAtAmazonTest {
    private static final String SEATS = """
            CREATE TABLE seats (hall INT, line INT, seat INT, code TEXT UNIQUE, num SERIAL, PRIMARY KEY (hall, line, seat))
                WITH (pitr = 7);
            INSERT INTO seats (hall, line, seat, code) VALUES (1, 1, 1, 'a'), (1, 1, 2, 'b');
            DELETE FROM seats WHERE seat = 2""";

    private final AmazonImitation amazon = new AmazonImitation(table -> table.startsWith("shop_"), false);
    private final Client client;

    RestoresAtAmazonTest() throws SQLException {
        client = Client.of(
                amazon.with(new LateBackups())
                        .with(new RestoresWithoutTags(amazon.store()))
                        .url(),
                "shop_");
    }

    @AfterEach
    void close() throws SQLException, IOException {
        client.close();
        amazon.close();
    }

    private void assertSeatsAreWhole() throws SQLException {
        assertThat(client.rows("INSERT INTO seats (hall, line, seat, code) VALUES (1, 1, 3, 'c') RETURNING num"))
                .containsExactlyInAnyOrder("3");
        client.assertRefused("INSERT INTO seats (hall, line, seat, code) VALUES (1, 1, 4, 'a')", "23505");
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "seats$DeletedTableBackup"})
    void aDroppedTableComesBackWithItsDeclarations(String backup) throws SQLException {
        client.run(SEATS + "; BACKUP TABLE seats AS 'first'; DROP TABLE seats");
        assertThat(client.run("RESTORE TABLE seats AS seats FROM BACKUP '" + backup + "'"))
                .isEmpty();
        assertSeatsAreWhole();
    }

    @Test
    void aRestoreWhoseClientStopsGetsItsDeclarations() throws SQLException {
        client.run(SEATS + "; BACKUP TABLE seats AS 'first'; DROP TABLE seats");
        try (Statement statement = client.connection().createStatement()) {
            AtomicBoolean isAccepted = new AtomicBoolean();
            amazon.with((request, service) -> {
                if (isAccepted.getAndSet(request.is("RestoreTableFromBackup"))) {
                    assertThatCode(statement::cancel).doesNotThrowAnyException();
                }
                return service.apply(request);
            });
            assertThatThrownBy(() -> statement.execute("RESTORE TABLE seats AS seats FROM BACKUP 'first'"))
                    .hasMessageContaining("the restore goes on");
        }
        assertSeatsAreWhole();
    }

    @Test
    void aColumnHasTheNameThatItHadInTheBackup() throws SQLException {
        client.run("CREATE TABLE items (id INT PRIMARY KEY, price INT); INSERT INTO items VALUES (1, 12)");
        client.run("BACKUP TABLE items; ALTER TABLE items RENAME COLUMN price TO cents");
        assertThat(client.run("RESTORE TABLE items AS saved")).isEmpty();
        assertThat(client.rows("SELECT * FROM saved WHERE price = 12")).containsExactly("1|12");
    }

    @Test
    void declarationsAreThoseOfTheBackupOrTheRestoreWarns() throws SQLException {
        client.run("CREATE TABLE items (id INT PRIMARY KEY, price INT); INSERT INTO items VALUES (1, 12)");
        client.run("BACKUP TABLE items AS 'ours'");
        amazon.store().backups().create("shop_items", "theirs");
        client.run("ALTER TABLE items ADD COLUMN cents INT");
        assertThat(client.run("RESTORE TABLE items AS one FROM BACKUP 'ours'")).isEmpty();
        assertThat(client.rows("SELECT * FROM one")).containsExactlyInAnyOrder("1|12");
        assertThat(client.run("DROP TABLE items; RESTORE TABLE items AS two FROM BACKUP 'theirs'"))
                .contains("the last ones of its source");
        client.run("DROP BACKUP 'ours'");
        assertThat(client.rows("SELECT id FROM partita_schemas WHERE id LIKE 'backup/%'"))
                .isEmpty();
        assertThat(client.run("DELETE FROM partita_schemas WHERE name = 'shop_items'; RESTORE TABLE items AS three"))
                .contains("none were kept");
    }
}
