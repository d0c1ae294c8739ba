package io.partita.planner.binder.scope;

import io.partita.engine.api.expression.Path;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.syntax.PathSteps;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the names in an expression stand for, and which expressions of more than one row it may have. */
public interface Scope {

    /**
     * What a path expression means.
     *
     * @throws io.partita.planner.values.error.QueryException AMBIGUOUS_NAME or UNKNOWN_COLUMN
     */
    Scalar resolve(PathExpression expression);

    /** Whether a name is that of a table, a column or a sampled attribute. */
    boolean knows(Identifier name);

    /** Whether a name is that of a table, a view or a derived table with such a column. */
    default boolean hasColumn(Identifier qualifier, Identifier column) {
        return false;
    }

    /** The table that a name stands for, unless a column has that name; or null. */
    default @Nullable SqlTable tableCalled(Identifier name) {
        return null;
    }

    /** The item of the document table that {@link #tableCalled} has found. */
    default Scalar wholeItem(PathExpression name) {
        return resolve(name);
    }

    /** The table that a name stands for before {@code .*}, where no column hides it; or null. */
    default @Nullable SqlTable tableOfStar(Identifier name) {
        return null;
    }

    /** The names and values of the columns of the derived table or view that a name stands for, as a call of MAP; or null. */
    default Scalar.@Nullable Call row(PathExpression name) {
        return null;
    }

    /** Whether a name is that of such a row, and of no column. */
    default boolean isRow(Identifier name) {
        return false;
    }

    /** What is NULL exactly if an outer join has no row of the source of this name. Null if there always is one. */
    default @Nullable Scalar presence(PathExpression name) {
        return null;
    }

    /** What the steps after any expression mean. */
    default Scalar stepInto(Scalar base, List<PathStep> steps) {
        return PathSteps.stepInto(base, steps);
    }

    /** The type of a scalar that {@link #resolve} gave; ANY if nothing is known. */
    SqlType type(Scalar leaf);

    /** The form of such a scalar, if it says more than the type. */
    default ValueForm form(Scalar leaf) {
        return ValueForm.NONE;
    }

    /** Whether it has a SQL table and no document table, so that its constants follow the rules of SQL tables too. */
    default boolean hasOnlySqlTables() {
        return false;
    }

    /** Where the values of such a scalar come from. */
    default ValueOrigin valueOrigin(Scalar leaf) {
        return leaf instanceof Scalar.Attribute member
                        && !member.path().isTopLevel()
                        && type(new Scalar.Attribute(Path.of(member.path().attribute()))) == SqlType.JSON
                ? ValueOrigin.JSON_MEMBER
                : ValueOrigin.UNKNOWN;
    }

    /** The type of the key attribute that a scalar is, or null if it is none of the table's own key. */
    @Nullable
    KeyType keyType(Scalar scalar);

    /** The name of the top-level attribute that a scalar is, or null. */
    @Nullable
    String attribute(Scalar scalar);

    /** The table of a scalar that has an {@link #attribute}, or null. */
    @Nullable
    String table(Scalar scalar);

    /** A path into the documents of a table. */
    record NestedPath(String table, Path path) {}

    /** The path into a stored document that a scalar is, or null. */
    default @Nullable NestedPath nestedPath(Scalar scalar) {
        String table = table(scalar);
        return table != null
                        && scalar instanceof Scalar.Attribute nested
                        && !nested.path().isTopLevel()
                ? new NestedPath(table, nested.path())
                : null;
    }

    /** Whether an attribute holds only instants, where the catalog does not have its table. */
    default boolean holdsInstants(Scalar scalar) {
        return false;
    }

    /** The declared type of a scalar, where the catalog does not have its table; or null. */
    default @Nullable String declaredType(Scalar scalar) {
        return null;
    }

    /** How the statement spells a numbered column, or null. */
    default @Nullable Expression written(Scalar.Column column) {
        return null;
    }

    /** Whether the names are those of the row that an UPDATE, a DELETE or ON CONFLICT writes. */
    default boolean isOfWrite() {
        return false;
    }

    /** A call of an aggregate, or of any function over a window. */
    default Scalar aggregate(FunctionCall call) {
        throw BindingRefusals.invalid(
                call.over().isPresent()
                        ? "a window function stands in the items or the ORDER BY of a SELECT"
                        : "an aggregate stands in the items, the HAVING or the ORDER BY of a SELECT",
                call.position());
    }

    /** A subquery, in any of its forms. */
    default Scalar subquery(Expression expression) {
        throw BindingRefusals.notYet("subqueries outside of a SELECT are", expression.position());
    }

    /** Where the value of an attribute or a field lies within the items of its table. */
    default DocumentPlace place(Scalar leaf) {
        return DocumentPlace.UNKNOWN;
    }
}
