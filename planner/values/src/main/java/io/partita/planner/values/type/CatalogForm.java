package io.partita.planner.values.type;

/** The types of PostgreSQL's catalog that are computed with as numbers, and shown as text. */
public enum CatalogForm {
    /** The OID of a relation, shown as its name. */
    REGCLASS,
    REGTYPE,
    REGPROC,
    REGNAMESPACE,
    REGROLE,
    REGPROCEDURE,
    REGOPER,
    REGOPERATOR,
    /** An array whose subscripts begin at 0, shown as numbers between spaces. */
    VECTOR;

    public ValueForm form() {
        return this == VECTOR
                ? new ValueForm(SqlType.ANY, 0, null, SqlType.INTEGER, this)
                : new ValueForm(SqlType.BIGINT, 0, null, null, this);
    }

    public SqlType type() {
        return this == VECTOR ? SqlType.LIST : SqlType.BIGINT;
    }
}
