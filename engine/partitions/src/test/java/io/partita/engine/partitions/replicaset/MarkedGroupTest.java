package io.partita.engine.partitions.replicaset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.Pending;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.replication.ReplicationGroup;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Marks in a log that commits only when the test says so. */
final class MarkedGroupTest {
    private final CompletableFuture<Result> committed = new CompletableFuture<>();
    private final SlowLog log = new SlowLog();
    private final MarkedGroup group = new MarkedGroup(log, log, () -> 0);
    private long term = 1;

    private final class SlowLog implements ReplicationGroup, MarkedGroup.Member {
        @Override
        public List<Pending<Result>> propose(List<Command> commands) {
            return List.of(Pending.from(committed));
        }

        @Override
        public void readBarrier() {}

        @Override
        public Pending<@Nullable Void> beginReadBarrier() {
            return Pending.of(null);
        }

        @Override
        public long leadingTerm() {
            return term;
        }

        @Override
        public Pending<Long> afterCommitted(LongSupplier reading) {
            return Pending.of(reading.getAsLong());
        }

        @Override
        public void close() {}
    }

    private MarkedGroup.Mark place(long time, Integer... sets) {
        return group.place(new ViewStep.Mark(time, time, List.of(sets)));
    }

    @Test
    void aLaterMarkOnItsWayOvertakesUnlessItsSnapshotHasAllTheSameSets() {
        MarkedGroup.Mark mark = place(20_000, 1, 2);
        place(10_000, 1, 3);
        place(30_000, 1, 2, 3);
        assertThat(mark.isOvertaken(() -> 20_000).get()).isFalse();
        assertThat(mark.isOvertaken(() -> 20_001).get()).isTrue();

        place(40_000, 1, 3);
        assertThat(mark.isOvertaken(() -> 0).get()).isTrue();
        assertThat(group.offer(0)).isGreaterThan(40_000);
    }

    @Test
    void noBarrierPassesAMarkOrAnElection() {
        MarkedGroup.Mark mark = place(1, 1);
        assertThatThrownBy(group.beginReadBarrier()::get).hasMessageContaining("waited for");
        committed.complete(Result.Done.DONE);
        Pending<?> begun = group.beginReadBarrier();
        Runnable started = group.startReadBarrier();
        mark.confirm();

        term = 3;
        assertThatThrownBy(begun::get).hasMessageContaining("does not lead");
        assertThatThrownBy(started::run).hasMessageContaining("does not lead");
        assertThatThrownBy(mark::confirm).hasMessageContaining("does not lead");
    }
}
