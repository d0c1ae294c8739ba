package io.partita.engine.partitions.load.job;

import io.partita.engine.api.background.WriteBehind;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.JobWork;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.pace.GrowingPause;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A job in the process that owns it. One thread runs it, and another shows that it lives. */
final class JobRun implements JobWork.Run {
    private static final int MOST_ATTEMPTS = 12;
    private static final GrowingPause PAUSE = GrowingPause.ofMillis(500, 60_000);
    private static final int LONGEST_MESSAGE = 2_000;

    private final JobContext context;
    private final JobRecords records;
    private final JobWork work;
    private final Job job;
    private final long owner;
    private final @Nullable StagedTable target;
    private final Map<String, AtomicLong> counts = new ConcurrentHashMap<>();
    private final AtomicLong beats = new AtomicLong();
    private @Nullable WriteBehind<Item> loader;
    private int attempts;
    private volatile Job.@Nullable End end;
    private volatile boolean isOver;

    /** Whether its record is stored. An earlier heartbeat would find no record, and conclude that the job was taken over. */
    private volatile boolean isTaken;

    JobRun(JobContext context, JobRecords records, JobWork work, Job job) {
        this.context = context;
        this.records = records;
        this.work = work;
        this.job = job;
        this.owner = context.host().random() | 1;
        this.target = job.target() == null ? null : new StagedTable(context, job.target(), job.started());
        job.counts().forEach(this::add);
    }

    /** Takes the job from another owner, or from none for 0. */
    boolean take(long from) {
        if (from == 0 && target != null) {
            // A repeated request must not replace the job that has made the table, which a caller may be following.
            target.checkFree();
        }
        isTaken = records.put(job, from, owner, 0);
        return isTaken;
    }

    /** Does what the caller has to find. If the request is at fault, the job is forgotten. */
    void prepare() {
        try {
            if (target != null) {
                target.reserve();
            }
            work.prepare(job);
        } catch (StoreException failure) {
            if (!mayPass(failure)) {
                isOver = true;
                records.delete(job, owner);
            }
            throw failure;
        }
    }

    @Override
    public Job job() {
        Map<String, Long> now = new HashMap<>();
        counts.forEach((name, count) -> now.put(name, count.get()));
        return job.with(now, isOver ? end : null);
    }

    @Override
    public void count(String name, long more) {
        context.checkOpen();
        if (isOver) {
            throw takenOver();
        }
        add(name, more);
    }

    static StoreException takenOver() {
        return new StoreException(ErrorCode.UNAVAILABLE, "Another node has taken over the job");
    }

    private void add(String name, long more) {
        counts.computeIfAbsent(name, any -> new AtomicLong()).addAndGet(more);
    }

    @Override
    public void put(Item item) {
        // The writing thread has more to do, so this one decodes the item for its validation.
        Map<String, AttributeValue> unused = item.attributes();
        Objects.requireNonNull(loader).add(item, item.sizeBytes());
    }

    /** Whether the job has ended, or belongs to another process now. */
    boolean isOver() {
        return isOver || context.threads().isClosed();
    }

    /** Stores the counts, which shows that the owner lives, and returns whether this is still the owner. */
    boolean beat() {
        if (isTaken && !isOver && !records.put(job(), owner, owner, beats.incrementAndGet())) {
            isOver = true;
        }
        return !isOver;
    }

    /** How long to wait before the next attempt. All pauses together last about five minutes. */
    Duration pause() {
        return PAUSE.after(attempts);
    }

    /** Makes one attempt at the work, or at recording its end. */
    void attempt() {
        attempts++;
        if (end == null) {
            end = outcome();
        }
        Job.End ended = end;
        if (ended != null && !isOver()) {
            if (ended.failure() != null && beat()) {
                abandon();
            }
            if (!records.put(job.with(job().counts(), ended), owner, owner, 0)) {
                end = null;
            }
            isOver = true;
        }
    }

    /** Null if another attempt may succeed. */
    private Job.@Nullable End outcome() {
        try {
            if (target == null || target.reserve()) {
                counts.clear();
                loader = target == null ? null : target.loader();
                work.run(this);
            }
            if (loader != null) {
                loader.flush();
            }
            if (target != null && beat()) {
                target.publish();
            }
            return new Job.End(context.host().now(), null, "");
        } catch (StoreException failure) {
            if (mayPass(failure) && attempts < MOST_ATTEMPTS) {
                context.threads().report(name(), failure);
                return null;
            }
            return failed(failure.code(), String.valueOf(failure.getMessage()));
        } catch (OutOfMemoryError exhausted) {
            // Every later owner would fail in the same way.
            return failed(ErrorCode.LIMIT_EXCEEDED, "The job needs more memory than the process has; raise -Xmx");
        } catch (RuntimeException defect) {
            context.threads().report(name(), defect);
            return failed(ErrorCode.INTERNAL, "The job failed unexpectedly; please report this: " + defect);
        } finally {
            if (loader != null) {
                loader.close();
            }
            loader = null;
        }
    }

    private Job.End failed(ErrorCode code, String message) {
        return new Job.End(
                context.host().now(), code, message.substring(0, Math.min(message.length(), LONGEST_MESSAGE)));
    }

    private void abandon() {
        if (target != null) {
            target.drop();
        }
        work.abandon(job);
    }

    String name() {
        return "the job " + JobRecords.id(job.kind(), job.id());
    }

    /** Whether work that can be done twice may succeed at another attempt. */
    static boolean mayPass(StoreException failure) {
        return failure.code().retry() == ErrorCode.Retry.LATER
                || failure.code() == ErrorCode.UNKNOWN_OUTCOME
                || failure.code() == ErrorCode.SNAPSHOT_GONE;
    }
}
