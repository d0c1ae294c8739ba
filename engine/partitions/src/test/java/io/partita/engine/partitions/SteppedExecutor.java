package io.partita.engine.partitions;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs background work only when a test asks for it, whatever its delay. */
public final class SteppedExecutor extends ScheduledThreadPoolExecutor {
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

    public SteppedExecutor() {
        super(1);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
        waiting.add(command);
        return super.schedule(() -> {}, delay, unit);
    }

    /** Runs what is waiting now. */
    public void step() {
        for (int count = waiting.size(); count > 0; count--) {
            waiting.remove().run();
        }
    }
}
