package io.partita.engine.api.table;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a store says of a table.
 *
 * @param definition as it was declared and altered since
 * @param status whether it can be used
 * @param version changes whenever the definition or a status changes, except that of a vector index; plans made for another version are stale
 * @param created when the table was made
 * @param size items and bytes; an estimate that a store may refresh seldom
 * @param indexes what there is to say of each index and vector index, by name
 * @param schemaStatus the version of the schema record in the definition
 */
public record TableDescription(
        TableDefinition definition,
        Status status,
        long version,
        Instant created,
        Size size,
        Map<String, IndexDescription> indexes,
        SchemaStatus schemaStatus) {

    /** A description without the schema record. */
    public TableDescription(
            TableDefinition definition,
            Status status,
            long version,
            Instant created,
            Size size,
            Map<String, IndexDescription> indexes) {
        this(definition, status, version, created, size, indexes, SchemaStatus.UNREAD);
    }

    public TableDescription {
        indexes = Map.copyOf(indexes);
    }

    public String name() {
        return definition.name();
    }

    /** The life of a table or of an index. */
    public enum Status {
        CREATING,
        ACTIVE,
        UPDATING,
        DELETING
    }

    /**
     * The state of the schema record of a table.
     *
     * @param version differs between different schemas, and between tables that have had the same name. Versions have
     *     no order. It is 0 if the record was not asked for
     * @param guardsWrites whether the store checks {@code WriteOptions.schemaVersion} as a part of each write
     * @param fault why declarations may be missing from the definition, with the cure; null if none are
     * @param fence ties requests to this version
     */
    public record SchemaStatus(
            long version, boolean guardsWrites, @Nullable String fault, Fence fence) {
        public static final SchemaStatus UNREAD = new SchemaStatus(0, false, null);

        /** Without a fence. */
        public SchemaStatus(long version, boolean guardsWrites, @Nullable String fault) {
            this(version, guardsWrites, fault, Fence.NONE);
        }

        /** Whether a write may have a schema version. The store checks it with the write, or within the delay of the fence. */
        public boolean takesVersions() {
            return guardsWrites || !fence.delay().isZero();
        }
    }

    /** An estimate of how much there is. */
    public record Size(long items, long bytes) {
        public static final Size ZERO = new Size(0, 0);

        public Size plus(Size other) {
            return new Size(items + other.items, bytes + other.bytes);
        }
    }

    /**
     * What a store says of an index.
     *
     * @param status a global index that is being filled is CREATING and cannot be read yet
     * @param size an estimate
     */
    public record IndexDescription(Status status, Size size) {}
}
