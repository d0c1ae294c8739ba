package io.partita.jdbc;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.PreparedQuery;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Execution.Warning;
import io.partita.session.SessionTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a block needs where a definition commits it: a rehearsal before that commit, and a warning for a rollback after it. */
final class ImplicitCommits {
    private static final int MOST_CHARACTERS = 60;

    /** The SQLSTATEs that blame the rows or their rules. A rehearsal may have others that the definition itself has not. */
    private static final Pattern OF_DATA = Pattern.compile("(22|23|2B)...|42P07");

    private int definitions;
    private String last = "";
    private boolean hasCommittedWork;
    private @Nullable Warning pending;

    /** Fails if a definition would fail after the commit of a transaction. Other writers can mislead a rehearsal, so a failure has to recur. */
    static void rehearse(
            SessionTransaction transaction,
            PreparedQuery query,
            List<@Nullable AttributeValue> parameters,
            Execution execution) {
        for (boolean hasFailed = false; ; hasFailed = true) {
            try {
                transaction.execute(query, parameters, execution.child());
                return;
            } catch (QueryException failure) {
                execution.checkRunning();
                if (!OF_DATA.matcher(failure.code().sqlState()).matches()) {
                    return;
                } else if (hasFailed) {
                    throw failure;
                }
            }
        }
    }

    synchronized void noteWork() {
        hasCommittedWork = true;
    }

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
        List<String> stayed = new ArrayList<>();
        if (definitions > 0) {
            stayed.add(definitions == 1 ? last : definitions + " definitions up to " + last);
        }
        if (hasCommittedWork) {
            stayed.add("the writes before the last definition");
        }
        if (!stayed.isEmpty()) {
            pending = new Warning(
                    Warning.COMMITTED_FIRST,
                    "the rollback could not undo " + String.join(", nor ", stayed)
                            + "; on Partita's engine, edition=2 keeps definitions within their transactions");
        }
    }

    synchronized void endBlock() {
        definitions = 0;
        hasCommittedWork = false;
    }

    /** Passes on the warning of the last rollback, once. */
    synchronized void warn(Consumer<Warning> receiver) {
        if (pending != null) {
            receiver.accept(pending);
            pending = null;
        }
    }
}
