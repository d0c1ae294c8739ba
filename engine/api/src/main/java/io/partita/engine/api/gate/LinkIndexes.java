package io.partita.engine.api.gate;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds the indexes whose entries can stand for the links of foreign keys. Such an index has exactly the columns of the key, so the
 * children of a parent are in the order of their links. Data directories lack those links, so no later release may accept fewer indexes.
 */
public final class LinkIndexes {
    /**
     * The option with the ids of the foreign keys that an index may serve. That depends on how the parent compares values, which the child's
     * definition does not show.
     */
    public static final String OPTION = "partita.indexed_links";

    private LinkIndexes() {}

    /** Whether the option names a foreign key. */
    public static boolean isAllowed(TableSchema schema, int id) {
        return (" " + schema.options().get(OPTION) + " ").contains(" " + id + " ");
    }

    /** A schema whose option names exactly these foreign keys. */
    public static TableSchema allowing(TableSchema schema, List<Integer> ids) {
        Map<String, String> options = new HashMap<>(schema.options());
        options.compute(
                OPTION,
                (name, old) ->
                        ids.isEmpty() ? null : ids.stream().map(String::valueOf).collect(Collectors.joining(" ")));
        return schema.withOptions(options);
    }

    /** The ids of the foreign keys that an index can serve. */
    public static List<AttributeValue> servedBy(TableDefinition table, IndexDefinition index) {
        List<KeySchema.KeyAttribute> key = index.key().attributes();
        if (!table.tags().containsKey(OPTION)
                || !UniqueIndexes.isFit(table, index)
                || !key.stream().allMatch(attribute -> UniqueIndexes.isExactColumn(table, attribute))) {
            return List.of();
        }
        AttributeValue columns = AttributeValue.of(key.stream()
                .<AttributeValue>map(attribute -> AttributeValue.of(attribute.name()))
                .toList());
        return UniqueIndexes.documents(table.rules().get("constraints"))
                .filter(each -> AttributeValue.of(true).equals(each.get("links"))
                        && columns.equals(each.get("columns"))
                        && each.get("id") instanceof AttributeValue.NumberValue id
                        && isAllowed(table.schema(), id.value().intValue()))
                .map(each -> each.get("id"))
                .toList();
    }
}
