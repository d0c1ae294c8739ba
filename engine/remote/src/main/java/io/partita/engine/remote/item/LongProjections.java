package io.partita.engine.remote.item;

import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.remote.expression.ExpressionWriter;
import java.util.List;

/** Applies the projections that were too long to be sent to the endpoint. */
final class LongProjections {
    private LongProjections() {}

    static Item apply(Projection projection, Item answer) {
        return ExpressionWriter.isTooLong(projection) ? projection.apply(answer) : answer;
    }

    static List<Item> apply(Projection projection, List<Item> answer) {
        return ExpressionWriter.isTooLong(projection)
                ? answer.stream().map(projection::apply).toList()
                : answer;
    }
}
