package io.partita.engine.api.table;

import io.partita.engine.api.item.AttributeType;
import org.jspecify.annotations.Nullable;

/**
 * A declared column. SQL keeps to the declaration. The store does not: items may have other attributes, and other types
 * in this one unless it is a key attribute.
 *
 * @param name the attribute
 * @param type how the attribute is stored
 * @param typeName the type as it was declared, for instance {@code STRING} or {@code VARCHAR(20)}
 * @param byDefault what fills the column in a row that leaves it out, or null
 */
public record ColumnDefinition(
        String name,
        AttributeType type,
        String typeName,
        Nullability nullability,
        @Nullable ColumnDefault byDefault,
        @Nullable String comment) {

    /** Whether a column takes NULL. */
    public enum Nullability {
        /** The declaration is only documentation: SQL checks neither NULL nor lengths and ranges. */
        UNCHECKED,
        NULLABLE,
        NOT_NULL
    }

    /** A column with a default is always checked. */
    public ColumnDefinition {
        if (byDefault != null && nullability == Nullability.UNCHECKED) {
            nullability = Nullability.NULLABLE;
        }
    }

    /** A column from a name of a type, or from the text that {@link #sqlType} returns. */
    public ColumnDefinition(String name, AttributeType type, String sqlType) {
        this(name, type, DeclarationText.parse(sqlType));
    }

    private ColumnDefinition(String name, AttributeType type, DeclarationText text) {
        this(name, type, text.typeName(), text.nullability(), text.byDefault(), null);
    }

    /** The type, nullability and default in one text, as tags hold them: {@code VARCHAR(20) (NOT NULL)}. */
    public String sqlType() {
        return new DeclarationText(typeName, nullability, byDefault).format();
    }

    public ColumnDefinition withNullability(Nullability other) {
        return new ColumnDefinition(name, type, typeName, other, byDefault, comment);
    }

    public ColumnDefinition withDefault(@Nullable ColumnDefault other) {
        return new ColumnDefinition(name, type, typeName, nullability, other, comment);
    }

    public ColumnDefinition withComment(@Nullable String other) {
        return new ColumnDefinition(name, type, typeName, nullability, byDefault, other);
    }
}
