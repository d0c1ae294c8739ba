package io.partita.planner.catalog.names;

import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.values.type.SqlType;
import org.jspecify.annotations.Nullable;

/** Decides what a path means whose first name is that of a table and that of a column. */
public final class NameClash {
    private NameClash() {}

    /** Returns {@code id} for {@code x.id} and {@code x['id']}, and null for a path that does not have the form of a qualified column. */
    public static @Nullable Identifier qualifiedColumn(PathExpression path) {
        return !path.steps().isEmpty() && path.steps().get(0) instanceof NameStep first && !path.beginsWithArrow()
                ? first.name()
                : null;
    }

    public static boolean mayHaveMembers(SqlType type) {
        return type == SqlType.MAP || type == SqlType.JSON || type == SqlType.ANY;
    }

    /**
     * Whether {@code x.id} is a member of the column {@code x}, although a query around has a table {@code x}.
     *
     * @param isInTable whether that table is known to have {@code id}
     * @param jsonHasArrows whether the dialect reads JSON with arrows, as PostgreSQL does
     */
    public static boolean isMember(PathExpression path, SqlType column, boolean isInTable, boolean jsonHasArrows) {
        return isInTable
                ? column == SqlType.MAP || (column == SqlType.JSON && !(jsonHasArrows && StatementNames.isDotted(path)))
                : mayHaveMembers(column);
    }

    /** Whether a column of this type takes a path from a table of its name: the bare name, or one before an arrow or a number. */
    public static boolean hidesRow(PathExpression path, SqlType column) {
        return qualifiedColumn(path) == null && (!path.beginsWithArrow() || mayHaveMembers(column));
    }
}
