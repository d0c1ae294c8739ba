package io.partita.session;

import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.transaction.commit.Resolution;

/** What an ended transaction has come down to. It outlives its session, so that another connection can resolve it. */
public interface SessionCommit {
    String token();

    /** Sends it once, and fails as {@link QueryEngine#send} does. */
    void send(SessionOptions options);

    /** Finds out what became of it, through any query layer over the same tables. */
    Resolution resolve(QueryEngine asking);
}
