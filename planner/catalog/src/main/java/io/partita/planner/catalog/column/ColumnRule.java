package io.partita.planner.catalog.column;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.dialect.FloatConversion;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.CodedText;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.SpelledTimes;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.implicit.IntervalStyle;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.implicit.PostgresqlText;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.text.PlainSpellings;
import io.partita.planner.values.type.ArrayText;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.VectorValues;
import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What one attribute takes from a write. */
public final class ColumnRule {
    /** An attribute that is not declared, or a path into one. */
    public static final ColumnRule ANY = new ColumnRule(
            new ColumnDefinition("", AttributeType.NULL, "ANY"), SqlType.ANY, Role.PLAIN, false, null, null);

    /** Where an attribute stands in the keys of a table. */
    enum Role {
        PLAIN,
        PRIMARY_KEY,
        INDEX_KEY
    }

    private final String name;
    private final DeclaredType declared;
    private final SqlType type;
    private final @Nullable AttributeType stored;
    private final Role role;
    private final @Nullable Bound bound;
    private final @Nullable NumberBound exactNumbers;
    private final boolean isLocalTimestamp;
    private final @Nullable EnumType enumType;
    private final @Nullable ColumnRule elements;
    private final boolean isTypedArray;

    /** Of a vector; -1 for any other type. */
    private final int dimensions;

    private final boolean isJson;
    private final boolean isBytea;
    private final boolean isOfSqlTable;
    private final @Nullable TypedText canonical;
    private final @Nullable CodedText coded;
    private final @Nullable Warning ofLocalTime;

    /** @param ofLocalTime the warning for a local time that is stored as one, or null */
    ColumnRule(
            ColumnDefinition column,
            SqlType type,
            Role role,
            boolean isOfSqlTable,
            @Nullable Warning ofLocalTime,
            @Nullable EnumType enumType) {
        this.enumType = enumType;
        this.name = column.name();
        this.declared = DeclaredType.of(column);
        this.elements = ofElements(name, declared.element());
        this.isTypedArray = declared.isTypedArray();
        this.dimensions = VectorValues.dimensionsOf(declared);
        this.canonical = isOfSqlTable ? TypedText.of(declared) : null;
        this.coded = isOfSqlTable && type == SqlType.STRING ? CodedText.of(ValueForm.of(type, declared.text())) : null;
        this.ofLocalTime = ofLocalTime;
        this.isBytea = isOfSqlTable && declared.name().equals("BYTEA");
        this.type = type;
        this.stored = column.type() == AttributeType.NULL ? null : column.type();
        this.role = role;
        this.isOfSqlTable = isOfSqlTable;
        this.bound = declared.isKept() ? Bound.of(declared, type) : null;
        this.exactNumbers = stored == AttributeType.N
                        && (type == SqlType.INTEGER || type == SqlType.BIGINT || type == SqlType.NUMBER)
                ? numbers()
                : null;
        this.isLocalTimestamp = isOfSqlTable && TypeNames.find(declared.name()) == SqlType.TIMESTAMP;
        this.isJson = declared.name().equals("JSON")
                || ((isOfSqlTable || declared.isKept()) && declared.name().equals("JSONB"));
    }

    private static @Nullable ColumnRule ofElements(String name, @Nullable DeclaredType element) {
        if (element == null) {
            return null;
        }
        SqlType type = TypeNames.ofElement(element);
        ColumnDefinition column = new ColumnDefinition(
                name + "[]",
                Objects.requireNonNullElse(type.stored(), AttributeType.NULL),
                element.text(),
                ColumnDefinition.Nullability.NULLABLE,
                null,
                null);
        return new ColumnRule(column, type, Role.PLAIN, true, null, null);
    }

    public String name() {
        return name;
    }

    /** The type to which it converts values. */
    public SqlType type() {
        return isJson ? SqlType.JSON : type;
    }

    /** As {@link #type}, but LOCAL_TIMESTAMP for a timestamp without a zone in a SQL table. */
    public SqlType literalType() {
        return isLocalTimestamp ? SqlType.LOCAL_TIMESTAMP : type();
    }

    /** Whether an index finds its values by their spelling, or may do so later. */
    public boolean needsOneSpelling() {
        return isOfSqlTable || role == Role.INDEX_KEY;
    }

    public boolean isOfSqlTable() {
        return isOfSqlTable;
    }

    /** Whether it is a date or a time of a SQL table. */
    public boolean isSqlTime() {
        return isOfSqlTable && type.isTemporal();
    }

    /** How values are stored; null if any type may be. */
    public @Nullable AttributeType stored() {
        return stored;
    }

    /** Whether every value of the stored type is taken as it is. */
    public boolean takesAll() {
        return bound == null
                && canonical == null
                && coded == null
                && enumType == null
                && !isTypedArray
                && dimensions < 0
                && type != SqlType.INTERVAL
                && !type.isTemporal()
                && !isJson;
    }

    /** Whether it is a CHAR(n) of a SQL table, which stores one blank for the empty text. */
    public boolean isChar() {
        return canonical == TypedText.CHAR;
    }

    /** Whether it takes every value of another column as it is. */
    public boolean takesAllOf(ColumnRule other) {
        boolean isSameKind = stored == other.stored
                && isJson == other.isJson
                && (type == other.type || (!type.isTemporal() && !other.type.isTemporal() && type != SqlType.INTERVAL));
        if (!isSameKind
                || ((isTypedArray || dimensions >= 0) && !declared.text().equals(other.declared.text()))
                || (canonical != null && canonical != other.canonical)
                || (coded != null && coded != other.coded)
                || (bound != null && other.bound == null)) {
            return false;
        }
        return bound == null
                || (bound instanceof TimeBound own
                        && other.bound instanceof TimeBound others
                        && own.digits() >= others.digits())
                || (bound instanceof LengthBound own
                        && other.bound instanceof LengthBound others
                        && own.length() >= others.length())
                || (bound instanceof NumberBound own
                        && other.bound instanceof NumberBound others
                        && own.scale() >= others.scale()
                        && own.holds(others.min())
                        && own.holds(others.max()));
    }

    /** Whether it takes the labels of an enum, or arrays of them. */
    public boolean hasLabels() {
        return enumType != null;
    }

    /** The range of its numbers, or null. */
    public @Nullable NumberBound numbers() {
        return bound instanceof NumberBound numbers ? numbers : null;
    }

    /** Whether NULL is stored as such: a key has none, and NOT NULL refuses it. */
    public boolean takesNull() {
        return role == Role.PLAIN && !isRequired();
    }

    /** Whether the store takes a value as it is. */
    boolean canHold(AttributeValue value) {
        return value.type() == AttributeType.NULL ? takesNull() : role == Role.PLAIN || value.type() == stored;
    }

    /** Whether an instant becomes the local time of the writer. */
    public boolean takesLocalTimes(Arguments arguments) {
        return type.isTimestamp()
                && arguments.has(Meaning.POSTGRESQL_TIMES)
                && literalType() == SqlType.LOCAL_TIMESTAMP;
    }

    /** Whether it is a column of text in a SQL table, which takes other values as a cast spells them. */
    public boolean isSqlText() {
        return isOfSqlTable && type() == SqlType.STRING;
    }

    /** Whether an item may not be without it. */
    public boolean isRequired() {
        return declared.isRequired() && role != Role.PRIMARY_KEY;
    }

    /**
     * What is stored for a value. NULL in the key of an index means that the item is not in it, so the attribute is left
     * out.
     *
     * @param arguments of the statement, which know the time zone of the session
     * @return null if the attribute is left out
     * @throws QueryException if the column does not take the value
     */
    public @Nullable AttributeValue assign(AttributeValue value, Arguments arguments) {
        AttributeValue plain = plain(value);
        return plain != null ? plain : assignAny(value, arguments);
    }

    /** Returns what is stored for a number within the bounds or for a date, if its spelling is plain; otherwise null. */
    private @Nullable AttributeValue plain(AttributeValue value) {
        if (exactNumbers == null) {
            return type == SqlType.DATE
                            && stored == AttributeType.S
                            && value instanceof StringValue text
                            && PlainSpellings.isDate(text.value())
                    ? value
                    : null;
        } else if (value instanceof StringValue text) {
            BigDecimal number = PlainSpellings.number(text.value());
            return number != null && exactNumbers.holds(number) ? AttributeValue.of(number) : null;
        }
        return value instanceof AttributeValue.NumberValue number && exactNumbers.holds(number.value()) ? value : null;
    }

    private @Nullable AttributeValue assignAny(AttributeValue value, Arguments arguments) {
        boolean isStrict = isOfSqlTable && arguments.has(Meaning.STRICT_TYPES);
        AttributeValue given = isStrict ? input(value, arguments) : value;
        AttributeValue typed = typed(isOfSqlTable ? SpelledTimes.read(given, type, arguments) : given, arguments);
        try {
            return enumType == null || typed == null ? typed : enumType.require(typed);
        } catch (QueryException noLabel) {
            throw QueryException.of(
                    noLabel.code(), "column \"" + name + "\" cannot take its value: " + noLabel.getMessage(), noLabel);
        }
    }

    /** Checks a field of a file, and returns what stands for it in an INSERT. A number, boolean or date is not parsed again there. */
    public AttributeValue ofField(AttributeValue field, Arguments arguments) {
        AttributeValue plain = plain(field);
        if (plain != null) {
            return plain;
        }
        AttributeValue prepared = ofText(field, arguments);
        return assignAny(field, arguments) instanceof AttributeValue.BooleanValue truth && type() == SqlType.BOOLEAN
                ? truth
                : prepared;
    }

    /** Prepares a value that is known to be text. {@link #assign} cannot tell such a time from an instant, whose offset counts. */
    public AttributeValue ofText(AttributeValue text, Arguments arguments) {
        return type.isTemporal() && arguments.has(Meaning.POSTGRESQL_TIMES)
                ? TypedInput.TEXT.read(text, literalType(), arguments)
                : text;
    }

    /** Prepares a value of a query's column. */
    public AttributeValue ofColumn(AttributeValue value, ColumnDescription source, Arguments arguments) {
        if (isSqlText()
                && (arguments.has(Meaning.POSTGRESQL_TEXT)
                        || (PostgresqlText.isCommon(source) && arguments.hasOnSqlTables(Meaning.POSTGRESQL_TEXT)))
                && Truth.isKnown(value)
                && source.certainType() != SqlType.ANY
                && source.certainType() != SqlType.JSON) {
            Scalar text = TypedText.of(source.certainForm()) == TypedText.CHAR && !isChar()
                    ? DialectOperand.UNPADDED.of(new Scalar.Constant(value))
                    : DialectFunction.textOf(IntervalStyle.shown(new Scalar.Constant(value), source), source);
            return Objects.requireNonNull(text.evaluate(Row.EMPTY, arguments));
        }
        FloatConversion conversion =
                arguments.has(Meaning.TYPED_NUMBERS) ? FloatConversion.between(source.certainForm(), type) : null;
        return conversion != null
                ? conversion.apply(value)
                : source.certainType() == SqlType.STRING ? ofText(value, arguments) : value;
    }

    /** The value as PostgreSQL reads it for this column. */
    private AttributeValue input(AttributeValue value, Arguments arguments) {
        try {
            if (type == SqlType.DOUBLE) {
                return FloatConversion.to(ValueForm.of(type, declared.name()))
                        .apply(value instanceof StringValue ? Conversions.convert(value, type, arguments) : value);
            }
            return value instanceof StringValue && (TypedInput.concerns(type) || canonical == TypedText.CHAR)
                    ? TypedInput.VALUE.read(value, literalType(), arguments)
                    : value;
        } catch (QueryException unfit) {
            throw unconverted(value, unfit);
        }
    }

    private @Nullable AttributeValue typed(AttributeValue value, Arguments arguments) {
        if (value.type() == AttributeType.NULL) {
            return assignNull(value);
        }
        if (dimensions >= 0) {
            return vector(value);
        } else if (elements != null && (isTypedArray || ArrayText.begins(value))) {
            return array(value, elements, arguments);
        } else if (type.isTemporal()) {
            AttributeValue time = time(value, arguments);
            return bound == null ? time : fitted(value, time);
        } else if ((value.type() == stored && !isJson && type != SqlType.INTERVAL && canonical == null && coded == null)
                || stored == null) {
            return bound == null ? value : fitted(value, value);
        }
        AttributeValue converted = converted(value, arguments);
        return bound == null || converted.type() != stored ? converted : fitted(value, converted);
    }

    /** A string in a list of JSON values is a JSON string, and is not read again. */
    private AttributeValue array(AttributeValue value, ColumnRule element, Arguments arguments) {
        AttributeValue list;
        try {
            list = ArrayOperator.list(value, arguments);
        } catch (QueryException malformed) {
            throw refused(value, malformed, QueryErrorCode.INVALID_TEXT);
        }
        return element.isJson && !ArrayText.begins(value)
                ? list
                : ArrayOperator.map(list, each -> Objects.requireNonNull(element.assign(each, arguments)));
    }

    /** A number stays one, because only of numbers a store knows when an item expires. A key has the type of the table. */
    private AttributeValue time(AttributeValue value, Arguments arguments) {
        if (value.type() == stored && !declared.isKept()) {
            return value;
        }
        AttributeValue converted = converted(value, arguments);
        if (value instanceof StringValue
                && takesLocalTimes(arguments)
                && converted instanceof StringValue text
                && text.value().endsWith("Z")) {
            return TimeValues.stored(converted, SqlType.LOCAL_TIMESTAMP, arguments);
        } else if (ofLocalTime != null && arguments.execution() != null && !TimeValues.isInstant(converted)) {
            arguments.execution().warn(ofLocalTime);
        }
        return value.type() == AttributeType.N && role == Role.PLAIN ? value : converted;
    }

    private AttributeValue fitted(AttributeValue value, AttributeValue converted) {
        try {
            return Objects.requireNonNull(bound).fit(converted);
        } catch (QueryException unfit) {
            throw refused(value, unfit, unfit.code());
        }
    }

    private @Nullable AttributeValue assignNull(AttributeValue nothing) {
        if (isRequired()) {
            throw missing();
        }
        return role == Role.INDEX_KEY ? null : nothing;
    }

    /** The refusal of an item that would be without a value here. */
    public QueryException missing() {
        return new QueryException(
                QueryErrorCode.NULL_KEY, "column \"" + name + "\" is NOT NULL, so every item needs a value for it");
    }

    private AttributeValue vector(AttributeValue value) {
        try {
            return VectorValues.of(value, dimensions);
        } catch (QueryException unfit) {
            throw QueryException.of(
                    unfit.code(), "column \"" + name + "\" cannot take its value: " + unfit.getMessage(), unfit);
        }
    }

    private AttributeValue converted(AttributeValue value, Arguments arguments) {
        if (isJson && !(value instanceof StringValue)) {
            return value;
        }
        if (role == Role.PRIMARY_KEY && isDocument(SqlType.of(value.type()))) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "key attribute \"" + name + "\" is a "
                            + Objects.requireNonNull(stored).words() + ", and the value is a "
                            + value.type().words());
        }
        SqlType target = type.isTemporal() || (declared.isKept() && bound == null)
                ? type
                : SqlType.of(Objects.requireNonNull(stored));
        try {
            if (isJson) {
                boolean keepsNull = isOfSqlTable && arguments.has(Meaning.JSON_VALUES);
                return keepsNull
                        ? JsonCoercion.JSONB.apply(value)
                        : Conversions.convert(value, SqlType.JSON, arguments);
            } else if (isBytea && value instanceof StringValue text) {
                return TypedText.BYTEA.read(text.value());
            } else if (coded != null) {
                return coded.read(Conversions.convert(value, SqlType.STRING, arguments), arguments);
            } else if (canonical != null) {
                return canonical.read(((StringValue) Conversions.convert(value, SqlType.STRING, arguments)).value());
            }
            return value instanceof StringValue text && isDocument(target)
                    ? JsonColumnValue.read(text.value(), target, arguments)
                    : Conversions.convert(value, target, arguments);
        } catch (QueryException unfit) {
            if (declared.isKept() || role != Role.PLAIN) {
                throw unconverted(value, unfit);
            }
            return value;
        }
    }

    private static boolean isDocument(SqlType type) {
        return switch (type) {
            case MAP, LIST, STRING_SET, NUMBER_SET, BINARY_SET -> true;
            default -> false;
        };
    }

    private QueryException unconverted(AttributeValue value, QueryException unfit) {
        return refused(
                value,
                unfit,
                unfit.code() == QueryErrorCode.INVALID_VALUE ? QueryErrorCode.INVALID_TEXT : unfit.code());
    }

    private QueryException refused(AttributeValue value, QueryException reason, QueryErrorCode code) {
        return QueryException.of(
                code,
                "column \"" + name + "\" is " + declared.shown() + " and cannot take " + ScalarText.of(value) + ": "
                        + reason.getMessage(),
                reason);
    }
}
