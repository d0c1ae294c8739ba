package io.partita.engine.remote.client;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.remote.error.FailedAttempt;
import io.partita.engine.remote.error.FailedAttempt.Ending;
import io.partita.engine.remote.http.HttpAnswer;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.Abortable;

/** One request to one node. The calling thread makes it; any other thread may end it by closing its connection. */
final class Attempt {
    /** How long a stopped write still waits: an answer spares its caller an unknown outcome. */
    private static final long WRITE_GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    private static final ThreadLocal<@Nullable Attempt> CURRENT = new ThreadLocal<>();

    private final Thread caller = Thread.currentThread();
    private final CallLimit limit = CallLimit.current();
    private final NodeClient node;
    private final CallEffect effect;
    private final long begin;
    private final long patienceNanos;
    private final long silenceGraceNanos;
    private volatile @Nullable Abortable request;
    private volatile @Nullable Ending ending;
    private volatile @Nullable RuntimeException reason;
    private volatile boolean sent;
    private @Nullable HttpAnswer received;
    private long catalogVersion;

    /** Only for {@link #look}: how long it had waited when it was first found stopped. */
    private long stoppedAfter = -1;

    /** @param silenceGraceNanos how long the attempt continues even if its node misses heartbeats */
    Attempt(NodeClient node, CallEffect effect, long patienceNanos, long silenceGraceNanos) {
        this.node = node;
        this.effect = effect;
        this.begin = node.liveness().now();
        this.patienceNanos = patienceNanos;
        this.silenceGraceNanos = silenceGraceNanos;
    }

    /** The attempt that this thread is making; the SDK has no other way to pass it to the HTTP client. */
    static @Nullable Attempt current() {
        return CURRENT.get();
    }

    <T> T make(Function<NodeClient, T> call) {
        CURRENT.set(this);
        node.liveness().begin(this);
        try {
            return call.apply(node);
        } finally {
            node.liveness().end(this);
            CURRENT.set(null);
        }
    }

    long begin() {
        return begin;
    }

    boolean writes() {
        return effect == CallEffect.WRITE;
    }

    void waitsFor(Abortable next) {
        request = next;
        if (ending != null) {
            next.abort();
        }
    }

    /** From now on the node may get the request. */
    void markSent() {
        sent = true;
    }

    /** Keeps the answer for the SDK to read. For the calling thread. */
    void receive(HttpAnswer answer) {
        received = answer;
    }

    @Nullable
    HttpAnswer received() {
        return received;
    }

    /** Notes the value of {@link CatalogWatch#HEADER}, which is empty if the answer lacks it. For the calling thread. */
    void noteCatalog(String header) {
        try {
            catalogVersion = header.isEmpty() ? 0 : Long.parseLong(header);
        } catch (NumberFormatException foreign) {
            catalogVersion = 0;
        }
    }

    long catalogVersion() {
        return catalogVersion;
    }

    /** Ends the attempt if its time is over or its caller has stopped. For one thread at a time. */
    void look() {
        long waited = node.liveness().now() - begin;
        if (stoppedAfter < 0) {
            reason = limit.reasonToStop(waited);
            stoppedAfter = reason != null || caller.isInterrupted() ? waited : -1;
        }
        long grace = sent && writes() ? WRITE_GRACE_NANOS : 0;
        if (stoppedAfter >= 0 && waited - stoppedAfter >= grace) {
            end(Ending.STOPPED);
        } else if (waited >= patienceNanos) {
            end(Ending.TIMED_OUT);
        }
    }

    /** Ends the attempt because its node has missed a heartbeat, unless the grace period still runs. */
    void onSilence() {
        if (node.liveness().now() - begin >= silenceGraceNanos) {
            end(Ending.SILENT);
        }
    }

    private void end(Ending why) {
        ending = why;
        Abortable open = request;
        if (open != null) {
            open.abort();
        }
    }

    /** What is known of the attempt after it has failed. For the calling thread. */
    FailedAttempt failed(RuntimeException failure) {
        RuntimeException stop = reason;
        return new FailedAttempt(node.name(), failure, sent, ending, stop == null ? limit.reasonOfThisThread() : stop);
    }
}
