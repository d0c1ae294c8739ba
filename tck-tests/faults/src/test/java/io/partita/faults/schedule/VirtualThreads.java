package io.partita.faults.schedule;

import io.partita.engine.api.Pending;
import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.environment.NodeScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** The threads of one run of a node, as activities. An unexpected failure of a duty fails the simulation. */
public final class VirtualThreads implements NodeScheduler {
    /** As long as a real node waits for its duties. */
    private static final Duration LONGEST_STOP = Duration.ofSeconds(20);

    private final Scheduler scheduler;
    private final Group activities;
    private final List<VirtualExecutor> duties = new ArrayList<>();
    private boolean stopped;

    public VirtualThreads(Scheduler scheduler, Group activities) {
        this.scheduler = scheduler;
        this.activities = activities;
    }

    @Override
    public void repeat(String name, Duration pause, Runnable duty) {
        VirtualExecutor executor = newExecutor(name);
        duties.add(executor);
        BackgroundLoop.Round round = () -> {
            duty.run();
            return pause;
        };
        BackgroundLoop loop = new BackgroundLoop(executor, round, failure -> {
            report(name, failure);
            return pause;
        });
        loop.wakeAfter(Duration.ZERO);
    }

    @Override
    public void report(String name, RuntimeException failure) {
        if (!(failure instanceof StoreException expected)
                || expected.code() == ErrorCode.INTERNAL
                || expected.code() == ErrorCode.CORRUPTION) {
            throw new AssertionError(name + " failed: " + failure, failure);
        }
        scheduler.note(activities.name() + ", " + name + ": " + failure.getMessage());
    }

    @Override
    public VirtualExecutor newExecutor(String name) {
        return new VirtualExecutor(scheduler, activities, name);
    }

    @Override
    public Lock newLock() {
        return new VirtualLock(scheduler);
    }

    @Override
    public void pause(Duration time) {
        if (stopped) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "This node is stopping");
        }
        scheduler.pause(time);
    }

    @Override
    public <T extends @Nullable Object> T await(Pending<T> answer) {
        return scheduler.await(answer);
    }

    @Override
    public void awaitAtMost(CompletableFuture<?> end, Duration time) {
        scheduler.awaitAtMost(end, time);
    }

    @Override
    public void stop() {
        stopped = true;
        duties.forEach(VirtualExecutor::shutdown);
        long end = scheduler.nanoTime() + LONGEST_STOP.toNanos();
        while (scheduler.nanoTime() < end && !duties.stream().allMatch(VirtualExecutor::isTerminated)) {
            scheduler.pause(Duration.ofMillis(50));
        }
    }
}
