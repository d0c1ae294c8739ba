package io.partita.planner.model.catalog;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import org.jspecify.annotations.Nullable;

/** Looks for a name that need not exist. */
public final class RelationLookup {
    private RelationLookup() {}

    /** Whether a table or view has a name that a user has typed outside of SQL. */
    public static boolean exists(String typed, SqlCatalog catalog) {
        return find(new Identifier(typed, false, Position.NONE), catalog) != null;
    }

    public static SqlTable table(String typed, SqlCatalog catalog) {
        return catalog.table(new Identifier(typed, false, Position.NONE));
    }

    /** The table or view of this name, or null. */
    public static @Nullable Named find(Identifier name, SqlCatalog catalog) {
        try {
            return catalog.named(name);
        } catch (QueryException failure) {
            if (failure.code() != QueryErrorCode.UNKNOWN_TABLE) {
                throw failure;
            }
            return null;
        }
    }
}
