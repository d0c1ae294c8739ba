package io.partita.jdbc.statement;

import io.partita.planner.session.Execution.Warning;
import java.sql.SQLWarning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Warnings of the query layer as JDBC chains them. */
public final class Warnings {
    private Warnings() {}

    /**
     * The chain of the warnings that were not cleared, or null if there are none.
     *
     * @param cleared compared by value, because an execution can reword or reorder its warnings while rows are read
     */
    public static @Nullable SQLWarning chain(List<Warning> warnings, List<Warning> cleared) {
        SQLWarning chain = null;
        for (Warning warning : warnings) {
            if (cleared.contains(warning)) {
                continue;
            }
            SQLWarning next = new SQLWarning(warning.message(), warning.sqlState());
            if (chain == null) {
                chain = next;
            } else {
                chain.setNextWarning(next);
            }
        }
        return chain;
    }
}
