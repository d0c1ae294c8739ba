package io.partita.planner.model.catalog;

import io.partita.parser.syntax.Identifier;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import org.jspecify.annotations.Nullable;

/** Looks for a name that need not exist. */
public final class RelationLookup {
    private RelationLookup() {}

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
