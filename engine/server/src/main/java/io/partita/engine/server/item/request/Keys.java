package io.partita.engine.server.item.request;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.server.error.ServiceException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Primary keys as requests have them: attributes by name. */
public final class Keys {
    private Keys() {}

    /**
     * The key of an item.
     *
     * @throws ServiceException VALIDATION if there are other attributes than those of the schema
     */
    public static PrimaryKey of(KeySchema schema, Map<String, AttributeValue> attributes) {
        if (attributes.size() != schema.attributes().size()) {
            throw mismatch();
        }
        return in(schema, attributes);
    }

    /**
     * The key of an item among others that a store judges together. Where there are other attributes than those of the schema, it
     * is a key that no table has, so that the store refuses this item and judges the others.
     */
    public static PrimaryKey judged(KeySchema schema, Map<String, AttributeValue> attributes) {
        PrimaryKey key = attributes.size() == schema.attributes().size() ? find(schema, attributes) : null;
        return key == null ? PrimaryKey.of(AttributeValue.of(attributes)) : key;
    }

    /** The key of an item that has other attributes beside, or null if an attribute of the key is not there. */
    public static @Nullable PrimaryKey find(KeySchema schema, Map<String, AttributeValue> item) {
        AttributeValue partition = item.get(schema.partition().name());
        KeyAttribute sortAttribute = schema.sort();
        AttributeValue sort = sortAttribute == null ? null : item.get(sortAttribute.name());
        return partition == null || (sortAttribute != null && sort == null) ? null : new PrimaryKey(partition, sort);
    }

    /**
     * The key of an item that has other attributes beside.
     *
     * @throws ServiceException VALIDATION if an attribute of the key is not there
     */
    public static PrimaryKey in(KeySchema schema, Map<String, AttributeValue> item) {
        PrimaryKey key = find(schema, item);
        if (key == null) {
            throw mismatch();
        }
        return key;
    }

    public static ServiceException mismatch() {
        return ServiceException.validation("The provided key element does not match the schema");
    }
}
