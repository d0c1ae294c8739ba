package io.partita.engine.api.contract;

import static io.partita.engine.api.contract.Samples.PK;
import static io.partita.engine.api.contract.Samples.PK_SK;
import static io.partita.engine.api.contract.Samples.global;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static io.partita.engine.api.contract.Samples.local;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RecoveryWindow;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Backups, and tables as they were at a time. */
interface BackupContract extends StoreUnderTest {
    /** False for an implementation of the protocol that has no backups. */
    default boolean hasBackups() {
        return true;
    }

    private Backups backups() {
        assumeTrue(hasBackups(), "the store has no backups");
        return store().backups();
    }

    private Backup backUp(String table, String name) {
        BackupId id = backups().create(table, name).get(0).id();
        backups().await(Job.Kind.BACKUP, table, id.label(), items -> {});
        return backups().describe(id);
    }

    private List<Item> restored(RestoreRequest request) {
        assertThat(backups().restore(request).name()).isEqualTo(request.target());
        backups().await(Job.Kind.RESTORE, request.target(), "", items -> {});
        return scanAll(request.target(), null);
    }

    @Test
    default void aBackupOutlivesItsTableAndBringsBackItemsAndIndexes() {
        String table = table(
                PK_SK,
                local("by-n", "n", AttributeType.N, IndexProjection.ALL),
                global("by-g", "g", IndexProjection.KEYS_ONLY));
        Item first = item("pk", "a", "sk", 1, "n", 2, "g", "x");
        Item second = item("pk", "a", "sk", 2, "n", 1);
        put(table, first, second);
        TableDefinition definition = store().describeTable(table).definition();
        Backup backup = backUp(table, "first");
        put(table, item("pk", "later", "sk", 1));
        store().deleteTable(table);

        assertThat(backups().list(table)).singleElement().satisfies(listed -> {
            assertThat(listed.id()).isEqualTo(backup.id());
            assertThat(listed.name()).isEqualTo("first");
            assertThat(listed.state()).isEqualTo(Backup.State.AVAILABLE);
        });
        assertThat(restored(RestoreRequest.of(backup.id(), table))).containsExactly(first, second);
        assertThat(store().describeTable(table).definition()).isEqualTo(definition);
        assertThat(queryAll(table, "by-n", "a")).containsExactly(second, first);
        assertThat(queryAll(table, "by-g", "x")).containsExactly(item("pk", "a", "sk", 1, "g", "x"));
        refused(
                ErrorCode.RESOURCE_IN_USE,
                "Table already exists",
                () -> backups().restore(RestoreRequest.of(backup.id(), table)));

        backups().delete(backup.id());
        assertThat(backups().list(table)).isEmpty();
        refused(ErrorCode.BACKUP_NOT_FOUND, "Backup not found", () -> backups().describe(backup.id()));
    }

    @Test
    default void aHistoryHasTheTableAsItWasAndKeepsItsLastStateWhenItIsDropped() {
        String table = table(PK);
        String old = table + "-old";
        put(table, item("pk", "a", "n", 1));
        assertThat(backups().window(table)).isNull();
        refused(ErrorCode.RECOVERY_OFF, "not enabled", () -> backups().restore(RestoreRequest.at(table, null, old)));

        backups().keepHistory(table, 7);
        RecoveryWindow window = backups().window(table);
        assertThat(window.days()).isEqualTo(7);
        // The window is rounded up to a millisecond, which has to be over before the next write.
        while (!Instant.now().isAfter(window.earliest().plusMillis(1))) {
            Thread.onSpinWait();
        }
        delete(table, key("a"));
        put(table, item("pk", "b"));

        for (Instant outside :
                List.of(window.earliest().minusSeconds(2), window.earliest().plusSeconds(3_600))) {
            refused(
                    ErrorCode.OUTSIDE_WINDOW,
                    "must be within",
                    () -> backups().restore(RestoreRequest.at(table, outside, old)));
        }
        assertThat(restored(RestoreRequest.at(table, window.earliest(), old))).containsExactly(item("pk", "a", "n", 1));
        assertThat(backups().window(old)).isNull();
        store().deleteTable(old);
        backups().verify(table);
        assertThat(backups().await(Job.Kind.VERIFY, table, "", items -> {})).isEqualTo(1);

        put(table, item("pk", "c"));
        store().deleteTable(table);
        Backup last = backups().list(table).get(0);
        assertThat(last.name()).isEqualTo(table + "$DeletedTableBackup");
        invalid("not allowed to delete the system backup", () -> backups().delete(last.id()));
        assertThat(restored(RestoreRequest.of(last.id(), table)))
                .containsExactlyInAnyOrder(item("pk", "b"), item("pk", "c"));
        assertThat(store().listTables()).noneMatch(name -> name.contains("$"));
    }
}
