package io.partita.shell.trigger;

import io.partita.engine.api.file.OwnerAccess;
import io.partita.engine.api.stream.ChangeHandler;
import io.partita.engine.api.stream.StreamRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Delivers batches until each change is handled or has failed for good. Safe for any number of threads. */
final class Delivery {
    private final TriggerTarget target;
    private final TriggerOptions.Failures policy;
    private final Attempts attempts;
    private final Semaphore places;
    private final LongAdder handled = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder losses = new LongAdder();

    Delivery(TriggerTarget target, TriggerOptions options, Attempts attempts) {
        this.target = target;
        this.policy = options.failures();
        this.attempts = attempts;
        this.places = new Semaphore(options.parallel(), true);
    }

    /** A batch of one shard. */
    record Batch(String shard, Events events, List<StreamRecord> changes) {
        Batch part(int from, int to) {
            return new Batch(shard, events, changes.subList(from, to));
        }
    }

    /** @throws IOException if what has failed for good cannot be written to its file */
    void deliver(Batch whole) throws InterruptedException, IOException {
        Batch batch = young(whole, "");
        for (int failures = 1; !batch.changes().isEmpty(); failures++) {
            Exception failure = attempt(batch);
            int size = batch.changes().size();
            int done = failure == null ? size : doneBefore(failure, batch);
            handled.add(done);
            batch = batch.part(done, size);
            if (failure == null) {
                return;
            }
            String cause = failure instanceof RuntimeException || failure.getMessage() == null
                    ? failure.toString()
                    : failure.getMessage();
            int left = size - done;
            attempts.notes()
                    .accept("a batch of " + left + " from "
                            + batch.changes().get(0).sequenceNumber() + " has failed: " + cause);
            failures = done > 0 ? 1 : failures;
            if (policy.halves() && left > 1) {
                deliver(batch.part(0, left / 2));
                deliver(batch.part(left / 2, left));
                return;
            } else if (policy.retries() >= 0 && failures > policy.retries()) {
                giveUp(batch, "RetryAttemptsExhausted", cause);
                return;
            }
            attempts.backOff(failures);
            batch = young(batch, cause);
        }
    }

    private @Nullable Exception attempt(Batch batch) throws InterruptedException {
        places.acquire();
        try {
            target.deliver(batch.changes(), batch.events());
            return null;
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception failure) {
            return failure;
        } finally {
            places.release();
        }
    }

    /** A number that is not in the batch fails all of it. */
    private static int doneBefore(Exception failure, Batch batch) {
        return failure instanceof ChangeHandler.FailedAt partly
                ? Math.max(
                        0,
                        batch.changes().stream()
                                .map(StreamRecord::sequenceNumber)
                                .toList()
                                .indexOf(partly.sequenceNumber()))
                : 0;
    }

    /** Gives up the changes that are too old, and returns the others. */
    private Batch young(Batch batch, String cause) throws IOException {
        Instant oldest = attempts.clock().instant().minus(policy.maxAge());
        int old = (int) batch.changes().stream()
                .takeWhile(change -> change.time().isBefore(oldest))
                .count();
        if (old > 0) {
            giveUp(batch.part(0, old), "RecordAgeExceeded", cause);
        }
        return batch.part(old, batch.changes().size());
    }

    private void giveUp(Batch batch, String condition, String cause) throws IOException {
        append(batch, condition, cause);
        failed.add(batch.changes().size());
        attempts.notes()
                .accept(condition + ": " + batch.changes().size() + " changes were written to " + policy.file());
    }

    /**
     * Reports that an unknown number of changes have expired unread.
     *
     * @param shard empty for a whole stream
     */
    void reportLoss(String shard, Events events, String cause) throws IOException {
        append(new Batch(shard, events, List.of()), "TrimmedDataAccess", cause);
        losses.increment();
        attempts.notes().accept("TrimmedDataAccess: changes may have expired unread; see " + policy.file());
    }

    /** Appends a line to the file of failures. It is on the disk before the checkpoint passes the batch. */
    private synchronized void append(Batch batch, String condition, String cause) throws IOException {
        byte[] line = batch.events()
                .of(
                        json -> {
                            json.writeStringField("condition", condition);
                            json.writeStringField("error", cause);
                            json.writeStringField("shardId", batch.shard());
                            json.writeStringField(
                                    "timestamp", attempts.clock().instant().toString());
                        },
                        batch.changes());
        try (FileChannel file = OwnerAccess.open(policy.file(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            OwnerAccess.closeFile(policy.file());
            for (ByteBuffer rest = ByteBuffer.wrap(line); rest.hasRemaining(); ) {
                file.write(rest);
            }
            file.force(true);
        }
    }

    Trigger.Summary summary() {
        return new Trigger.Summary(handled.sum(), failed.sum(), losses.sum());
    }
}
