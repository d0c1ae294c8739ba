package io.partita.shell.trigger;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.Streams;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives each change of a table to a target at least once, and the changes of one item in their order. It goes on where its last run
 * stopped, and with the next stream of the table when one is over. For one thread, which stops it by an interruption.
 */
public final class Trigger {
    private static final Duration STANDBY = Duration.ofSeconds(1);

    private final Streams streams;
    private final TriggerOptions options;
    private final Attempts attempts;
    private final Checkpoints checkpoints;
    private final Delivery delivery;

    /** How many changes the target has handled, and how many have failed for good. */
    public record Summary(long handled, long failed) {}

    public Trigger(ItemStore store, TriggerTarget target, TriggerOptions options, Attempts attempts) {
        this.streams = store.streams();
        this.options = options;
        this.attempts = attempts;
        this.checkpoints = new Checkpoints(store, options.table(), options.name(), attempts.clock());
        this.delivery = new Delivery(target, options, attempts);
    }

    public Summary summary() {
        return delivery.summary();
    }

    /**
     * Runs until the last stream of the table is over, or with {@code once} until it has caught up.
     *
     * @throws StoreException RESOURCE_NOT_FOUND if the table has no stream; whatever the store refuses for good
     * @throws IOException if the file of failures cannot be written
     */
    public void run() throws InterruptedException, IOException {
        if (list().isEmpty()) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "there is no table \"" + options.table()
                            + "\" with a stream; start one with ALTER TABLE ... SET (stream = 'new_and_old')");
        }
        while (true) {
            Checkpoints.Progress progress = awaitLease();
            try {
                follow(progress);
                return;
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
                    throw failure;
                }
                attempts.notes().accept("another process has taken the trigger over");
            } finally {
                release();
            }
        }
    }

    private List<StreamId> list() throws InterruptedException {
        return attempts.untilAnswered(() -> streams.list(options.table()));
    }

    private Checkpoints.Progress awaitLease() throws InterruptedException {
        Checkpoints.Progress progress = attempts.untilAnswered(checkpoints::take);
        if (progress == null) {
            attempts.notes()
                    .accept("another process runs the trigger " + options.name() + ", or did so in the last "
                            + Checkpoints.LEASE.toSeconds() + " seconds; this one waits");
        }
        while (progress == null) {
            attempts.pause().pause(STANDBY);
            progress = attempts.untilAnswered(checkpoints::take);
        }
        return progress;
    }

    private void release() {
        try {
            checkpoints.release();
        } catch (StoreException lost) {
            // The lease expires by itself.
        }
    }

    private void follow(Checkpoints.Progress stored) throws InterruptedException, IOException {
        List<StreamId> all = list();
        String label = stored.label();
        StreamId next = label == null
                ? all.stream().reduce((older, newer) -> newer).orElse(null)
                : all.stream()
                        .filter(stream -> stream.label().compareTo(label) >= 0)
                        .findFirst()
                        .orElse(null);
        for (boolean isFirstRun = label == null; next != null; isFirstRun = false) {
            StreamId id = next;
            StreamDescription stream = attempts.untilAnswered(() -> streams.describe(id));
            boolean beginsNow = isFirstRun && options.beginsNow();
            Checkpoints.Progress progress = id.label().equals(label) ? stored : begin(stream, beginsNow);
            attempts.notes().accept("reading the stream " + id.label() + " of " + id.table());
            ShardPump.Context context = new ShardPump.Context(
                    streams, id, options, new Events(stream, options.region()), delivery, checkpoints, attempts);
            if (!new StreamRun(context, progress).run(stream, beginsNow)) {
                return;
            }
            next = list().stream()
                    .filter(other -> other.label().compareTo(id.label()) > 0)
                    .findFirst()
                    .orElse(null);
        }
        attempts.notes().accept("the stream is off, and all its changes are delivered");
    }

    private Checkpoints.Progress begin(StreamDescription stream, boolean beginsNow) throws InterruptedException {
        Map<String, String> passed = new HashMap<>();
        stream.shards().stream()
                .filter(shard -> beginsNow && !shard.isOpen())
                .forEach(shard -> passed.put(shard.id(), Checkpoints.END));
        Checkpoints.Progress progress = new Checkpoints.Progress(
                stream.id().label(), beginsNow ? attempts.clock().instant() : Instant.EPOCH, passed);
        attempts.untilDone(() -> checkpoints.save(progress));
        return progress;
    }
}
