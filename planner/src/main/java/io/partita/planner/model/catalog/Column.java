package io.partita.planner.model.catalog;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.planner.model.type.SqlType;
import org.jspecify.annotations.Nullable;

/**
 * A known attribute of a table.
 *
 * @param declaredType the type as it was declared or, for a sampled attribute, the name of {@code type}
 * @param origin how it is known
 * @param isRequired whether it is declared NOT NULL
 * @param byDefault what fills it in a row that leaves it out, or null
 */
public record Column(
        String name,
        SqlType type,
        String declaredType,
        Origin origin,
        boolean isRequired,
        @Nullable ColumnDefault byDefault) {

    /** A column without a default. */
    public Column(String name, SqlType type, String declaredType, Origin origin, boolean isRequired) {
        this(name, type, declaredType, origin, isRequired, null);
    }

    /** A column that may be NULL. */
    public Column(String name, SqlType type, String declaredType, Origin origin) {
        this(name, type, declaredType, origin, false);
    }

    /** Whether it is a map or a list that is meant to hold sets and binaries too, unlike a JSON column. */
    public boolean isDocument() {
        return (type == SqlType.MAP || type == SqlType.LIST) && !declaredType.startsWith("JSON");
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
