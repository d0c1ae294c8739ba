package io.partita.planner.queries;

import io.partita.engine.api.item.Item;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.type.ColumnDescription;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Warns of the first attribute that the columns of {@code *} leave out. */
public final class HiddenAttributes {
    private final Set<String> shown = new HashSet<>();
    private final Execution execution;
    private boolean hasWarned;
    private Set<String> checked = Set.of();

    public HiddenAttributes(List<ColumnDescription> columns, Execution execution) {
        columns.forEach(column -> shown.add(column.label()));
        this.execution = execution;
    }

    /**
     * Fails a statement that copies rows, if it has left attributes out.
     *
     * @throws QueryException UNKNOWN_COLUMN
     */
    public static void requireNone(Execution execution) {
        for (Warning warning : execution.warnings()) {
            if (warning.sqlState().equals(Warning.HIDDEN_ATTRIBUTE)) {
                throw new QueryException(QueryErrorCode.UNKNOWN_COLUMN, "the copy is incomplete: " + warning.message());
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // Items of one shape share their names.
    public void check(Item item) {
        Set<String> names = hasWarned ? checked : item.attributes().keySet();
        if (names == checked) {
            return;
        }
        checked = names;
        for (String name : names) {
            if (!shown.contains(name) && !Hidden.isName(name)) {
                hasWarned = true;
                execution.warn(new Warning(
                        Warning.HIDDEN_ATTRIBUTE,
                        "an item has the attribute \"" + name + "\", which the columns of * do not show; name it in the"
                                + " statement, or declare it as a column"));
                return;
            }
        }
    }
}
