package io.partita.planner.queries.read.page;

import io.partita.engine.api.request.Page;
import io.partita.planner.values.session.Workers;
import org.jspecify.annotations.Nullable;

/**
 * The pages of one sequence, the next one being read while a page is looked at. A reader that wants only so many rows
 * has seldom use for the second page, so that one is then not read ahead.
 */
public final class AheadPages implements PageStream {
    private final PageSequence sequence;
    private final Workers workers;
    private final boolean eager;
    private @Nullable ReadAheadTask<Page> task;
    private boolean hasBegun;
    private boolean hasGiven;

    public AheadPages(PageSequence sequence, Workers workers, boolean eager) {
        this.sequence = sequence;
        this.workers = workers;
        this.eager = eager;
    }

    /** Begins to read the first page, for whoever will come to it. */
    public void start() {
        if (!hasBegun) {
            hasBegun = true;
            task = ReadAheadTask.start(workers, sequence::next);
        }
    }

    /** Lets another thread help with the first page, unless the reader gets there first. */
    ReadAheadTask<Page> offer() {
        hasBegun = true;
        task = ReadAheadTask.offered(sequence::next);
        return task;
    }

    @Override
    public @Nullable Page next() {
        Page page;
        boolean first = !hasGiven;
        hasBegun = true;
        hasGiven = true;
        if (task != null) {
            page = task.get();
            task = null;
        } else if (sequence.hasNext()) {
            page = sequence.next();
        } else {
            return null;
        }
        if (sequence.hasNext() && (eager || (!first && !sequence.isGuessing()))) {
            task = ReadAheadTask.start(workers, sequence::next);
        }
        return page;
    }

    @Override
    public void close() {
        if (task != null) {
            task.cancel();
        }
    }
}
