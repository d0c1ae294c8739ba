package io.partita.planner.model.catalog;

import io.partita.engine.api.table.TableDescription;
import java.util.List;
import java.util.Optional;

/**
 * A table as statements see it.
 *
 * @param description what the store says
 * @param columns declared columns in their order, then index keys, then sampled attributes by name; a document table
 *     has its key columns first
 * @param collections what is known of its item collections
 */
public record SqlTable(TableDescription description, List<Column> columns, CollectionSizes collections)
        implements Named {

    public SqlTable {
        columns = List.copyOf(columns);
    }

    /** A table of whose item collections nothing is known. */
    public SqlTable(TableDescription description, List<Column> columns) {
        this(description, columns, CollectionSizes.UNKNOWN);
    }

    @Override
    public String name() {
        return description.name();
    }

    @Override
    public NameCase nameCase() {
        return NameCase.of(description.definition());
    }

    /** Whether CREATE TABLE made it without PARTITION KEY. Every other table is a document table. */
    public boolean isSqlTable() {
        return TableTraits.isSqlTable(description.definition());
    }

    /** Whether it has the option {@code columns = 'closed'}, which refuses undeclared attributes. */
    public boolean isClosed() {
        return TableTraits.isClosed(description.definition());
    }

    /** The column of exactly this name. */
    public Optional<Column> column(String attribute) {
        return columns.stream()
                .filter(column -> column.name().equals(attribute))
                .findFirst();
    }
}
