package io.partita.shell.trigger;

import io.partita.engine.api.stream.ShardOrder;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs a pump for each shard of one stream whose parent has ended, and keeps the lease meanwhile. For one thread. */
final class StreamRun {
    private static final Duration RENEWAL = Checkpoints.LEASE.dividedBy(3);

    /** The date of this process may be ahead of the database's, so a restart reads this much earlier. */
    private static final Duration CLOCK_MARGIN = Duration.ofSeconds(5);

    private final ShardPump.Context context;
    private final Attempts attempts;
    private final Checkpoints.Progress progress;
    private final ShardOrder order = new ShardOrder();
    /** The shards that have a checkpoint, or may get one. */
    private final Set<String> noted;

    private final IdentityHashMap<Future<Boolean>, String> running = new IdentityHashMap<>();

    StreamRun(ShardPump.Context context, Checkpoints.Progress progress) {
        this.context = context;
        this.attempts = context.attempts();
        this.progress = progress;
        this.noted = new HashSet<>(progress.shards().keySet());
        progress.shards().forEach((shard, checkpoint) -> {
            if (checkpoint.equals(Checkpoints.END)) {
                order.finish(shard);
            }
        });
    }

    /**
     * Returns true when the stream is off and all its changes are delivered, and false when a run with {@code once} has caught up.
     *
     * @param beginsNow whether open shards are read from their present end
     */
    boolean run(StreamDescription described, boolean beginsNow) throws InterruptedException, IOException {
        ExecutorService threads = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "partita-trigger");
            thread.setDaemon(true);
            return thread;
        });
        try {
            return run(described, beginsNow, new ExecutorCompletionService<>(threads));
        } finally {
            threads.shutdownNow();
            boolean unused = threads.awaitTermination(RENEWAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private boolean run(StreamDescription described, boolean beginsNow, CompletionService<Boolean> pumps)
            throws InterruptedException, IOException {
        StreamDescription stream = described;
        for (boolean isFirst = true; ; isFirst = false) {
            for (StreamDescription.Shard shard : order.next(stream)) {
                noted.add(shard.id());
                ShardPosition from = beginsNow && isFirst ? ShardPosition.End.LATEST : position(shard);
                running.put(pumps.submit(new ShardPump(context, shard, from)), shard.id());
            }
            if (running.isEmpty() && (order.isOver(stream) || context.options().once())) {
                return order.isOver(stream);
            }
            Future<Boolean> ended = pumps.poll(RENEWAL.toMillis(), TimeUnit.MILLISECONDS);
            attempts.untilDone(context.checkpoints()::renew);
            String shard = running.remove(ended);
            if (ended != null && hasEnded(ended)) {
                order.finish(shard);
            }
            stream = attempts.untilAnswered(() -> context.streams().describe(context.stream()));
            forgetExpired(stream);
        }
    }

    private ShardPosition position(StreamDescription.Shard shard) {
        String checkpoint = progress.shards().get(shard.id());
        if (checkpoint != null) {
            return new ShardPosition.Numbered(checkpoint, false);
        }
        return progress.since().equals(Instant.EPOCH)
                ? ShardPosition.End.TRIM_HORIZON
                : new ShardPosition.Timed(progress.since().minus(CLOCK_MARGIN));
    }

    private static boolean hasEnded(Future<Boolean> pump) throws InterruptedException, IOException {
        try {
            return pump.get();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof IOException unwritten) {
                throw unwritten;
            }
            throw failure.getCause() instanceof RuntimeException known
                    ? known
                    : new IllegalStateException(failure.getCause());
        }
    }

    private void forgetExpired(StreamDescription stream) throws InterruptedException {
        Set<String> expired = new HashSet<>(noted);
        stream.shards().forEach(shard -> expired.remove(shard.id()));
        expired.removeAll(running.values());
        for (String shard : expired) {
            attempts.untilDone(() -> context.checkpoints().forget(shard));
            noted.remove(shard);
        }
    }
}
