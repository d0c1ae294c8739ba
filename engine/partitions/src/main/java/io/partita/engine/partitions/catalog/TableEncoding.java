package io.partita.engine.partitions.catalog;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.api.table.TimeToLive;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyPosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A table as a document, and back: its definition with what is known of it beside. What lies in stores can be added
 * to, and its names never change.
 */
public final class TableEncoding {
    private static final String TIME_TO_LIVE = "timeToLive";
    private static final String RECOVERY = "recovery";
    private static final String LOCALITY = "locality";
    private static final String FORK_STATE = "forkState";

    private TableEncoding() {}

    /** A table with its indexes and partitions. */
    public static Item encode(Table table) {
        Map<String, AttributeValue> document = new LinkedHashMap<>();
        document.put("id", AttributeValue.of(table.id()));
        document.put("version", AttributeValue.of(table.version()));
        document.put("created", AttributeValue.of(table.created().toString()));
        DefinitionEncoding.write(table.definition(), table.schemaRecord(), document);
        document.put(partitionsMember(table.key()), encode(table.partitions()));
        document.put("indexes", DefinitionEncoding.list(table.indexes(), TableEncoding::encode));
        if (!table.timeToLive().equals(TimeToLive.NONE)) {
            document.put(TIME_TO_LIVE, encode(table.timeToLive()));
        }
        if (!table.recovery().equals(RecoveryPeriod.NONE)) {
            document.put(
                    RECOVERY,
                    DefinitionEncoding.document(Map.of(
                            "days",
                            AttributeValue.of(table.recovery().days()),
                            "since",
                            AttributeValue.of(table.recovery().sinceMillis()))));
        }
        if (!table.forkState().equals(ForkState.NONE)) {
            document.put(FORK_STATE, table.forkState().encode());
        }
        if (!table.locality().equals(Locality.NONE)) {
            document.put(LOCALITY, table.locality().encode());
        }
        return Item.of(document);
    }

    /**
     * The table of a document.
     *
     * @throws StoreException CORRUPTION if it is something else
     */
    public static Table decode(Item item) {
        try {
            return decode(new StoredMap(item.attributes()));
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw new StoreException(ErrorCode.CORRUPTION, "What a catalog says of a table is damaged: " + e, e);
        }
    }

    private static Table decode(StoredMap document) {
        TableDefinition definition = DefinitionEncoding.readTable(document);
        KeySchema key = definition.key();
        AttributeValue schema = document.entries().get(DefinitionEncoding.SCHEMA);
        String fault = null;
        try {
            definition = DefinitionEncoding.withRecord(definition, document);
        } catch (StoreException damaged) {
            // The items are intact, and so are the other tables.
            fault = damaged.getMessage() + "; declare its columns again with ALTER TABLE";
        }
        Table.Revision revision = new Table.Revision(
                Instant.parse(document.text("created")),
                document.number("version"),
                schema == null ? null : new Table.SchemaRecord(schema, fault),
                document.has(TIME_TO_LIVE) ? decodeTimeToLive(document.document(TIME_TO_LIVE)) : TimeToLive.NONE,
                document.has(RECOVERY) ? decodeRecovery(document.document(RECOVERY)) : RecoveryPeriod.NONE,
                document.has(FORK_STATE) ? ForkState.decode(document.document(FORK_STATE)) : ForkState.NONE,
                document.has(LOCALITY) ? Locality.decode(document.document(LOCALITY)) : Locality.NONE);

        PartitionMap partitions = decodePartitions(document, key);
        return new Table(
                document.integer("id"),
                definition,
                revision,
                partitions,
                document.documents("indexes").stream()
                        .map(index -> decodeIndex(index, key, partitions))
                        .toList());
    }

    private static AttributeValue encode(TimeToLive timeToLive) {
        return DefinitionEncoding.document(Map.of(
                "attribute", AttributeValue.of(Objects.requireNonNullElse(timeToLive.attribute(), "")),
                "changed", AttributeValue.of(timeToLive.changed().toEpochMilli())));
    }

    private static RecoveryPeriod decodeRecovery(StoredMap document) {
        return new RecoveryPeriod(document.integer("days"), document.number("since"));
    }

    private static TimeToLive decodeTimeToLive(StoredMap document) {
        String attribute = document.text("attribute");
        return new TimeToLive(attribute.isEmpty() ? null : attribute, Instant.ofEpochMilli(document.number("changed")));
    }

    private static AttributeValue encode(PartitionMap partitions) {
        return DefinitionEncoding.list(partitions.partitions(), partition -> AttributeValue.of(encode(partition)));
    }

    private static Map<String, AttributeValue> encode(Partition partition) {
        Map<String, AttributeValue> document = new TreeMap<>();
        document.put("id", AttributeValue.of(partition.id()));
        write(partition.range(), document);
        document.put("set", AttributeValue.of(partition.replicaSetId()));
        if (partition.lineage() != partition.id()) {
            document.put("lineage", AttributeValue.of(partition.lineage()));
        }
        Relocation relocation = partition.relocation();
        if (relocation != null) {
            document.put(
                    "relocation",
                    DefinitionEncoding.document(Map.of(
                            "to", AttributeValue.of(relocation.to()),
                            "id", AttributeValue.of(relocation.id()),
                            "frozen", AttributeValue.of(relocation.frozen()),
                            "version", AttributeValue.of(relocation.version()))));
        }
        return document;
    }

    /** Adds a range to a document. */
    static void write(HashRange range, Map<String, AttributeValue> document) {
        write("first", range.start(), document);
        write("last", range.storedEnd(), document);
    }

    private static void write(String name, KeyPosition position, Map<String, AttributeValue> document) {
        document.put(name, AttributeValue.of(position.hash()));
        if (position.hasKey()) {
            document.put(name + "Key", AttributeValue.of(position.key()));
        }
    }

    static HashRange readRange(StoredMap document) {
        return HashRange.stored(readPosition("first", document), readPosition("last", document));
    }

    private static KeyPosition readPosition(String name, StoredMap document) {
        return document.entries().get(name + "Key") instanceof AttributeValue.BinaryValue key
                ? new KeyPosition(document.number(name), key.bytes())
                : KeyPosition.of(document.number(name));
    }

    /** Stored catalogs have the partitions of an ordered key under a name of their own. */
    private static String partitionsMember(KeySchema key) {
        return key.ordered() ? "orderedPartitions" : "partitions";
    }

    private static PartitionMap decodePartitions(StoredMap document, KeySchema key) {
        return new PartitionMap(document.documents(partitionsMember(key)).stream()
                .map(partition -> new Partition(
                        partition.integer("id"),
                        readRange(partition),
                        // Before there were several, partitions did not say it.
                        partition.has("set") ? partition.integer("set") : 0,
                        partition.integer(partition.has("lineage") ? "lineage" : "id"),
                        partition.has("relocation") ? decodeRelocation(partition.document("relocation")) : null))
                .toList());
    }

    private static Relocation decodeRelocation(StoredMap document) {
        return new Relocation(
                document.integer("to"), document.integer("id"), document.flag("frozen"), document.number("version"));
    }

    private static AttributeValue encode(Index index) {
        Map<String, AttributeValue> document = new LinkedHashMap<>();
        document.put("id", AttributeValue.of(index.id()));
        document.put("status", AttributeValue.of(index.status().name()));
        DefinitionEncoding.write(index.definition(), document);
        if (index.isGlobal()) {
            document.put(partitionsMember(index.definition().key()), encode(index.partitions()));
        }
        return AttributeValue.of(document);
    }

    private static Index decodeIndex(StoredMap document, KeySchema tableKey, PartitionMap tablePartitions) {
        IndexDefinition definition = DefinitionEncoding.readIndex(document);
        return Index.of(
                document.integer("id"),
                definition,
                Status.valueOf(document.text("status")),
                tableKey,
                definition.isGlobal() ? decodePartitions(document, definition.key()) : tablePartitions);
    }
}
