package io.partita.engine.remote.item;

import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.remote.expression.ExpressionWriter;

/** Applies the projections that were too long to be sent to the endpoint. */
final class LongProjections {
    private LongProjections() {}

    static Item apply(Projection projection, Item answer) {
        return ExpressionWriter.isTooLong(projection) ? projection.apply(answer) : answer;
    }

    static Page apply(Projection projection, Page answer) {
        return ExpressionWriter.isTooLong(projection)
                ? new Page(
                        answer.items().stream().map(projection::apply).toList(),
                        answer.count(),
                        answer.scannedCount(),
                        answer.lastKey(),
                        answer.consumed())
                : answer;
    }
}
