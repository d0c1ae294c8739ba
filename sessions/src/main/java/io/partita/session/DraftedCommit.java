package io.partita.session;

import io.partita.engine.api.request.RequestToken;
import io.partita.planner.Draft;
import io.partita.planner.QueryEngine;
import io.partita.planner.execute.write.transaction.Resolution;
import io.partita.planner.model.session.SessionOptions;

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
