package io.partita.engine.api.activity;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockRequest;
import java.util.ArrayList;
import java.util.List;

/** The registry of one process, or those of all nodes together. Safe for any number of threads. */
@FunctionalInterface
public interface ActivitySource {
    ActivitySource NONE = request -> ActivityReport.EMPTY;

    ActivityReport answer(ActivityRequest request);

    /** Answers a client. A waiter and its blockers may be on different nodes, so a list of sessions takes a second round for the awaited locks. */
    default ActivityReport survey(ActivityRequest request) {
        ActivityReport report = answer(request);
        if (request.step() != ActivityRequest.Step.SESSIONS) {
            return report;
        }
        List<Lock> awaited = report.rows().stream()
                .filter(row -> row.has(ActivityReport.LOCK))
                .map(row -> Lock.decode(((AttributeValue.BinaryValue) row.value(ActivityReport.LOCK)).bytes()))
                .distinct()
                .toList();
        List<StoredMap> holders = new ArrayList<>();
        for (int from = 0; from < awaited.size(); from += LockRequest.MOST_LOCKS) {
            holders.addAll(answer(ActivityRequest.of(ActivityRequest.Step.HOLDERS)
                            .withLocks(awaited.subList(from, Math.min(awaited.size(), from + LockRequest.MOST_LOCKS))))
                    .rows());
        }
        return report.with(
                ActivityReport.BLOCKERS,
                waiter -> AttributeValue.of(holders.stream()
                        .filter(holder -> holder.value(ActivityReport.LOCK)
                                .equals(waiter.entries().get(ActivityReport.LOCK)))
                        .map(holder -> holder.value(ActivityReport.SESSION))
                        .filter(session -> !session.equals(waiter.value(ActivityReport.SESSION)))
                        .toList()));
    }
}
