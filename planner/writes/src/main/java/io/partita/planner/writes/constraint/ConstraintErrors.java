package io.partita.planner.writes.constraint;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.system.StoredNames;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.BrokenConstraint;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.implicit.PostgresqlText;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.Jsonb;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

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
        List<KeyPart> parts =
                reference.child().rowRules().key(reference.key().columns()).parts();
        return new QueryException(
                        QueryErrorCode.FOREIGN_KEY_VIOLATION,
                        name(reference) + " finds no row of \""
                                + reference.parent().name() + "\" for " + KeyPart.describe(parts, child))
                .breaking(broken(
                        reference, key(reference.child(), parts, child) + " is not present in", reference.parent()));
    }

    static QueryException stillReferenced(Reference reference, Item parent) {
        return new QueryException(
                        QueryErrorCode.FOREIGN_KEY_VIOLATION,
                        name(reference) + " still refers to "
                                + KeyPart.describe(reference.referenced().parts(), parent) + " of \""
                                + reference.parent().name() + "\"; delete or change those rows first")
                .breaking(broken(
                        reference,
                        key(reference.parent(), reference.referenced().parts(), parent) + " is still referenced from",
                        reference.child()));
    }

    private static BrokenConstraint broken(Reference reference, String finding, SqlTable other) {
        return BrokenConstraint.ofForeignKey(
                reference.key().name(),
                reference.child().name(),
                finding + " table \"" + StoredNames.shown(other.name()) + "\".");
    }

    /** A key as PostgreSQL's clients parse it: {@code Key (shop, code)=(1, a)}. */
    private static String key(SqlTable table, List<KeyPart> parts, Item row) {
        return parts.stream().map(ConstraintErrors::name).collect(Collectors.joining(", ", "Key (", ")="))
                + parts.stream()
                        .map(part -> text(table, part, part.shownIn(row)))
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String text(SqlTable table, KeyPart part, AttributeValue value) {
        return table.column(name(part))
                .map(column -> PostgresqlText.of(value, column.type(), column.form(), () -> ZoneOffset.UTC))
                .orElseGet(() -> Jsonb.text(value));
    }

    private static String name(KeyPart part) {
        return Objects.requireNonNullElse(part.column(), part.text());
    }

    private static String name(Reference reference) {
        return "the foreign key \"" + reference.key().name() + "\" of table \""
                + reference.child().name() + "\"";
    }
}
