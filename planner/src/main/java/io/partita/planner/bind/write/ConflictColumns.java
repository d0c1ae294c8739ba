package io.partita.planner.bind.write;

import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement.ConflictOf;
import io.partita.parser.syntax.Statement.OnConflict;
import io.partita.planner.bind.context.BindingRefusals;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.error.QueryException;
import java.util.List;
import java.util.stream.Collectors;

/** The columns of ON CONFLICT: only the whole key of a table tells whether an item is there already. */
final class ConflictColumns {
    private ConflictColumns() {}

    /**
     * The clause without its columns.
     *
     * @throws QueryException INVALID_STATEMENT if they are not those of the key
     */
    static OnConflict checked(OnConflict clause, SqlTable table) {
        if (!(clause instanceof ConflictOf conflict)) {
            return clause;
        }
        List<KeyAttribute> key = table.description().definition().key().attributes();
        for (Identifier column : conflict.columns()) {
            if (key.stream().noneMatch(attribute -> isNamed(attribute, column))) {
                throw refused(column.text() + " is not unique", key, column);
            }
        }
        for (KeyAttribute attribute : key) {
            if (conflict.columns().stream().noneMatch(column -> isNamed(attribute, column))) {
                throw refused(
                        attribute.name() + " belongs to the key, too",
                        key,
                        conflict.columns().get(0));
            }
        }
        return conflict.action();
    }

    private static boolean isNamed(KeyAttribute attribute, Identifier column) {
        return column.quoted()
                ? attribute.name().equals(column.text())
                : attribute.name().equalsIgnoreCase(column.text());
    }

    private static QueryException refused(String reason, List<KeyAttribute> key, Identifier column) {
        String columns = key.stream().map(KeyAttribute::name).collect(Collectors.joining(", "));
        return BindingRefusals.invalid(
                reason + "; write ON CONFLICT (" + columns + "), or ON CONFLICT alone", column.position());
    }
}
