package io.partita.engine.consensus;

import com.alipay.sofa.jraft.entity.PeerId;
import io.partita.engine.api.error.StoreException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Whether a member goes on, follows, and is due for a snapshot. Safe for several threads. */
final class GroupState implements GroupEvents {
    private final SnapshotPace pace;
    private final MemberTerms terms = new MemberTerms();
    private final AtomicReference<@Nullable StoreException> failure = new AtomicReference<>();
    private final AtomicReference<@Nullable PeerId> silentLeader = new AtomicReference<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile Consumer<Boolean> leadershipListener = leads -> {};
    private volatile Runnable logListener = () -> {};
    private volatile Runnable haltListener = () -> {};
    private volatile CompletableFuture<@Nullable Void> nextLeader = new CompletableFuture<>();

    private final AtomicBoolean snapshotUnderWay = new AtomicBoolean();

    GroupState(SnapshotPace pace) {
        this.pace = pace;
    }

    void onLeadership(Consumer<Boolean> listener) {
        leadershipListener = listener;
    }

    /** Calls a listener when this member stops, perhaps more than once; the listener must be quick. */
    void onHalted(Runnable listener) {
        haltListener = listener;
    }

    /** Calls a listener when a snapshot is due, once until {@link #snapshotTaken}. */
    void onLogGrown(Runnable listener) {
        logListener = listener;
    }

    /** Whether or not it succeeded: if it did not, the next one is due after as many bytes again. */
    void snapshotTaken() {
        snapshotUnderWay.set(false);
    }

    @Nullable
    StoreException failure() {
        return failure.get();
    }

    boolean isClosed() {
        return closed.get();
    }

    /** Whether this call closed it. */
    boolean close() {
        return closed.compareAndSet(false, true);
    }

    /** Completes when this member follows another one the next time. */
    CompletableFuture<@Nullable Void> nextLeader() {
        nextLeader = new CompletableFuture<>();
        return nextLeader;
    }

    void await(CompletableFuture<?> event, Duration patience) {
        try {
            event.get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // The others elect another leader after they have missed this one for an election timeout.
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void onApplied(long bytes, LongSupplier storeBytes) {
        if (pace.isDueAfter(bytes, storeBytes) && snapshotUnderWay.compareAndSet(false, true)) {
            pace.snapshotBegins();
            logListener.run();
        }
    }

    @Override
    public void onHalt(StoreException cause) {
        failure.compareAndSet(null, cause);
        haltListener.run();
    }

    @Override
    public void onLeadership(boolean leads) {
        leadershipListener.accept(leads);
    }

    @Override
    public void onFollowing() {
        nextLeader.complete(null);
    }

    @Override
    public void onSilentLeader(PeerId leader) {
        silentLeader.set(leader);
    }

    /** The last silent leader since the call before, or null. */
    @Nullable
    PeerId takeSilentLeader() {
        return silentLeader.getAndSet(null);
    }

    @Override
    public MemberTerms terms() {
        return terms;
    }
}
