package io.partita.planner.execute.schema.change;

import io.partita.engine.api.table.Conversion;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.TableValidation;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a draft has made of a table.
 *
 * @param origin the name under which all clients know it, or null for a new table
 * @param inherited the names of the indexes that it has kept
 * @param isEmptied whether the rows of its origin are gone
 * @param conversion of the rows of its origin
 */
public record DraftedTable(
        @Nullable String origin,
        TableDefinition definition,
        Set<String> inherited,
        boolean isEmptied,
        Conversion conversion) {

    /** A table as it is found or created. */
    public static DraftedTable of(@Nullable String origin, TableDefinition definition) {
        return new DraftedTable(
                origin,
                definition,
                definition.indexes().stream().map(IndexDefinition::name).collect(Collectors.toSet()),
                false,
                Conversion.NONE);
    }

    public String name() {
        return definition.name();
    }

    /** The table whose rows it goes on with, or null. */
    public @Nullable String source() {
        return isEmptied ? null : origin;
    }

    public DraftedTable with(TableDefinition next) {
        TableValidation.check(next);
        return new DraftedTable(
                origin,
                next,
                inherited.stream()
                        .filter(index -> next.index(index).isPresent())
                        .collect(Collectors.toSet()),
                isEmptied,
                conversion);
    }

    public DraftedTable emptied() {
        return new DraftedTable(origin, definition, inherited, true, conversion);
    }

    public DraftedTable converted(Conversion more) {
        return new DraftedTable(
                origin,
                more.apply(definition),
                inherited,
                isEmptied,
                origin == null ? conversion : conversion.andThen(more));
    }
}
