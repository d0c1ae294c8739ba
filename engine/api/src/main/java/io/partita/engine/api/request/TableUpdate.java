package io.partita.engine.api.request;

import io.partita.engine.api.capacity.CapacityChange;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.VectorIndex;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One change of a table (UpdateTable). The protocol can neither truncate nor rename a table, so an endpoint other than a
 * Partita server refuses that with NOT_SUPPORTED.
 */
public sealed interface TableUpdate {

    String table();

    /** The schema records that it replaces. */
    default List<Alter> alters() {
        return this instanceof Alter alter ? List.of(alter) : List.of();
    }

    /** The name of the table after the change. */
    default String nameAfter() {
        return this instanceof Alter alter
                ? alter.name()
                : this instanceof Redefine redefine ? redefine.name() : table();
    }

    /**
     * Adds a global index and fills it from the table's items while reads and writes go on.
     *
     * @param capacity of the index; without units, it gets as many as its table has
     */
    record AddIndex(String table, IndexDefinition index, CapacityChange capacity) implements TableUpdate {
        public AddIndex(String table, IndexDefinition index) {
            this(table, index, CapacityChange.NONE);
        }
    }

    /** Drops a global index. */
    record DropIndex(String table, String index) implements TableUpdate {}

    /** Adds a vector index, and fills it while reads and writes go on. Items whose vectors do not fit are left out. */
    record AddVectorIndex(String table, VectorIndex index) implements TableUpdate {}

    record DropVectorIndex(String table, String index) implements TableUpdate {}

    /** Removes all items at once, with the entries of all indexes; everything else stays. Refused while the table has a stream. */
    record Truncate(String table) implements TableUpdate {}

    /**
     * Replaces the name, the columns and the tags, whatever they are now. {@link Alter} loses no concurrent change.
     *
     * @param name the name from here on, which may be the old one
     * @param columns the declared columns
     * @param tags all of them
     */
    record Redefine(String table, String name, List<ColumnDefinition> columns, Map<String, String> tags)
            implements TableUpdate {
        public Redefine {
            columns = List.copyOf(columns);
            tags = Map.copyOf(tags);
        }

        /** The same change of the table as it is described. */
        public Alter on(TableDescription now) {
            TableSchema schema = new TableSchema(
                    columns,
                    TableSchema.optionsIn(tags),
                    now.definition().comment(),
                    now.definition().rules());
            return new Alter(
                    table,
                    name,
                    schema,
                    TableSchema.otherTags(tags),
                    now.schemaStatus().version());
        }
    }

    /**
     * Replaces the schema record by compare-and-set. If the record has another version, the store changes nothing and fails
     * with {@code StoreException.isSchemaChanged}.
     *
     * @param name the name from here on, which may be the old one
     * @param otherTags all tags beside the options of the schema, or null to leave them as they are
     * @param version that of the record which the caller has read
     * @param conversion what happens to all items in the same moment, or null. A store that cannot do it fails with NOT_SUPPORTED
     */
    record Alter(
            String table,
            String name,
            TableSchema schema,
            @Nullable Map<String, String> otherTags,
            long version,
            @Nullable Conversion conversion)
            implements TableUpdate {

        /** The items stay as they are. */
        public Alter(
                String table, String name, TableSchema schema, @Nullable Map<String, String> otherTags, long version) {
            this(table, name, schema, otherTags, version, null);
        }

        public Alter {
            otherTags = otherTags == null ? null : Map.copyOf(otherTags);
        }
    }

    /**
     * Changes a table that has no items, all at once or not at all. It fails with CONDITIONAL_CHECK_FAILED if the table has an item, or a prepared write of
     * one. Only a single engine in this process takes it, and only for tables with the default settings. Otherwise it fails with NOT_SUPPORTED.
     *
     * @param alter keeps the name of the table
     * @param guards a table to create, or null
     * @param parents the same for other tables, which may have items
     * @param indexes to add
     */
    record WhileEmpty(Alter alter, @Nullable TableDefinition guards, List<Alter> parents, List<IndexDefinition> indexes)
            implements TableUpdate {
        public WhileEmpty {
            parents = List.copyOf(parents);
            indexes = List.copyOf(indexes);
        }

        @Override
        public String table() {
            return alter.table();
        }

        @Override
        public List<Alter> alters() {
            return Stream.concat(Stream.of(alter), parents.stream()).toList();
        }

        public static StoreException unsupported() {
            return new StoreException(ErrorCode.NOT_SUPPORTED, "This store changes one table at a time");
        }
    }

    /** Replaces the provisioned units, the deletion protection and the class at once. */
    record Configure(String table, TableSettings settings) implements TableUpdate {}

    /** Starts a new stream, or ends the current one if the view is null. Refused if that is so already. */
    record SwitchStream(String table, @Nullable StreamView view) implements TableUpdate {}

    /** Lets items expire by an attribute, or no longer. Refused if that is so already, or if they expire by another one. */
    record SwitchTimeToLive(String table, String attribute, boolean isEnabled) implements TableUpdate {}

    /** Changes billing and units as the table has them then, and records the time. */
    record ChangeCapacity(String table, CapacityChange change) implements TableUpdate {}

    /** Replaces the auto scaling of a dimension, or ends it if the target is null. Units outside the bounds move into them at once. Only Partita has it. */
    record Scale(
            String table, Dimension dimension, @Nullable ScalingTarget target) implements TableUpdate {}

    /**
     * Replaces a resource policy, or removes it if the text is null.
     *
     * @param stream the label of a stream, or {@code ResourcePolicy.OF_TABLE}
     * @param expected the revision that it must have, 0 for no policy, or null for any. Otherwise the change fails with CONDITIONAL_CHECK_FAILED
     */
    record SetPolicy(
            String table,
            String stream,
            @Nullable String text,
            @Nullable Long expected) implements TableUpdate {}

    /** Copies the table to another region while reads and writes go on, and replicates it from then on. It switches the stream on. */
    record AddReplica(String table, String region) implements TableUpdate {}

    /**
     * Makes a mirror an ordinary table, once it has the changes that its source had at the call. Only Partita has it.
     *
     * @param isForced whether it keeps the items as they are, without waiting for those
     */
    record DetachMirror(String table, boolean isForced) implements TableUpdate {}

    /** Ends the replication to another region, which then drops its table. */
    record DropReplica(String table, String region) implements TableUpdate {}
}
