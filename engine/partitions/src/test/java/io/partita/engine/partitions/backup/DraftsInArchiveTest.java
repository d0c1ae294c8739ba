package io.partita.engine.partitions.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.draft.DraftRequest.Step;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.partitions.Migration;
import io.partita.engine.partitions.archive.TimedNames;
import io.partita.engine.partitions.catalog.CatalogEncoding;
import io.partita.tck.fixtures.MemoryObjects;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups and histories have the whole commit of a draft, or none of it. */
final class DraftsInArchiveTest {
    private static final String OLD = " 1 2 3 4 5 | 1";
    private static final String NEW = "+column+index 5 12 13 16 24 | 2";

    private final BackupBench bench = new BackupBench();
    private Migration migration;

    @BeforeEach
    void prepare() {
        bench.store.deleteTable(BackupBench.TABLE);
        Migration.createTables(bench.store);
        List.of(Migration.CHANGED, "small", "dropped")
                .forEach(table -> bench.service().keepHistory(table, 1));
        bench.tick();
        migration = new Migration(bench.store).begin(Step.BEGIN_IN_PROCESS).prepare();
        bench.tick();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private String restored(RestoreRequest request) {
        bench.service().restore(request);
        bench.await(Job.Kind.RESTORE, "restored");
        String state = Migration.state(bench.store, "restored");
        bench.store.deleteTable("restored");
        return state;
    }

    private String restoredAt(long time) {
        return Stream.of(Migration.CHANGED, "small")
                .map(table -> restored(RestoreRequest.at(table, TimedNames.instant(time), "restored")))
                .collect(Collectors.joining(" |"));
    }

    private String restoredFrom(List<Backup> backups) {
        bench.service()
                .await(Job.Kind.BACKUP, Migration.CHANGED, backups.get(0).id().label(), items -> {});
        return backups.stream()
                .map(each -> each.id().table() + restored(RestoreRequest.of(each.id(), "restored")))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"end", "write", "restart", "another draft", "another schema"})
    void rowsAndSchemasOfAllTablesChangeInOneMicrosecond(String next) {
        migration.commit();
        long time = CatalogEncoding.read(bench.disk)
                .table(Migration.CHANGED)
                .forkState()
                .commitTime();
        long later = TimedNames.micros(bench.tick());
        switch (next) {
            case "end" -> migration.end();
            case "write" -> bench.store.write(Migration.put(Migration.CHANGED, 2, 7));
            case "restart" -> bench.restart(() -> {});
            case "another schema" -> bench.store.updateTable(new TableUpdate.DropIndex(Migration.CHANGED, "new"));
            default -> {
                Migration another = new Migration(bench.store).begin(Step.BEGIN_IN_PROCESS);
                bench.store.updateTable(new TableUpdate.DropIndex(another.replace(Migration.CHANGED), "new"));
                another.commit().end();
            }
        }
        bench.tick();
        assertThat(List.of(restoredAt(time - 1), restoredAt(time), restoredAt(later)))
                .containsExactly(OLD, NEW, NEW);
        bench.service().verify(Migration.CHANGED);
        assertThat(bench.await(Job.Kind.VERIFY, Migration.CHANGED)).isEqualTo(5);
    }

    @Test
    void backupsBeforeTheCommitAndBeforeTheFoldingAreWhole() {
        List<Backup> before = bench.service().create(null, "before");
        migration.commit();
        List<Backup> after = bench.service().create(null, "after");
        assertThat(restoredFrom(before)).isEqualTo(Migration.BEFORE);
        assertThat(restoredFrom(after)).isEqualTo(Migration.AFTER);
        assertThat(bench.service().list("dropped")).extracting(Backup::name).contains("dropped$DeletedTableBackup");
    }

    @Test
    void aDropWithoutItsLastBackupCommitsNothing() {
        bench.archive.set((step, key) -> {
            throw MemoryObjects.away();
        });
        assertThatThrownBy(migration::commit).hasMessageContaining("is not dropped");
        assertThat(Migration.state(bench.store)).isEqualTo(Migration.BEFORE);
        bench.archive.set((step, key) -> true);
        migration.commit().end();
        assertThat(Migration.state(bench.store)).isEqualTo(Migration.AFTER);
    }
}
