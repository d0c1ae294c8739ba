package io.partita.planner.binder.context;

import io.partita.parser.syntax.Expression;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.ValueForm;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The views that are being bound, each read by the one before, and all tables that they read.
 *
 * @param tables grows as the statement is bound; shared by all levels
 * @param derived the views that have turned out to be derived tables; shared, too
 * @param opened all views so far; shared, too
 * @param dependOnRules the views whose query means something else under the rules of documents; shared, too
 * @param traced receives the form of each expression of the outermost view; usually null
 * @param reads shared by all levels
 */
public record OpenViews(
        List<String> names,
        Set<String> tables,
        Set<String> derived,
        Set<String> opened,
        Set<String> dependOnRules,
        @Nullable Map<Expression, ValueForm> traced,
        ViewReads reads) {
    /** The most views that read each other. */
    static final int MAX_DEPTH = 16;

    public static OpenViews none() {
        return new OpenViews(
                List.of(), new TreeSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>(), null, new ViewReads());
    }

    public static OpenViews tracing(Map<Expression, ValueForm> forms) {
        return new OpenViews(
                List.of(), new TreeSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>(), forms, new ViewReads());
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
        opened.add(name);
        return new OpenViews(
                List.copyOf(longer), tables, derived, opened, dependOnRules, names.isEmpty() ? traced : null, reads);
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }
}
