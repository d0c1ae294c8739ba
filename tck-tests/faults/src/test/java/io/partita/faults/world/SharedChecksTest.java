package io.partita.faults.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.replicaset.SharedChecks;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.replicaset.ReadCheck;
import io.partita.faults.schedule.Group;
import io.partita.faults.schedule.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Four readers arrive a millisecond apart in virtual time, and a round takes ten. The position of a read is the number of its reader. */
final class SharedChecksTest {
    private final List<List<Long>> rounds = new ArrayList<>();

    /** By reader, in the order in which they have ended. */
    private final Map<Long, String> outcomes = new LinkedHashMap<>();

    private long overtaken;
    private long refused;
    private long stalled;

    @Test
    void readersThatComeDuringARoundShareTheNext() {
        run(reader -> check(reader, 1, 10));

        assertThat(rounds).containsExactly(List.of(1L), List.of(2L, 3L, 4L));
        assertThat(outcomes.values()).hasSize(4).containsOnly("passed");
    }

    @Test
    void anOvertakenReadFailsAlone() {
        overtaken = 3;
        run(reader -> check(reader, 1, 10));

        assertThat(outcomes).isEqualTo(Map.of(1L, "passed", 2L, "passed", 3L, "overtaken", 4L, "passed"));
    }

    @Test
    void aRefusalReachesOnlyItsReader() {
        refused = 4;
        run(reader -> check(reader, 1, 10));

        assertThat(outcomes).isEqualTo(Map.of(1L, "passed", 2L, "passed", 3L, "passed", 4L, "UNAVAILABLE"));
    }

    @Test
    void laterReadersPassAStalledRound() {
        stalled = 1;
        run(reader -> check(reader, 1, 10));

        assertThat(outcomes.keySet()).hasSize(4).endsWith(1L);
    }

    @Test
    void readersOfOtherReplicaSetsShareNothing() {
        run(reader -> check(reader, (int) reader % 2, 10));

        assertThat(rounds).containsExactly(List.of(1L), List.of(2L), List.of(3L), List.of(4L));
    }

    @Test
    void aRoundIsBounded() {
        run(reader -> check(reader, 1, 2_000));

        assertThat(rounds).containsExactly(List.of(1L), List.of(2L, 3L), List.of(4L));
    }

    private static Map<Integer, ReadCheck> check(long reader, int set, int keyBytes) {
        KeyRanges key = KeyRanges.of(List.of(KeyRange.ofKey(new byte[keyBytes])));
        return Map.of(set, new ReadCheck(List.of(new ReadCheck.Read(reader, key)), List.of()));
    }

    private void run(LongFunction<Map<Integer, ReadCheck>> checksOfReader) {
        Scheduler.run(1, scheduler -> {
            SharedChecks shared = new SharedChecks(checks -> answer(checks, scheduler), scheduler);
            Group readers = new Group("readers");
            LongStream.rangeClosed(1, 4).forEach(reader -> {
                scheduler.start(readers, "reader", () -> {
                    try {
                        outcomes.put(reader, shared.pass(checksOfReader.apply(reader)) ? "passed" : "overtaken");
                    } catch (StoreException refusal) {
                        outcomes.put(reader, refusal.code().name());
                    }
                });
                scheduler.pause(Duration.ofMillis(1));
            });
            scheduler.pause(Duration.ofMinutes(1));
        });
    }

    private boolean answer(Map<Integer, ReadCheck> checks, Scheduler scheduler) {
        List<Long> readers = checks.values().stream()
                .flatMap(check -> check.reads().stream())
                .map(ReadCheck.Read::since)
                .toList();
        assertThat(checks.values()).allMatch(check -> check.isShared() == (readers.size() > 1));
        rounds.add(readers);
        scheduler.pause(Duration.ofMillis(readers.contains(stalled) ? 10_000 : 10));
        if (readers.contains(refused)) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "No leader answers");
        }
        return !readers.contains(overtaken);
    }
}
