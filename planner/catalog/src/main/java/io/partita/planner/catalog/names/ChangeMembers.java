package io.partita.planner.catalog.names;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.table.AlteredColumns;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.type.ColumnDescription;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The members of a map that {@code CHANGES(table)} returns, which are columns of the table.
 *
 * @param isKey true for {@code keys}, false for {@code old} and {@code new}
 */
public record ChangeMembers(SqlTable table, boolean isKey) {
    /** The member of {@code keys} that tells apart the rows of a table without a primary key. */
    public static final String ROW_ID = "row_id";

    /** The attribute that a name means. An unknown name only warns, even in a closed table, because earlier rows may have it. */
    public String resolve(Identifier name, StatementNames names, Consumer<Warning> warnings) {
        Optional<String> found = isKey
                ? known().stream()
                        .filter(key -> name.quoted() ? key.equals(name.text()) : key.equalsIgnoreCase(name.text()))
                        .min(Comparator.comparing(key -> !key.equals(name.text())))
                : names.find(table, name).map(Column::name);
        if (found.isPresent()) {
            return found.get();
        }
        String current =
                isKey ? name.text() : AlteredColumns.of(table.definition()).currentName(table, name.text());
        if (current.equals(name.text())) {
            warnings.accept(unknown(name.text()));
        }
        return current;
    }

    /**
     * The same in a write, which would store NULL for a misspelt name.
     *
     * @throws QueryException UNKNOWN_COLUMN, or as {@link #requireCertain} does
     */
    public String resolveInWrite(Identifier name, StatementNames names) {
        String attribute = resolve(name, names, unknown -> {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_COLUMN,
                    isKey
                            ? unknown.message()
                            : "table \"" + table.name() + "\" has no column \"" + name.text() + "\""
                                    + nearest(name.text()) + "; if earlier changes have it, read it as in "
                                    + asRecorded(name.text()),
                    name.position());
        });
        requireCertain(attribute, name.position());
        return attribute;
    }

    private static String asRecorded(String attribute) {
        return "CAST(old AS MAP) -> '" + attribute.replace("'", "''") + "'";
    }

    private String nearest(String name) {
        return Misspellings.nearest(name, known())
                .map(nearest -> "; the nearest name is \"" + nearest + "\"")
                .orElse("");
    }

    /**
     * Refuses to let a write take a member for the column of its name, if ALTER TABLE has changed what that name means.
     *
     * @throws QueryException WRONG_STATE
     */
    public void requireCertain(String attribute, Position position) {
        if (!isKey
                && table.column(attribute).isPresent()
                && AlteredColumns.of(table.definition()).isUncertain(table, attribute)) {
            throw new QueryException(
                    QueryErrorCode.WRONG_STATE,
                    "table \"" + table.name()
                            + "\" was altered after its stream began, so earlier changes may have other values of \""
                            + attribute
                            + "\", or another name for it; list the columns, read this one as it was recorded, as in "
                            + asRecorded(attribute) + ", and convert it if need be",
                    position);
        }
    }

    /** The declared column that a member is, or null. */
    public @Nullable ColumnDescription describe(String attribute) {
        return table.column(attribute)
                .filter(column -> !isKey || table.primaryKey().contains(attribute))
                .map(column -> new ColumnDescription(attribute, column.type(), table.name(), attribute)
                        .withForm(table.form(attribute)))
                .orElse(null);
    }

    private List<String> known() {
        if (isKey) {
            return table.primaryKey().isEmpty() ? List.of(ROW_ID) : table.primaryKey();
        }
        return table.columns().stream().map(Column::name).toList();
    }

    /** The warning of a name that is no column. The execution withdraws it when an image has the name. */
    public Warning unknown(String name) {
        return new Warning(
                Warning.UNKNOWN_NAME,
                isKey
                        ? "the keys of table \"" + table.name() + "\" have no \"" + name + "\", only "
                                + String.join(", ", known())
                        : "table \"" + table.name() + "\" has no column \"" + name
                                + "\", and no change that was read has it" + nearest(name));
    }
}
