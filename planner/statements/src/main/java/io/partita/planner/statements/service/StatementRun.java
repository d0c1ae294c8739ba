package io.partita.planner.statements.service;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.statement.StatementRequest;
import io.partita.engine.api.statement.StatementResult;
import io.partita.planner.statements.service.read.BoundRead;
import io.partita.planner.statements.service.read.PageReader;
import io.partita.planner.statements.service.read.PageToken;
import io.partita.planner.statements.service.read.ReadPage;
import io.partita.planner.statements.service.read.ReadPosition;
import java.util.List;

/** Does what a statement was bound to do. */
final class StatementRun {
    private final ItemStore store;

    StatementRun(ItemStore store) {
        this.store = store;
    }

    StatementResult run(BoundRequest bound, StatementRequest request) {
        if (bound instanceof BoundRequest.Read read) {
            return read(read.read(), request);
        } else if (bound instanceof BoundRequest.Write write) {
            return write(write.write());
        }
        throw new IllegalStateException("a statement without a meaning: " + bound);
    }

    private StatementResult read(BoundRead read, StatementRequest request) {
        ReadPosition start = PageToken.read(request);
        if (start != null && start.read() >= Math.max(1, read.reads().size())) {
            throw PageToken.mismatch();
        }
        ReadPage page = new PageReader(store, read, request.consistent()).read(request.limit(), start);
        ReadPosition next = page.next();
        return new StatementResult(
                read.target().table().name(),
                page.items(),
                next == null ? null : PageToken.write(request, next),
                next == null ? null : next.lastKey(),
                page.consumed());
    }

    private StatementResult write(BoundWrite write) {
        WriteResponse response;
        try {
            response = store.write(write.request());
        } catch (StoreException failure) {
            throw write.refusal(failure);
        }
        Item attributes = response.attributes();
        List<Item> items = write.isReturning()
                        && attributes != null
                        && !attributes.attributes().isEmpty()
                ? List.of(attributes)
                : List.of();
        return new StatementResult(write.request().table(), items, null, null, response.consumed());
    }
}
