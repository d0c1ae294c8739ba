package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.core.exception.SdkException;

/** Repeats a step in a thread of its own, with a pause after each, and counts how the steps have ended. */
final class RepeatedWork implements AutoCloseable {
    private final String name;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final AtomicLong done = new AtomicLong();
    private final Map<String, Long> failures = new ConcurrentSkipListMap<>();
    private final FutureTask<Void> end;

    interface Step {
        /** Fails with one of these two if a fault has hit it. */
        void run(long number) throws SQLException, SdkException;
    }

    RepeatedWork(String name, Duration pause, Step step) {
        this.name = name;
        this.end = new FutureTask<>(() -> {
            for (long number = 0; !stop.await(pause.toMillis(), TimeUnit.MILLISECONDS); number++) {
                try {
                    step.run(number);
                    done.incrementAndGet();
                } catch (SQLException failure) {
                    failures.merge(failure.getSQLState(), 1L, Long::sum);
                } catch (SdkException failure) {
                    failures.merge(failure.getClass().getSimpleName(), 1L, Long::sum);
                }
            }
            return null;
        });
        Thread.ofPlatform().name(name).start(end);
    }

    long done() {
        return done.get();
    }

    long failed() {
        return failures.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Stops it, and fails if no step was done, or one has met a defect. */
    void finish() throws InterruptedException, ExecutionException {
        close();
        end.get();
        System.out.println("  " + name + ": " + done + " done, failures " + failures);
        assertThat(done).as(name).hasPositiveValue();
        assertThat(failures).as(name).doesNotContainKey("XX000");
    }

    @Override
    public void close() {
        stop.countDown();
    }
}
