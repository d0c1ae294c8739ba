package io.partita.planner.execute.write;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.entity.Entity;
import io.partita.planner.model.expression.Arguments;
import org.jspecify.annotations.Nullable;

/** The rows of an entity view as items, with the keys that the view does not show. */
public record EntityItems(RowSource rows, Entity entity, Arguments arguments) implements RowSource {
    @Override
    public @Nullable AttributeValue next() {
        AttributeValue row = rows.next();
        return row == null
                ? null
                : AttributeValue.of(
                        entity.insert(CollectedRows.item(row), arguments).attributes());
    }

    @Override
    public void close() {
        rows.close();
    }
}
