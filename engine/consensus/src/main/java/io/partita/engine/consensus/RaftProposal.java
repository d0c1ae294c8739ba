package io.partita.engine.consensus;

import com.alipay.sofa.jraft.Status;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.consensus.disk.GroupFailures;
import io.partita.engine.partitions.command.Result;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A command on its way, with its outcome. The first outcome that is reported counts. */
final class RaftProposal implements Pending<Result> {
    private final String group;
    private final byte[] command;
    private final int numbers;
    private final Duration patience;
    private final Function<Status, StoreException> failures;
    private final Runnable onEnd;
    private final CompletableFuture<Result> outcome = new CompletableFuture<>();

    /**
     * @param command as it is going to be in the log
     * @param numbers how many it takes there
     * @param failures what it means that JRaft gives it back
     * @param onEnd called once when the outcome is known
     */
    RaftProposal(
            String group,
            byte[] command,
            int numbers,
            Duration patience,
            Function<Status, StoreException> failures,
            Runnable onEnd) {
        this.group = group;
        this.command = command;
        this.numbers = numbers;
        this.patience = patience;
        this.failures = failures;
        this.onEnd = onEnd;
    }

    void succeed(Result result) {
        if (outcome.complete(result)) {
            onEnd.run();
        }
    }

    void fail(StoreException failure) {
        if (outcome.completeExceptionally(failure)) {
            onEnd.run();
        }
    }

    byte[] command() {
        return command;
    }

    /** What it counts in an entry, of which the commands together have a bounded number of numbers, too. */
    int weight() {
        return Math.max(command.length, numbers * ConsensusOptions.LEAST_BYTES);
    }

    /** JRaft reports that this member will not apply the command. */
    void giveBack(Status status) {
        if (status.isOk()) {
            fail(new StoreException(ErrorCode.INTERNAL, "A command was passed over without being applied"));
        } else {
            fail(failures.apply(status));
        }
    }

    @Override
    public void onEnd(Runnable listener) {
        CompletableFuture<Result> unused = outcome.whenComplete((result, failure) -> listener.run());
    }

    boolean hasEnded() {
        return outcome.isDone();
    }

    /** Reports an unknown outcome, because the command has taken too long. It may still happen. */
    void giveUp() {
        fail(late(null));
    }

    private StoreException late(@Nullable Throwable cause) {
        return GroupFailures.unknown(group, "there was no answer within " + patience, cause);
    }

    @Override
    public Result get() {
        try {
            return outcome.get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StoreException failure) {
                throw failure;
            }
            throw GroupFailures.unknown(group, String.valueOf(e.getMessage()), e);
        } catch (TimeoutException e) {
            throw late(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw GroupFailures.unknown(group, "the wait for it was interrupted", e);
        }
    }
}
