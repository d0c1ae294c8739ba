package io.partita.engine.partitions.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.draft.DraftRequest.Step;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.FaultyStore;
import io.partita.engine.partitions.Migration;
import io.partita.engine.partitions.SteppedExecutor;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.CatalogEncoding;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.storage.OrderedStore;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A draft in one process that is interrupted at each commit of its store. */
final class InterruptedDraftsTest {
    private static final EmbeddedOptions OPTIONS = EmbeddedOptions.DEFAULT.withPartitionsPerTable(2);

    /** A store whose background work and leases move only when the test says so. */
    private static final class Engine implements AutoCloseable {
        private final SteppedExecutor background = new SteppedExecutor();
        private final AtomicLong nanos = new AtomicLong();
        final FaultyStore disk;
        final ItemStore store;

        Engine(FaultyStore disk) {
            this.disk = disk;
            this.store =
                    EmbeddedStore.open(disk, OPTIONS, InstantSource.system(), nanos::get, background, Runnable::run);
        }

        Engine() {
            this(new FaultyStore());
            Migration.createTables(store);
        }

        Migration begin() {
            return new Migration(store).begin(Step.BEGIN_IN_PROCESS);
        }

        void passMinutes() {
            for (int minute = 0; minute < 4; minute++) {
                nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
                background.step();
            }
        }

        /** Lets the engine end all drafts, checks that nothing is left of them, and returns the state. */
        String settled() {
            passMinutes();
            Catalog catalog = CatalogEncoding.read(disk);
            assertThat(catalog.forks().drafts()).isEmpty();
            try (OrderedStore.Entries rows =
                    disk.range(Space.ITEMS.prefix(0), Space.COLLECTIONS.prefix(Integer.MAX_VALUE), false)) {
                while (rows.next()) {
                    assertThat(catalog.place(rows.key()))
                            .isNotNull()
                            .matches(place -> !place.table().isHidden());
                    assertThat(rows.value()).isNotEmpty();
                }
            }
            String state = Migration.state(store);
            Migration.checkStream(store, state.equals(Migration.AFTER));
            store.write(Migration.put(Migration.CHANGED, 9, 9));
            return state;
        }

        @Override
        public void close() {
            store.close();
        }
    }

    @Test
    void aLossOfPowerLeavesTheOldStateUntilTheVerdictAndThenTheNew() {
        List<FaultyStore> disks = new ArrayList<>();
        AtomicInteger lastSynced = new AtomicInteger();
        int acknowledged;
        try (Engine engine = new Engine()) {
            engine.disk.afterEachCommit(isSynced -> {
                lastSynced.set(isSynced ? disks.size() : lastSynced.get());
                disks.add(engine.disk.copy());
            });
            Migration migration = engine.begin().prepare().commit();
            acknowledged = lastSynced.get();
            migration.end();
        }
        for (int i = 0; i < disks.size(); i++) {
            String expected = i < acknowledged ? Migration.BEFORE : Migration.AFTER;
            try (ItemStore readOnly = EmbeddedStore.openReadOnly(disks.get(i).copy(), OPTIONS, new SteppedExecutor());
                    Engine engine = new Engine(disks.get(i))) {
                assertThat(List.of(Migration.state(readOnly), Migration.state(engine.store), engine.settled()))
                        .as("after commit %d", i)
                        .containsOnly(expected);
            }
        }
    }

    @Test
    void theEndOfAStreamLiesBehindACommitWhoseClientHasDied() {
        try (Engine engine = new Engine()) {
            engine.begin().prepare().commit();
            try (ItemStore readOnly = EmbeddedStore.openReadOnly(engine.disk.copy(), OPTIONS, new SteppedExecutor())) {
                assertNothingFollowsTheEnd(readOnly);
            }

            assertNothingFollowsTheEnd(engine.store);
            Migration.checkStream(engine.store, true);
        }
    }

    private static void assertNothingFollowsTheEnd(ItemStore store) {
        Streams streams = store.streams();
        StreamId stream = streams.list(Migration.CHANGED).get(0);
        assertThat(streams.describe(stream).shards())
                .isNotEmpty()
                .allMatch(shard -> new ShardCursor(streams, stream, shard, ShardPosition.End.LATEST)
                        .read(1)
                        .isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFullDeviceLeavesWhatTheClientWasTold(boolean restarts) {
        boolean isWhole = false;
        for (int commits = 0; !isWhole; commits++) {
            try (Engine engine = new Engine()) {
                engine.disk.failAfter(commits, ErrorCode.STORAGE_FULL);
                Migration migration = new Migration(engine.store);
                boolean isCommitted = succeeds(
                        () -> migration.begin(Step.BEGIN_IN_PROCESS).prepare().commit());
                isWhole = succeeds(migration::end) && isCommitted;
                FaultyStore full = engine.disk.copy();
                full.failWith(ErrorCode.STORAGE_FULL);
                try (Engine later = restarts ? new Engine(full) : engine) {
                    later.passMinutes();
                    later.disk.failWith(null);
                    assertThat(later.settled())
                            .as("after commit %d", commits)
                            .isEqualTo(isCommitted ? Migration.AFTER : Migration.BEFORE);
                }
            }
        }
    }

    private static boolean succeeds(Runnable work) {
        try {
            work.run();
            return true;
        } catch (StoreException failure) {
            assertThat(failure.code()).as(failure.getMessage()).isEqualTo(ErrorCode.STORAGE_FULL);
            return false;
        }
    }

    @Test
    void theDraftsOfSilentClientsEndWithTheirLeases() {
        try (Engine engine = new Engine()) {
            new Migration(engine.store).begin(Step.BEGIN);
            Migration migration = new Migration(engine.store).begin(Step.BEGIN).prepare();
            assertThat(engine.settled()).isEqualTo(Migration.BEFORE);
            assertThatThrownBy(migration::commit).hasMessageContaining("silent for too long");
        }
    }

    @Test
    void aDraftWithoutALeaseGetsNoneByARenewal() {
        try (Engine engine = new Engine()) {
            Migration migration = engine.begin().prepare().renew();
            engine.passMinutes();
            migration.renew().commit().end();
            assertThat(engine.settled()).isEqualTo(Migration.AFTER);
            assertThatThrownBy(migration::renew).hasMessageContaining("silent for too long");
        }
    }

    @Test
    void readersAndWritersGoOnWhileAClientPausesAroundItsVerdict() {
        try (Engine engine = new Engine()) {
            Migration migration = engine.begin().prepare();
            engine.passMinutes();
            assertThat(Migration.state(engine.store)).isEqualTo(Migration.BEFORE);
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> migration.commit(new WriteRequest.Delete(
                                "small",
                                Samples.key("k1"),
                                WriteOptions.onlyIf(new Condition.NotExists(Path.of("pk"))))))
                        .hasMessageContaining("ConditionalCheckFailed");
                engine.store.write(Migration.put("dropped", 1, 1));
                assertThat(Migration.state(engine.store)).isEqualTo(Migration.BEFORE);
            }
            migration.commit().commit();
            assertThat(Migration.state(engine.store)).isEqualTo(Migration.AFTER);
            engine.store.write(Migration.put(Migration.CHANGED, 2, 7));
            migration.end();
            migration.commit();
            assertThat(Migration.state(engine.store, Migration.CHANGED)).endsWith(" 5 7 13 16 24");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStreamThatEndsBeforeTheFoldingHasTheWholeCommit(boolean dropsTable) {
        try (Engine engine = new Engine()) {
            engine.begin().prepare().commit();
            if (dropsTable) {
                engine.store.deleteTable(Migration.CHANGED);
            } else {
                engine.store.updateTable(new TableUpdate.SwitchStream(Migration.CHANGED, null));
            }
            Migration.checkStream(engine.store, true);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void theRowsOfAForkGoWithItsTable(boolean isCommitted, boolean drops) {
        try (Engine engine = new Engine()) {
            Migration migration = engine.begin();
            engine.store.write(Migration.put(migration.replace("emptied"), 7, 7));
            if (isCommitted) {
                migration.commit(Migration.put("small", 1, 1));
            }
            if (drops) {
                engine.store.deleteTable("emptied");
                engine.store.createTable(TableDefinition.of("emptied", Samples.PK));
            } else {
                engine.store.updateTable(new TableUpdate.Truncate("emptied"));
            }
            engine.store.write(Migration.put("emptied", 1, 1));
            if (!isCommitted) {
                assertThatThrownBy(migration::commit).hasMessageContaining("another client has changed the table");
            }
            migration.end();
            assertThat(engine.settled()).isEqualTo(Migration.BEFORE);
        }
    }
}
