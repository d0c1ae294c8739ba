package io.partita.planner.catalog.names;

import io.partita.engine.api.expression.Path;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution.Warning;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A name that is neither a declared column nor a sampled attribute. It is unknown unless an item that the statement
 * reads has it.
 *
 * @param path leads to it from the item
 * @param tables whose items may have it
 * @param nearest the most similar known name, or null
 * @param isSlip whether it is a likely slip of that name
 * @param areAllDeclared whether the tables are SQL tables whose samples have no undeclared attributes
 * @param isQualifier whether a dot follows it
 * @param isDeliberate whether it stands in a stored view, or may be data: in a subscript, or in an item that is stored whole
 */
public record UnsampledName(
        Identifier name,
        Path path,
        List<String> tables,
        Use use,
        @Nullable String nearest,
        boolean isSlip,
        boolean areAllDeclared,
        boolean isQualifier,
        boolean isDeliberate) {
    /** What a statement does with a name. A later constant takes precedence over an earlier one. */
    public enum Use {
        REMOVED,
        READ,
        /** Tested for existence. */
        TESTED,
        ASSIGNED
    }

    /** The same name as a likely slip of an attribute that an item has. */
    public UnsampledName asSlipOf(String attribute) {
        return new UnsampledName(name, path, tables, use, attribute, true, areAllDeclared, isQualifier, isDeliberate);
    }

    UnsampledName tested() {
        return new UnsampledName(
                name,
                path,
                tables,
                use == Use.READ ? Use.TESTED : use,
                nearest,
                isSlip,
                areAllDeclared,
                isQualifier,
                isDeliberate);
    }

    /** Whether a write must not change rows if the name is unknown. */
    public boolean endangersData() {
        return isDeliberate ? use == Use.READ && (isSlip || areAllDeclared) : use == Use.READ || use == Use.TESTED;
    }

    /** Whether a write of one of some paths gives it a value. */
    public boolean isAmong(Collection<Path> assigned) {
        return assigned.stream()
                .anyMatch(other -> other.attribute().equals(path.attribute())
                        && (other.isTopLevel() || Collections.indexOfSubList(other.steps(), path.steps()) == 0));
    }

    /** Whether it stands for an attribute that differs from it only in case, if an item has one. */
    public boolean ignoresCase() {
        return path.isTopLevel() && !name.quoted();
    }

    /** Whether it is read through a column of a view, and an item may have it in another case. */
    public boolean isOfView() {
        return isDeliberate && ignoresCase() && (use == Use.READ || use == Use.TESTED);
    }

    /** Whether no statement may use the name if it is unknown. */
    public boolean isTypo() {
        return isSlip && !isDeliberate;
    }

    /** Whether a statement that runs reports the name if it is unknown. Absence is normal for a member, and for a name that is tested for it. */
    public boolean isReported() {
        return isSlip || (use == Use.READ && (path.isTopLevel() || isQualifier));
    }

    public Warning warning() {
        String cure = use == Use.ASSIGNED && !isSlip
                ? " Correct the name, or declare it with ALTER TABLE … ADD COLUMN. A table WITH (columns = 'closed') refuses such names."
                : "";
        return new Warning(
                Warning.UNKNOWN_NAME,
                absence() + (use == Use.ASSIGNED ? ", so the statement adds it" : "") + advice() + cure);
    }

    public QueryException refusal() {
        return new QueryException(
                QueryErrorCode.UNKNOWN_COLUMN,
                absence() + advice() + " If the name is right, " + cure(),
                name.position());
    }

    /** The refusal of a write that may depend on an earlier query with this name. */
    public QueryException refusalOfLaterWrite() {
        return new QueryException(
                QueryErrorCode.UNKNOWN_COLUMN,
                "this change may depend on an earlier query: " + absence() + advice() + " If the name is right, "
                        + cure());
    }

    private String cure() {
        if (path.isTopLevel()) {
            return "declare it: ALTER TABLE " + RuleText.ofName(tables.get(0)) + " ADD COLUMN "
                    + (name.quoted() ? '"' + name.text().replace("\"", "\"\"") + '"' : RuleText.ofName(name.text()))
                    + " ANY";
        }
        return isDeliberate
                ? "write it as a subscript, and test it with IS MISSING before you read it"
                : "write it as a subscript: ['" + name.text().replace("'", "''") + "']";
    }

    QueryException refusalOfClosedTable() {
        return new QueryException(
                QueryErrorCode.UNKNOWN_COLUMN,
                noColumn() + ", and its columns are closed" + advice() + " ALTER TABLE … ADD COLUMN declares another",
                name.position());
    }

    /** @param mayOpen whether the dialect takes undeclared attributes of a table that asks to be open */
    QueryException refusalOfUndeclared(boolean mayOpen) {
        return new QueryException(
                QueryErrorCode.UNKNOWN_COLUMN,
                noColumn() + advice() + " ALTER TABLE … ADD COLUMN declares another"
                        + (mayOpen && tables.size() == 1
                                ? ". If rows have it as an undeclared attribute, run ALTER TABLE "
                                        + RuleText.ofName(tables.get(0)) + " SET (columns = 'open')"
                                : ""),
                name.position());
    }

    private String noColumn() {
        return "table \"" + String.join("\" or \"", tables)
                + (path.isTopLevel() ? "\" has no column \"" + name.text() + "\"" : "\" has no member " + path);
    }

    private String absence() {
        return noColumn() + (use == Use.READ || use == Use.TESTED ? ", and no item that was read has it" : "");
    }

    private String advice() {
        return spelling()
                + (isQualifier && (areAllDeclared || !isSlip)
                        ? " If " + (path.isTopLevel() ? "it" : name.text())
                                + " is a table, add it to FROM, or write the alias that it has there."
                        : "");
    }

    private String spelling() {
        if (isSlip) {
            return "; did you mean \"" + nearest + "\"?";
        }
        return (nearest == null ? "." : "; the nearest name is \"" + nearest + "\".")
                + (name.quoted() && !isQualifier && use == Use.READ ? " Text stands in single quotes." : "")
                + (nearest != null && begins(name.text(), nearest) ? " Such a name needs double quotes." : "");
    }

    /** Whether the written name is the first word of one such as {@code GSI-1-PK}, which is a subtraction without quotes. */
    static boolean begins(String written, String known) {
        return known.length() > written.length()
                && known.startsWith(written)
                && !Character.isJavaIdentifierPart(known.charAt(written.length()));
    }
}
