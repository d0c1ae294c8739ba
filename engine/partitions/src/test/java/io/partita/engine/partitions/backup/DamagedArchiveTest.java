package io.partita.engine.partitions.backup;

import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.partitions.backup.BackupBench.TABLE;
import static io.partita.engine.partitions.backup.BackupBench.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.archive.ArchiveFiles;
import io.partita.engine.partitions.archive.ArchivedDatabase;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.storage.WriteBatch;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each file that a restore needs is lost, doubled or damaged in turn. */
final class DamagedArchiveTest {
    private final BackupBench bench = new BackupBench();

    @AfterEach
    void close() {
        bench.close();
    }

    private enum Damage {
        MISSING("is missing", (own, other) -> null),
        DOUBLED("is a copy of", (own, other) -> other),
        CUT_SHORT("is damaged or cut short", (own, other) -> Arrays.copyOf(own, own.length - 1)),
        EMPTY("is damaged or cut short", (own, other) -> new byte[0]),
        FLIPPED("is damaged or cut short", (own, other) -> {
            byte[] flipped = own.clone();
            flipped[own.length / 2] ^= 1;
            return flipped;
        });

        private final String finding;

        @SuppressWarnings("ImmutableEnumChecker") // it has no state
        private final BinaryOperator<byte[]> change;

        Damage(String finding, BinaryOperator<byte[]> change) {
            this.finding = finding;
            this.change = change;
        }
    }

    private void withEachDamage(List<String> keys, List<ThrowingCallable> readers) {
        Map<String, byte[]> objects = bench.archive.objects();
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            byte[] own = objects.get(key);
            byte[] other = objects.get(keys.get((i + 1) % keys.size()));
            for (Damage damage : Damage.values()) {
                objects.compute(key, (any, old) -> damage.change.apply(own, other));
                for (ThrowingCallable reader : readers) {
                    StoreException failure = refusal(reader);
                    assertThat(failure)
                            .as("%s %s", damage, key)
                            .hasMessageContaining(key + " of the archive in memory " + damage.finding);
                    assertThat(failure.code()).isEqualTo(ErrorCode.CORRUPTION);
                }
                assertThat(bench.store.listTables()).containsExactly(TABLE);
            }
            objects.put(key, own);
        }
    }

    private ArchivedDatabase alone() {
        return new ArchivedDatabase(new ArchiveFiles(
                bench.archive, ArchiveFiles.databases(bench.archive).get(0)));
    }

    @Test
    void aHistoryIsNeverRestoredInPart() {
        bench.put(item("pk", "base"));
        bench.service().keepHistory(TABLE, 35);
        List.of("a", "b").forEach(name -> bench.archived(item("pk", name)));
        List<String> keys = bench.keys("/tables/", "");

        assertThat(keys).hasSize(6);
        withEachDamage(
                keys, List.of(() -> bench.restoredAt(null), () -> alone().all().forEach(alone()::check)));
        assertThat(bench.restoredAt(null)).hasSize(3);
    }

    @Test
    void aBackupIsNeverRestoredInPart() {
        bench.put(item("pk", "a"));
        BackupId id = bench.service().create(TABLE, "one").get(0).id();
        List<String> keys = bench.keys("/base/", "");

        withEachDamage(keys, List.of(() -> bench.service().restore(RestoreRequest.of(id, "copy"))));
        bench.service().restore(RestoreRequest.of(id, "copy"));
        assertThat(bench.scan("copy")).hasSize(1);
    }

    @Test
    void verifyingFindsAFileThatWasCopiedAndAChangeThatTheArchiveLacks() {
        bench.service().keepHistory(TABLE, 35);
        bench.archived(item("pk", "a"));
        String key = bench.keys("/log/", ".0").get(0);
        bench.archive.objects().put(key + " (copy)", bench.archive.objects().get(key));
        assertThat(refusal(bench::verify)).hasMessageContaining("(copy) of the archive in memory is a copy of " + key);
        bench.archive.objects().remove(key + " (copy)");

        WriteBatch loss = new WriteBatch();
        loss.deleteRange(Journal.ALL.from(), Journal.ALL.to());
        bench.put(item("pk", "b"));
        bench.disk.commit(loss);
        assertThat(refusal(bench::verify)).hasMessageContaining("differs from the table in 1 items");
    }

    @Test
    void aLostTableOfADatabaseIsNamed() {
        bench.store.createTable(TableDefinition.of("other", Samples.PK));
        bench.service().create(null, "all");
        bench.archive.objects().remove(bench.keys("/backups/", "/backup").get(0));

        assertThat(alone().inBackup("all").missing()).containsExactly(TABLE);
        assertThat(alone().at(Instant.MAX).missing()).containsExactly(TABLE);
    }
}
