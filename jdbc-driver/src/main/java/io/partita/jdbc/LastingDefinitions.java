package io.partita.jdbc;

import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.session.Execution.Warning;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The definitions of a transaction that no rollback undoes, as at Amazon. A rollback warns of them. */
final class LastingDefinitions {
    private static final int MOST_CHARACTERS = 60;

    private int definitions;
    private String last = "";
    private @Nullable Warning pending;

    synchronized void noteDefinition(PreparedQuery query) {
        String text = query.source().text().strip().replaceAll("\\s+", " ");
        last = text.length() > MOST_CHARACTERS ? text.substring(0, MOST_CHARACTERS) + "…" : text;
        definitions++;
    }

    /** Grows with each definition of the block. */
    synchronized int definitions() {
        return definitions;
    }

    synchronized void noteRollback() {
        if (definitions > 0) {
            pending = new Warning(
                    Warning.COMMITTED_FIRST,
                    "the rollback could not undo "
                            + (definitions == 1 ? last : definitions + " definitions up to " + last)
                            + "; only Partita's engine, without limits=amazon, keeps definitions within their transactions");
        }
    }

    synchronized void endBlock() {
        definitions = 0;
    }

    /** Passes on the warning of the last rollback, once. */
    synchronized void warn(Consumer<Warning> receiver) {
        if (pending != null) {
            receiver.accept(pending);
            pending = null;
        }
    }
}
