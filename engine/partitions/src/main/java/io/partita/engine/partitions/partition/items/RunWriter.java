package io.partita.engine.partitions.partition.items;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.WrittenEach.Outcome;
import io.partita.engine.partitions.command.WriteRun;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stages the writes of a run, whose rows it reads together. */
public record RunWriter(StagedWrites writes, Stager single) {
    /** Bounds the commit and the result, because small updates may meet large items. */
    private static final int MOST_BYTES = 4 << 20;

    private static final int FIRST_LOOKUP = 128;
    private static final int LARGEST_LOOKUP = 512;

    /** Stages one write, or nothing if it throws. */
    public interface Stager {
        Result stage(long number, ItemCommand write);
    }

    public Result stage(long number, WriteRun run) {
        List<ItemCommand> all = run.writes();
        List<Outcome> outcomes = new ArrayList<>(all.size());
        // Each later key is greater than those of the run that are staged, so only earlier commands can hide the
        // committed rows.
        boolean isFirstOfBatch = writes.position() == 0;
        Iterator<byte @Nullable []> rows = Collections.emptyIterator();
        long bytes = 0;
        for (int i = 0; i < all.size() && bytes < MOST_BYTES; i++) {
            if (!rows.hasNext()) {
                long count =
                        i == 0 ? FIRST_LOOKUP : Math.min(LARGEST_LOOKUP, 1 + (MOST_BYTES - bytes) * i / (bytes + 1));
                rows = read(all.subList(i, (int) Math.min(all.size(), i + count)));
            }
            byte[] key = all.get(i).storageKey();
            if (rows.hasNext()) {
                byte[] row = rows.next();
                boolean isRepeat = i > 0 && Arrays.equals(key, all.get(i - 1).storageKey());
                writes.offer(key, row, isFirstOfBatch && !isRepeat);
            }
            Outcome outcome = stage(number + i, all.get(i));
            outcomes.add(outcome);
            bytes += bytes(outcome);
        }
        return new Result.WrittenEach(outcomes);
    }

    private Iterator<byte @Nullable []> read(List<ItemCommand> some) {
        try {
            return writes.committed(some.stream().map(ItemCommand::storageKey).toList())
                    .iterator();
        } catch (StoreException unreadable) {
            // The write then reads its own row, and fails only if that one is damaged.
            return Collections.emptyIterator();
        }
    }

    private Outcome stage(long number, ItemCommand write) {
        try {
            return new Outcome((Result.Written) single.stage(number, write), null);
        } catch (StoreException refusal) {
            return new Outcome(null, refusal);
        } finally {
            writes.withdrawOffer();
        }
    }

    private static int bytes(Outcome outcome) {
        Item met = outcome.refusal() == null ? null : outcome.refusal().item();
        return outcome.written() != null ? 2 * outcome.written().bytes() : met == null ? 0 : met.sizeBytes();
    }
}
