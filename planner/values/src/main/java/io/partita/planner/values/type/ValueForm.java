package io.partita.planner.values.type;

import io.partita.engine.api.item.AttributeType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What PostgreSQL's types say of a value, and its stored form does not: that a number is a whole one, its scale, the length of a CHAR(n), or an enum.
 *
 * @param type INTEGER, BIGINT, NUMBER, STRING, or DOUBLE; ANY if nothing is known
 * @param size the fewest digits after the point, or characters; the bytes of a SMALLINT or a REAL
 * @param enumType of the value or of its elements, or null
 * @param element the type of the elements of a SQL array, which the other components then describe; null for any other value
 * @param catalog the type of the catalog that it has, or null
 */
public record ValueForm(
        SqlType type,
        int size,
        @Nullable EnumType enumType,
        @Nullable SqlType element,
        @Nullable CatalogForm catalog) {
    public static final ValueForm NONE = new ValueForm(SqlType.ANY, 0);
    public static final ValueForm INTEGER = new ValueForm(SqlType.INTEGER, 0);
    public static final ValueForm BIGINT = new ValueForm(SqlType.BIGINT, 0);

    public static final ValueForm SMALLINT = new ValueForm(SqlType.INTEGER, Short.BYTES);
    public static final ValueForm REAL = new ValueForm(SqlType.DOUBLE, Float.BYTES);
    public static final ValueForm DOUBLE = new ValueForm(SqlType.DOUBLE, 0);

    /** A name in the catalog. Clients read an array of names in another way than one of texts. */
    public static final ValueForm NAME = new ValueForm(SqlType.ANY, 64);

    /** A code of one letter in the catalog, whose type is {@code "char"}. */
    public static final ValueForm LETTER = new ValueForm(SqlType.ANY, 1);

    /** Text in the one spelling of a UUID. */
    public static final ValueForm UUID = new ValueForm(SqlType.ANY, 16);

    /** Text that is compared without its case. */
    public static final ValueForm CASELESS = new ValueForm(SqlType.ANY, 2);

    /** The kinds of text that have one spelling and an order of their own. */
    public static final ValueForm INET = new ValueForm(SqlType.ANY, 3);

    public static final ValueForm CIDR = new ValueForm(SqlType.ANY, 4);
    public static final ValueForm MACADDR = new ValueForm(SqlType.ANY, 5);
    public static final ValueForm TIMETZ = new ValueForm(SqlType.ANY, 6);

    private static final Map<String, ValueForm> OF_TEXT = Map.of(
            "UUID",
            UUID,
            "VARCHAR_IGNORECASE",
            CASELESS,
            "INET",
            INET,
            "CIDR",
            CIDR,
            "MACADDR",
            MACADDR,
            "TIMETZ",
            TIMETZ);

    public static final ValueForm OID = new ValueForm(SqlType.BIGINT, Integer.BYTES);

    /** A list that is shown as {@code [1,2]}, and read as floats. */
    public static final ValueForm VECTOR = new ValueForm(SqlType.LIST, 0);

    /** The sizes from here on are those of {@link #shown}. */
    private static final int SHOWN = 100;

    private static final List<CatalogForm> OF_CATALOG = List.of(CatalogForm.values());

    /** No stored number has more digits after its point. */
    private static final int LARGEST_SCALE = 130;

    public ValueForm(SqlType type, int size) {
        this(type, size, null, null);
    }

    private ValueForm(SqlType type, int size, @Nullable EnumType enumType, @Nullable SqlType element) {
        this(type, size, enumType, element, null);
    }

    public static ValueForm of(EnumType type) {
        return new ValueForm(SqlType.ANY, 0, type, null);
    }

    /** The form of an array of such values. An array of arrays has the same elements. */
    public ValueForm array(SqlType elements) {
        return element == null
                ? new ValueForm(
                        type,
                        size,
                        enumType,
                        elements == SqlType.LIST || elements == SqlType.MAP ? SqlType.ANY : elements)
                : this;
    }

    /** The form of an element of such an array. */
    public ValueForm ofElement() {
        return element == null
                ? NONE
                : type == SqlType.ANY && enumType == null && size == 0
                        ? of(element)
                        : new ValueForm(type, size, enumType, null);
    }

    public static ValueForm decimal(int scale) {
        return new ValueForm(SqlType.NUMBER, Math.max(0, Math.min(scale, LARGEST_SCALE)));
    }

    /** The form of a computed VARCHAR, which only the catalog needs. No other text has a negative size. */
    public static ValueForm varying(int length) {
        return new ValueForm(SqlType.ANY, -length);
    }

    /** The form of the text that a result shows for a value of the catalog, such as the name for a REGCLASS. */
    public static ValueForm shown(CatalogForm type) {
        return type == CatalogForm.VECTOR ? NONE : new ValueForm(SqlType.ANY, SHOWN + OF_CATALOG.indexOf(type));
    }

    /** The name of the type whose value such a text shows, or null. Its quotes keep it from standing for TEXT. */
    public @Nullable String shownType() {
        return type == SqlType.ANY && size >= SHOWN
                ? '"' + OF_CATALOG.get(size - SHOWN).name().toLowerCase(Locale.ROOT) + '"'
                : null;
    }

    /** The length of such a VARCHAR, or 0. */
    public int varyingLength() {
        return element == null ? Math.max(0, -size) : 0;
    }

    /** The form that a type has without a declaration. */
    public static ValueForm of(SqlType type) {
        return type == SqlType.INTEGER
                ? INTEGER
                : type == SqlType.BIGINT ? BIGINT : type == SqlType.DOUBLE ? DOUBLE : NONE;
    }

    /** The form of a declared column. */
    public static ValueForm of(SqlType type, String declaration) {
        DeclaredType element =
                type == SqlType.LIST ? DeclaredType.of(declaration).element() : null;
        if (element != null) {
            SqlType elements = TypeNames.ofElement(element);
            return of(elements, element.text()).array(elements);
        }
        if (type == SqlType.DOUBLE) {
            return declaration.equals("REAL") || declaration.equals("FLOAT4") ? REAL : NONE;
        } else if (type == SqlType.STRING
                && OF_TEXT.containsKey(DeclaredType.of(declaration).name())) {
            return OF_TEXT.get(DeclaredType.of(declaration).name());
        } else if (declaration.startsWith(VectorValues.TYPE)) {
            return VECTOR;
        } else if (type == SqlType.INTEGER) {
            return IntegerRange.of(declaration) == IntegerRange.SMALLINT ? SMALLINT : NONE;
        } else if (type != SqlType.NUMBER && !(type == SqlType.STRING && declaration.startsWith("CHAR"))) {
            return NONE;
        }
        DeclaredType declared = DeclaredType.of(declaration);
        List<Integer> sizes = declared.arguments();
        if (type == SqlType.NUMBER) {
            return sizes.size() > 1 ? decimal(sizes.get(1)) : NONE;
        }
        return sizes.isEmpty() || declared.name().contains(" ") ? NONE : new ValueForm(SqlType.STRING, sizes.get(0));
    }

    /** The form of a number as it is written. */
    public static ValueForm of(BigDecimal number) {
        int bits = number.scale() > 0 ? Long.SIZE : number.toBigInteger().bitLength();
        return bits < Integer.SIZE ? INTEGER : bits < Long.SIZE ? BIGINT : decimal(number.scale());
    }

    /** Whether it is text with rules of its own, which a literal or a parameter beside it follows too. */
    public boolean isKindOfText() {
        return type == SqlType.ANY && size > 0 && OF_TEXT.containsValue(this);
    }

    /** The name of the type that has exactly this form, if a SQL type alone does not say it; otherwise null. */
    public @Nullable String declaration() {
        return equals(SMALLINT)
                ? "SMALLINT"
                : equals(REAL)
                        ? "REAL"
                        : equals(VECTOR)
                                ? VectorValues.TYPE
                                : OF_TEXT.entrySet().stream()
                                        .filter(entry -> equals(entry.getValue()))
                                        .map(Map.Entry::getKey)
                                        .findFirst()
                                        .orElse(null);
    }

    public boolean isTextOfCatalog() {
        return equals(NAME) || equals(LETTER);
    }

    public boolean isWhole() {
        return type == SqlType.INTEGER || type == SqlType.BIGINT;
    }

    public boolean isFloating() {
        return type == SqlType.DOUBLE && element == null;
    }

    /** The fewest digits after the point. */
    public int scale() {
        return type == SqlType.NUMBER ? size : 0;
    }

    /** The form of a sum of this and another, or of a choice between them. */
    public ValueForm beside(ValueForm other) {
        if (equals(other)) {
            return this;
        } else if (element != null
                && other.element != null
                && element.stored() == AttributeType.N
                && other.element.stored() == AttributeType.N) {
            ValueForm common = ofElement().beside(other.ofElement());
            return common.array(common.type == SqlType.ANY ? SqlType.NUMBER : common.type);
        } else if (element != null || other.element != null) {
            return element == null || (element == SqlType.ANY && other.element != null) ? other : this;
        } else if (enumType != null || other.enumType != null || equals(VECTOR) || other.equals(VECTOR)) {
            return equals(NONE) ? other : other.equals(NONE) ? this : NONE;
        } else if (isKindOfText() || other.isKindOfText() || size < 0 || other.size < 0) {
            return Set.of(this, other).equals(Set.of(INET, CIDR)) ? INET : NONE;
        } else if (isWhole() && other.isWhole()) {
            return type == other.type ? of(type) : BIGINT;
        } else if (isFloating() || other.isFloating()) {
            return equals(DOUBLE) || other.equals(DOUBLE) ? DOUBLE : REAL;
        }
        return type == SqlType.STRING || other.type == SqlType.STRING || isTextOfCatalog() || other.isTextOfCatalog()
                ? NONE
                : decimal(Math.max(scale(), other.scale()));
    }

    public ValueForm times(ValueForm other) {
        return isWhole() && other.isWhole() ? beside(other) : decimal(scale() + other.scale());
    }

    /** The number with at least the digits of this form. It is never rounded. */
    public BigDecimal padded(BigDecimal number) {
        return type == SqlType.NUMBER && number.scale() < size ? number.setScale(size) : number;
    }

    public String padded(String text) {
        int blanks = type == SqlType.STRING ? size - text.codePointCount(0, text.length()) : 0;
        return blanks > 0 ? text.concat(" ".repeat(blanks)) : text;
    }
}
