package io.partita.planner.catalog.table;

import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.parser.script.Qualifiers;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which names of a statement mean temporary tables.
 *
 * @param prefix that of the connection's {@link TemporarySchema}; empty if it has none
 * @param ofFile the views of the property viewsFile, which the catalog lists in the schema public
 */
public record TemporaryNames(String prefix, Qualifiers qualifiers, Set<String> ofFile) {
    public static final TemporaryNames NONE = new TemporaryNames("", Qualifiers.NONE, Set.of());

    /** The schema of a connection without temporary tables. */
    private static final TemporarySchema EMPTY = TemporarySchema.of("", 0);

    public boolean isPermanent(Identifier name) {
        return qualifiers.permanent().contains(name.position().offset());
    }

    /** The stored name that a new table gets. */
    public String ofNew(Identifier name) {
        if (!shows(name.text())) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_TABLE,
                    "a connection cannot use the temporary tables of another one",
                    name.position());
        }
        return qualifiers.temporary().contains(name.position().offset()) && !StoredNames.isTemporary(name.text())
                ? within(name)
                : StoredNames.of(name.text());
    }

    public String within(Identifier name) {
        return (prefix.isEmpty() ? EMPTY.prefix() : prefix)
                + StoredNames.of(name.folded().text());
    }

    /** The stored name of the temporary table that a name means, which need not exist after {@code pg_temp}. Null if it means none. */
    public @Nullable String find(Identifier name, Predicate<String> exists) {
        String stored = ofNew(name);
        if (StoredNames.isTemporary(stored)) {
            return stored;
        } else if (prefix.isEmpty() || isPermanent(name)) {
            return null;
        } else if (exists.test(within(name))) {
            return within(name);
        } else if (!exists.test(new TemporarySchema(prefix).mark())) {
            throw new QueryException(
                    QueryErrorCode.WRONG_STATE,
                    "the server has dropped the temporary tables of this connection, which was silent for too long; connect again");
        }
        return null;
    }

    /** Whether the connection sees a table or sequence. */
    public boolean shows(String stored) {
        TemporarySchema schema = TemporarySchema.in(stored);
        return schema == null || (schema.prefix().equals(prefix) && !stored.equals(schema.mark()));
    }
}
