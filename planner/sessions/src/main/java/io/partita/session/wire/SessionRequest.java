package io.partita.session.wire;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.session.DrawnNumbers;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a client asks of its session. It waits for the {@link Reply} before it asks again. */
public sealed interface SessionRequest {
    /**
     * Executes a statement. The server finds the plan by the text, so a prepared statement has no state there.
     *
     * @param parameters one list, or one for each entry of a batch
     * @param definition has a place in the messages of revision 4, but no reader
     */
    record Execute(
            PreparedQuery.Source source,
            List<List<@Nullable AttributeValue>> parameters,
            boolean isBatch,
            Settings settings,
            Mode mode,
            long definition)
            implements SessionRequest {
        public Execute {
            if (!isBatch && parameters.size() != 1) {
                throw new IllegalArgumentException("a statement has one list of parameters");
            }
        }
    }

    record Explain(PreparedQuery.Source source, List<@Nullable AttributeValue> parameters) implements SessionRequest {}

    /** Asks for the next rows of an open result. */
    record Fetch(long result) implements SessionRequest {}

    record Close(long result) implements SessionRequest {}

    record Save(Mode mode, int position) implements SessionRequest {}

    record Restore(int position) implements SessionRequest {}

    /**
     * Commits the transaction. If the reply is lost, the client settles the token at any node.
     *
     * @param sparesLocks always false; revision 4 has a place for it
     */
    record Commit(String token, SessionOptions options, boolean sparesLocks) implements SessionRequest {}

    record Discard() implements SessionRequest {}

    /** Asks for the definitions of the transaction, by which the driver binds its next statements. */
    record Outline() implements SessionRequest {}

    /** What an execution has beside its options. */
    record Settings(
            long maxRows,
            int fetchSize,
            ZoneId timeZone,
            DrawnNumbers.Values drawn,
            Map<String, String> shown,
            long loadRows) {
        public static final Settings NONE = new Settings(0, 0, ZoneOffset.UTC, DrawnNumbers.Values.NONE, Map.of(), 0);
    }

    /** Whether a request belongs to the transaction of the session. The first such request begins it. */
    record Mode(boolean inTransaction, Isolation isolation, boolean isReadOnly) {
        public static final Mode AUTO_COMMIT = new Mode(false, Isolation.READ_COMMITTED, false);
    }
}
