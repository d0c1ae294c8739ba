package io.partita.tck.sql.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.backup.RestoreGroup;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores that no statement finishes, and backups of tables that a statement has not finished with. */
@Tag("extended")
class UnfinishedRestoresTest {
    private final DoctoredEndpoint server = new DoctoredEndpoint();
    private final Backups backups = server.store().backups();
    private final Client client;

    UnfinishedRestoresTest() throws SQLException {
        client = Client.of("jdbc:partita://" + server.listen() + "?execution=driver", "");
        client.run(Client.PETS);
    }

    @AfterEach
    void close() throws SQLException, IOException {
        client.close();
        server.close();
    }

    private BackupId backUp(String table) {
        return backups.create(table, "any").get(0).id();
    }

    @Test
    void aCopyOverTheProtocolIsNotTiedToLiveTables() throws SQLException {
        backups.restore(RestoreRequest.of(backUp("pets"), "saved"));
        backups.restore(RestoreRequest.of(backUp("owners"), "unused"));
        client.run("DROP TABLE unused; INSERT INTO saved VALUES (3, 1, 3); DELETE FROM owners");
        assertThat(client.rows("SELECT id FROM saved")).containsExactlyInAnyOrder("1", "2", "3");
        assertThat(client.rows("INSERT INTO owners (mail) VALUES ('cy') RETURNING id"))
                .containsExactlyInAnyOrder("3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM owners WHERE id = 1",
                "BEGIN; DELETE FROM owners WHERE id = 1; COMMIT",
                "INSERT INTO pets VALUES (3, 1, 3); DELETE FROM owners WHERE mail = 'ann'"
            })
    void theFirstWriteSettlesTablesThatTheProtocolHasReplaced(String script) throws SQLException {
        List<BackupId> ids = List.of(backUp("pets"), backUp("owners"));
        client.run("DROP TABLE pets, owners");
        ids.forEach(id -> backups.restore(RestoreRequest.of(id, id.table())));
        client.run(script);
        assertThat(client.rows("SELECT id FROM pets")).containsExactlyInAnyOrder("2");
        assertThat(client.rows("INSERT INTO owners (mail) VALUES ('cy') RETURNING id"))
                .containsExactlyInAnyOrder("3");
    }

    @Test
    void aUserWhoMayNotAlterACopyWritesItWithTheSequenceOfItsSource() throws SQLException {
        client.run("CREATE TABLE notes (id SERIAL PRIMARY KEY, n INT); INSERT INTO notes (n) VALUES (1)");
        backups.restore(RestoreRequest.of(backUp("notes"), "saved"));
        List<String> denied = new CopyOnWriteArrayList<>();
        server.doctor(request -> request.is("AlterSchema") && denied.add(request.operation())
                ? Answer.error(400, "AccessDeniedException")
                : server.forward(request));
        client.run("INSERT INTO saved (n) VALUES (2); BEGIN; UPDATE saved SET n = 0 WHERE id = 1; COMMIT");
        assertThat(denied).hasSize(1);

        AtomicBoolean isDue = new AtomicBoolean(true);
        server.doctor(request -> {
            if (request.is("AlterSchema") && request.body().contains("saved_id_seq") && isDue.getAndSet(false)) {
                assertThatCode(() -> client.run("INSERT INTO saved (n) VALUES (3)"))
                        .doesNotThrowAnyException();
            }
            return server.forward(request);
        });
        try (Client admin = Client.of("jdbc:partita://" + server.listen() + "?execution=driver", "")) {
            admin.run("CHECK TABLE saved");
        }
        client.run("INSERT INTO saved (n) VALUES (4)");
        assertThat(client.rows("SELECT * FROM saved ORDER BY id")).containsExactly("1|0", "2|2", "3|3", "4|4");
    }

    @Test
    void aNewChildDoesNotLeaveACopyWithTheSequenceOfItsSource() throws SQLException {
        backups.restore(RestoreRequest.of(backUp("owners"), "saved"));
        client.run("CREATE TABLE cars (owner INT REFERENCES saved); INSERT INTO saved (mail) VALUES ('cy')");
        assertThat(client.rows("INSERT INTO owners (mail) VALUES ('cy') RETURNING id"))
                .containsExactly("3");
    }

    @Test
    void aBackupOfTheDatabaseHasATableWhoseKeyIsChanging() throws SQLException {
        List<String> labels = new CopyOnWriteArrayList<>();
        server.doctor(request -> {
            if (request.operation().matches("AlterSchema|DeleteTable")) {
                labels.add(backups.create(null, "any").get(0).id().label());
            }
            return server.forward(request);
        });
        client.run("ALTER TABLE pets RENAME COLUMN id TO num");
        server.doctor(server::forward);
        List<String> live = state();
        for (String label : labels) {
            assertThat(client.run("RESTORE TABLE owners AS one, pets AS two FROM BACKUP '" + label + "'"))
                    .isEmpty();
            client.run("DELETE FROM one WHERE id = 1");
            assertThat(client.rows("SELECT * FROM two")).containsExactly("2|2|2");
            client.assertRefused("INSERT INTO two VALUES (3, 2, 2)", "23505");
            client.run("DROP TABLE two, one");
            assertThat(state()).isEqualTo(live);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE pets ALTER COLUMN chip TYPE TEXT USING chip || '!'",
                "ALTER TABLE pets RENAME COLUMN chip TO tag",
                "TRUNCATE pets"
            })
    void aTimeAtEachStepOfAChangeGivesTheTableBeforeOrAfterIt(String change) throws SQLException {
        client.run("CREATE INDEX by_chip ON pets (chip); ALTER TABLE pets SET (pitr = 1)");
        List<String> before = client.rows("SELECT * FROM pets ORDER BY 1");
        List<String> times = new CopyOnWriteArrayList<>();
        server.doctor(request -> {
            if (request.operation().matches("AlterSchema|UpdateTable|.*Write.*")) {
                times.add(RestoresTest.now());
            }
            return server.forward(request);
        });
        client.run(change);
        server.doctor(server::forward);
        List<String> after = client.rows("SELECT * FROM pets ORDER BY 1");
        assertThat(times).hasSizeGreaterThan(2);
        for (String time : times) {
            client.run("RESTORE TABLE pets AS saved" + time);
            assertThat(client.rows("SELECT * FROM saved.by_chip ORDER BY 1")).isIn(before, after);
            client.run("DROP TABLE saved");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"owners AS one, pets AS two", "pets AS two, owners AS one"})
    void copiesReferToEachOtherAlthoughAnotherClientWritesOneFirst(String tables) throws SQLException {
        client.run("BACKUP DATABASE");
        String first = tables.startsWith("owners") ? "one" : "two";
        AtomicInteger restores = new AtomicInteger();
        try (Client other = Client.of("jdbc:partita://" + server.listen() + "?execution=driver", "")) {
            server.doctor(request -> {
                if (request.is("RestoreTableFromBackup") && restores.incrementAndGet() == 2) {
                    assertThatCode(() -> other.run("DELETE FROM " + first + " WHERE id = 9"))
                            .doesNotThrowAnyException();
                }
                return server.forward(request);
            });
            assertThat(client.run("RESTORE TABLE " + tables)).contains("another client");
        }
        assertCopiesReferToEachOther();
    }

    @ParameterizedTest
    @ValueSource(strings = {"one", "two"})
    void copiesOfAStoppedRestoreReferToEachOther(String firstWritten) throws SQLException {
        client.run("ALTER TABLE owners SET (pitr = 1); ALTER TABLE pets SET (pitr = 1)");
        Instant time = RestoresTest.moment();
        client.run("ALTER TABLE owners RENAME TO keepers");
        RestoreGroup group = RestoreGroup.parse("keepers=one,pets=two");
        group.targets()
                .forEach((source, target) ->
                        backups.restore(RestoreRequest.at(source, time, target).in(group)));

        client.run("DELETE FROM " + firstWritten + " WHERE id = 9");

        assertCopiesReferToEachOther();
    }

    private void assertCopiesReferToEachOther() throws SQLException {
        client.run("DELETE FROM one WHERE id = 1");
        client.assertRefused("INSERT INTO two VALUES (3, 1, 3)", "23503");
        assertThat(client.rows("SELECT id FROM two")).containsExactly("2");
        assertThat(client.rows("SELECT id FROM pets")).hasSize(2);
    }

    @Test
    void aTableThatWasBeingFilledIsRestoredWithAWarning() throws SQLException {
        server.doctor(request -> {
            if (request.is("WriteItems")) {
                backUp("copy");
            }
            return server.forward(request);
        });
        client.run("CREATE TABLE copy AS SELECT * FROM pets");
        server.doctor(server::forward);

        assertThat(client.run("RESTORE TABLE copy AS part")).contains("may lack rows");
    }

    @Test
    void aFailureAfterTheFirstTableTakesBackAll() throws SQLException {
        client.run("BACKUP DATABASE");
        List<String> tables = server.store().listTables();
        List<String> sequences = client.rows("SHOW SEQUENCES");
        server.doctor(request -> request.is("CreateTable") && request.body().contains("guards_pets2")
                ? Answer.error(400, "AccessDeniedException")
                : server.forward(request));
        client.assertRefused("RESTORE TABLE owners AS owners2, pets AS pets2", "28000");
        assertThat(server.store().listTables()).isEqualTo(tables);
        assertThat(client.rows("SHOW SEQUENCES")).isEqualTo(sequences);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE owners ALTER COLUMN mail TYPE VARCHAR(9) USING mail || '!'",
                "ALTER TABLE owners RENAME COLUMN mail TO address",
                "ALTER TABLE owners RENAME COLUMN id TO num",
                "ALTER TABLE owners DROP CONSTRAINT owners_mail_key",
                "TRUNCATE owners CASCADE"
            })
    void aBackupAtEachStepOfAChangeGivesTheTableBeforeOrAfterIt(String change) throws SQLException {
        List<String> before = client.rows("SELECT * FROM owners ORDER BY 1");
        List<BackupId> steps = new CopyOnWriteArrayList<>();
        server.doctor(request -> {
            if (request.operation().matches("AlterSchema|WriteItems|UpdateItem|TruncateTable")
                    && server.store().listTables().contains("owners")) {
                steps.add(backUp("owners"));
            }
            return server.forward(request);
        });
        client.run(change);
        server.doctor(server::forward);
        List<String> after = client.rows("SELECT * FROM owners ORDER BY 1");
        client.run("INSERT INTO owners VALUES (7, 'cy'); ALTER TABLE owners RENAME TO keepers");
        List<String> live = state();

        assertThat(steps).hasSizeGreaterThan(2);
        for (BackupId step : steps) {
            client.run("RESTORE TABLE owners AS one FROM BACKUP '" + step.label() + "'");
            backups.restore(RestoreRequest.of(step, "two"));
            backups.restore(RestoreRequest.of(step, "unused"));
            for (String copy : List.of("one", "two")) {
                assertThat(client.rows("SELECT * FROM " + copy + " ORDER BY 1")).isIn(before, after);
                client.run("INSERT INTO " + copy + " VALUES (DEFAULT, 'dan')");
            }
            client.run("DROP TABLE one, two, unused");
            assertThat(state()).isEqualTo(live);
        }
    }

    /** All tables with their records and their numbers of items, and the sequences. */
    private List<String> state() throws SQLException {
        List<String> state = new ArrayList<>(client.rows("SHOW SEQUENCES"));
        ItemStore store = server.store();
        store.listTables()
                .forEach(table -> state.add(table + " "
                        + store.describeTable(table).schemaStatus() + " " + store.count(table, null, true)));
        return state;
    }
}
