package io.partita.faults.world;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The table that the clients of a world use. */
public final class Schema {
    public static final String TABLE = "items";
    static final String BY_GROUP = "by-group";
    static final String BY_VALUE = "by-value";

    private static final KeyAttribute PARTITION = new KeyAttribute("pk", AttributeType.S);
    private static final KeyAttribute SORT = new KeyAttribute("sk", AttributeType.N);

    /** One that comes and goes. */
    public static final IndexDefinition LATE =
            index("late", new KeySchema(new KeyAttribute("g", AttributeType.S), null), IndexProjection.ALL);

    private Schema() {}

    public static TableDefinition definition() {
        return new TableDefinition(
                TABLE,
                new KeySchema(PARTITION, SORT),
                List.of(),
                List.of(
                        index(
                                BY_GROUP,
                                new KeySchema(new KeyAttribute("g", AttributeType.S), SORT),
                                IndexProjection.ALL),
                        index(
                                BY_VALUE,
                                new KeySchema(new KeyAttribute("v", AttributeType.S), null),
                                IndexProjection.KEYS_ONLY)),
                Map.of());
    }

    /** The same table with ordered keys, whose indexes also have the items without a group or value. */
    public static TableDefinition ordered() {
        TableDefinition hashed = definition();
        return TableDefinition.of(TABLE, hashed.key().inOrder())
                .withIndexes(hashed.indexes().stream()
                        .map(index -> index(
                                index.name(),
                                index.key()
                                        .inOrder(Set.of(index.key().partition().name())),
                                index.projection()))
                        .toList());
    }

    private static IndexDefinition index(String name, KeySchema key, IndexProjection projection) {
        return new IndexDefinition(name, IndexDefinition.Scope.GLOBAL, key, projection);
    }

    public static PrimaryKey key(ItemKey key) {
        return new PrimaryKey(AttributeValue.of(key.partition()), AttributeValue.of(key.sort()));
    }

    public static ItemKey keyOf(Item item) {
        AttributeValue.StringValue partition = (AttributeValue.StringValue) item.get("pk");
        AttributeValue.NumberValue sort = (AttributeValue.NumberValue) item.get("sk");
        return new ItemKey(partition.value(), sort.value().intValueExact());
    }

    public static Item item(ItemKey key, String value, @Nullable String group) {
        Map<String, AttributeValue> attributes = new LinkedHashMap<>();
        attributes.put("pk", AttributeValue.of(key.partition()));
        attributes.put("sk", AttributeValue.of(key.sort()));
        attributes.put("v", AttributeValue.of(value));
        if (group != null) {
            attributes.put("g", AttributeValue.of(group));
        }
        return Item.of(attributes);
    }
}
