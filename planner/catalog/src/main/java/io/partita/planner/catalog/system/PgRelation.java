package io.partita.planner.catalog.system;

import io.partita.engine.api.CallLimit;
import io.partita.planner.catalog.Sequence;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryException;
import java.util.List;

/** A row of {@code pg_class}: a table, a view, an index or a sequence. */
interface PgRelation {
    long oid();

    String name();

    /** The letter of its {@code relkind}. */
    String kind();

    /** Its columns without the sampled attributes. */
    List<Column> columns();

    default PgNamespace namespace() {
        return PgNamespace.PUBLIC;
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

        @Override
        public String kind() {
            return "v";
        }

        /** None if what it reads is gone or forbidden. */
        @Override
        public List<Column> columns() {
            try {
                return catalog.columns(view);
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
