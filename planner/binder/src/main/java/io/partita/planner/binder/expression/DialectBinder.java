package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.catalog.system.CatalogFunction;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.implicit.IntervalStyle;
import io.partita.planner.values.implicit.PostgresqlText;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The parts of expressions whose meaning depends on the dialect. */
public record DialectBinder(Binding binding, @Nullable Scope scope) {

    private static final Set<String> SEE_PADDING = Set.of(
            "CONCAT",
            "CONCAT_WS",
            "FORMAT",
            "OCTET_LENGTH",
            "REGEXP_LIKE",
            "TO_JSONB",
            "JSONB_BUILD_OBJECT",
            "JSONB_BUILD_ARRAY");
    private static final Set<SqlType> PRINTED_AS_STORED =
            Set.of(SqlType.ANY, SqlType.STRING, SqlType.INTEGER, SqlType.BIGINT, SqlType.BOOLEAN, SqlType.DATE);
    private static final Pattern DECIMAL = Pattern.compile("[-+ ]*\\d*[.eE][-+\\deE]*");

    /** Whether a value has a meaning, by its dialect or by its tables. */
    boolean has(Meaning meaning, Scalar value) {
        return binding.has(meaning)
                || (new ScalarTypes(scope).areOfSqlTables(List.of(value)) && binding.hasOnSqlTables(meaning));
    }

    /** {@code 2.50} keeps its scale, and {@code 2.0} is no whole number. */
    Scalar literal(Expression written, AttributeValue value) {
        Expression unsigned = written instanceof Expression.Signed signed ? signed.operand() : written;
        boolean losesForm = unsigned instanceof Expression.NumberLiteral number
                && value instanceof AttributeValue.NumberValue stored
                && (number.value().scale() != Math.max(0, stored.value().scale())
                        || hasPointOrExponent(number.position()));
        return losesForm && has(Meaning.TYPED_NUMBERS, new Scalar.Constant(value))
                ? new Scalar.Constant(
                        value,
                        null,
                        ValueForm.decimal(
                                ((Expression.NumberLiteral) unsigned).value().scale()))
                : new Scalar.Constant(value);
    }

    private boolean hasPointOrExponent(Position number) {
        int end = number.offset() + number.length();
        return number.length() > 0
                && end <= binding.text().length()
                && DECIMAL.matcher(binding.text()).region(number.offset(), end).matches();
    }

    /** Prepares a value that is cast to a type, or is compared with or assigned to one. */
    public Scalar input(Expression written, Scalar value, SqlType type) {
        SqlType own = new ScalarTypes(scope).of(value);
        if (!binding.has(type.stored() == AttributeType.N ? Meaning.STRICT_TYPES : Meaning.POSTGRESQL_TIMES)
                || !TypedInput.concerns(type)) {
            return value;
        } else if (written instanceof Expression.StringLiteral || own == SqlType.STRING) {
            return read(TypedInput.TEXT, value, type);
        }
        return written instanceof Expression.Parameter
                        || (type == SqlType.TIMESTAMPTZ && own == SqlType.LOCAL_TIMESTAMP)
                ? read(TypedInput.VALUE, value, type)
                : value;
    }

    /** The call that prepares a value for a type. */
    public static Scalar read(TypedInput input, Scalar value, SqlType type) {
        return folded(new Scalar.Call(input, List.of(value, DocumentOperands.name(type))));
    }

    /** The instant of a date or a local time, in the zone of the session. */
    public static Scalar asInstant(Scalar local) {
        return Conversions.castOf(read(TypedInput.VALUE, local, SqlType.TIMESTAMPTZ), SqlType.TIMESTAMPTZ);
    }

    /** Converts a literal at once, so that it remains one. A conversion that fails or needs the time zone is left to the execution. */
    static Scalar folded(Scalar conversion) {
        List<Scalar> operands = ((Scalar.Call) conversion).operands();
        try {
            return operands.get(0) instanceof Scalar.Constant literal
                            && operands.stream().allMatch(Scalar.Constant.class::isInstance)
                    ? new Scalar.Constant(
                            conversion.evaluate(Row.EMPTY, Arguments.NONE), literal.type(), literal.form())
                    : conversion;
        } catch (QueryException deferred) {
            return conversion;
        }
    }

    /** Bounds and rounds an interval. Other values stay unchanged. */
    Scalar interval(Scalar value) {
        return binding.has(Meaning.POSTGRESQL_TIMES) && new ScalarTypes(scope).of(value) == SqlType.INTERVAL
                ? read(value instanceof Scalar.Constant ? TypedInput.TEXT : TypedInput.VALUE, value, SqlType.INTERVAL)
                : value;
    }

    /** Gives a compared text the spelling of a type, and checks a literal for a UUID. */
    Scalar spelt(TypedText type, Expression written, Scalar value) {
        if (type == TypedText.UUID
                && written instanceof Expression.StringLiteral
                && binding.has(Meaning.STRICT_TYPES)) {
            // Statements that share the plan have other literals, so the execution checks them too.
            Scalar checked = uuid(written, value);
            return spelt(
                    type,
                    value instanceof Scalar.Constant
                            ? checked
                            : new Scalar.Call(DialectFunction.CHECKED_UUID, List.of(value)));
        }
        return spelt(type, value);
    }

    Scalar spelt(TypedText type, Scalar value) {
        return new Scalar.Call(type, List.of(type == TypedText.CHAR ? blank(value) : value));
    }

    /** Prepares a text for its conversion to CHAR(n). */
    Scalar blank(Scalar value) {
        return binding.has(Meaning.POSTGRESQL_TEXT) ? read(TypedInput.TEXT, value, SqlType.STRING) : value;
    }

    /** Prepares a TEXT for its comparison with a CHAR(n), which stores one blank for the empty text. */
    Scalar besideChar(Scalar text) {
        Scalar blank = new Scalar.Constant(AttributeValue.of(" "));
        return ScalarFunctions.CASE.of(
                ScalarFunctions.EQUAL.of(text, blank), new Scalar.Constant(AttributeValue.of("  ")), blank(text));
    }

    /** The length of a CHAR(n), or 0. */
    private int padding(Scalar value) {
        ValueForm form = binding.has(Meaning.POSTGRESQL_TEXT)
                ? new ScalarTypes(scope).forms().of(value)
                : ValueForm.NONE;
        return form.type() == SqlType.STRING && form.element() == null ? form.size() : 0;
    }

    /** A pattern sees the blanks of a CHAR(n). A plain prefix does not depend on them, and a key can serve it. */
    Scalar matched(Scalar value, Scalar pattern) {
        boolean isPrefix = pattern instanceof Scalar.Constant constant
                && constant.value() instanceof AttributeValue.StringValue text
                && text.value().matches("[^_ ]*%");
        return isPrefix ? value : padded(value);
    }

    Scalar padded(Scalar value) {
        int length = padding(value);
        return length == 0
                ? value
                : new Scalar.Call(
                        FunctionLibrary.get("RPAD").operator(),
                        List.of(value, new Scalar.Constant(AttributeValue.of(length))));
    }

    /** Prepares the argument of a function. */
    Scalar argument(Signature function, int place, Scalar value) {
        SqlType type = new ScalarTypes(scope).of(value);
        String name = function.name();
        if (binding.has(Meaning.POSTGRESQL_PATTERNS)
                && place == 1
                && (name.startsWith("REGEXP_") || (name.equals("SUBSTRING") && type == SqlType.STRING))) {
            return DialectOperand.REGULAR_EXPRESSION.of(value);
        } else if (binding.has(Meaning.POSTGRESQL_TIMES)
                && function.parameter(place).name().equals("zone")
                && type != SqlType.INTERVAL) {
            return folded(DialectOperand.ZONE.of(value));
        } else if (binding.has(Meaning.POSTGRESQL_TIMES)
                && name.equals("TO_CHAR")
                && place == 1
                && !(value instanceof Scalar.Constant constant && !DialectOperand.namesZone(constant.value()))) {
            return DialectOperand.TEMPLATE.of(value);
        } else if (name.equals("TO_HEX")
                && binding.has(Meaning.TYPED_NUMBERS)
                && new ScalarTypes(scope).forms().of(value).equals(ValueForm.BIGINT)) {
            // A small negative number would get the 32 bits of an INTEGER.
            Scalar modulus =
                    new Scalar.Constant(AttributeValue.of(BigDecimal.valueOf(2).pow(Long.SIZE)));
            return ScalarFunctions.REMAINDER.of(ScalarFunctions.PLUS.of(value, modulus), modulus);
        } else if (name.equals("ARRAY_JOIN") && place == 0) {
            return joined(value);
        } else if (SEE_PADDING.contains(name)) {
            return padded(value);
        }
        return function.parameter(place).isGeneric() ? value : unpadded(value);
    }

    /** A CHAR(n) as text. Other values stay unchanged. */
    public Scalar unpadded(Scalar value) {
        return padding(value) > 0 ? DialectOperand.UNPADDED.of(value) : value;
    }

    /** The operands of TO_CHAR. A date is its first instant, and a floating-point number is rounded by its binary value. */
    List<Scalar> withTemplate(Scalar value, Scalar template) {
        ScalarTypes types = new ScalarTypes(scope);
        if (binding.has(Meaning.TYPED_NUMBERS) && types.forms().of(value).isFloating()) {
            return List.of(
                    TypedNumbers.inCommon(value, types.forms().of(value), ValueForm.DOUBLE),
                    folded(DialectOperand.FLOAT_TEMPLATE.of(template)));
        }
        boolean showsZone = binding.has(Meaning.POSTGRESQL_TIMES)
                && types.of(value) == SqlType.DATE
                && template instanceof Scalar.Constant text
                && DialectOperand.namesZone(text.value());
        return List.of(showsZone ? asInstant(value) : value, template);
    }

    /** The elements of an array are joined as they are printed. Texts and whole numbers need nothing for that. */
    Scalar joined(Scalar array) {
        ColumnDescription column = new ScalarTypes(scope).describe("", array);
        SqlType element = column.form().element();
        return element == null || PRINTED_AS_STORED.contains(element) || !has(Meaning.POSTGRESQL_TEXT, array)
                ? array
                : DialectFunction.elementTextsOf(styled(array), column);
    }

    /**
     * Prepares one of the values of a choice or a set operation. Trailing blanks do not count if the first with a type is a CHAR(n).
     *
     * @param common the form of the result
     */
    public Scalar amongChars(Scalar value, ValueForm own, ValueForm first, ValueForm common) {
        boolean isChar = TypedText.of(common) == TypedText.CHAR;
        if ((TypedText.of(own) == TypedText.CHAR ? isChar : TypedText.of(first) != TypedText.CHAR)
                || !binding.hasOnSqlTables(Meaning.POSTGRESQL_TEXT)) {
            return value;
        }
        return isChar
                ? spelt(TypedText.CHAR, value)
                : DialectOperand.UNPADDED.of(new Scalar.Call(TypedText.CHAR, List.of(value)));
    }

    /** Prepares the pattern of a LIKE that has an escape. */
    Scalar pattern(Scalar pattern, Scalar escape) {
        return binding.has(Meaning.POSTGRESQL_PATTERNS)
                ? folded(DialectOperand.LIKE_PATTERN.of(pattern, escape))
                : pattern;
    }

    /** Keeps the dimensions of a computed array, unless its elements may be lists themselves. */
    Scalar array(DialectOperand rule, Scalar array) {
        SqlType element = binding.has(Meaning.TYPED_ARRAYS)
                ? new ScalarTypes(scope).forms().of(array).element()
                : null;
        return element == null || element == SqlType.ANY || element == SqlType.JSON ? array : folded(rule.of(array));
    }

    /** Whether a cast to UUID refuses other text. */
    boolean checksUuid(Scalar value) {
        return binding.has(Meaning.STRICT_TYPES) || has(Meaning.MATCHED_TYPES, value);
    }

    /** Prepares a scalar for its conversion to a UUID. */
    Scalar uuid(Expression written, Scalar value) {
        if (!checksUuid(value)) {
            return value;
        }
        try {
            return written instanceof Expression.StringLiteral text
                    ? new Scalar.Constant(TypedText.UUID.read(text.value()))
                    : new Scalar.Call(DialectFunction.CHECKED_UUID, List.of(value));
        } catch (QueryException malformed) {
            throw BindingRefusals.at(malformed, written.position());
        }
    }

    /** Makes a timestamp of a date that is shifted or truncated. Other values stay unchanged. */
    Scalar widened(Scalar result, SqlType timestamp) {
        return binding.has(Meaning.DATES_WIDEN) && new ScalarTypes(scope).of(result) == SqlType.DATE
                ? Conversions.castOf(result, timestamp)
                : result;
    }

    /** Prepares a scalar for its conversion to JSON. */
    Scalar json(Scalar value) {
        if (!binding.has(Meaning.POSTGRESQL_TEXT)) {
            return value;
        }
        ColumnDescription column = new ScalarTypes(scope).describe("", value);
        SqlType type = Objects.requireNonNullElse(column.form().element(), column.type());
        if (type == SqlType.BINARY) {
            // The bytes of "null" would pass for JSON's null.
            return column.type() == SqlType.LIST
                    ? DialectFunction.elementTextsOf(value, column)
                    : DialectFunction.textOf(value, column);
        }
        return type.isTimestamp()
                ? new Scalar.Call(DialectFunction.JSON_TIME, List.of(value, DocumentOperands.name(type)))
                : styled(padded(value));
    }

    /** The expression of an index or a check has to give the same text in every session. */
    private Scalar styled(Scalar value) {
        boolean isOfRule =
                scope != null && value.has(part -> part instanceof Scalar.Attribute && scope.table(part) == null);
        return isOfRule || !binding.has(Meaning.POSTGRESQL_TIMES)
                ? value
                : IntervalStyle.shown(value, new ScalarTypes(scope).describe("", value));
    }

    /** The escape character of a LIKE that names none. A constant pattern without it needs none. */
    Optional<Scalar> escape(Scalar pattern) {
        boolean isPlain = pattern instanceof Scalar.Constant constant
                && constant.value() instanceof AttributeValue.StringValue text
                && !text.value().contains("\\");
        return binding.has(Meaning.POSTGRESQL_PATTERNS) && !isPlain
                ? Optional.of(new Scalar.Constant(AttributeValue.of("\\")))
                : Optional.empty();
    }

    /** Prepares a scalar for its conversion to text. */
    public Scalar text(Scalar value) {
        ValueForm form = new ScalarTypes(scope).forms().of(value);
        if (form.catalog() != null) {
            return CatalogFunction.text(value, form.catalog(), binding.catalog());
        }
        if (!binding.has(Meaning.POSTGRESQL_TEXT)) {
            return new ScalarTypes(scope).areOfSqlTables(List.of(value)) ? textOnSqlTables(value) : value;
        }
        if (form.scale() > 0
                && form.element() == null
                && value instanceof Scalar.Call choice
                && (choice.function() == ScalarFunctions.CASE || choice.function() == ScalarFunctions.COALESCE)) {
            // The text has the scale of the branch that is chosen.
            List<Scalar> texts = new ArrayList<>(choice.operands());
            CommonType.resultPlaces(choice.function(), texts.size())
                    .forEach(place -> texts.set(place, Conversions.castOf(text(texts.get(place)), SqlType.STRING)));
            return new Scalar.Call(choice.function(), texts);
        }
        return padding(value) > 0
                ? DialectOperand.UNPADDED.of(value)
                : DialectFunction.textOf(styled(value), new ScalarTypes(scope).describe("", value));
    }

    /** Gives a decimal or a time the text that other databases give it, in the dialect {@code sql}. */
    private Scalar textOnSqlTables(Scalar value) {
        Scalar typed = binding.parameters().typed(value);
        ColumnDescription column = new ScalarTypes(scope).describe("", typed);
        Scalar text = PostgresqlText.isCommon(column) ? DialectFunction.textOf(typed, column) : typed;
        return !text.equals(typed) && binding.hasOnSqlTables(Meaning.POSTGRESQL_TEXT) ? text : value;
    }

    /** Prepares a scalar for its assignment to a column. */
    public Scalar assigned(Scalar value, ColumnRule column) {
        if (!column.isSqlText() || new ScalarTypes(scope).of(value) == SqlType.STRING) {
            return column.isChar() ? value : unpadded(value);
        }
        return binding.has(Meaning.POSTGRESQL_TEXT) ? text(value) : textOnSqlTables(text(value));
    }
}
