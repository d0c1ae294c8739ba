package io.partita.engine.partitions.backup;

import static io.partita.engine.api.contract.Samples.global;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static io.partita.engine.api.contract.Samples.text;
import static io.partita.engine.api.contract.Samples.value;
import static io.partita.engine.partitions.backup.BackupBench.TABLE;
import static io.partita.engine.partitions.backup.BackupBench.refusal;
import static io.partita.engine.partitions.backup.BackupBench.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.archive.ArchiveFiles;
import io.partita.engine.partitions.archive.ArchivedDatabase;
import io.partita.engine.partitions.catalog.CatalogEncoding;
import io.partita.engine.partitions.partition.journals.JournalBacklog;
import io.partita.tck.fixtures.MemoryObjects;
import io.partita.tck.fixtures.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the history of a table has, and what time takes from it. */
final class HistoryTest {
    private final BackupBench bench = new BackupBench(100_000);

    @AfterEach
    void close() {
        bench.close();
    }

    private void keep(int days) {
        bench.service().keepHistory(TABLE, days);
        bench.tick();
    }

    @Test
    @Tag("extended")
    void aRestoreHasTheWritesUpToItsTimeAndNoOthers() {
        RandomGenerator random = new SplittableRandom(Seeds.orElse(1));
        NavigableMap<Instant, Set<Item>> states = new TreeMap<>();
        Map<Integer, Item> items = new HashMap<>();
        keep(35);
        for (int step = 0; step < 900; step++) {
            List<WriteRequest> writes = new ArrayList<>();
            for (int key :
                    random.ints(0, 30).distinct().limit(1 + random.nextInt(3)).toArray()) {
                Item item = items.compute(
                        key,
                        (any, old) -> random.nextInt(3) == 0 ? null : item("pk", "k" + key, "n", random.nextInt()));
                writes.add(
                        item == null
                                ? new WriteRequest.Delete(TABLE, key("k" + key), WriteOptions.DEFAULT)
                                : new WriteRequest.Put(TABLE, item, WriteOptions.DEFAULT));
            }
            bench.store.transactWrite(new TransactWriteRequest(writes, null));
            states.put(bench.tick(), Set.copyOf(items.values()));
            if (random.nextInt(3) > 0) {
                bench.service().archive();
            }
            if (random.nextInt(300) == 0) {
                bench.restart(() -> {});
            }
        }
        until(() -> bench.keys("/base/", ".manifest").size() > 1);
        List<Instant> times = List.copyOf(states.keySet());
        for (int i = 0; i < 200; i++) {
            Instant time = times.get(random.nextInt(times.size()));
            boolean isListed = random.nextInt(10) > 0;
            bench.archive.set((step, key) -> isListed);
            assertThat(bench.restoredAt(time)).as("at %s", time).containsExactlyInAnyOrderElementsOf(states.get(time));
        }
        assertThat(bench.verify()).isEqualTo(items.size());
    }

    @Test
    void aLogThatDoesNotFitTheHeapIsSortedOnDisk() {
        keep(1);
        for (int i = 0; i < 60; i++) {
            bench.put(item("pk", "k" + i % 2, "n", i, "text", text(390_000)));
        }
        Instant time = bench.tick();
        bench.put(item("pk", "k0"));

        assertThat(bench.restoredAt(time))
                .extracting(item -> item.get("n"))
                .containsExactlyInAnyOrder(value(58), value(59));
    }

    @Test
    void writesKeepTheirOrderWhenTheClockStepsBack() {
        keep(35);
        Instant before = bench.archived(item("pk", "a", "n", 1));
        bench.pass(Duration.ofHours(-1));
        bench.archived(item("pk", "a", "n", 2));
        bench.put(item("pk", "b"));

        assertThat(bench.restoredAt(before)).containsExactly(item("pk", "a", "n", 1));
        assertThat(bench.restoredAt(null)).containsExactlyInAnyOrder(item("pk", "a", "n", 2), item("pk", "b"));
        assertThat(bench.verify()).isEqualTo(2);
    }

    @Test
    void aRestoreHasTheColumnsOfItsTimeAndTheIndexesOfToday() {
        keep(35);
        Instant before = bench.archived(item("pk", "a", "g", 1));
        bench.store.updateTable(new TableUpdate.Redefine(
                TABLE, TABLE, List.of(new ColumnDefinition("n", AttributeType.N, "INT")), Map.of("team", "x")));
        Instant after = bench.tick();
        bench.store.updateTable(new TableUpdate.AddIndex(TABLE, global("by-g", "g", IndexProjection.ALL)));

        assertThat(bench.service()
                        .restore(RestoreRequest.at(TABLE, before, "before"))
                        .definition()
                        .columns())
                .isEmpty();
        bench.service().restore(RestoreRequest.at(TABLE, after, "after"));
        TableDefinition restored = bench.store.describeTable("after").definition();
        assertThat(restored.columns()).hasSize(1);
        assertThat(restored.indexes()).hasSize(1);
        assertThat(restored.tags()).isEmpty();
        assertThat(bench.scan("after"))
                .as("an item that does not fit the index")
                .containsExactly(item("pk", "a", "g", 1));
    }

    @Test
    @Tag("extended")
    void filesGoWhenTheWindowHasLeftThem() {
        keep(2);
        Map<Instant, Item> written = new TreeMap<>();
        for (int i = 0; i < 800; i++) {
            Item item = item("pk", "a", "n", i);
            written.put(bench.archived(item), item);
            bench.pass(Duration.ofMinutes(15));
            int bases = 1 + i / 300;
            until(() -> bench.keys("/base/", ".manifest").size() >= bases);
        }
        int segments = bench.keys("/log/", ".manifest").size();
        bench.service().tidy();

        assertThat(bench.keys("/log/", ".manifest").size()).isLessThan(segments - 250);
        Instant earliest = bench.service().window(TABLE).earliest();
        assertThat(earliest).isEqualTo(bench.now.minus(Duration.ofDays(2)));
        written.forEach((time, item) -> {
            if (time.isAfter(earliest)) {
                assertThat(bench.restoredAt(time)).containsExactly(item);
            }
        });
        assertThat(bench.verify()).isEqualTo(1);
        bench.service().keepHistory(TABLE, 35);
        assertThat(refusal(() -> bench.restoredAt(earliest.minusSeconds(5))).code())
                .isEqualTo(ErrorCode.OUTSIDE_WINDOW);
    }

    @Test
    void switchingOffForgetsTheHistory() {
        keep(35);
        Instant first = bench.archived(item("pk", "a"));
        bench.put(item("pk", "b"));
        keep(0);
        until(() -> bench.keys("/tables/", "").isEmpty());
        assertThat(JournalBacklog.in(bench.disk)).isEmpty();

        keep(35);
        assertThat(refusal(() -> bench.restoredAt(first)).code()).isEqualTo(ErrorCode.OUTSIDE_WINDOW);
        assertThat(bench.restoredAt(null)).hasSize(2);
    }

    @Test
    void noInventoryLeadsToAHistoryThatWasSwitchedOff() {
        keep(35);
        bench.service().create(TABLE, "one");
        Instant before = bench.archived(item("pk", "a"));
        bench.service().archive();
        Instant listed = bench.tick();
        keep(0);
        bench.service().tidy();

        assertThat(bench.keys("/tables/", "")).isEmpty();
        ArchivedDatabase database = new ArchivedDatabase(new ArchiveFiles(
                bench.archive, ArchiveFiles.databases(bench.archive).get(0)));
        for (Instant time : List.of(before, listed, Instant.MAX)) {
            assertThat(database.at(time).tables())
                    .extracting(table -> table.backup().name())
                    .containsExactly("one");
        }
    }

    @Test
    void aBaseThatKeepsFailingRaisesTheAlarmAndBoundsTheJournal() {
        for (int i = 0; i < 14; i++) {
            bench.put(item("pk", "k" + i, "text", text(390_000)));
        }
        bench.archive.set((step, key) -> {
            if (step == MemoryObjects.Step.PUT && key.contains("/base/")) {
                throw MemoryObjects.away();
            }
            return true;
        });
        keep(35);
        bench.put(item("pk", "a", "text", text(390_000)));

        until(() -> {
            bench.service().archive();
            return bench.service().figures().gaps() > 0;
        });
        assertThat(bench.service().figures().failingFor()).isPositive();
        assertThat(JournalBacklog.in(bench.disk)).isEmpty();
    }

    @Test
    void aSegmentThatFailsLeavesNoFiles() {
        keep(35);
        bench.put(item("pk", "a"));
        bench.tick();
        bench.archive.set((step, key) -> {
            if (step == MemoryObjects.Step.ANSWER_TO_PUT && key.contains("/log/")) {
                throw MemoryObjects.away();
            }
            return true;
        });

        assertThat(refusal(bench.service()::archive).code()).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(bench.keys("/log/", "")).isEmpty();
    }

    @Test
    void theBackupOfADroppedTableExpiresWithItsFiles() {
        keep(1);
        bench.put(item("pk", "a"));
        bench.store.deleteTable(TABLE);
        bench.pass(Duration.ofDays(34));
        bench.service().tidy();
        bench.service()
                .restore(RestoreRequest.of(bench.service().list(TABLE).get(0).id(), "again"));
        assertThat(bench.scan("again")).containsExactly(item("pk", "a"));

        bench.pass(Duration.ofDays(2));
        assertThat(bench.service().list(TABLE)).isEmpty();
        bench.service().tidy();
        assertThat(bench.keys("/tables/", "")).isEmpty();
        assertThat(bench.keys("/backups/", "")).isEmpty();
    }

    private StoreException failedRound() {
        bench.archive.set((step, key) -> {
            throw MemoryObjects.away();
        });
        return refusal(bench.service()::archive);
    }

    @Test
    void changesWaitWhileTheArchiveIsAwayAlsoOnAFullDisk() {
        keep(35);
        bench.put(item("pk", "a"));
        Instant away = bench.tick();
        assertThat(failedRound()).hasMessageContaining("away");
        assertThat(bench.service().figures().failingFor()).isPositive();
        assertThat(refusal(() -> bench.store.deleteTable(TABLE)))
                .hasMessageContaining("switch its point-in-time recovery off");
        bench.disk.failWith(ErrorCode.STORAGE_FULL);
        assertThat(refusal(() -> bench.put(item("pk", "refused"))).code()).isEqualTo(ErrorCode.STORAGE_FULL);
        assertThat(failedRound()).isNotNull();

        bench.disk.failWith(null);
        bench.archive.set((step, key) -> true);
        bench.archived(item("pk", "b"));
        assertThat(bench.service().figures().failingFor()).isZero();
        assertThat(bench.restoredAt(away)).containsExactly(item("pk", "a"));
        assertThat(bench.verify()).isEqualTo(2);
    }

    @Test
    void aBacklogAboveItsLimitLeavesAGapThatIsNamed() {
        keep(35);
        Instant before = bench.archived(item("pk", "a"));
        bench.put(item("pk", "large", "text", text(200_000)));
        Instant lost = bench.tick();
        assertThat(failedRound()).isNotNull();
        assertThat(JournalBacklog.in(bench.disk)).isEmpty();
        assertThat(bench.service().figures().gaps()).isEqualTo(1);

        bench.archive.set((step, key) -> true);
        bench.archived(item("pk", "b"));
        bench.tick();
        Instant after = bench.archived(item("pk", "c"));
        assertThat(bench.restoredAt(before)).containsExactly(item("pk", "a"));
        assertThat(refusal(() -> bench.restoredAt(lost))).hasMessageContaining("has a gap");
        assertThat(bench.restoredAt(after)).hasSize(4);
        assertThat(bench.verify()).isEqualTo(4);
    }

    @Test
    void anotherArchiveIsNotMixedUpWithTheFirst() {
        keep(35);
        bench.archive.objects().clear();
        assertThat(refusal(bench.service()::archive)).hasMessageContaining("Name the same archive as before");

        keep(0);
        bench.service().tidy();
        keep(35);
        assertThat(bench.restoredAt(null)).isEmpty();
    }

    @Test
    void twoTimesDifferByTheLastChangeOfEachItem() {
        keep(35);
        List.of("same", "changed", "deleted").forEach(name -> bench.put(item("pk", name, "n", 0)));
        Instant from = bench.tick();
        bench.archived(item("pk", "changed", "n", 1));
        List.of(item("pk", "changed", "n", 2), item("pk", "same", "n", 0), item("pk", "new"), item("pk", "brief"))
                .forEach(bench::put);
        List.of("deleted", "brief")
                .forEach(name -> bench.store.write(new WriteRequest.Delete(TABLE, key(name), WriteOptions.DEFAULT)));
        Instant to = bench.tick();
        bench.archived(item("pk", "later"));

        List<Archive.Difference> found = new ArrayList<>();
        bench.service().compare(bench.service().moment(TABLE, to).history(), from, to, found::add);
        assertThat(found)
                .allMatch(each -> each.time().isAfter(from) && each.time().isBefore(to))
                .extracting(Archive.Difference::keys, Archive.Difference::before, Archive.Difference::after)
                .containsExactlyInAnyOrder(
                        tuple(item("pk", "changed"), item("pk", "changed", "n", 0), item("pk", "changed", "n", 2)),
                        tuple(item("pk", "deleted"), item("pk", "deleted", "n", 0), null),
                        tuple(item("pk", "new"), null, item("pk", "new")));
    }

    @Test
    void aTableWithoutBackupsLeavesNoTrace() {
        bench.put(item("pk", "a"));
        assertThat(bench.service().list(null)).isEmpty();
        assertThat(bench.service().window(TABLE)).isNull();
        bench.restart(() -> {});

        assertThat(CatalogEncoding.read(bench.disk).tables()).hasSize(1);
        assertThat(JournalBacklog.in(bench.disk)).isEmpty();
        assertThat(bench.archive.objects()).isEmpty();
    }

    @Test
    void theEarliestTimeWithoutItsFractionIsTheOneThatWasShown() {
        bench.pass(Duration.ofNanos(123_456_000));
        keep(1);
        Instant shown = bench.service().window(TABLE).earliest();

        assertThat(bench.store
                        .archive()
                        .moment(TABLE, shown.truncatedTo(ChronoUnit.SECONDS))
                        .time())
                .isEqualTo(shown);
    }
}
