package io.partita.engine.partitions.backup;

import static io.partita.engine.api.contract.Samples.global;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.text;
import static io.partita.engine.partitions.backup.BackupBench.TABLE;
import static io.partita.engine.partitions.backup.BackupBench.refusal;
import static io.partita.engine.partitions.backup.BackupBench.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.tck.fixtures.MemoryObjects;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups and restores that are too large to be done within their calls. */
final class JobsTest {
    private static final int ITEMS = 14;

    private final BackupBench bench = new BackupBench();

    JobsTest() {
        for (int i = 0; i < ITEMS; i++) {
            bench.put(item("pk", "k" + i, "g", "x", "text", text(390_000)));
        }
        bench.store.updateTable(new TableUpdate.AddIndex(TABLE, global("by-g", "g", IndexProjection.KEYS_ONLY)));
    }

    @AfterEach
    void close() {
        bench.close();
    }

    /** Holds each request of one kind for a data file, until the latch is counted down. */
    private CountDownLatch hold(MemoryObjects.Step held) {
        CountDownLatch gate = new CountDownLatch(1);
        bench.archive.set((step, key) -> {
            try {
                if (step == held && key.endsWith(".0")) {
                    gate.await();
                }
                return true;
            } catch (InterruptedException closing) {
                throw MemoryObjects.away();
            }
        });
        return gate;
    }

    private BackupId backUp() {
        BackupId id = bench.service().create(TABLE, "one").get(0).id();
        assertThat(bench.service().await(Job.Kind.BACKUP, TABLE, id.label(), items -> {}))
                .isEqualTo(ITEMS);
        return id;
    }

    @Test
    void aBackupHasNoWriteThatFollowsItsCall() {
        CountDownLatch gate = hold(MemoryObjects.Step.PUT);
        Backup begun = bench.service().create(TABLE, "one").get(0);
        bench.put(item("pk", "later"));

        assertThat(bench.service().describe(begun.id()).state()).isEqualTo(Backup.State.CREATING);
        assertThat(refusal(() -> bench.service().delete(begun.id())).code()).isEqualTo(ErrorCode.BACKUP_IN_USE);
        assertThat(refusal(() -> bench.service().restore(RestoreRequest.of(begun.id(), "copy")))
                        .code())
                .isEqualTo(ErrorCode.BACKUP_IN_USE);
        gate.countDown();
        assertThat(bench.service().await(Job.Kind.BACKUP, TABLE, begun.id().label(), items -> {}))
                .isEqualTo(ITEMS);
    }

    @Test
    void aTableMayBeRenamedDuringItsBackup() {
        CountDownLatch gate = hold(MemoryObjects.Step.PUT);
        BackupId id = bench.service().create(TABLE, "one").get(0).id();
        rename(TABLE, "renamed");
        gate.countDown();

        assertThat(bench.service().await(Job.Kind.BACKUP, TABLE, id.label(), items -> {}))
                .isEqualTo(ITEMS);
    }

    @Test
    void aBackupStaysWithItsTableWhileNamesAreSwapped() {
        bench.store.createTable(TableDefinition.of("other", Samples.PK));
        for (int round = 0; round < 10; round++) {
            BackupId id = bench.service().create(TABLE, "one").get(0).id();
            CompletableFuture<Long> copied = CompletableFuture.supplyAsync(
                    () -> bench.service().await(Job.Kind.BACKUP, TABLE, id.label(), items -> {}));
            while (!copied.isDone()) {
                rename(TABLE, "renamed");
                rename("other", TABLE);
                rename(TABLE, "other");
                rename("renamed", TABLE);
            }

            assertThat(copied.join()).isEqualTo(ITEMS);
            bench.service().delete(id);
        }
    }

    private void rename(String table, String name) {
        bench.store.updateTable(new TableUpdate.Redefine(table, name, List.of(), Map.of()));
    }

    @Test
    @Tag("extended")
    void aTableIsNotSeenInPartAndItsRestoreGoesOnAfterARestart() {
        BackupId id = backUp();
        CountDownLatch gate = hold(MemoryObjects.Step.GET);
        bench.service().restore(RestoreRequest.of(id, "copy"));

        assertThat(bench.store.describeTable("copy").status()).isEqualTo(TableDescription.Status.CREATING);
        assertThat(bench.store.listTables()).containsExactly(TABLE);
        for (String hidden : List.of("copy", "$copy", BackupRecords.TABLE)) {
            assertThat(refusal(() -> bench.scan(hidden)).code()).isEqualTo(ErrorCode.RESOURCE_NOT_FOUND);
            assertThat(refusal(() -> bench.store.updateTable(new TableUpdate.Truncate(hidden)))
                            .code())
                    .isEqualTo(ErrorCode.RESOURCE_NOT_FOUND);
        }
        for (ThrowingCallable taking : List.<ThrowingCallable>of(
                () -> bench.store.createTable(TableDefinition.of("copy", Samples.PK)),
                () -> bench.store.deleteTable("copy"),
                () -> bench.store.updateTable(new TableUpdate.Redefine(TABLE, "copy", List.of(), Map.of())),
                () -> bench.service().restore(RestoreRequest.of(id, "copy")))) {
            assertThat(refusal(taking).code()).isEqualTo(ErrorCode.RESOURCE_IN_USE);
        }
        assertThat(refusal(() -> bench.service().delete(id)).code()).isEqualTo(ErrorCode.BACKUP_IN_USE);

        bench.restart(gate::countDown);
        assertThat(bench.await(Job.Kind.RESTORE, "copy")).isEqualTo(ITEMS);
        assertThat(bench.scan("copy")).isEqualTo(bench.scan(TABLE));
        assertThat(bench.store
                        .describeTable("copy")
                        .indexes()
                        .get("by-g")
                        .size()
                        .items())
                .isEqualTo(ITEMS);
    }

    @Test
    void aLostAnswerOfTheArchiveCostsAnAttempt() {
        AtomicBoolean isLost = new AtomicBoolean();
        bench.archive.set((step, key) -> {
            if (step == MemoryObjects.Step.ANSWER_TO_PUT && key.endsWith("/backup") && !isLost.getAndSet(true)) {
                throw MemoryObjects.away();
            }
            return true;
        });
        BackupId id = backUp();

        assertThat(isLost).isTrue();
        assertThat(bench.keys("/backups/", ".manifest")).hasSize(1);
        bench.service().delete(id);
        assertThat(bench.keys("/backups/", "")).isEmpty();
    }

    @Test
    void aRestoreThatFailsLeavesNoTableAndSaysWhy() {
        BackupId id = backUp();
        String lost = bench.keys("/base/", ".0").get(0);
        bench.archive.objects().remove(lost);
        bench.service().restore(RestoreRequest.of(id, "copy"));

        assertThat(refusal(() -> bench.await(Job.Kind.RESTORE, "copy"))).hasMessageContaining(lost);
        assertThat(refusal(() -> bench.store.describeTable("copy")).code()).isEqualTo(ErrorCode.RESOURCE_NOT_FOUND);
    }

    @Test
    void aBackupThatTheArchiveRefusesIsNotListed() {
        bench.archive.set((step, key) -> {
            if (step == MemoryObjects.Step.PUT && key.endsWith(".manifest")) {
                throw new StoreException(ErrorCode.ACCESS_DENIED, "no permission");
            }
            return true;
        });
        String label = bench.service().create(TABLE, "one").get(0).id().label();

        assertThat(refusal(() -> bench.service().await(Job.Kind.BACKUP, TABLE, label, items -> {})))
                .hasMessage("no permission");
        assertThat(bench.service().list(null)).isEmpty();
        assertThat(bench.keys("/backups/", "")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aBackupThatCannotBeRecordedReleasesItsSnapshot(int commits) {
        List.of("second", "third").forEach(name -> bench.store.createTable(TableDefinition.of(name, Samples.PK)));
        bench.disk.afterNextFreeze(() -> bench.disk.failAfter(commits, ErrorCode.ACCESS_DENIED));
        assertThat(refusal(() -> bench.service().create(null, "one"))).hasMessageContaining("made to fail");
        assertThat(bench.disk.openStates()).isZero();
    }

    @Test
    void theHistoryOfALargeTableBeginsWithItsCopy() {
        bench.service().keepHistory(TABLE, 35);
        assertThat(refusal(() -> bench.restoredAt(null))).hasMessageContaining("still being copied");

        bench.tick();
        bench.service().archive();
        until(() -> bench.service().window(TABLE).earliest().equals(bench.now));
        assertThat(bench.restoredAt(null)).hasSize(ITEMS);
    }
}
