package io.partita.engine.partitions.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.MirrorSource;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.mirror.TableExport;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.engine.partitions.load.job.BackupHost;
import io.partita.engine.partitions.load.job.EngineParts;
import io.partita.engine.partitions.routing.lookup.PublishedTables;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Followers that are killed, are paused and lose answers, on a source that is written meanwhile. The test steps them, and moves the clock. */
class MirrorHistoriesTest {

    private static final String TABLE = UnrulySource.TABLE;
    private static final int KEYS = 60;
    private static final int STEPS = 700;
    private static final Duration MAX_LAG = Duration.ofSeconds(20);

    /** What a stream that is late and has empty pages may add to the age that the follower sees. */
    private static final Duration UNSEEN = Duration.ofSeconds(25);

    private static final KeySchema KEY = new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.N), null);

    private final ItemStore items = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private final BackedUpStore target =
            EmbeddedItemStoreProvider.open(new StoreLocation.Memory(), EmbeddedOptions.DEFAULT);
    private final SteppedHost host = new SteppedHost();
    private final EngineParts engine = withHost(target.engine());
    private final ItemStore unguarded = engine.routers().apply(new PublishedTables(engine.catalog()));
    private final MirroringStore guarded = new MirroringStore(unguarded, engine);
    private final Map<Integer, NavigableMap<Instant, Optional<Item>>> history = new TreeMap<>();
    private final List<TransactWriteRequest> delayed = new ArrayList<>();
    private double losing;
    private Map<String, TableExport> exports = Map.of();

    private static final class SteppedHost implements BackupHost {
        private final Random numbers = new Random(1);
        private Instant now = Instant.parse("2027-01-01T00:00:00Z");

        @Override
        public Instant now() {
            return now;
        }

        @Override
        public long nanoTime() {
            return TimeUnit.MILLISECONDS.toNanos(now.toEpochMilli());
        }

        @Override
        public long random() {
            return numbers.nextLong();
        }

        @Override
        public ScheduledExecutorService newExecutor(String name) {
            throw new IllegalStateException("the test takes the steps");
        }

        @Override
        public void pause(Duration time) {
            now = now.plusMillis(Math.max(1, time.toMillis()));
        }

        @Override
        public boolean leads() {
            return true;
        }

        @Override
        public boolean isAlone() {
            return true;
        }

        @Override
        public void report(String name, RuntimeException failure) {
            // The state of the mirror has it.
        }
    }

    /** A file for each item, and an empty one. */
    private record Export(Instant time, List<Item> items) implements TableExport {

        @Override
        public Manifest manifest() {
            return new Manifest(TABLE, time, items.size() + 1);
        }

        @Override
        public Items open(int file) {
            Deque<Item> left = new ArrayDeque<>(items.subList(file, Math.min(items.size(), file + 1)));
            return new Items() {
                @Override
                public @Nullable Item next() {
                    return left.poll();
                }

                @Override
                public void close() {
                    left.clear();
                }
            };
        }
    }

    private Map<String, TableExport> exported() {
        return Map.of(TABLE, new Export(host.now, List.copyOf(read(items, null).values())));
    }

    private EngineParts withHost(EngineParts parts) {
        return new EngineParts(
                parts.catalog(),
                parts.changes(),
                parts.sets(),
                parts.routers(),
                parts.replicaSetIds(),
                parts.partitionsPerTable(),
                host);
    }

    @AfterEach
    void close() {
        items.close();
        target.close();
    }

    private UnrulySource source(Random random, StreamView view) {
        IndexDefinition index = new IndexDefinition(
                "by_tag",
                IndexDefinition.Scope.GLOBAL,
                new KeySchema(new KeySchema.KeyAttribute("tag", AttributeType.S), null),
                IndexProjection.ALL);
        items.createTable(TableDefinition.of(TABLE, KEY));
        UnrulySource source = new UnrulySource(items, random, host::now, view);
        for (int id = 0; id < KEYS; id++) {
            // The first item does not fit the index.
            change(source, id, id == 0 ? AttributeValue.of(0) : AttributeValue.of("first"));
        }
        items.updateTable(new TableUpdate.AddIndex(TABLE, index));
        return source;
    }

    private void change(UnrulySource source, int id, @Nullable AttributeValue tag) {
        Item item = tag == null ? null : Item.of(Map.of("id", AttributeValue.of(id), "tag", tag));
        source.change(id, item);
        history.computeIfAbsent(id, first -> new TreeMap<>()).put(host.now, Optional.ofNullable(item));
    }

    private Follower follower(UnrulySource source, Random random) {
        ItemStore lossy = new ForwardingStore(unguarded) {
            @Override
            public Consumed commit(TransactWriteRequest request) {
                if (random.nextDouble() >= losing) {
                    return super.commit(request);
                } else if (random.nextBoolean()) {
                    delayed.add(request);
                } else {
                    Consumed unused = super.commit(request);
                }
                throw new StoreException(ErrorCode.UNKNOWN_OUTCOME, "The answer was lost");
            }
        };
        return new Follower(
                lossy,
                engine,
                source,
                new MirrorSource("//source", () -> source, List.of(TABLE), MAX_LAG, 0, exports),
                TABLE);
    }

    private void step(Follower follower) {
        try {
            host.pause(follower.step());
        } catch (StoreException failure) {
            assertThat(failure.code()).isIn(ErrorCode.UNKNOWN_OUTCOME, ErrorCode.TRANSACTION_CANCELED);
        }
    }

    private void run(Follower follower, Duration time) {
        for (Instant end = host.now.plus(time); host.now.isBefore(end); ) {
            step(follower);
        }
    }

    private static Map<Integer, Item> read(ItemStore store, @Nullable Snapshot snapshot) {
        return store
                .scan(new ScanRequest(
                        TABLE,
                        null,
                        0,
                        1,
                        ReadOptions.DEFAULT.withConsistent(true).in(snapshot)))
                .items()
                .stream()
                .collect(Collectors.toMap(item -> new StoredMap(item.attributes()).integer("id"), item -> item));
    }

    /** Returns whether the mirror has answered. Then each item has to be as it was a short time ago. */
    private boolean query() {
        Instant asked = host.now;
        Map<Integer, Item> rows;
        try {
            rows = read(guarded, null);
        } catch (StoreException refusal) {
            assertThat(refusal.code()).isIn(ErrorCode.RESOURCE_IN_USE, ErrorCode.RESOURCE_NOT_FOUND);
            host.now = asked;
            return false;
        }
        history.forEach((id, versions) -> {
            Instant oldest = versions.floorKey(asked.minus(MAX_LAG).minus(UNSEEN));
            assertThat((oldest == null ? versions : versions.tailMap(oldest)).values())
                    .as("item %d at %s", id, asked)
                    .contains(Optional.ofNullable(rows.get(id)));
        });
        return true;
    }

    static Stream<Arguments> histories() {
        return Seeds.several(Level.pick(2, 8, 100))
                .boxed()
                .flatMap(seed -> Stream.of(StreamView.values()).map(view -> Arguments.of(seed, view)));
    }

    @ParameterizedTest(name = "seed {0}, {1}")
    @MethodSource("histories")
    void aMirrorComesToEqualItsSourceAndNeverAnswersWrongly(long seed, StreamView view) {
        Random random = new Random(seed + view.name().hashCode());
        UnrulySource source = source(random, view);
        exports = seed % 2 == 0 ? exported() : Map.of();
        Follower current = follower(source, random);
        Follower paused = current;
        int answers = 0;
        source.failing = 0.001;
        losing = 0.02;
        for (int step = 0; step < STEPS; step++) {
            int draw = random.nextInt(1_000);
            host.pause(Duration.ZERO);
            if (draw < 300) {
                change(source, 1 + random.nextInt(KEYS - 1), draw < 60 ? null : AttributeValue.of("step " + step));
            } else if (draw < 315) {
                source.rollOver();
            } else if (draw < 330) {
                exports = exports.isEmpty() || draw < 327 ? exports : exported();
                paused = current;
                current = follower(source, random);
            } else if (draw < 340) {
                step(paused);
            } else if (draw < 360) {
                arriveLate();
            } else if (draw < 366) {
                outage(
                        source,
                        random,
                        List.of(Duration.ofMinutes(20), Duration.ofHours(13), Duration.ofHours(25))
                                .get(draw % 3));
            } else if (draw < 367) {
                source.replaceStream();
            } else if (draw < 500) {
                answers += query() ? 1 : 0;
            } else {
                step(current);
            }
        }
        source.failing = 0;
        losing = 0;
        run(current, Duration.ofSeconds(40));
        arriveLate();
        assertThat(read(guarded, null)).isEqualTo(read(items, null));
        assertThat(guarded.describeTable(TABLE).definition().index("by_tag")).isPresent();
        assertThat(answers).isPositive();
    }

    private void outage(UnrulySource source, Random random, Duration time) {
        change(source, 1 + random.nextInt(KEYS - 1), null);
        host.pause(time);
    }

    private void arriveLate() {
        for (TransactWriteRequest request : delayed) {
            assertThatThrownBy(() -> unguarded.commit(request)).isInstanceOf(StoreException.class);
        }
        delayed.clear();
    }

    @Test
    void aRestartScansNothingHoweverLongItsShardWasIdle() {
        Random random = new Random(1);
        UnrulySource source = source(random, StreamView.NEW_IMAGE);
        run(follower(source, random), Duration.ofSeconds(10));
        int scans = source.scans;
        change(source, 1, AttributeValue.of("second"));
        for (int restart = 0; restart < 8; restart++) {
            run(follower(source, random), Duration.ofSeconds(10));
            assertThat(read(guarded, null)).isEqualTo(read(items, null));
            host.pause(Duration.ofHours(5));
        }
        assertThat(source.scans).isEqualTo(scans);
    }

    @Test
    void aFillFromAnExportResumesAndScansNothing() {
        Random random = new Random(4);
        UnrulySource source = source(random, StreamView.NEW_IMAGE);
        IntStream.range(KEYS, 2_500).forEach(id -> change(source, id, AttributeValue.of("first")));
        host.pause(Duration.ofHours(2));
        exports = exported();
        change(source, 1, null);
        source.rollOver();
        host.pause(Duration.ofHours(20));
        change(source, 2, AttributeValue.of("second"));
        Follower first = follower(source, random);
        step(first);
        step(first);
        assertThat(read(unguarded, null)).hasSize(MirrorTable.BATCH);
        assertThat(query()).isFalse();
        run(follower(source, random), Duration.ofSeconds(40));
        assertThat(read(guarded, null)).isEqualTo(read(items, null));
        assertThat(source.scans).isZero();
    }

    @Test
    void anExportThatIsOlderThanTheRecordsIsRefused() {
        Random random = new Random(5);
        UnrulySource source = source(random, StreamView.NEW_IMAGE);
        exports = Map.of(TABLE, new Export(host.now, List.of()));
        host.pause(Duration.ofHours(24));
        assertThatThrownBy(follower(source, random)::begin).hasMessageContaining("export the table again");
        assertThat(unguarded.listTables()).doesNotContain(TABLE);
    }

    @Test
    void aSnapshotOfAFillGivesNoRowsAfterTheFill() {
        Random random = new Random(2);
        Follower follower = follower(source(random, StreamView.NEW_IMAGE), random);
        step(follower);
        step(follower);
        Snapshot early = guarded.openSnapshot(new SnapshotRequest(null, Duration.ofHours(1)));
        run(follower, Duration.ofSeconds(10));
        Snapshot late = guarded.openSnapshot(new SnapshotRequest(Map.of(TABLE, Set.of()), Duration.ofHours(1)));
        run(follower, MAX_LAG.multipliedBy(2));

        assertThat(read(guarded, late)).hasSize(KEYS);
        assertThatThrownBy(() -> read(guarded, early))
                .hasMessageContaining("was filling or too old since this snapshot began");
    }

    @Test
    void readsInARowWaitOnceForAStaleMirror() {
        Random random = new Random(2);
        run(follower(source(random, StreamView.NEW_IMAGE), random), Duration.ofSeconds(10));
        host.pause(MAX_LAG.multipliedBy(2));
        Instant asked = host.now;

        assertThatThrownBy(() -> read(guarded, null)).isInstanceOf(StoreException.class);
        Instant refused = host.now;
        assertThatThrownBy(() -> read(guarded, null)).isInstanceOf(StoreException.class);

        assertThat(refused).isAfter(asked);
        assertThat(host.now).isEqualTo(refused);
    }

    @Test
    void aSourceInAnOlderCopyOfItsDirectoryCausesAFill(@TempDir Path directory) throws IOException {
        host.now = Instant.now();
        Path live = directory.resolve("live");
        Path copy = directory.resolve("copy");
        try (ItemStore source = inDirectory(live)) {
            source.createTable(withStream());
            put(source, 1);
        }
        try (Stream<Path> files = Files.walk(live)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(live.relativize(file)));
            }
        }
        try (ItemStore source = inDirectory(live)) {
            Follower follower = follower(source, "//source");
            run(follower, Duration.ofSeconds(3));
            put(source, 2);
            run(follower, Duration.ofSeconds(3));
            assertThat(read(guarded, null)).containsOnlyKeys(1, 2);
        }

        try (ItemStore source = inDirectory(copy)) {
            put(source, 3);
            run(follower(source, "//source"), Duration.ofSeconds(10));
        }

        assertThat(read(guarded, null)).containsOnlyKeys(1, 3);
    }

    @Test
    void noQueryGetsTheItemsOfAFormerSource() {
        Random random = new Random(6);
        run(follower(source(random, StreamView.NEW_IMAGE), random), Duration.ofSeconds(10));
        try (ItemStore other = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory())) {
            other.createTable(withStream());

            follower(other, "//other").begin();

            assertThat(query()).isFalse();
        }
    }

    private static ItemStore inDirectory(Path directory) {
        return new EmbeddedItemStoreProvider().open(new StoreLocation.Directory(directory));
    }

    private static TableDefinition withStream() {
        TableDefinition plain = TableDefinition.of(TABLE, KEY);
        return plain.withSettings(plain.settings().withStream(StreamSettings.of(StreamView.NEW_IMAGE)));
    }

    private static void put(ItemStore source, int id) {
        WriteResponse unused = source.write(
                new WriteRequest.Put(TABLE, Item.of(Map.of("id", AttributeValue.of(id))), WriteOptions.DEFAULT));
    }

    private Follower follower(ItemStore source, String address) {
        return new Follower(
                unguarded,
                engine,
                source,
                new MirrorSource(address, () -> source, List.of(TABLE), MAX_LAG, 0, exports),
                TABLE);
    }

    @Test
    void aSourceThatIsAwayLeavesTheCopyWhole() {
        Random random = new Random(3);
        UnrulySource source = source(random, StreamView.KEYS_ONLY);
        Follower follower = follower(source, random);
        run(follower, Duration.ofSeconds(10));
        source.failing = 1;
        run(follower, MAX_LAG.multipliedBy(2));

        assertThatThrownBy(() -> read(guarded, null))
                .hasMessageContaining("seconds old, and the limit is 20; The source has failed");
        assertThatThrownBy(() -> guarded.updateTable(new TableUpdate.DetachMirror(TABLE, false)))
                .hasMessageContaining("DETACH MIRROR FORCE");
        guarded.updateTable(new TableUpdate.DetachMirror(TABLE, true));
        Map<Integer, Item> whole = read(items, null);
        source.failing = 0;
        change(source, 1, null);
        run(follower, Duration.ofSeconds(10));
        assertThat(read(guarded, null)).isEqualTo(whole);
    }
}
