package io.partita.planner.values.session;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.activity.ActivityReport;
import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import java.util.List;
import java.util.stream.Collectors;

/** Names the sessions that stand in the way of a lock, for the message of its time-out. */
public final class LockHolders {
    private static final int MOST_NAMED = 3;

    private LockHolders() {}

    /** Returns a blank and the holders in parentheses, or an empty text if the registry knows none. */
    public static String text(SessionObserver waiter, ItemStore store, List<Lock> locks) {
        try {
            String holders =
                    waiter
                            .ask(
                                    store,
                                    ActivityRequest.of(ActivityRequest.Step.HOLDERS)
                                            .withLocks(locks))
                            .rows()
                            .stream()
                            .filter(row -> row.integer(ActivityReport.SESSION) != waiter.number())
                            .map(LockHolders::name)
                            .distinct()
                            .limit(MOST_NAMED)
                            .collect(Collectors.joining("; "));
            return holders.isEmpty() ? "" : " (held by " + holders + ")";
        } catch (StoreException noRegistry) {
            return "";
        }
    }

    private static String name(StoredMap holder) {
        return "session " + holder.integer(ActivityReport.SESSION) + part(" of ", "usename", holder)
                + part(" on node ", "node", holder) + part(", ", "state", holder);
    }

    private static String part(String words, String column, StoredMap holder) {
        return holder.has(column) && !holder.text(column).isEmpty() ? words + holder.text(column) : "";
    }
}
