package io.partita.session;

import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.transaction.commit.Commit;
import io.partita.planner.writes.transaction.commit.Resolution;

/** The commit of a transaction in this process. */
public record LocalCommit(QueryEngine engine, Commit commit) implements SessionCommit {
    @Override
    public String token() {
        return commit.token();
    }

    @Override
    public void send(SessionOptions options) {
        engine.send(commit, options);
    }

    @Override
    public Resolution resolve(QueryEngine asking) {
        return asking.resolve(commit);
    }
}
