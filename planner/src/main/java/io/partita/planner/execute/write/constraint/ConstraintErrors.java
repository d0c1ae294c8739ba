package io.partita.planner.execute.write.constraint;

import io.partita.engine.api.item.Item;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.constraint.KeyPart;
import io.partita.planner.model.constraint.KeyParts;
import io.partita.planner.model.constraint.RuleText;
import io.partita.planner.model.error.BrokenConstraint;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;

/** The errors of rows that break a constraint. Each names the constraint, the table and the values. */
public final class ConstraintErrors {
    private ConstraintErrors() {}

    public static QueryException duplicate(SqlTable table, String constraint, KeyParts key, Item row) {
        return new QueryException(
                        QueryErrorCode.DUPLICATE_KEY,
                        "duplicate value for the unique constraint \"" + constraint + "\" of table \"" + table.name()
                                + "\": " + KeyPart.describe(key.parts(), row))
                .breaking(new BrokenConstraint(
                        constraint,
                        table.name(),
                        key.parts().stream().map(KeyPart::text).toList(),
                        key.parts().stream().map(part -> part.shownIn(row)).toList()));
    }

    /** Adds the cure to a duplicate that a change of the table has found. */
    public static QueryException amongExistingRows(QueryException duplicate, String constraint, String table) {
        return new QueryException(
                        duplicate.code(),
                        duplicate.getMessage()
                                + "; change or delete the rows that share a value, and repeat this statement")
                .breaking(constraint, table);
    }

    static QueryException noPlace(UniqueKey key) {
        return new QueryException(QueryErrorCode.DUPLICATE_KEY, sameDigits(key))
                .breaking(key.name(), key.table().name());
    }

    static Execution.Warning uncheckedTimes(SqlTable table, String obstacle) {
        return new Execution.Warning(
                Execution.Warning.OTHER_TYPE,
                "the key of table \"" + table.name()
                        + "\" is not checked for the same time as a local time or an instant,"
                        + " because " + obstacle
                        + "; write only one kind");
    }

    static String sameDigits(UniqueKey key) {
        String column = RuleText.ofName(key.times().columns().get(0));
        return "the constraint \"" + key.name() + "\" of table \"" + key.table().name()
                + "\" cannot hold both a local time and an instant with the same digits;"
                + " write one kind, or run ALTER TABLE .. ALTER COLUMN " + column + " TYPE TIMESTAMPTZ USING " + column;
    }

    public static QueryException orphan(Reference reference, Item child) {
        return new QueryException(
                        QueryErrorCode.FOREIGN_KEY_VIOLATION,
                        name(reference) + " finds no row of \""
                                + reference.parent().name() + "\" for "
                                + KeyPart.describe(
                                        reference
                                                .child()
                                                .rowRules()
                                                .key(reference.key().columns())
                                                .parts(),
                                        child))
                .breaking(reference.key().name(), reference.child().name());
    }

    static QueryException stillReferenced(Reference reference, Item parent) {
        return new QueryException(
                        QueryErrorCode.FOREIGN_KEY_VIOLATION,
                        name(reference) + " still refers to "
                                + KeyPart.describe(reference.referenced().parts(), parent) + " of \""
                                + reference.parent().name() + "\"; delete or change those rows first")
                .breaking(reference.key().name(), reference.child().name());
    }

    private static String name(Reference reference) {
        return "the foreign key \"" + reference.key().name() + "\" of table \""
                + reference.child().name() + "\"";
    }
}
