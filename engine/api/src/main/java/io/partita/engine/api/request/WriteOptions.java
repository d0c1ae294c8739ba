package io.partita.engine.api.request;

import io.partita.engine.api.expression.Condition;
import org.jspecify.annotations.Nullable;

/**
 * What the single-item writes have in common.
 *
 * @param condition must hold for the item as it is (an absent one has no attributes), or null for none
 * @param returnValues which attributes to return
 * @param returnItemOnFailure whether a failed condition's exception carries the item as it is
 * @param schemaVersion the version that the table's schema record must have, or 0 for any. With another version, the write
 *     fails with {@code StoreException.isSchemaChanged}. Only for a table whose {@code SchemaStatus.takesVersions}
 */
public record WriteOptions(
        @Nullable Condition condition, ReturnValues returnValues, boolean returnItemOnFailure, long schemaVersion) {

    /** The entry of ExpressionAttributeNames in which a request to a Partita server carries the schema version. */
    public static final String SCHEMA_VERSION_NAME = "#partita.schemaVersion";

    /** In place of a version: the write fits every schema that has no rules. Only an engine in this process takes it. */
    public static final long WITHOUT_RULES = -1;

    /** For any version of the schema. */
    public WriteOptions(@Nullable Condition condition, ReturnValues returnValues, boolean returnItemOnFailure) {
        this(condition, returnValues, returnItemOnFailure, 0);
    }

    /** Unconditional, nothing returned. */
    public static final WriteOptions DEFAULT = new WriteOptions(null, ReturnValues.NONE, false);

    public static WriteOptions onlyIf(Condition condition) {
        return new WriteOptions(condition, ReturnValues.NONE, false);
    }

    public WriteOptions returning(ReturnValues values) {
        return new WriteOptions(condition, values, returnItemOnFailure, schemaVersion);
    }

    /** The same, only for a table whose schema record has this version. */
    public WriteOptions withSchemaVersion(long version) {
        return new WriteOptions(condition, returnValues, returnItemOnFailure, version);
    }
}
