package io.partita.planner.catalog.constraint;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.values.type.Domain;
import io.partita.planner.values.type.UserType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the rules of a table say about its columns and indexes, beyond what the store knows of them.
 *
 * @param types a copy of the enum or domain of a column, or of the enum of its elements. So a restored table needs no other record
 * @param generated the expression of each generated column, as SQL text
 * @param idleIndexes the columns of each index that has no effect. Its name is kept so that a later migration can drop it
 */
public record Declarations(
        Map<String, UserType> types,
        Map<String, String> generated,
        Map<String, List<String>> idleIndexes,
        CatalogNotes notes) {
    public static final Declarations NONE = new Declarations(Map.of(), Map.of(), Map.of(), CatalogNotes.NONE);

    public Declarations {
        types = Map.copyOf(types);
        generated = Map.copyOf(generated);
        idleIndexes = Map.copyOf(idleIndexes);
    }

    /** Those of a table, without decoding its other rules. None if they are damaged, which keeps the table from being written. */
    public static Declarations of(TableDefinition table) {
        try {
            return table.rules().isEmpty() ? NONE : RulesEncoding.declarations(new StoredMap(table.rules()));
        } catch (IllegalArgumentException | StoreException damaged) {
            return NONE;
        }
    }

    /** The checks that domains give to the columns, as SQL text, by name. */
    public Map<String, String> domainChecks() {
        Map<String, String> checks = new HashMap<>();
        types.forEach((column, type) -> {
            if (type instanceof Domain domain) {
                domain.checks()
                        .forEach((name, condition) ->
                                checks.put(column + "." + name, RuleText.renamed(condition, value -> column)));
            }
        });
        return checks;
    }
}
