package io.partita.engine.partitions.routing.write;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.replication.GroupLimits;
import io.partita.engine.partitions.routing.lookup.Tables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Several writes that do not depend on each other. They go page by page: all commands of a page are put into the log
 * before the first is waited for, so that a page costs about as many synced commits as one write. The log keeps their
 * order, also from page to page, because a page is over before the next begins. A page of many writes travels as {@link RunProposals}.
 */
public final class IndependentWrites {
    /** The bounds of a page: what one caller may have in the log at a time. */
    private static final int MAX_COMMANDS = 500;

    /** Runs share the cost of the log, so their pages are larger. */
    private static final int MAX_WRITES_OF_RUNS = GroupLimits.EMBEDDED.commands();

    private static final int WRITE_WEIGHT = 256;

    private static final long MAX_WEIGHT = 4L << 20;

    private final Tables tables;
    private final WriteProposals proposals;
    private final ItemWrites itemWrites;
    private final boolean isEmbedded;

    /** @param itemWrites does by itself what was not where it was looked for */
    public IndependentWrites(Tables tables, WriteProposals proposals, ItemWrites itemWrites, boolean isEmbedded) {
        this.isEmbedded = isEmbedded;
        this.tables = tables;
        this.proposals = proposals;
        this.itemWrites = itemWrites;
    }

    public List<WriteOutcome> write(List<WriteRequest> writes) {
        List<WriteOutcome> outcomes = new ArrayList<>(writes.size());
        while (outcomes.size() < writes.size()) {
            outcomes.addAll(writePage(writes.subList(outcomes.size(), writes.size())));
        }
        return outcomes;
    }

    /** Does as many of the writes as one page holds, from the first on, and at least one. */
    private List<WriteOutcome> writePage(List<WriteRequest> writes) {

        List<Entry> page = new ArrayList<>(Math.min(writes.size(), MAX_WRITES_OF_RUNS));
        long weight = 0;
        for (int i = 0; i < writes.size() && page.size() < MAX_WRITES_OF_RUNS && weight < MAX_WEIGHT; i++) {
            Entry entry = i > 0 && sharesRefusal(writes.get(i), writes.get(i - 1), page.get(i - 1))
                    ? page.get(i - 1)
                    : prepare(writes.get(i));
            page.add(entry);
            weight += WRITE_WEIGHT + 2 * writes.get(i).writtenBytes();
        }
        return outcomes(page);
    }

    /** A write of a page: what was made of it, or why it cannot be done. */
    private record Entry(
            @Nullable PreparedWrite prepared, @Nullable StoreException refusal) {}

    /** Refusing a schema version costs a read of the catalog, which one write makes for those that follow it. */
    private static boolean sharesRefusal(WriteRequest write, WriteRequest previous, Entry ofPrevious) {
        return ofPrevious.refusal() != null
                && ofPrevious.refusal().isSchemaChanged()
                && write.table().equals(previous.table())
                && write.options().schemaVersion() == previous.options().schemaVersion();
    }

    private Entry prepare(WriteRequest request) {
        try {
            return new Entry(PreparedWrite.of(tables, tables.table(request.table()), request), null);
        } catch (StoreException refusal) {
            return new Entry(null, refusal);
        }
    }

    private List<WriteOutcome> outcomes(List<Entry> page) {
        List<PreparedWrite> prepared = new ArrayList<>(page.size());
        for (Entry entry : page) {
            if (entry.prepared() != null) {
                prepared.add(entry.prepared());
            }
        }
        List<WriteOutcome> done = propose(prepared);
        List<WriteOutcome> outcomes = new ArrayList<>(page.size());
        int next = 0;
        for (Entry entry : page) {
            outcomes.add(entry.refusal() != null ? new WriteOutcome.Failed(entry.refusal()) : done.get(next++));
        }
        return outcomes;
    }

    private List<WriteOutcome> propose(List<PreparedWrite> writes) {
        if (writes.isEmpty()) {
            return List.of();
        }
        // A single engine drops its forks when it restarts, and their publication syncs the log.
        boolean isLazy =
                isEmbedded && writes.stream().allMatch(write -> write.table().isFork());
        List<WriteOutcome> outcomes = isLazy || RunProposals.suit(writes)
                ? proposals.writeRuns(writes, isEmbedded, isLazy)
                : proposeSingly(writes);
        for (int i = 0; i < writes.size(); i++) {
            if (outcomes.get(i) instanceof WriteOutcome.Failed failed && Tables.isFollowed(failed.failure())) {
                outcomes.set(i, follow(i, writes, outcomes));
            }
        }
        return outcomes;
    }

    private List<WriteOutcome> proposeSingly(List<PreparedWrite> writes) {
        List<WriteOutcome> outcomes = new ArrayList<>(writes.size());
        while (outcomes.size() < writes.size()) {
            int end = isEmbedded ? writes.size() : Math.min(writes.size(), outcomes.size() + MAX_COMMANDS);
            for (Pending<Result> proposal : proposals.propose(writes.subList(outcomes.size(), end))) {
                outcomes.add(outcome(writes.get(outcomes.size()), proposal));
            }
        }
        return outcomes;
    }

    private static WriteOutcome outcome(PreparedWrite write, Pending<Result> proposal) {
        try {
            return new WriteOutcome.Done(ItemWrites.outcome(write, proposal));
        } catch (StoreException failure) {
            return new WriteOutcome.Failed(failure);
        }
    }

    /** Does a write by itself that was not where it was looked for, unless it would come behind a later one on its item. */
    private WriteOutcome follow(int position, List<PreparedWrite> writes, List<WriteOutcome> outcomes) {
        byte[] storageKey = writes.get(position).command().storageKey();
        for (int i = position + 1; i < writes.size(); i++) {
            if (outcomes.get(i) instanceof WriteOutcome.Done
                    && Arrays.equals(storageKey, writes.get(i).command().storageKey())) {
                return new WriteOutcome.Failed(
                        new StoreException(
                                ErrorCode.UNAVAILABLE,
                                "The item was moving to another replica set or guarded by a transaction, and a later write of the same call has already changed it"));
            }
        }
        try {
            return new WriteOutcome.Done(itemWrites.write(writes.get(position).request()));
        } catch (StoreException failure) {
            return new WriteOutcome.Failed(failure);
        }
    }
}
