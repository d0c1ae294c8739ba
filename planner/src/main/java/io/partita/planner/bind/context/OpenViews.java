package io.partita.planner.bind.context;

import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The views that are being bound, each read by the one before, and all tables that they read.
 *
 * @param tables grows as the statement is bound; shared by all levels
 * @param derived the views that have turned out to be derived tables; shared, too
 */
public record OpenViews(List<String> names, Set<String> tables, Set<String> derived) {
    /** The most views that read each other. */
    static final int MAX_DEPTH = 16;

    public static OpenViews none() {
        return new OpenViews(List.of(), new TreeSet<>(), new HashSet<>());
    }

    /**
     * One more.
     *
     * @throws QueryException INVALID_DEFINITION if it is open already, or too many are
     */
    public OpenViews with(String name) {
        List<String> longer = new ArrayList<>(names);
        longer.add(name);
        if (names.contains(name)) {
            throw new QueryException(
                    QueryErrorCode.INVALID_DEFINITION,
                    "view \"" + name + "\" would read itself: " + String.join(" reads ", longer));
        } else if (longer.size() > MAX_DEPTH) {
            throw new QueryException(
                    QueryErrorCode.INVALID_DEFINITION,
                    "more than " + MAX_DEPTH + " views read each other: " + String.join(" reads ", longer)
                            + "; let some of them read the tables themselves");
        }
        return new OpenViews(List.copyOf(longer), tables, derived);
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }
}
