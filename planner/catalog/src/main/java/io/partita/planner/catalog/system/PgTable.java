package io.partita.planner.catalog.system;

import io.partita.engine.api.system.StoredNames;
import io.partita.planner.catalog.constraint.CatalogNotes;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.dependency.TableSequences;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A SQL table or a document table. */
record PgTable(long oid, SqlTable table) implements PgRelation {
    @Override
    public String name() {
        return StoredNames.shown(table.name());
    }

    @Override
    public PgNamespace namespace() {
        return PgNamespace.of(table.name());
    }

    @Override
    public String kind() {
        return table.isMaterialized() ? "m" : "r";
    }

    @Override
    public List<Column> columns() {
        return table.columns();
    }

    /** The comments by the numbers of their columns. That of the table has the number 0. */
    Map<Integer, String> comments() {
        Map<Integer, String> comments = new TreeMap<>();
        comments.put(0, table.definition().comment());
        table.definition().columns().forEach(column -> comments.putIfAbsent(number(column.name()), column.comment()));
        comments.values().removeIf(Objects::isNull);
        return comments;
    }

    /** PostgreSQL enforces foreign keys with triggers, and psql looks for them only where there are triggers. */
    boolean hasTriggers() {
        return !table.rules().referrers().isEmpty()
                || !table.rules().all(TableConstraint.ForeignKey.class).isEmpty();
    }

    boolean hasIndex() {
        return !table.primaryKey().isEmpty()
                || !table.definition().indexes().isEmpty()
                || !notes().methods().isEmpty()
                || !table.rules().all(TableConstraint.Unique.class).isEmpty();
    }

    /** The name of the sequence that belongs to a column, or null. */
    @Nullable
    String sequence(Column column) {
        return new TableSequences(table)
                .ownedBy(column.name()).stream().findFirst().orElse(null);
    }

    CatalogNotes notes() {
        return table.rules().declarations().notes();
    }
}
