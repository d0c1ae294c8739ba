package io.partita.planner.queries.access;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.validation.KeyValidation;

/** DynamoDB's limits for the values in the key of an index. An item that is older than the index may be beyond them, and then has no entry. */
public final class IndexKeys {
    private IndexKeys() {}

    public static int mostBytes(KeySchema key, KeyAttribute attribute) {
        return key.partitions().contains(attribute)
                ? KeyValidation.MAX_PARTITION_KEY_BYTES
                : KeyValidation.MAX_SORT_KEY_BYTES;
    }

    /** Whether a value is neither empty nor too long. */
    public static boolean fits(KeySchema key, KeyAttribute attribute, AttributeValue value) {
        return !KeyValidation.isEmpty(value) && ItemSize.of(value) <= mostBytes(key, attribute);
    }
}
