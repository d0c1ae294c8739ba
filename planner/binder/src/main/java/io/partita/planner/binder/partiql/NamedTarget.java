package io.partita.planner.binder.partiql;

import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The table or the index that a statement names.
 *
 * @param index the index, or null for the table itself
 */
public record NamedTarget(TableDefinition table, @Nullable IndexDefinition index) {

    /** Finds the index by its exact name, if the statement names one. */
    public static NamedTarget of(TableDefinition table, @Nullable String index) {
        if (index == null) {
            return new NamedTarget(table, null);
        }
        IndexDefinition found = table.index(index)
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.UNKNOWN_INDEX, "The table does not have the specified index"));
        if (found.key().isMultiAttribute()) {
            throw new QueryException(
                    QueryErrorCode.WRONG_OBJECT,
                    "PartiQL is not supported on an index with a multi-attribute key; use Query or SQL");
        }
        return new NamedTarget(table, found);
    }

    public KeySchema key() {
        return index == null ? table.key() : index.key();
    }

    public @Nullable String indexName() {
        return index == null ? null : index.name();
    }

    public boolean isGlobalIndex() {
        return index != null && index.isGlobal();
    }

    /** Those of some attributes that an index does not hold. */
    public List<String> unprojected(Collection<String> attributes) {
        return attributes.stream()
                .filter(attribute -> !projects(attribute))
                .distinct()
                .toList();
    }

    /** The attributes of an index that does not hold all of them. */
    public List<String> projected() {
        List<String> names = new ArrayList<>(table.indexKeyNames(indexName()));
        table.key().attributes().forEach(attribute -> names.add(attribute.name()));
        if (index != null) {
            names.addAll(index.projection().included());
        }
        return names;
    }

    private boolean projects(String attribute) {
        return index == null
                || index.projection().kind() == IndexProjection.Kind.ALL
                || index.projection().included().contains(attribute)
                || index.key().contains(attribute)
                || table.key().contains(attribute);
    }
}
