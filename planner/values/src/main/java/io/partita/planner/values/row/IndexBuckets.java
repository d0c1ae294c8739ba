package io.partita.planner.values.row;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The buckets of an index that gives ranges at a store without ordered keys. The partition key of such an index is a hash of its
 * first column, and its sort key packs all its columns. So one value lies in one bucket, and a range is a merge of all of them.
 */
public final class IndexBuckets {
    /** What the name of an attribute that holds a bucket begins with. */
    public static final String ATTRIBUTE = Hidden.PREFIX + "bucket";

    /** The partition keys of all buckets. */
    public static final List<AttributeValue> ALL = IntStream.range(0, 8)
            .mapToObj(bucket -> PackedSqlValues.of(List.of(AttributeValue.of(Integer.toString(bucket)))))
            .toList();

    private IndexBuckets() {}

    /** Whether this is the key of an index of buckets. */
    public static boolean areIn(KeySchema key) {
        return isAttribute(key.partition().name());
    }

    /** The attribute of a key that holds its first column. */
    public static KeyAttribute leading(KeySchema key) {
        return areIn(key) ? key.sorts().get(0) : key.partition();
    }

    public static boolean isAttribute(String name) {
        return name.startsWith(ATTRIBUTE);
    }

    /** The bucket of a column or expression, as SQL text. Writers keep the index by it, as they keep any index of an expression. */
    public static String expression(String part) {
        return "TRANSLATE(SUBSTR(MD5(COALESCE(TO_JSON(" + part + "), '')), 1, 1), '89abcdef', '01234567')";
    }
}
