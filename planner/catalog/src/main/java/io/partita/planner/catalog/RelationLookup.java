package io.partita.planner.catalog;

import io.partita.parser.script.Qualifiers;
import io.partita.parser.script.ScriptReader;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Optional;
import java.util.Set;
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

    /** The view that a query means by a name of its plan, which a stored and a temporary view can share; or null. */
    public static @Nullable View viewIn(String query, String name, SqlCatalog catalog) {
        Set<Integer> offsets =
                Qualifiers.read(Qualifiers.inAnyDatabase(query), Set.of()).permanent();
        boolean followsPublic = ScriptReader.tokens(query)
                .filter(token -> offsets.contains(token.offset()))
                .map(ScriptReader.Piece::text)
                .anyMatch(text -> text.equalsIgnoreCase(name) || text.equals(TypeName.quoted(name)));
        return (followsPublic ? catalog.stored() : catalog).views().get(name);
    }

    public static boolean isTemporary(View view, SqlCatalog catalog) {
        return catalog.temporaryView(new Identifier(view.name(), true, Position.NONE))
                .equals(Optional.of(view));
    }
}
