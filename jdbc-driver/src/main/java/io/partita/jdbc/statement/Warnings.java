package io.partita.jdbc.statement;

import io.partita.planner.values.session.Execution.Warning;
import java.sql.SQLWarning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Warnings of the query layer as JDBC chains them. */
public final class Warnings {
    private Warnings() {}

    /** The chain of the warnings, or null if there are none. */
    public static @Nullable SQLWarning chain(List<Warning> warnings) {
        SQLWarning chain = null;
        for (Warning warning : warnings) {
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
