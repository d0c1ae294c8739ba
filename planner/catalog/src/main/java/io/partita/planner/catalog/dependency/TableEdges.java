package io.partita.planner.catalog.dependency;

import com.google.common.collect.MapMaker;
import io.partita.engine.api.restore.SavedSequences;
import io.partita.engine.api.scope.TablePrefix;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.column.IdentityColumn;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.values.error.QueryException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The edges that begin at a table.
 *
 * @param owned its indexes, its constraints, and the sequences that go with it
 * @param used the types of its columns, and the sequences from which they draw
 */
public record TableEdges(String table, Set<SchemaObject> owned, Set<SchemaObject> used) {
    /** An engine keeps one object for each definition, so all catalogs of a process derive its edges once. */
    private static final Map<TableDefinition, TableEdges> KNOWN =
            new MapMaker().weakKeys().makeMap();

    /** The edges of a definition that an engine knows, under the name that its table has in a catalog. */
    public static TableEdges of(String name, TableDefinition definition) {
        TableEdges edges = KNOWN.get(definition);
        if (edges == null || !edges.table().equals(name)) {
            edges = derive(definition.withName(name), rulesOf(definition));
            KNOWN.put(definition, edges);
        }
        return edges;
    }

    /** The sequences and types of a table that belongs to another prefix are not those of the catalog. */
    static TableEdges of(SqlTable table) {
        return table.definition().tags().containsKey(TablePrefix.OPTION)
                ? new TableEdges(table.name(), indexesOf(table.definition()), Set.of())
                : of(table.name(), table.definition());
    }

    private static TableRules rulesOf(TableDefinition table) {
        try {
            return TableRules.of(table.schema());
        } catch (QueryException unreadable) {
            return TableRules.NONE;
        }
    }

    private static Set<SchemaObject> indexesOf(TableDefinition table) {
        return table.indexes().stream()
                .map(index -> SchemaObject.index(index.name()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static TableEdges derive(TableDefinition table, TableRules rules) {
        Set<SchemaObject> owned = indexesOf(table);
        Set<SchemaObject> used = new HashSet<>();
        table.vectorIndexes().forEach(index -> owned.add(SchemaObject.index(index.name())));
        rules.declarations().idleIndexes().keySet().forEach(index -> owned.add(SchemaObject.index(index)));
        if (!table.key().contains(PackedKey.ROW_ID)) {
            owned.add(SchemaObject.index(TableKeys.keyName(table)));
            owned.add(SchemaObject.constraint(TableKeys.keyName(table)));
        }
        for (TableConstraint constraint : rules.constraints()) {
            if (constraint instanceof TableConstraint.Unique) {
                owned.add(SchemaObject.index(constraint.name()));
            }
            if (!(constraint instanceof TableConstraint.Unique unique && unique.isIndex())) {
                owned.add(SchemaObject.constraint(constraint.name()));
            }
        }
        SavedSequences.names(table.schema()).forEach(sequence -> owned.add(SchemaObject.sequence(sequence)));
        table.columns().stream()
                .flatMap(column -> TableSequences.drawnBy(column.byDefault()).stream())
                .forEach(sequence -> used.add(SchemaObject.sequence(sequence)));
        IdentityColumn identity = IdentityColumn.of(table);
        if (identity != null) {
            // A further region of a global table has a sequence of its own.
            used.add(SchemaObject.sequence(identity.sequence()));
        }
        rules.declarations().types().values().forEach(type -> used.add(SchemaObject.type(type.name())));
        rules.declarations().notes().defaultTypes().values().forEach(type -> used.add(SchemaObject.type(type)));
        return new TableEdges(table.name(), Set.copyOf(owned), Set.copyOf(used));
    }
}
