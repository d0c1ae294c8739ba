package io.partita.planner.statements.dump;

import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.RelationLookup;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.dependency.TableSequences;
import io.partita.planner.catalog.table.SqlTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which part of a database a dump has.
 *
 * @param tables the names that the chosen tables get, by their own; empty for the whole database
 * @param present the types and sequences that the target has already
 */
public record DumpedPart(Map<String, String> tables, Set<String> present, Purpose purpose) {
    /** A copy goes on without what its user may not read, and says so. A dump would look complete. */
    public enum Purpose {
        DUMP,
        COPY,
        /** A copy without the time to live and the capacity of its source, which would delete its items and cost money. */
        INERT_COPY
    }

    /** The tables of these names, or everything if there are none. */
    public static DumpedPart of(List<String> names, SqlCatalog catalog) {
        return new DumpedPart(
                names.stream()
                        .map(name -> RelationLookup.table(name, catalog).name())
                        .distinct()
                        .collect(Collectors.toMap(name -> name, name -> name)),
                Set.of(),
                Purpose.DUMP);
    }

    boolean isWhole() {
        return tables.isEmpty();
    }

    /** Whether a foreign key to a table can be loaded. */
    boolean hasParent(String table) {
        return isWhole() || table.equals(tables.get(table));
    }

    /** A table under the name that it gets. */
    SqlTable renamed(SqlTable table, SqlCatalog catalog) {
        TableDescription own = table.description();
        return hasParent(table.name())
                ? table
                : catalog.of(new TableDescription(
                        own.definition().withName(tables.get(table.name())),
                        own.status(),
                        own.version(),
                        own.created(),
                        own.size(),
                        own.indexes(),
                        own.schemaStatus()));
    }

    /** The sequences that the tables own, or that their defaults name. Document tables mostly need none, nor the right to read them. */
    List<Sequence> sequences(List<SqlTable> chosen, SqlCatalog catalog) {
        if (isWhole()) {
            return catalog.sequences().all();
        }
        Set<String> mentions = chosen.stream()
                .flatMap(table -> Stream.concat(
                        new TableSequences(table).owned().stream(),
                        table.columns().stream()
                                .flatMap(column -> TableSequences.drawnBy(column.byDefault()).stream())))
                .collect(Collectors.toSet());
        return mentions.isEmpty()
                ? List.of()
                : catalog.sequences().all().stream()
                        .filter(sequence -> !present.contains(sequence.name()) && mentions.contains(sequence.name()))
                        .toList();
    }
}
