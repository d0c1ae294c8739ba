package io.partita.session;

import io.partita.engine.api.request.RequestToken;
import io.partita.planner.statements.Draft;
import io.partita.planner.statements.QueryEngine;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.transaction.commit.Resolution;

/** The commit of a draft in this process. It cannot be sent again, so its token is settled instead. */
record DraftedCommit(Draft draft, RequestToken unique) implements SessionCommit {

    @Override
    public String token() {
        return unique.text();
    }

    @Override
    public void send(SessionOptions options) {
        draft.commit(unique, options);
    }

    @Override
    public Resolution resolve(QueryEngine asking) {
        return asking.settle(unique);
    }
}
