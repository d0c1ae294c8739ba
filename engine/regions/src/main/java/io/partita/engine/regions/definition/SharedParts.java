package io.partita.engine.regions.definition;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.api.table.VectorIndexEncoding;
import io.partita.engine.partitions.catalog.DefinitionEncoding;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A table as the parts of a {@link SharedDefinition}, and back. */
final class SharedParts {
    /** What a replica is created with, and what is not shared afterwards: keys, local indexes and provisioned units. */
    static final String BASE = "base";

    private static final String SCHEMA = "schema";
    static final String EXPIRY = "expiry";
    private static final String INDEX = "index/";
    private static final String VECTOR_INDEX = "vectorIndex/";

    /** Precedes the name of an index's part, for the same index with its order. */
    private static final String ORDERED = "ordered/";

    private SharedParts() {}

    /** The part with the number under which a region has got its table. It tells a region that it has lost its data. */
    static String held(String region) {
        return "held/" + region;
    }

    static AttributeValue base(Table table) {
        TableSettings.Throughput units = table.definition().settings().throughput();
        return AttributeValue.of(DefinitionEncoding.encode(TableDefinition.of(table.name(), table.key())
                        .withIndexes(table.localIndexes().stream()
                                .map(Index::definition)
                                .toList())
                        .withSettings(
                                TableSettings.DEFAULT.withThroughput(units == null ? null : units.units(), Map.of())))
                .attributes());
    }

    /** The parts that can change. */
    static SortedMap<String, AttributeValue> of(Table table) {
        SortedMap<String, AttributeValue> parts = new TreeMap<>();
        parts.put(SCHEMA, SchemaEncoding.encode(table.definition().schema().withoutIdentityRanges()));
        if (table.timeToLive().attribute() != null) {
            parts.put(EXPIRY, AttributeValue.of(table.timeToLive().attribute()));
        }
        table.definition()
                .vectorIndexes()
                .forEach(index -> parts.put(VECTOR_INDEX + index.name(), VectorIndexEncoding.encode(index)));
        table.globalIndexes()
                .forEach(index -> parts.put(
                        INDEX + index.name(),
                        AttributeValue.of(
                                DefinitionEncoding.encode(index.definition()).attributes())));
        return parts;
    }

    /**
     * A definition with the value of a part. An ordered index is shared twice, with and without its order. Stored definitions have
     * both parts, and {@link #value} takes the ordered one only while it agrees with the other.
     */
    static SharedDefinition with(SharedDefinition shared, String name, @Nullable AttributeValue value, String author) {
        AttributeValue plain = value != null && isIndex(name) ? withoutOrder(value) : value;
        AttributeValue ordered = Objects.equals(plain, value) ? null : value;
        SharedDefinition next = shared.with(name, plain, author);
        return Objects.equals(ordered, shared.value(ORDERED + name))
                ? next
                : next.with(ORDERED + name, ordered, author);
    }

    /** The value that a part is to have here, or null. */
    static @Nullable AttributeValue value(SharedDefinition shared, String name) {
        AttributeValue ordered = shared.value(ORDERED + name);
        return ordered != null && withoutOrder(ordered).equals(shared.value(name)) ? ordered : shared.value(name);
    }

    private static AttributeValue withoutOrder(AttributeValue part) {
        IndexDefinition index = DefinitionEncoding.decodeIndex(item(part));
        return AttributeValue.of(DefinitionEncoding.encode(new IndexDefinition(
                        index.name(), index.scope(), index.key().hashed(), index.projection()))
                .attributes());
    }

    static boolean canChange(String name) {
        return name.equals(SCHEMA) || name.equals(EXPIRY) || isIndex(name) || name.startsWith(VECTOR_INDEX);
    }

    static boolean isIndex(String name) {
        return name.startsWith(INDEX);
    }

    /** The table of a new replica, without its expiry. */
    static TableDefinition table(GlobalTable global, long number) {
        SharedDefinition shared = global.shared();
        TableDefinition base = DefinitionEncoding.decodeTable(item(shared.value(BASE)));
        List<IndexDefinition> indexes = new ArrayList<>(base.indexes());
        List<VectorIndex> vectors = new ArrayList<>();
        shared.parts().forEach((name, part) -> {
            if (name.startsWith(VECTOR_INDEX) && part.value() != null) {
                vectors.add(vectorIndex(part.value()));
            } else if (isIndex(name) && part.value() != null) {
                indexes.add(DefinitionEncoding.decodeIndex(item(value(shared, name))));
            }
        });
        return base.withName(global.name())
                .withIndexes(indexes)
                .withSchema(
                        IdentityRanges.with(SchemaEncoding.decode(shared.value(SCHEMA)), number, shared.lastNumber()))
                .withSettings(base.settings()
                        .withVectorIndexes(vectors)
                        .withStream(StreamSettings.of(StreamView.NEW_AND_OLD_IMAGES)));
    }

    private static VectorIndex vectorIndex(AttributeValue part) {
        return VectorIndexEncoding.decode(new StoredMap(item(part).attributes()));
    }

    private static Item item(@Nullable AttributeValue value) {
        if (value instanceof AttributeValue.MapValue map) {
            return Item.of(map.entries());
        }
        throw new StoreException(ErrorCode.CORRUPTION, "The definition of a global table lacks a part");
    }

    /** The updates that give a table the value of a part. */
    static List<TableUpdate> updates(Table table, String name, @Nullable AttributeValue value) {
        List<TableUpdate> updates = new ArrayList<>();
        if (name.equals(SCHEMA)) {
            TableSchema schema = IdentityRanges.with(
                    SchemaEncoding.decode(value),
                    IdentityRanges.own(table.definition()),
                    IdentityRanges.last(table.definition()));
            updates.add(new TableUpdate.Alter(table.name(), table.name(), schema, null, table.schemaVersion()));
        } else if (name.equals(EXPIRY)) {
            if (table.timeToLive().attribute() != null) {
                updates.add(new TableUpdate.SwitchTimeToLive(
                        table.name(), table.timeToLive().attribute(), false));
            }
            if (value instanceof AttributeValue.StringValue attribute) {
                updates.add(new TableUpdate.SwitchTimeToLive(table.name(), attribute.value(), true));
            }
        } else if (name.startsWith(VECTOR_INDEX)) {
            table.definition()
                    .vectorIndex(name.substring(VECTOR_INDEX.length()))
                    .ifPresent(index -> updates.add(new TableUpdate.DropVectorIndex(table.name(), index.name())));
            if (value != null) {
                updates.add(new TableUpdate.AddVectorIndex(table.name(), vectorIndex(value)));
            }
        } else {
            String index = name.substring(INDEX.length());
            if (table.index(index) != null) {
                updates.add(new TableUpdate.DropIndex(table.name(), index));
            }
            if (value != null) {
                updates.add(new TableUpdate.AddIndex(table.name(), DefinitionEncoding.decodeIndex(item(value))));
            }
        }
        return updates;
    }
}
