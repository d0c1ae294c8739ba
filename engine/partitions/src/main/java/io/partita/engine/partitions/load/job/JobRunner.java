package io.partita.engine.partitions.load.job;

import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.backup.Archive;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.backup.JobWork;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lease.Leases;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs that this process has accepted, and the steps of those that each replica does for itself. The leading process also takes over
 * accepted jobs whose owners are silent. Safe for any number of threads.
 */
public final class JobRunner {
    static final Duration BEAT = Duration.ofSeconds(2);

    private static final Duration SILENCE = Duration.ofSeconds(30);
    private static final Duration KEPT = Duration.ofDays(90);
    private static final int MOST_RUNNING = 50;

    /** A job holds up to about 50 MB, so further ones wait. */
    private static final int MOST_AT_ONCE = 4;

    private static final int MOST_STEPS_AT_ONCE = 8;
    private static final ThreadPoolExecutor STEPS = stepThreads();

    private final JobContext context;
    private final JobRecords records;
    private final Map<Job.Kind, JobWork> works = new ConcurrentHashMap<>();
    private final Map<String, JobRun> own = new ConcurrentSkipListMap<>();
    private final Semaphore slots = new Semaphore(MOST_AT_ONCE);
    private final BackgroundLoop tending;

    private final Leases<String> leases;

    public JobRunner(JobContext context, OwnTable records) {
        this.context = context;
        this.records = new JobRecords(records);
        this.leases = new Leases<>(() -> context.host().nanoTime());
        this.tending = context.threads().loop("jobs", BEAT, this::tend);
    }

    /**
     * Runs jobs that derive a replica's own files from its items, such as filling a vector index. Nobody can take them over, so they have no record:
     * they compare the files with the items after a restart. All replicas of the process take turns, step by step, and no step is interrupted.
     */
    public static ThreadPoolExecutor stepsOfReplicas() {
        return STEPS;
    }

    private static ThreadPoolExecutor stepThreads() {
        int count = Math.min(MOST_STEPS_AT_ONCE, Runtime.getRuntime().availableProcessors());
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                count, count, BEAT.toSeconds(), TimeUnit.SECONDS, new LinkedBlockingQueue<>(), step -> {
                    Thread thread = new Thread(step, "partita-job-steps");
                    thread.setDaemon(true);
                    return thread;
                });
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    public void serve(Job.Kind kind, JobWork work) {
        works.put(kind, work);
    }

    /** Looks for jobs to take over. */
    public void wake() {
        tending.wakeAfter(Duration.ZERO);
    }

    /** See {@link Archive#start}. */
    public Job start(Job job, long bytes) {
        return start(job, () -> bytes <= JobContext.SMALL_BYTES);
    }

    /** Starts a job. After its preparation, {@code isQuick} says whether it can be done before its caller gets an answer. */
    public Job start(Job job, BooleanSupplier isQuick) {
        makeRoom(job);
        JobRun run = new JobRun(context, records, Objects.requireNonNull(works.get(job.kind())), job);
        String id = JobRecords.id(job.kind(), job.id());
        if (!run.equals(own.merge(id, run, (earlier, next) -> earlier.isOver() ? next : earlier))) {
            throw runs(run);
        }
        boolean isTaken = false;
        try {
            isTaken = run.take(0);
            if (!isTaken) {
                throw runs(run);
            }
            prepare(run);
            if (isQuick.getAsBoolean()) {
                context.attempt(run.name(), run::attempt);
            }
            return run.job();
        } finally {
            if (isTaken && !run.isOver()) {
                goOn(id, run);
            } else {
                own.remove(id, run);
            }
        }
    }

    private void prepare(JobRun run) {
        tending.wakeAfter(BEAT);
        try {
            run.prepare();
        } catch (StoreException failure) {
            throw run.isOver()
                    ? failure
                    : new StoreException(
                            ErrorCode.UNKNOWN_OUTCOME,
                            "The request is accepted and may yet be done: " + failure.getMessage(),
                            failure);
        }
    }

    private static StoreException runs(JobRun run) {
        return new StoreException(
                ErrorCode.RESOURCE_IN_USE, "The request is refused, because " + run.name() + " is still running");
    }

    private void makeRoom(Job job) {
        List<Job> others = records.all(job.kind());
        if (others.stream().filter(other -> other.end() == null).count() >= MOST_RUNNING) {
            throw new StoreException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "Subscriber limit exceeded: only " + MOST_RUNNING + " such requests can be in progress at once");
        }
        others.stream()
                .filter(other ->
                        other.end() != null && other.end().time().plus(KEPT).isBefore(job.started()))
                .forEach(old -> records.delete(old, 0));
    }

    private void goOn(String id, JobRun run) {
        context.inBackground("job", () -> {
            try {
                while (!run.isOver()) {
                    context.pause(run.pause());
                    attemptInTurn(run);
                }
            } finally {
                own.remove(id, run);
            }
        });
    }

    private void attemptInTurn(JobRun run) {
        while (!slots.tryAcquire()) {
            context.pause(Duration.ofMillis(100));
        }
        try {
            context.attempt(run.name(), run::attempt);
        } finally {
            slots.release();
        }
    }

    /** Fails with UNAVAILABLE unless this process still owns the job. It then does so for 30 seconds more. */
    public void checkOwned(Job job) {
        JobRun run = own.get(JobRecords.id(job.kind(), job.id()));
        if (run == null || !run.beat()) {
            throw JobRun.takenOver();
        }
    }

    public @Nullable Job find(Job.Kind kind, String id) {
        JobRun run = own.get(JobRecords.id(kind, id));
        return run == null || run.isOver() ? records.find(kind, id) : run.job();
    }

    public List<Job> all(Job.Kind kind) {
        return records.all(kind);
    }

    /** Whether the request of a running job has a part. */
    public boolean isRunningWith(String name, String value) {
        return records.running().stream()
                .anyMatch(owned -> value.equals(owned.job().request().get(name)));
    }

    private @Nullable Duration tend() {
        own.values().forEach(JobRun::beat);
        if (context.host().leads()) {
            Set<String> running = new HashSet<>();
            for (JobRecords.Owned owned : records.running()) {
                String id = JobRecords.id(owned.job().kind(), owned.job().id());
                running.add(id);
                if (context.host().isAlone() || leases.hasExpired(id, owned, SILENCE)) {
                    takeOver(id, owned);
                }
            }
            leases.retain(running);
        }
        return own.isEmpty() && context.host().isAlone() ? null : BEAT;
    }

    private void takeOver(String id, JobRecords.Owned owned) {
        JobWork work = works.get(owned.job().kind());
        JobRun run = work == null ? null : new JobRun(context, records, work, owned.job());
        if (run != null && !own.containsKey(id) && run.take(owned.owner())) {
            own.put(id, run);
            goOn(id, run);
        }
    }
}
