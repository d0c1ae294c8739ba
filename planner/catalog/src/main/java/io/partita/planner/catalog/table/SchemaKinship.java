package io.partita.planner.catalog.table;

import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.PlacementOption;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.planner.catalog.constraint.TableRules;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides whether the writes that were planned for one schema of a table are right for a later one. */
public final class SchemaKinship {

    /** Rises with each change that has given columns other values, after which the schema may look as before. */
    private static final String REWRITES = "partita.rewrites";

    private SchemaKinship() {}

    /** Returns a definition that is akin to no earlier one of its table. */
    public static TableDefinition severed(TableDefinition table, Instant now) {
        Map<String, String> options = new HashMap<>(table.schema().options());
        options.put(REWRITES, Long.toString(Math.max(lastRewrite(table) + 1, now.toEpochMilli())));
        return table.withSchema(table.schema().withOptions(options));
    }

    /** When columns last got other values, in milliseconds, or 0. Release 0.5.0 only adds 1 for each such change. */
    public static long lastRewrite(TableDefinition table) {
        String mark = table.tags().getOrDefault(REWRITES, "");
        return mark.matches("[0-9]{1,18}") ? Long.parseLong(mark) : 0;
    }

    /** Whether writes that were planned for one description of a table are right for another. */
    public static boolean areAkin(TableDescription then, TableDescription now) {
        return now.schemaStatus().version() == then.schemaStatus().version()
                ? now.definition().key().equals(then.definition().key())
                : newColumns(then, now).isPresent();
    }

    /** As {@link #newColumns(TableDefinition, TableDefinition)}, but a table that has replaced another is not akin to it. */
    public static Optional<Set<String>> newColumns(TableDescription then, TableDescription now) {
        return then.created().equals(now.created())
                ? newColumns(then.definition(), now.definition())
                : Optional.empty();
    }

    /**
     * The columns that a table has got, if all of them are NULL in a row that does not name them. It is empty if anything else differs
     * than these, comments, indexes, the placement, and changes that admit writes.
     */
    public static Optional<Set<String>> newColumns(TableDefinition then, TableDefinition now) {
        int known = then.columns().size();
        if (now.columns().size() < known
                || !then.name().equals(now.name())
                || !then.key().equals(now.key())
                || isHeld(then)
                || isHeld(now)) {
            return Optional.empty();
        }
        List<ColumnDefinition> added =
                now.columns().subList(known, now.columns().size());
        return added.stream().allMatch(SchemaKinship::isNullByDefault)
                        && essence(then, known).equals(essence(now, known))
                ? Optional.of(added.stream().map(ColumnDefinition::name).collect(Collectors.toSet()))
                : Optional.empty();
    }

    public static boolean isNullByDefault(ColumnDefinition column) {
        return column.byDefault() == null && column.nullability() != ColumnDefinition.Nullability.NOT_NULL;
    }

    private static boolean isHeld(TableDefinition table) {
        return table.schema().isChanging() && !table.schema().admitsWrites();
    }

    private static TableSchema essence(TableDefinition table, int columns) {
        Map<String, String> options = new HashMap<>(table.schema().options());
        options.remove(PlacementOption.TAG);
        return TableRules.of(table.schema())
                .withChange(null)
                .withoutNotesOnParts()
                .in(new TableSchema(
                        table.columns().stream()
                                .limit(columns)
                                .map(column -> column.withComment(null))
                                .toList(),
                        options,
                        null));
    }
}
