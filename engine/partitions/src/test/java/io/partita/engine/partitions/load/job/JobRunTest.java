package io.partita.engine.partitions.load.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Job;
import io.partita.engine.partitions.backup.BackedUpStore;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.engine.partitions.embedded.EmbeddedStore;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** The steps of one job. */
final class JobRunTest {
    @Test
    void aHeartbeatBeforeTheFirstRecordDoesNotEndAJob() {
        try (ItemStore store = EmbeddedStore.open(
                OrderedStores.inMemory(),
                EmbeddedOptions.DEFAULT,
                () -> Instant.EPOCH,
                Executors.newSingleThreadScheduledExecutor(),
                Runnable::run)) {
            EngineParts engine = ((BackedUpStore) store).engine();
            JobRecords records = new JobRecords(new OwnTable(engine, OwnTable.PREFIX + "jobs"));
            JobRun run = new JobRun(
                    new JobContext(engine),
                    records,
                    attempt -> attempt.count(Job.ITEMS, 1),
                    new Job(Job.Kind.VERIFY, "table", Instant.EPOCH, Map.of(), null));

            run.beat();
            assertThat(run.take(0)).isTrue();
            run.attempt();

            assertThat(records.running()).isEmpty();
            assertThat(run.job().unlessFailed().count(Job.ITEMS)).isOne();
        }
    }
}
