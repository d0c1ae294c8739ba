package io.partita.planner.bind.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.context.BindingRefusals;
import io.partita.planner.bind.context.Literals;
import io.partita.planner.bind.context.ParameterSlots;
import io.partita.planner.model.constraint.RuleText;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Conversions;
import io.partita.planner.model.expression.DialectFunction;
import io.partita.planner.model.expression.JsonCoercion;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunctions;
import io.partita.planner.model.expression.SpelledTimes;
import io.partita.planner.model.expression.TypedText;
import io.partita.planner.model.session.Meaning;
import io.partita.planner.model.session.SessionOptions.Dialect;
import io.partita.planner.model.system.CatalogFunction;
import io.partita.planner.model.type.CatalogForm;
import io.partita.planner.model.type.ColumnDescription;
import io.partita.planner.model.type.DeclaredType;
import io.partita.planner.model.type.IntegerRange;
import io.partita.planner.model.type.SqlType;
import io.partita.planner.model.type.ValueForm;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of expressions whose meaning depends on the dialect. */
public record DialectBinder(Binding binding, @Nullable Scope scope) {

    private static final Scalar SMALLINT = new Scalar.Constant(AttributeValue.of(IntegerRange.SMALLINT.name()));
    private static final Pattern DECIMAL = Pattern.compile("[-+ ]*\\d*[.eE][-+\\deE]*");

    /** {@code 2.50} keeps its scale, and {@code 2.0} is no whole number. */
    Scalar literal(Expression written, AttributeValue value) {
        Expression unsigned = written instanceof Expression.Signed signed ? signed.operand() : written;
        boolean losesForm = binding.has(Meaning.WHOLE_DIVISION)
                && unsigned instanceof Expression.NumberLiteral number
                && value instanceof AttributeValue.NumberValue stored
                && (number.value().scale() != Math.max(0, stored.value().scale())
                        || hasPointOrExponent(number.position()));
        return losesForm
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

    /** A parameter is a whole number unless the program has bound it as a decimal or floating-point one. */
    Scalar quotient(Scalar dividend, Scalar divisor) {
        ScalarForms forms = new ScalarTypes(scope).forms();
        boolean isWhole = binding.has(Meaning.WHOLE_DIVISION)
                && Stream.of(dividend, divisor)
                        .allMatch(operand ->
                                forms.of(operand, binding.parameters()::form).isWhole());
        return new Scalar.Call(
                isWhole ? DialectFunction.WHOLE_QUOTIENT : ScalarFunctions.DIVIDE, List.of(dividend, divisor));
    }

    /** Lets a sum or product of two whole numbers fail beyond the range of its type. */
    Scalar inRange(Scalar result, Scalar left, Scalar right) {
        ValueForm form = binding.has(Meaning.INTEGER_OVERFLOW)
                ? new ScalarTypes(scope).forms().of(result)
                : ValueForm.NONE;
        if (!form.isWhole()) {
            return result;
        }
        Scalar range = isSmallint(left) && isSmallint(right) ? SMALLINT : DocumentOperands.name(form.type());
        return new Scalar.Call(DialectFunction.IN_RANGE, List.of(result, range));
    }

    /** Whether it is a SMALLINT column, a cast to that type, or a sum or product of these. */
    private boolean isSmallint(Scalar value) {
        if (value instanceof Scalar.Call call) {
            return (call.function() == ScalarFunctions.CAST || call.function() == DialectFunction.IN_RANGE)
                    && call.operands().get(call.operands().size() - 1).equals(SMALLINT);
        }
        String declared = new ExpressionBinder(binding, scope).declaredType(value);
        return declared != null && IntegerRange.of(DeclaredType.of(declared).name()) == IntegerRange.SMALLINT;
    }

    /** Whether a literal that is read as this type loses its offset. */
    boolean ignoresOffset(SqlType type) {
        return binding.has(Meaning.LOCAL_LITERALS)
                && (type == SqlType.DATE || type == SqlType.TIME || type == SqlType.LOCAL_TIMESTAMP);
    }

    /** Drops the offset of a literal that is read as a date or a local time. Other values stay unchanged. */
    public Scalar local(Expression written, Scalar value, SqlType type) {
        if (!(written instanceof Expression.StringLiteral text) || !ignoresOffset(type)) {
            return value;
        }
        // Another statement may share the plan, and have an offset where this one has none.
        return value instanceof Scalar.Argument
                ? new Scalar.Call(DialectFunction.WITHOUT_OFFSET, List.of(value))
                : new Scalar.Constant(AttributeValue.of(SpelledTimes.withoutOffset(text.value())));
    }

    /** Prepares a scalar for its conversion to a UUID. */
    Scalar uuid(Expression written, Scalar value) {
        if (!binding.has(Meaning.CHECKED_TEXT)) {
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
        return type.isTimestamp()
                ? new Scalar.Call(DialectFunction.JSON_TIME, List.of(value, DocumentOperands.name(type)))
                : value;
    }

    /** The escape character of a LIKE that names none. A constant pattern without it needs none. */
    Optional<Scalar> escape(Scalar pattern) {
        boolean isPlain = pattern instanceof Scalar.Constant constant
                && constant.value() instanceof AttributeValue.StringValue text
                && !text.value().contains("\\");
        return binding.has(Meaning.LIKE_BACKSLASH) && !isPlain
                ? Optional.of(new Scalar.Constant(AttributeValue.of("\\")))
                : Optional.empty();
    }

    /** Prepares a scalar for its conversion to text. */
    public Scalar text(Scalar value) {
        CatalogForm ofCatalog = new ScalarTypes(scope).forms().of(value).catalog();
        if (ofCatalog != null) {
            return CatalogFunction.text(value, ofCatalog, binding.catalog());
        }
        if (!binding.has(Meaning.POSTGRESQL_TEXT)) {
            return value;
        }
        ColumnDescription column = new ScalarTypes(scope).describe("", value);
        SqlType type = column.type();
        int scale = column.form().type() == SqlType.NUMBER ? column.form().size() : 0;
        SqlType element = column.form().element();
        if (type == SqlType.JSON) {
            return text(JsonCoercion.TEXT.of(value), AttributeValue.of(type.name()), AttributeValue.of(0));
        } else if (element != null) {
            return text(
                    value, AttributeValue.of(type.name()), AttributeValue.of(scale), AttributeValue.of(element.name()));
        }
        return scale > 0
                        || type.isTimestamp()
                        || type == SqlType.TIME
                        || type == SqlType.DOUBLE
                        || type == SqlType.BINARY
                ? text(value, AttributeValue.of(type.name()), AttributeValue.of(scale))
                : value;
    }

    private static Scalar text(Scalar value, AttributeValue... type) {
        return new Scalar.Call(
                DialectFunction.TEXT,
                Stream.concat(Stream.of(value), Stream.of(type).<Scalar>map(Scalar.Constant::new))
                        .toList());
    }

    /** Binds a call of {@link RuleText#DIALECT_SWITCH}, or returns null for any other. */
    @Nullable
    Scalar switched(Expression.FunctionCall call) {
        return call.name().text().equalsIgnoreCase(RuleText.DIALECT_SWITCH)
                        && call.arguments().size() == 1
                        && call.equals(Expression.FunctionCall.of(call.name(), call.arguments(), call.position()))
                ? new ExpressionBinder(binding.in(Dialect.POSTGRESQL), scope)
                        .bind(call.arguments().get(0))
                : null;
    }

    /** The expression as a table stores it. It names its dialect only if that matters, so that older drivers read all others. */
    public Expression stored(Expression written) {
        Position at = written.position();
        return binding.options().dialect() == Dialect.SQL || meansTheSameInSql(written)
                ? written
                : Expression.FunctionCall.of(new Identifier(RuleText.DIALECT_SWITCH, false, at), List.of(written), at);
    }

    private boolean meansTheSameInSql(Expression written) {
        Scalar meant = new ExpressionBinder(binding.fixed(), scope).bind(written);
        Binding sql = new Binding(
                binding.text(),
                binding.catalog(),
                binding.options().withDialect(Dialect.SQL),
                new ParameterSlots(),
                Literals.FIXED);
        try {
            return areAlike(meant, new ExpressionBinder(sql, scope).bind(written));
        } catch (QueryException refused) {
            return false;
        }
    }

    private static boolean areAlike(Scalar left, Scalar right) {
        if (left instanceof Scalar.Constant json && json.type() == SqlType.JSON && right.isConstant()) {
            return json.value().equals(right.evaluate(Row.EMPTY, Arguments.NONE));
        } else if (left instanceof Scalar.Call one && right instanceof Scalar.Call two) {
            return one.function().symbol().equals(two.function().symbol())
                    && one.operands().size() == two.operands().size()
                    && IntStream.range(0, one.operands().size())
                            .allMatch(place -> areAlike(
                                    one.operands().get(place), two.operands().get(place)));
        }
        return (left instanceof Scalar.Constant one && right instanceof Scalar.Constant two)
                ? one.value().equals(two.value())
                : left.equals(right);
    }
}
