package io.partita.planner.catalog.table;

import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import java.util.HashMap;
import java.util.Map;

/**
 * What a view becomes if a change of a table happens. That change also puts a new random mark into the table's schema
 * record, so every reader can tell which definition holds, also after the changing client has died.
 *
 * @param before the table as the change found it
 * @param after the table as the change leaves it
 */
public record ViewSuccessor(View view, Mark before, Mark after) {
    /** The name of a table and its mark, which is empty until a view has followed the table. */
    public record Mark(String table, String id) {
        private static final String OPTION = "partita.view_mark";

        public static Mark of(TableDefinition table) {
            return new Mark(table.name(), table.tags().getOrDefault(OPTION, ""));
        }

        /** A schema with this mark in the place of its own. */
        public TableSchema in(TableSchema schema) {
            Map<String, String> options = new HashMap<>(schema.options());
            options.put(OPTION, id);
            return schema.withOptions(options);
        }
    }
}
