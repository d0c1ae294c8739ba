package io.partita.engine.api.validation;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.OversizedItem;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.item.NumberList;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The limits of items, and whether an item fits its table.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Constraints.html">Quotas and
 * constraints</a>; texts as the service answers them.
 */
public final class ItemValidation {
    /** How deep a document may be: an attribute's value lies at level 1, an element of it at level 2. */
    public static final int MAX_LEVELS = 32;

    /** The most bytes of an attribute name. */
    public static final int MAX_NAME_BYTES = 65_535;

    private ItemValidation() {}

    /**
     * Checks an item that is to be put.
     *
     * @throws StoreException VALIDATION
     */
    public static void checkPut(TableDefinition table, Item item) {
        checkDocument(item);
        checkTableKey(table, item);
        for (IndexDefinition index : table.indexes()) {
            checkIndexKey(table, index, item);
        }
        VectorValidation.check(table, item, name -> true);
        checkSize(table, item, "Item size has exceeded the maximum allowed size");
    }

    /**
     * Checks an update before it is applied: that it makes sense, leaves the key alone, and gives index keys their types.
     *
     * @throws StoreException VALIDATION
     */
    public static void checkUpdate(TableDefinition table, Update update) {
        update.check();
        for (Update.Action action : update.actions()) {
            String attribute = action.path().attribute();
            if (table.key().contains(attribute)) {
                throw StoreException.validation(RefusalTexts.keyUpdated(attribute));
            }
        }
        if (!table.indexes().isEmpty()) {
            List<Path> paths = new ArrayList<>();
            for (Update.Action action : update.actions()) {
                checkAssignedType(table, action);
                paths.add(action.path());
            }
            KeyPaths.check(table, paths);
        }
    }

    private static void checkAssignedType(TableDefinition table, Update.Action action) {
        AttributeType type = assignedType(action);
        if (type == null || !action.path().isTopLevel()) {
            return;
        }
        for (IndexDefinition index : table.indexes()) {
            for (KeyAttribute attribute : index.key().attributes()) {
                if (attribute.name().equals(action.path().attribute())) {
                    checkIndexKeyType(index, attribute, type);
                }
            }
        }
    }

    /** The type of what an action writes, or null if it depends on the item. */
    private static @Nullable AttributeType assignedType(Update.Action action) {
        if (action instanceof Update.Add add) {
            return add.value().type();
        }
        Update.Value value = action instanceof Update.SetTo set ? set.value() : null;
        if (value instanceof Update.Constant constant) {
            return constant.value().type();
        } else if (value instanceof Update.Plus || value instanceof Update.Minus) {
            return AttributeType.N;
        }
        return value instanceof Update.ListAppend ? AttributeType.L : null;
    }

    /**
     * Checks that the keys of indexes have their types, in the words for an item that is put.
     *
     * @throws StoreException VALIDATION
     */
    public static void checkIndexKeyTypes(TableDefinition table, Item item) {
        for (IndexDefinition index : table.indexes()) {
            for (KeyAttribute attribute : index.key().attributes()) {
                AttributeValue value = item.get(attribute.name());
                if (!isAbsent(table, value)) {
                    checkIndexKeyType(index, attribute, value.type());
                }
            }
        }
    }

    /**
     * Checks an item after an update, which has been checked by itself and has not changed the key.
     *
     * @throws StoreException VALIDATION
     */
    public static void checkUpdated(TableDefinition table, Item item) {
        checkDocument(item);
        for (IndexDefinition index : table.indexes()) {
            for (KeyAttribute attribute : index.key().attributes()) {
                checkUpdatedIndexKey(table, index, attribute, item.get(attribute.name()));
            }
        }
        checkSize(table, item, "Item size to update has exceeded the maximum allowed size");
    }

    /**
     * Checks what holds for the items of every table but their size: the names of attributes, and how deep documents are.
     *
     * @throws StoreException VALIDATION
     */
    public static void checkDocument(Item item) {
        item.attributes().forEach((name, value) -> {
            checkName(name);
            checkLevels(value, 1);
        });
    }

    private static void checkSize(TableDefinition table, Item item, String refusal) {
        if (item.sizeBytes() > ItemSize.MAX_ITEM_BYTES) {
            throw new StoreException(ErrorCode.VALIDATION, refusal, new OversizedItem(table.name(), item.sizeBytes()));
        }
    }

    /** Never goes deeper than the limit, however deep the value is. */
    private static void checkLevels(AttributeValue value, int level) {
        if (level > MAX_LEVELS) {
            throw StoreException.validation(RefusalTexts.TOO_DEEP);
        }
        if (value instanceof MapValue map) {
            for (Map.Entry<String, AttributeValue> entry : map.entries().entrySet()) {
                checkName(entry.getKey());
                checkLevels(entry.getValue(), level + 1);
            }
        } else if (value instanceof ListValue list
                && (level == MAX_LEVELS || !(list.elements() instanceof NumberList))) {
            for (AttributeValue element : list.elements()) {
                checkLevels(element, level + 1);
            }
        }
    }

    private static void checkName(String name) {
        if (name.isEmpty()) {
            throw StoreException.validation(
                    "One or more parameter values were invalid: Attribute name must not be empty");
        }
        checkNameSize(name);
    }

    /**
     * Checks that the name of an attribute has at most {@link #MAX_NAME_BYTES}.
     *
     * @throws StoreException VALIDATION
     */
    public static void checkNameSize(String name) {
        // A char takes three bytes at most.
        if (name.length() > MAX_NAME_BYTES / 3 && ItemSize.utf8Length(name) > MAX_NAME_BYTES) {
            throw StoreException.validation(
                    "One or more parameter values were invalid: Attribute name is too large, must be less than 65536 bytes");
        }
    }

    private static void checkTableKey(TableDefinition table, Item item) {
        KeyValidation.checkPartitionSize(tableKeyValue(table.key().partition(), item));
        KeyAttribute sort = table.key().sort();
        if (sort != null) {
            KeyValidation.checkSortSize(tableKeyValue(sort, item));
        }
    }

    private static AttributeValue tableKeyValue(KeyAttribute attribute, Item item) {
        AttributeValue value = item.get(attribute.name());
        if (value == null) {
            throw StoreException.validation(RefusalTexts.keyMissing(attribute.name()));
        }
        if (value.type() != attribute.type()) {
            throw StoreException.validation("One or more parameter values were invalid: Type mismatch for key "
                    + attribute.name() + " expected: " + attribute.type() + " actual: " + value.type());
        }
        KeyValidation.checkNotEmpty(attribute.name(), value);
        return value;
    }

    /** Refuses an item that does not fit an index. */
    public static void checkIndexKey(TableDefinition table, IndexDefinition index, Item item) {

        for (KeyAttribute attribute : index.key().attributes()) {
            AttributeValue value = item.get(attribute.name());
            if (isAbsent(table, value) || table.key().contains(attribute.name())) {
                continue;
            }
            checkIndexKeyType(index, attribute, value.type());
            if (table.takesAnyIndexKeys()) {
                continue;
            } else if (KeyValidation.isEmpty(value)) {
                throw StoreException.validation(
                        "One or more parameter values are not valid. A value specified for a secondary index key is not supported. "
                                + "The AttributeValue for a key attribute cannot contain an empty "
                                + value.type().words() + " value. IndexName: " + index.name() + ", IndexKey: "
                                + attribute.name());
            }
            if (index.key().partitions().contains(attribute)) {
                KeyValidation.checkPartitionSize(value);
            } else {
                KeyValidation.checkSortSize(value);
            }
        }
    }

    private static void checkIndexKeyType(IndexDefinition index, KeyAttribute attribute, AttributeType type) {
        if (type != attribute.type()) {
            throw StoreException.validation("One or more parameter values were invalid: Type mismatch for Index Key "
                    + attribute.name() + " Expected: " + attribute.type() + " Actual: " + type + " IndexName: "
                    + index.name());
        }
    }

    private static void checkUpdatedIndexKey(
            TableDefinition table, IndexDefinition index, KeyAttribute attribute, @Nullable AttributeValue value) {
        if (isAbsent(table, value)) {
            return;
        }
        if (value.type() != attribute.type()) {
            throw StoreException.validation(
                    "The update expression attempted to update the secondary index key to unsupported type");
        }
        if (table.takesAnyIndexKeys()) {
            return;
        } else if (KeyValidation.isEmpty(value)) {
            throw StoreException.validation(
                    "One or more parameter values are not valid. The update expression attempted to update a secondary index key to a value that is not supported. "
                            + "The AttributeValue for a key attribute cannot contain an empty "
                            + value.type().words() + " value.");
        }
        boolean isPartition = index.key().partitions().contains(attribute);
        int limit = isPartition ? KeyValidation.MAX_PARTITION_KEY_BYTES : KeyValidation.MAX_SORT_KEY_BYTES;
        if (KeyValidation.bytes(value) > limit) {
            throw StoreException.validation(
                    "The update expression attempted to update the secondary index key beyond allowed size limits");
        }
    }

    /** A row of a SQL table may have held NULL since before the index was created. */
    static boolean isAbsent(TableDefinition table, @Nullable AttributeValue value) {
        return value == null || (value.type() == AttributeType.NULL && table.takesAnyIndexKeys());
    }
}
