package io.partita.planner.catalog.table;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.catalog.constraint.Declarations;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import io.partita.planner.values.type.UserType;
import io.partita.planner.values.type.ValueForm;
import org.jspecify.annotations.Nullable;

/**
 * A known attribute of a table.
 *
 * @param declaredType the type as it was declared or, for a sampled attribute, the name of {@code type}
 * @param origin how it is known
 * @param isRequired whether it is declared NOT NULL
 * @param byDefault what fills it in a row that leaves it out, or null
 * @param userType its enum or domain, or the enum of its elements; or null. The declared type is then the built-in one
 * @param generated the expression that computes it, or null
 */
public record Column(
        String name,
        SqlType type,
        String declaredType,
        Origin origin,
        boolean isRequired,
        @Nullable ColumnDefault byDefault,
        @Nullable UserType userType,
        @Nullable String generated) {

    /** A column without a default. */
    public Column(String name, SqlType type, String declaredType, Origin origin, boolean isRequired) {
        this(name, type, declaredType, origin, isRequired, null, null, null);
    }

    /** A column that may be NULL. */
    public Column(String name, SqlType type, String declaredType, Origin origin) {
        this(name, type, declaredType, origin, false);
    }

    /** The column of a view that a computed value makes. */
    public static Column ofView(ColumnDescription value) {
        SqlType type = value.inItsForm().type();
        SqlType element = value.form().element();
        ValueForm form = value.form();
        String single = form.varyingLength() > 0
                ? "VARCHAR(" + form.varyingLength() + ")"
                : form.type() == SqlType.STRING && form.size() > 0 ? "CHAR(" + form.size() + ")" : type.sqlName();
        return new Column(
                value.label(),
                type,
                element == null ? single : DeclaredType.array(element.sqlName(), true),
                Origin.VIEW);
    }

    /** The same type without the rules of its table. */
    public Column inView(String label) {
        return new Column(label, type, declaredType, Origin.VIEW, false, null, userType, null);
    }

    /** The same with NOT NULL. */
    public Column required() {
        return new Column(name, type, declaredType, origin, true, byDefault, userType, generated);
    }

    /** Whether it is a map or a list that is meant to hold sets and binaries too, unlike a JSON column. */
    public boolean isDocument() {
        return (type == SqlType.MAP || type == SqlType.LIST) && !declaredType.startsWith("JSON");
    }

    /** Its enum or that of its elements, or null. */
    public @Nullable EnumType enumType() {
        return userType instanceof EnumType own ? own : null;
    }

    public ValueForm form() {
        return userType instanceof EnumType own
                ? (type == SqlType.LIST ? ValueForm.of(own).array(SqlType.STRING) : ValueForm.of(own))
                : ValueForm.of(type, declaredType);
    }

    /** Its type as CREATE TABLE names it. */
    public String typeText() {
        return userType == null
                ? DeclaredType.of(declaredType).shown()
                : TypeName.quoted(userType.name()) + (enumType() != null && type == SqlType.LIST ? "[]" : "");
    }

    /** The same with the type that a SQL table gives to JSON and JSONB. */
    public Column withJsonType() {
        return TypeNames.ofCast(declaredType) == SqlType.JSON
                ? new Column(name, SqlType.JSON, declaredType, origin, isRequired, byDefault, userType, generated)
                : this;
    }

    Column with(Declarations table) {
        return new Column(
                name,
                type,
                declaredType,
                origin,
                isRequired,
                byDefault,
                table.types().get(name),
                table.generated().get(name));
    }

    public boolean isNullable() {
        return !isRequired && origin != Origin.PARTITION_KEY && origin != Origin.SORT_KEY;
    }

    /** How a column is known. */
    public enum Origin {
        PARTITION_KEY,
        SORT_KEY,
        INDEX_KEY,
        DECLARED,
        SAMPLED,
        /** By the definition of a view. */
        VIEW
    }
}
