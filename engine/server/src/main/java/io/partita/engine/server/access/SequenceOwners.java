package io.partita.engine.server.access;

import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.restore.SavedSequences;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.api.table.ColumnDefault;
import io.partita.engine.api.table.TableDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the tables that own or use a sequence, in the catalog of an engine in this process. Safe for many threads. */
final class SequenceOwners {
    private static final Pattern DRAWN = Pattern.compile("(?i)(?:nextval\\(\\s*'|next value for )\"?([^'\"\\s)]+)");

    private final CatalogWatch catalog;
    private volatile Known known = new Known(0, Map.of());

    /** A table under its stored name. One that does not own the sequence draws from it in a default. */
    record Use(String table, boolean isOwner) {}

    private record Name(String prefix, String sequence) {}

    private record Known(long version, Map<Name, List<Use>> uses) {}

    SequenceOwners(CatalogWatch catalog) {
        this.catalog = catalog;
    }

    List<Use> of(String prefix, String sequence) {
        Known now = known;
        long version = catalog.version();
        if (now.version() != version) {
            now = new Known(version, collect());
            known = now;
        }
        // Each further region of a global table has its own sequence, whose name ends with its range.
        int range = sequence.lastIndexOf('@');
        return now.uses()
                .getOrDefault(new Name(prefix, range < 0 ? sequence : sequence.substring(0, range)), List.of());
    }

    private Map<Name, List<Use>> collect() {
        Map<Name, List<Use>> uses = new HashMap<>();
        for (TableDefinition table : Stream.concat(catalog.tables().stream(), catalog.forks().stream())
                .toList()) {
            List<String> owned = SavedSequences.names(table.schema());
            Stream.concat(owned.stream(), drawnBy(table))
                    .distinct()
                    .forEach(sequence -> uses.computeIfAbsent(
                                    new Name(GatedTables.prefix(table), sequence), absent -> new ArrayList<>())
                            .add(new Use(
                                    GuardOwners.original(ForkName.tableOf(table.name())), owned.contains(sequence))));
        }
        return uses;
    }

    /** The engine has no parser. A false match only leaves the decision to the user's policies. */
    private static Stream<String> drawnBy(TableDefinition table) {
        return table.columns().stream()
                .flatMap(column -> column.byDefault() instanceof ColumnDefault.Value value
                        ? DRAWN.matcher(value.expression()).results()
                        : Stream.empty())
                .map(call -> call.group(1).toLowerCase(Locale.ROOT));
    }
}
