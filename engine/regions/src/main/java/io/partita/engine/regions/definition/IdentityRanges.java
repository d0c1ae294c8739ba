package io.partita.engine.regions.definition;

import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import java.util.HashMap;
import java.util.Map;

/**
 * Gives the identity column of a table the range of its region's number. The options that say so are not shared, and
 * stay when the table is no longer global, because its rows keep the numbers of the other regions.
 */
final class IdentityRanges {

    private IdentityRanges() {}

    static long own(TableDefinition table) {
        return number(table, TableSchema.IDENTITY_RANGE);
    }

    static long last(TableDefinition table) {
        return number(table, TableSchema.LAST_IDENTITY_RANGE);
    }

    private static long number(TableDefinition table, String option) {
        String text = table.tags().getOrDefault(option, "");
        return text.matches("[0-9]{1,9}") ? Long.parseLong(text) : 0;
    }

    static TableSchema with(TableSchema schema, long own, long last) {
        Map<String, String> options =
                new HashMap<>(schema.withoutIdentityRanges().options());
        if (schema.hasIdentity()) {
            options.put(TableSchema.IDENTITY_RANGE, Long.toString(own));
            options.put(TableSchema.LAST_IDENTITY_RANGE, Long.toString(last));
        }
        return schema.withOptions(options);
    }
}
