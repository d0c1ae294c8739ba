package io.partita.shell.trigger;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.stream.ShardOrder;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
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
    /** Removing checkpoints scans their table, and a large stream loses a shard every few seconds. */
    private static final int ROUNDS_OF_A_SWEEP = 720;

    /** The date of this process may be ahead of the database's, so a restart reads this much earlier. */
    private static final Duration CLOCK_MARGIN = Duration.ofSeconds(5);

    private final ShardPump.Context context;
    private final Attempts attempts;
    private final TriggerLease lease;
    private final Instant since;
    private final ShardOrder order = new ShardOrder();

    /** The shards whose checkpoints this run has claimed. */
    private final Set<String> claimed = new HashSet<>();

    private final IdentityHashMap<Future<Boolean>, String> running = new IdentityHashMap<>();

    /** @param since as {@link TriggerProgress} has it */
    StreamRun(ShardPump.Context context, TriggerLease lease, Instant since) {
        this.context = context;
        this.attempts = context.attempts();
        this.lease = lease;
        this.since = since;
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
            boolean unused = threads.awaitTermination(TriggerLease.RENEWAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private boolean run(StreamDescription described, boolean beginsNow, CompletionService<Boolean> pumps)
            throws InterruptedException, IOException {
        StreamDescription stream = described;
        for (long round = 0; ; round++) {
            Lineage lineage = Lineage.of(stream);
            reportLosses(lineage);
            begin(stream, beginsNow && round == 0, pumps);
            if (round % ROUNDS_OF_A_SWEEP == 0) {
                sweep(lineage);
            }
            if (running.isEmpty() && (order.isOver(stream) || context.options().once())) {
                return order.isOver(stream);
            }
            Future<Boolean> ended = pumps.poll(TriggerLease.RENEWAL.toMillis(), TimeUnit.MILLISECONDS);
            attempts.untilDone(lease::renewIfDue);
            String shard = running.remove(ended);
            if (ended != null && hasEnded(ended)) {
                order.finish(shard);
            }
            stream = attempts.untilAnswered(() -> context.streams().describe(context.stream()));
        }
    }

    private Checkpoints.Checkpoint claim(String shard) throws InterruptedException {
        attempts.untilDone(lease::renewIfDue);
        claimed.add(shard);
        return attempts.untilAnswered(() -> context.checkpoints().claim(shard));
    }

    /** A parent that has expired unfinished may have had changes, and so may its ancestors. */
    private void reportLosses(Lineage lineage) throws InterruptedException, IOException {
        for (String parent : lineage.expiredParents()) {
            if (!claimed.contains(parent) && !claim(parent).isEnd()) {
                context.delivery()
                        .reportLoss(parent, context.events(), "this shard has expired before it was read to its end");
                attempts.untilDone(() -> context.checkpoints().save(parent, Checkpoints.END));
            }
        }
    }

    private void begin(StreamDescription stream, boolean beginsNow, CompletionService<Boolean> pumps)
            throws InterruptedException, IOException {
        for (List<StreamDescription.Shard> ready = order.next(stream); !ready.isEmpty(); ready = order.next(stream)) {
            for (StreamDescription.Shard shard : ready) {
                Checkpoints.Checkpoint checkpoint = claim(shard.id());
                if (checkpoint.isEnd()) {
                    order.finish(shard.id());
                } else {
                    ShardPump pump =
                            new ShardPump(context, shard, beginsNow ? ShardPosition.End.LATEST : position(checkpoint));
                    if (checkpoint.number() == null) {
                        pump.checkKeptSince(checkpoint.begun());
                    }
                    running.put(pumps.submit(pump), shard.id());
                }
            }
        }
    }

    private ShardPosition position(Checkpoints.Checkpoint checkpoint) {
        if (checkpoint.number() != null) {
            return new ShardPosition.Numbered(checkpoint.number(), false);
        }
        return since.equals(Instant.EPOCH)
                ? ShardPosition.End.TRIM_HORIZON
                : new ShardPosition.Timed(since.minus(CLOCK_MARGIN));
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

    private void sweep(Lineage lineage) throws InterruptedException {
        Set<String> needed = lineage.all();
        needed.addAll(running.values());
        claimed.retainAll(needed);
        try {
            attempts.untilDone(() -> context.checkpoints().retain(needed, lease::renewIfDue));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            attempts.notes()
                    .accept("the checkpoints of expired shards stay; to remove them, allow Scan and DeleteItem of "
                            + OwnedItem.TABLE);
        }
    }
}
