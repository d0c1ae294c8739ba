package io.partita.planner.writes.constraint;

import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.atomic.AtomicStatement;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/** Finishes the cascades for which a part of a statement had no room, in further parts. Only a draft can take those back. For one execution. */
final class LongCascades {
    private final AtomicStatement atomic;
    private final Function<Transaction, Enforcement> enforcements;
    private final ReadContext context;
    private final Deque<ForeignKeys.Cascade> open = new ArrayDeque<>();
    private long rows;

    LongCascades(AtomicStatement atomic, Function<Transaction, Enforcement> enforcements, ReadContext context) {
        this.atomic = atomic;
        this.enforcements = enforcements;
        this.context = context;
    }

    void finish(List<ForeignKeys.Cascade> cascades) {
        open.addAll(cascades);
        while (!open.isEmpty()) {
            finish(open.removeLast());
        }
    }

    private void finish(ForeignKeys.Cascade cascade) {
        List<ItemId> batch = new ArrayList<>();
        atomic.read(items -> new ReferenceChecks(items, context.arguments(), 0)
                .forEachCandidate(cascade.reference(), cascade.parent().before(), child -> {
                    batch.add(child);
                    if (batch.size() == ForeignKeys.CHILDREN_OF_A_PART) {
                        write(cascade, batch, false);
                        batch.clear();
                    }
                    return true;
                }));
        write(cascade, batch, true);
    }

    private void write(ForeignKeys.Cascade cascade, List<ItemId> children, boolean isLast) {
        open.addAll(atomic.executeInTransaction((part, store) -> {
            Enforcement enforcement = enforcements.apply(part);
            enforcement.foreignKeys().resume(cascade, children);
            if (isLast) {
                enforcement.foreignKeys().end(cascade);
            }
            enforcement.finish();
            return enforcement.foreignKeys().unfinished();
        }));
        rows += children.size();
        context.execution().report(new Execution.Progress("following foreign keys", rows, 0));
    }
}
