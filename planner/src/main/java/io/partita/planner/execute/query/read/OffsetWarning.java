package io.partita.planner.execute.query.read;

import io.partita.engine.api.gate.ForeignTimes;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.execute.access.Cursor;
import io.partita.planner.model.path.AccessPath;
import io.partita.planner.model.path.KeyColumn;
import io.partita.planner.model.session.Execution;
import java.util.function.UnaryOperator;

/** Warns when a range reads a timestamp that another client has written with an offset. The range may have missed others of that kind. */
final class OffsetWarning implements UnaryOperator<Item> {
    private final String name;
    private final PlacedAttribute attribute;
    private final Execution execution;
    private boolean hasWarned;

    private OffsetWarning(String name, Execution execution) {
        this.name = name;
        this.attribute = new PlacedAttribute(name);
        this.execution = execution;
    }

    /** Watches the timestamps in the key of a range. A packed one has only one spelling. */
    static Cursor<Item> watching(Cursor<Item> entries, AccessPath.KeyRange path, Execution execution) {
        Cursor<Item> watched = entries;
        for (KeyColumn column : path.key().columns()) {
            if (!column.isPacked() && column.type().isTimestamp()) {
                OffsetWarning warning = new OffsetWarning(column.attribute().name(), execution);
                if (ForeignTimes.of(path.key().target().table().definition()) == ForeignTimes.MISPLACED) {
                    warning.warn();
                }
                watched = watched.map(warning);
            }
        }
        return watched;
    }

    @Override
    public Item apply(Item entry) {
        if (!hasWarned && attribute.of(entry) instanceof StringValue time && ForeignTimes.hasOffset(time.value())) {
            warn();
        }
        return entry;
    }

    private void warn() {
        hasWarned = true;
        execution.warn(new Execution.Warning(
                Execution.Warning.OTHER_TYPE,
                "\"" + name
                        + "\" holds a time with an offset such as +02:00, which a range can miss or misplace; write such times in UTC and run CHECK TABLE, or index the column WHERE "
                        + name + " IS NOT NULL"));
    }
}
