package io.partita.planner.values.error;

import io.partita.engine.api.item.AttributeValue;
import java.util.List;

/**
 * The constraint that a row breaks.
 *
 * @param parts of a unique key; empty for other constraints
 * @param duplicate the values of those parts, which another row has too
 * @param detail what PostgreSQL says of a foreign key, with its values; empty for other constraints
 */
public record BrokenConstraint(
        String name, String table, List<String> parts, List<AttributeValue> duplicate, String detail) {
    public BrokenConstraint(String name, String table, List<String> parts, List<AttributeValue> duplicate) {
        this(name, table, parts, duplicate, "");
    }

    public static BrokenConstraint ofForeignKey(String name, String table, String detail) {
        return new BrokenConstraint(name, table, List.of(), List.of(), detail);
    }

    /** Names it without any value, for a client that may not read them. */
    public String words() {
        return "constraint \"" + name + "\" of table \"" + table + "\"";
    }
}
