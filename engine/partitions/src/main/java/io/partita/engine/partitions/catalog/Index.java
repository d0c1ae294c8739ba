package io.partita.engine.partitions.catalog;

import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;

/**
 * A secondary index as it is.
 *
 * @param status a global index that is still being filled is CREATING
 * @param keyspace where its entries lie
 * @param partitions its own if it is global, and its table's if it is local
 * @param conversions those of its table. An entry has the generation of its item
 */
public record Index(
        IndexDefinition definition,
        Status status,
        Keyspace keyspace,
        PartitionMap partitions,
        ConversionHistory conversions) {

    static Index of(int id, IndexDefinition definition, Status status, KeySchema tableKey, PartitionMap partitions) {
        Space space = definition.isGlobal() ? Space.GLOBAL_INDEX : Space.LOCAL_INDEX;
        return new Index(
                definition,
                status,
                Keyspace.ofIndex(space, id, definition.key(), tableKey),
                partitions,
                ConversionHistory.NONE);
    }

    public int id() {
        return keyspace.id();
    }

    public String name() {
        return definition.name();
    }

    public boolean isGlobal() {
        return definition.isGlobal();
    }

    Index withPartitions(PartitionMap newPartitions) {
        return new Index(definition, status, keyspace, newPartitions, conversions);
    }

    Index withStatus(Status newStatus) {
        return new Index(definition, newStatus, keyspace, partitions, conversions);
    }

    Index with(ConversionHistory ofTable) {
        return new Index(definition, status, keyspace, partitions, ofTable);
    }

    /** The same with the names that its attributes have in a later definition of its table. */
    Index following(TableDefinition table) {
        ConversionHistory later = table.settings().conversions();
        return later.generation() == conversions.generation()
                ? this
                : of(id(), later.apply(definition, conversions.generation()), status, table.key(), partitions);
    }
}
