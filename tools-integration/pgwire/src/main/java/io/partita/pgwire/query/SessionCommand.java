package io.partita.pgwire.query;

import io.partita.pgwire.value.ResultField;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A statement about the cursors, prepared statements or settings of the protocol. */
@FunctionalInterface
interface SessionCommand {
    /** Executes it, sends its rows, and returns their number. */
    long run(Portal portal) throws SQLException;

    /** The fields of its rows, or null if it has none. */
    default @Nullable List<ResultField> fields() throws SQLException {
        return null;
    }

    /** The query within it, at its place in the text; empty if there is none. */
    default String query() {
        return "";
    }

    /** What a command without rows does. */
    @FunctionalInterface
    interface Effect {
        void apply() throws SQLException;
    }

    static SessionCommand of(Effect effect) {
        return portal -> {
            effect.apply();
            return 0;
        };
    }
}
