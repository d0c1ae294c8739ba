package io.partita.engine.partitions.routing;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription.IndexDescription;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import io.partita.engine.partitions.routing.lookup.CatalogChanges;
import io.partita.engine.partitions.routing.lookup.CatalogSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds, drops and describes vector indexes. They are settings of their table, and each replica derives their graphs by itself. */
record VectorIndexControl(TableControl tables, CatalogSource catalog, CatalogChanges changes, ReplicaSets sets) {

    /** The pauses between two looks at a new index grow up to that of this attempt. */
    private static final int SLOWEST_LOOK = 50;

    void add(TableUpdate.AddVectorIndex add) {
        String name = add.index().name();
        tables.reconfigure(add.table(), table -> {
            if (table.index(name) != null
                    || table.definition().vectorIndex(name).isPresent()) {
                throw StoreException.validation("Attempting to create an index which already exists: " + name);
            }
            TableDefinition next = table.definition()
                    .withVectorIndexes(
                            Stream.concat(table.definition().vectorIndexes().stream(), Stream.of(add.index()))
                                    .toList());
            TableValidation.check(next);

            return next.settings();
        });
        CatalogChanges.afterChange(() -> {
            for (int looks = 1;
                    isCreating(tables.describe(add.table()).indexes().get(name));
                    looks++) {
                CallLimit.current().whileBuilding();
                boolean unused = catalog.awaitCommit(Math.min(looks, SLOWEST_LOOK));
            }
            return add;
        });
    }

    private static boolean isCreating(@Nullable IndexDescription index) {
        return index != null && index.status() == Status.CREATING;
    }

    void drop(TableUpdate.DropVectorIndex drop) {
        tables.reconfigure(drop.table(), table -> {
            List<VectorIndex> others = new ArrayList<>(table.definition().vectorIndexes());
            if (!others.removeIf(index -> index.name().equals(drop.index()))) {
                throw new StoreException(
                        ErrorCode.RESOURCE_NOT_FOUND,
                        "Requested resource not found: Vector index " + drop.index() + " of table " + drop.table());
            }
            return table.definition().settings().withVectorIndexes(others);
        });
    }

    Map<String, IndexDescription> describe(Table table) {
        Map<String, IndexDescription> indexes = new HashMap<>();
        table.definition()
                .vectorIndexes()
                .forEach(index -> indexes.put(index.name(), new IndexDescription(Status.ACTIVE, Size.ZERO)));
        for (int set : indexes.isEmpty() ? Set.<Integer>of() : table.sets()) {
            statesIn(set, table, indexes.keySet())
                    .forEach((name, part) -> indexes.computeIfPresent(
                            name,
                            (same, sum) -> new IndexDescription(
                                    isCreating(part) ? Status.CREATING : sum.status(),
                                    sum.size().plus(part.size()))));
        }
        return indexes;
    }

    /** An index without a graph counts as active, as in a fork. But the set may only be about to learn of it. */
    private Map<String, IndexDescription> statesIn(int set, Table table, Set<String> names) {
        Map<String, IndexDescription> states = sets.set(set).vectorStates(table.id());
        if (states.keySet().containsAll(names) || table.isFork()) {
            return states;
        }
        changes.awaitAdopted(table);
        return sets.set(set).vectorStates(table.id());
    }
}
