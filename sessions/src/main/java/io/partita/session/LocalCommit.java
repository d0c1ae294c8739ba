package io.partita.session;

import io.partita.planner.QueryEngine;
import io.partita.planner.execute.write.transaction.Commit;
import io.partita.planner.execute.write.transaction.Resolution;
import io.partita.planner.model.session.SessionOptions;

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
