package io.partita.engine.cluster.pause;

import io.partita.engine.api.Pending;
import io.partita.engine.cluster.replicaset.Waiting;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.keyspace.KeyRanges;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Commands that wait for the end of a pause, and go into the log together afterwards. */
final class HeldWrite {

    private final List<Command> commands;
    private final Supplier<List<Pending<Result>>> proposing;
    private final long since;
    private final Waiting waiting;
    private final CompletableFuture<List<Pending<Result>>> proposals = new CompletableFuture<>();

    /** @param since by the monotonic clock */
    HeldWrite(List<Command> commands, Supplier<List<Pending<Result>>> proposing, long since, Waiting waiting) {
        this.commands = commands;
        this.proposing = proposing;
        this.since = since;
        this.waiting = waiting;
    }

    long since() {
        return since;
    }

    /** Whether it writes or locks an item of some ranges. The commands that finish transactions do not count, because views wait for them. */
    boolean touches(KeyRanges ranges) {
        return commands.stream().anyMatch(command -> touches(command, ranges));
    }

    private static boolean touches(Command command, KeyRanges ranges) {
        if (!command.writes().isEmpty()) {
            return command.writes().stream().anyMatch(write -> touches(write, ranges));
        } else if (command instanceof UpkeepCommand.ConvertItems conversion) {
            return conversion.storageKeys().stream().anyMatch(ranges::contains);
        } else if (command instanceof UpkeepCommand.ExpireItems expiry) {
            return expiry.storageKeys().stream().anyMatch(ranges::contains);
        }
        return command instanceof ItemCommand write && ranges.contains(write.storageKey());
    }

    /** Never throws: a failure is that of each result. */
    void propose() {
        try {
            proposals.complete(proposing.get());
        } catch (RuntimeException failure) {
            proposals.complete(Collections.nCopies(commands.size(), Pending.deferred(() -> {
                throw failure;
            })));
        }
    }

    List<Pending<Result>> results() {
        return IntStream.range(0, commands.size()).mapToObj(this::result).toList();
    }

    private Pending<Result> result(int position) {
        return new Pending<>() {
            @Override
            public void onEnd(Runnable listener) {
                CompletableFuture<?> unused =
                        proposals.thenAccept(all -> all.get(position).onEnd(listener));
            }

            @Override
            public Result get() {
                return (proposals.isDone() ? proposals.join() : waiting.await(Pending.from(proposals)))
                        .get(position)
                        .get();
            }
        };
    }
}
