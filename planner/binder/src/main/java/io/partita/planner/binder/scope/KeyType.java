package io.partita.planner.binder.scope;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import org.jspecify.annotations.Nullable;

/** A key attribute of a table, which a literal of another type can never match. */
public record KeyType(String attribute, AttributeType type) {

    /** The key attribute of this name, or null if it is none. */
    public static @Nullable KeyType of(SqlTable table, String attribute) {
        for (KeyAttribute key : table.description().definition().key().attributes()) {
            if (key.name().equals(attribute)) {
                return new KeyType(attribute, key.type());
            }
        }
        return null;
    }

    /** Refuses a literal of another type; a type that is not known is checked when the statement is executed. */
    public void check(@Nullable AttributeType actual, Position position) {
        if (actual == null || actual == type) {
            return;
        }
        if (actual != AttributeType.NULL) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "key attribute " + attribute + " is a " + type.words() + ", and this is a " + actual.words()
                            + "; write " + cure(),
                    position);
        }
    }

    private String cure() {
        return switch (type) {
            case N -> "a number, without quotes";
            case B -> "a binary, X'..' or a parameter";
            default -> "a string, in single quotes";
        };
    }
}
