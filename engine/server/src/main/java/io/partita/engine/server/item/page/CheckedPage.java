package io.partita.engine.server.item.page;

import io.partita.engine.api.request.Page;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.wire.Parameters;

/** A Query or Scan that the caller may do, and what it asks of the store. */
public record CheckedPage<R>(Parameters request, TableDefinition table, R read, PageAnswer.Items items) {

    Answer answer(Page page) {
        return new PageAnswer(request, table, page, items);
    }
}
