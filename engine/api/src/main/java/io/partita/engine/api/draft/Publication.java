package io.partita.engine.api.draft;

import io.partita.engine.api.error.StoreException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a commit does to the catalog, atomically with its writes. Those writes must not concern the tables that it replaces. */
public record Publication(String draft, List<Replacement> tables) {
    public Publication {
        ForkName.checkDraft(draft);
        tables = List.copyOf(tables);
        for (Replacement table : tables) {
            ForkName fork = table.fork == null ? null : ForkName.parse(table.fork);
            boolean isWellFormed = table.fork == null
                    ? table.name.equals(table.origin)
                    : fork != null
                            && fork.draft().equals(draft)
                            && (table.origin == null || table.origin.equals(fork.table()));
            if (!isWellFormed || table.name.indexOf('$') >= 0) {
                throw StoreException.validation("A draft replaces a table only by one of its own forks of that table");
            }
        }
    }

    /** The present and the future names of its tables. */
    public Stream<String> names() {
        return tables.stream()
                .flatMap(table -> Stream.concat(Stream.ofNullable(table.origin), Stream.of(table.name)))
                .distinct();
    }

    /**
     * One table that is created, replaced or dropped. A replaced table gets the schema, the indexes and the rows of its fork. It keeps its
     * identity, its other tags and its settings, such as policies, stream and history.
     *
     * @param origin the present name, or null for a new table
     * @param schemaVersion that the origin must still have, or 0 for any
     * @param fork null to drop the origin
     * @param name the future name; that of the origin if it is dropped
     */
    public record Replacement(
            @Nullable String origin,
            long schemaVersion,
            @Nullable String fork,
            String name) {}
}
