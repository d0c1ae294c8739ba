package io.partita.shell.trigger;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.stream.SequenceNumber;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Makes batches of one shard and delivers them, one after the other. It returns whether the shard has ended. */
final class ShardPump implements Callable<Boolean> {
    private static final Duration IDLE = Duration.ofMillis(200);

    /** A batch ends with the page that passes this. */
    private static final int MAX_BYTES = 5 << 20;

    /** What the pumps of one stream share. */
    record Context(
            Streams streams,
            StreamId stream,
            TriggerOptions options,
            Events events,
            Delivery delivery,
            Checkpoints checkpoints,
            Attempts attempts) {}

    private final Context context;
    private final Attempts attempts;
    private final StreamDescription.Shard shard;
    private ShardCursor cursor;

    ShardPump(Context context, StreamDescription.Shard shard, ShardPosition from)
            throws InterruptedException, IOException {
        this.context = context;
        this.attempts = context.attempts();
        this.shard = shard;
        this.cursor = open(from);
    }

    private ShardCursor open(ShardPosition from) throws InterruptedException, IOException {
        try {
            return attempts.untilAnswered(() -> new ShardCursor(
                    context.streams(),
                    context.stream(),
                    shard,
                    from,
                    attempts.clock().instant()));
        } catch (StoreException failure) {
            return afterLoss(failure);
        }
    }

    /** Looks for a loss in a shard that has no checkpoint. Partita's shards stay open for days, and their numbers are times. */
    void checkKeptSince(Instant begun) throws InterruptedException, IOException {
        SequenceNumber first = context.streams().isExact() ? SequenceNumber.parse(shard.firstNumber()) : null;
        if (first != null) {
            SequenceNumber then = new SequenceNumber(first.shard(), ChronoUnit.MICROS.between(Instant.EPOCH, begun));
            ShardCursor unused = open(new ShardPosition.Numbered(then.text(), false));
        }
    }

    /** Reports that changes have expired before they were read, and goes on with the oldest that is left. */
    private ShardCursor afterLoss(StoreException failure) throws InterruptedException, IOException {
        if (failure.code() != ErrorCode.TRIMMED) {
            throw failure;
        }
        context.delivery()
                .reportLoss(shard.id(), context.events(), "changes of this shard have expired before they were read");
        attempts.untilDone(() -> context.checkpoints().restart(shard.id()));
        return open(ShardPosition.End.TRIM_HORIZON);
    }

    private Delivery.Batch batch(List<StreamRecord> changes) {
        return new Delivery.Batch(shard.id(), context.events(), changes);
    }

    @Override
    public Boolean call() throws InterruptedException, IOException {
        while (!cursor.isEnded()) {
            List<StreamRecord> read = collect();
            if (!read.isEmpty()) {
                context.delivery()
                        .deliver(batch(read.stream().filter(this::isWanted).toList()));
                attempts.untilDone(() -> context.checkpoints()
                        .save(shard.id(), read.get(read.size() - 1).sequenceNumber()));
            } else if (context.options().once() && shard.isOpen() && !cursor.isEnded()) {
                return false;
            } else if (!cursor.isEnded()) {
                rest();
            }
        }
        attempts.untilDone(() -> context.checkpoints().save(shard.id(), Checkpoints.END));
        return true;
    }

    /** Reads until the batch is full, or until the shard has no more and the window is over. */
    private List<StreamRecord> collect() throws InterruptedException, IOException {
        TriggerOptions.Batches batches = context.options().batches();
        List<StreamRecord> read = new ArrayList<>();
        Instant due = Instant.MIN;
        long bytes = 0;
        while (read.size() < batches.size() && bytes < MAX_BYTES && !cursor.isEnded()) {
            List<StreamRecord> page = page(Math.min(Streams.MAX_RECORDS, batches.size() - read.size()));
            if (read.isEmpty() && !page.isEmpty() && !context.options().once()) {
                due = attempts.clock().instant().plus(batches.window());
            }
            read.addAll(page);
            bytes += page.stream().mapToLong(StreamRecord::sizeBytes).sum();
            if (page.isEmpty()) {
                if (!attempts.clock().instant().isBefore(due)) {
                    break;
                }
                rest();
            }
        }
        return read;
    }

    private List<StreamRecord> page(int limit) throws InterruptedException, IOException {
        try {
            return attempts.untilAnswered(() -> cursor.read(limit));
        } catch (StoreException failure) {
            cursor = afterLoss(failure);
            return page(limit);
        }
    }

    private void rest() throws InterruptedException {
        attempts.pause().pause(context.streams().isExact() ? IDLE : ShardCursor.AMAZON_PAUSE);
    }

    private boolean isWanted(StreamRecord change) {
        List<EventPattern> filters = context.options().batches().filters();
        Object record = filters.isEmpty() ? null : context.events().tree(change);
        return filters.isEmpty() || filters.stream().anyMatch(filter -> filter.matches(record));
    }
}
