package io.partita.planner.statements.service;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.statement.StatementService;
import io.partita.engine.api.statement.StatementServiceProvider;

/** Found by servers that have the query layer beside them. */
public final class PartiqlServiceProvider implements StatementServiceProvider {

    @Override
    public StatementService over(ItemStore store) {
        return new PartiqlService(store);
    }
}
