package io.partita.engine.server.table;

import io.partita.engine.api.stream.StreamTags;
import io.partita.engine.api.table.ColumnTags;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.server.error.ServiceException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The declarations of a table as Amazon shows them in its tags. Drivers read and change them so at a cache node before Amazon. */
final class DeclarationTags {
    private DeclarationTags() {}

    /** All tags, with those that show the declared columns if they fit. */
    static Map<String, String> of(TableDefinition table) {
        Map<String, String> own = StreamTags.without(table.tags());
        return ColumnTags.fit(table.columns(), own) ? ColumnTags.with(table.columns(), own) : own;
    }

    /** The schema after a change of these tags. */
    static TableSchema changed(TableDefinition table, Map<String, String> before, Map<String, String> after) {
        TableSchema schema = table.schema();
        Map<String, String> old = columnTags(before);
        Map<String, String> wanted = columnTags(after);
        if (wanted.equals(old)) {
            return schema.redeclared(schema.columns(), TableSchema.optionsIn(after));
        } else if (old.isEmpty() && !schema.columns().isEmpty()) {
            throw ServiceException.validation("The columns of table " + table.name()
                    + " do not fit into tags; alter it at the upstream endpoint of this cache node");
        }
        // Tools remove all tags that they do not manage, and do not mean to remove declarations. No driver removes
        // that of a key.
        boolean isRemoval = old.entrySet().containsAll(wanted.entrySet());
        boolean declaresKey =
                schema.columns().stream().anyMatch(column -> table.key().contains(column.name()));
        return isRemoval && (declaresKey || !wanted.isEmpty())
                ? schema
                : schema.redeclared(ColumnTags.in(after), TableSchema.optionsIn(after));
    }

    private static Map<String, String> columnTags(Map<String, String> tags) {
        Map<String, String> ofColumns = new LinkedHashMap<>(tags);
        ofColumns.keySet().removeIf(key -> !key.startsWith(ColumnTags.PREFIX));
        return ofColumns;
    }
}
