package io.partita.planner.queries.read.page;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.values.session.Workers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The items of one branch after another, while the first pages of the next branches are being read. */
public final class ChainedItems implements Cursor<Item> {
    /** A worker that helps with short branches stops when it holds about so many items. */
    private static final int MOST_ITEMS_AHEAD = 2_000;

    private final Iterator<AheadPages> waiting;
    private final int ahead;
    private final Deque<AheadPages> started = new ArrayDeque<>();
    private @Nullable PagedItems current;

    /** @param ahead 0 if the thread of the statement reads each first page when it needs it */
    public ChainedItems(List<AheadPages> branches, int ahead) {
        this.waiting = branches.iterator();
        this.ahead = ahead;
    }

    /**
     * Branches of which each takes less time than a hand-over between threads. One worker reads their first pages from the last branch backward, until it
     * meets the thread of the statement.
     */
    public static ChainedItems fromBothEnds(List<AheadPages> branches, Workers workers) {
        List<ReadAheadTask<Page>> firstPages =
                branches.stream().map(AheadPages::offer).toList();
        ChainedItems items = new ChainedItems(List.of(), 0);
        items.started.addAll(branches);
        ReadAheadTask<Integer> unused = ReadAheadTask.start(workers, () -> readBackward(firstPages));
        return items;
    }

    /** A failure ends this too. The statement gets it when it reaches that branch. */
    private static int readBackward(List<ReadAheadTask<Page>> firstPages) {
        int items = 0;
        for (int i = firstPages.size() - 1;
                i >= 0 && items < MOST_ITEMS_AHEAD && !firstPages.get(i).isDone();
                i--) {
            ReadAheadTask<Page> first = firstPages.get(i);
            first.help();
            if (!first.isDone() || first.get().lastKey() != null) {
                // The statement has come to this branch, or the branch is a long one.
                break;
            }
            items += first.get().count();
        }
        return items;
    }

    @Override
    public @Nullable Item next() {
        while (true) {
            if (current == null) {
                current = nextBranch();
            }
            if (current == null) {
                return null;
            }
            Item item = current.next();
            if (item != null) {
                return item;
            }
            current = null;
        }
    }

    @Override
    public boolean isReady() {
        return current != null && current.isReady();
    }

    private @Nullable PagedItems nextBranch() {
        while (started.size() < ahead && waiting.hasNext()) {
            AheadPages branch = waiting.next();
            branch.start();
            started.add(branch);
        }
        if (started.isEmpty()) {
            return waiting.hasNext() ? new PagedItems(waiting.next()) : null;
        }
        return new PagedItems(started.pop());
    }

    @Override
    public void close() {
        if (current != null) {
            current.close();
        }
        started.forEach(AheadPages::close);
        started.clear();
    }
}
