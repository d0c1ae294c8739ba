package io.partita.planner.catalog.system;

import io.partita.engine.api.CallLimit;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A row of {@code pg_class}: a table, a view, an index or a sequence. */
interface PgRelation {
    long oid();

    String name();

    /** The letter of its {@code relkind}. */
    String kind();

    /** Its columns without the sampled attributes. */
    List<Column> columns();

    default boolean isMaterialized() {
        return this instanceof PgTable own && own.table().isMaterialized();
    }

    default PgNamespace namespace() {
        return PgNamespace.PUBLIC;
    }

    /** The place of a column, from 1; 0 if there is no such column. */
    default int number(@Nullable String column) {
        List<Column> columns = columns();
        return IntStream.range(0, columns.size())
                        .filter(place -> columns.get(place).name().equals(column))
                        .findFirst()
                        .orElse(-1)
                + 1;
    }

    default List<Integer> numbers(List<String> names) {
        return names.stream().map(this::number).toList();
    }

    /** A view of the user. */
    record OfView(long oid, View view, SqlCatalog catalog, boolean isTemporary) implements PgRelation {
        @Override
        public String name() {
            return view.name();
        }

        @Override
        public PgNamespace namespace() {
            return isTemporary ? PgNamespace.PG_TEMP_1 : PgNamespace.PUBLIC;
        }

        /** An entity view with a key counts as a table, because editors look for no key of a view, and then miss changed rows. */
        @Override
        public String kind() {
            return primaryKey().isEmpty() ? "v" : "r";
        }

        List<String> primaryKey() {
            return catalog.primaryKey(view);
        }

        /** None if what it reads is gone or forbidden. */
        @Override
        public List<Column> columns() {
            try {
                List<String> key = primaryKey();
                return catalog.columns(view).stream()
                        .map(column -> key.contains(column.name()) ? column.required() : column)
                        .toList();
            } catch (QueryException broken) {
                CallLimit.current().check();
                return List.of();
            }
        }
    }

    /** A sequence. No query can read it as a table, so it has no columns. */
    record OfSequence(long oid, String name, Sequence sequence) implements PgRelation {
        @Override
        public PgNamespace namespace() {
            return PgNamespace.of(sequence.name());
        }

        @Override
        public String kind() {
            return "S";
        }

        @Override
        public List<Column> columns() {
            return List.of();
        }
    }
}
