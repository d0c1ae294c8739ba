package io.partita.planner.binder.definition.index;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.definition.sketch.Refusal;

/** Makes key attributes of columns. */
public final class KeyAttributes {
    private KeyAttributes() {}

    public static KeyAttribute of(String name, AttributeType type, Position position) {
        if (type == AttributeType.NULL) {
            throw Refusal.invalid(
                    "the key column " + name
                            + " has no type; declare one, or cast the column in the query that makes it",
                    position);
        } else if (!type.mayBeKey()) {
            throw Refusal.invalid(
                    "the key column " + name + " is a " + type.words()
                            + "; a key must be a STRING, a NUMBER or a BINARY, or one of the types that are stored as these",
                    position);
        }
        return new KeyAttribute(name, type);
    }
}
