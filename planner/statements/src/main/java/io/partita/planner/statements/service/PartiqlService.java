package io.partita.planner.statements.service;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.statement.StatementGate;
import io.partita.engine.api.statement.StatementOutcome;
import io.partita.engine.api.statement.StatementRequest;
import io.partita.engine.api.statement.StatementResult;
import io.partita.engine.api.statement.StatementService;
import io.partita.engine.api.statement.TransactionResult;
import io.partita.planner.binder.partiql.ParsedStatement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The statements of the protocol over a store. Nothing is kept between two calls: a page token carries what the next
 * page needs.
 */
public final class PartiqlService implements StatementService {
    /** The longest statement. */
    static final int MAX_CHARS = 8192;

    private final ItemStore store;

    public PartiqlService(ItemStore store) {
        this.store = store;
    }

    @Override
    public StatementResult execute(StatementRequest request, StatementGate gate) {
        RequestBinder binder = new RequestBinder(store, request);
        ParsedStatement parsed = binder.parse();
        if (parsed.isCheck()) {
            throw StoreException.validation("EXISTS is only supported in ExecuteTransaction");
        }
        return new StatementRun(store).run(binder.bind(parsed, gate), request);
    }

    @Override
    public List<StatementOutcome> executeEach(List<StatementRequest> requests, StatementGate gate) {
        return new StatementBatch(store, requests, gate).run();
    }

    @Override
    public TransactionResult executeTogether(
            List<StatementRequest> requests, @Nullable RequestToken token, StatementGate gate) {
        return new StatementTransaction(store, requests, token, gate).run();
    }
}
