package io.partita.engine.consensus;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Gets the read index for strong reads from the leader, and waits until this member has applied it. While one request
 * is under way, all new reads share the next one: an answer covers only writes that were acknowledged before its
 * request was sent. Safe for any number of threads.
 */
final class ReadRounds {
    private static final byte[] NO_CONTEXT = {};

    /** JRaft's timer for reads wakes up a thousand times a second from the first read on. */
    private static final long NO_TIMER = -1;

    private static final int PATIENCE_TICKS = 3;

    private final Node node;
    private final ReadOnlyOption option;
    private @Nullable Round underWay;
    private @Nullable Round next;

    ReadRounds(Node node, ReadOnlyOption option) {
        this.node = node;
        this.option = option;
    }

    /** One request. */
    private static final class Round extends ReadIndexClosure {
        private final ReadRounds rounds;
        private final CompletableFuture<Status> answer = new CompletableFuture<>();
        private int age;

        Round(ReadRounds rounds) {
            super(NO_TIMER);
            this.rounds = rounds;
        }

        @Override
        public void run(Status status, long index, byte @Nullable [] context) {
            rounds.end(this, status);
        }
    }

    /**
     * Completes when this member has applied every write that was acknowledged before the call, or fails with the
     * reason why that is not known.
     */
    CompletableFuture<Status> join() {
        Round joined;
        synchronized (this) {
            if (underWay != null) {
                next = next == null ? new Round(this) : next;
                return next.answer;
            }
            joined = new Round(this);
            underWay = joined;
        }
        ask(joined);
        return joined.answer;
    }

    private void ask(Round round) {
        try {
            node.readIndex(option, NO_CONTEXT, round);
        } catch (IllegalStateException closed) {
            end(round, new Status(RaftError.ENODESHUTDOWN, "the member is closed"));
        }
    }

    private void end(Round ended, Status status) {
        Round following = null;
        synchronized (this) {
            if (underWay == ended) {
                following = next;
                underWay = following;
                next = null;
            }
        }
        if (following != null) {
            ask(following);
        }
        ended.answer.complete(status);
    }

    /** Gives up a request that gets no answer. The group calls it about every second, from one thread at a time. */
    void tick() {
        Round late;
        synchronized (this) {
            late = underWay != null && ++underWay.age >= PATIENCE_TICKS ? underWay : null;
        }
        if (late != null) {
            end(late, new Status(RaftError.ETIMEDOUT, "there was no answer in time"));
        }
    }
}
