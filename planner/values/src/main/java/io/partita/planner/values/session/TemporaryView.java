package io.partita.planner.values.session;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A view that only one connection has. It travels with the options of each statement, so no store or server keeps it.
 *
 * @param query its text, with the marks of its rules and its dialect
 * @param isOfFile whether it stands for a stored view, so that the catalog lists it in the schema public
 */
public record TemporaryView(String name, List<String> columns, String query, boolean isOfFile) {
    private static final int MOST_CHARACTERS = 256 << 10;

    /**
     * The views of a connection after a change. A new view replaces one of its name.
     *
     * @throws QueryException LIMIT_EXCEEDED
     */
    public static List<TemporaryView> changed(
            List<TemporaryView> views, List<String> dropped, List<TemporaryView> created) {
        Map<String, TemporaryView> byName = new TreeMap<>();
        views.forEach(view -> byName.put(view.name(), view));
        dropped.forEach(byName::remove);
        created.forEach(view -> byName.put(view.name(), view));
        if (byName.values().stream()
                        .mapToLong(view -> view.name().length()
                                + (long) view.columns().toString().length()
                                + view.query().length())
                        .sum()
                > MOST_CHARACTERS) {
            throw new QueryException(
                    QueryErrorCode.LIMIT_EXCEEDED,
                    "the temporary views of a connection have at most " + MOST_CHARACTERS
                            + " characters together; drop some, or store them with CREATE VIEW");
        }
        return List.copyOf(byName.values());
    }
}
