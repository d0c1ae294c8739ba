package io.partita.shell.trigger;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.Streams;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Gives each change of a table to a target at least once, and the changes of one item in their order. It goes on where its last run
 * stopped, and with the next stream of the table when one is over. For one thread, which stops it by an interruption.
 */
public final class Trigger {
    private static final Duration STANDBY = Duration.ofSeconds(1);

    private final Streams streams;
    private final TriggerOptions options;
    private final Attempts attempts;
    private final OwnedItem item;
    private final TriggerLease lease;
    private final Delivery delivery;

    /** How many changes the target has handled, how many have failed for good, and how often changes have expired unread. */
    public record Summary(long handled, long failed, long losses) {}

    public Trigger(
            ItemStore store, TriggerTarget target, TriggerOptions options, Attempts attempts, LongSupplier nanoTime) {
        this.streams = store.streams();
        this.options = options;
        this.attempts = attempts;
        this.item = new OwnedItem(
                store,
                options.table() + "/" + options.name(),
                AttributeValue.of(UUID.randomUUID().toString()));
        this.lease = new TriggerLease(item, nanoTime);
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
            TriggerProgress progress = awaitLease();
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

    private TriggerProgress awaitLease() throws InterruptedException {
        Item taken = attempts.untilAnswered(lease::take);
        if (taken == null) {
            attempts.notes()
                    .accept("another process runs the trigger " + options.name()
                            + ", or has died; this one waits, and takes over after " + TriggerLease.LENGTH.toSeconds()
                            + " seconds without a heartbeat");
        }
        while (taken == null) {
            attempts.pause().pause(STANDBY);
            taken = attempts.untilAnswered(lease::take);
        }
        return TriggerProgress.of(taken);
    }

    private void release() {
        try {
            lease.release();
        } catch (StoreException lost) {
            // The lease expires by itself.
        }
    }

    private void follow(TriggerProgress stored) throws InterruptedException, IOException {
        List<StreamId> all = list();
        String label = stored.label();
        StreamId next = label == null
                ? all.stream().reduce((older, newer) -> newer).orElse(null)
                : all.stream()
                        .filter(stream -> stream.label().compareTo(label) >= 0)
                        .findFirst()
                        .orElse(null);
        for (TriggerProgress last = stored; next != null; ) {
            StreamId id = next;
            last = read(attempts.untilAnswered(() -> streams.describe(id)), last);
            if (!last.isOver()) {
                return;
            }
            next = list().stream()
                    .filter(other -> other.label().compareTo(id.label()) > 0)
                    .findFirst()
                    .orElse(null);
        }
        attempts.notes().accept("the stream is off, and all its changes are delivered");
    }

    /** Reads one stream, and returns how far it has come. */
    private TriggerProgress read(StreamDescription stream, TriggerProgress last)
            throws InterruptedException, IOException {
        StreamId id = stream.id();
        Events events = new Events(stream, options.region());
        if (last.label() != null && !last.label().equals(id.label()) && !last.isOver()) {
            delivery.reportLoss(
                    "", events, "the stream " + last.label() + " has expired before it was read to its end");
        }
        TriggerProgress progress = begin(stream, last);
        attempts.notes().accept("reading the stream " + id.label() + " of " + id.table());
        ShardPump.Context context =
                new ShardPump.Context(streams, id, options, events, delivery, checkpoints(progress), attempts);
        if (new StreamRun(context, lease, progress.since()).run(stream, last.label() == null && options.beginsNow())) {
            attempts.untilDone(() -> progress.finished().saveIn(item));
            return progress.finished();
        } else if (!streams.isExact()) {
            attempts.notes()
                    .accept("warning: this endpoint does not show where an open shard ends, so changes after "
                            + ShardCursor.MOST_EMPTY_PAGES
                            + " empty pages may be left for a later run; without --once the trigger reads on");
        }
        return progress;
    }

    private TriggerProgress begin(StreamDescription stream, TriggerProgress last) throws InterruptedException {
        StreamId id = stream.id();
        if (last.label() == null) {
            Set<String> passed = new HashSet<>(Lineage.of(stream).expiredParents());
            stream.shards().stream()
                    .filter(shard -> options.beginsNow() && !shard.isOpen())
                    .forEach(shard -> passed.add(shard.id()));
            return save(
                    TriggerProgress.beginning(
                            id, options.beginsNow() ? attempts.clock().instant() : Instant.EPOCH, Map.of()),
                    passed);
        } else if (!last.label().equals(id.label())) {
            return save(TriggerProgress.beginning(id, Instant.EPOCH, Map.of()), Set.of());
        } else if (last.generation() == null) {
            return save(
                    TriggerProgress.beginning(id, last.since(), last.inherited()),
                    Lineage.forgottenParents(stream, last.inherited().keySet()));
        }
        return last;
    }

    /** The item of the trigger is written last, so that a generation is complete or void. */
    private TriggerProgress save(TriggerProgress progress, Set<String> passed) throws InterruptedException {
        for (String shard : passed) {
            attempts.untilDone(lease::renewIfDue);
            attempts.untilDone(() -> checkpoints(progress).skip(shard));
        }
        attempts.untilDone(() -> progress.saveIn(item));
        return progress;
    }

    private Checkpoints checkpoints(TriggerProgress progress) {
        return new Checkpoints(item, progress, attempts.clock());
    }
}
