package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.CodedText;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets text that ignores its case, addresses, and times with a zone be compared and sorted by the rules of their types. */
public record TextOrders(ScalarTypes types) {
    public boolean ignoresCase(Scalar value) {
        return types.forms().of(value).equals(ValueForm.CASELESS);
    }

    /** Whether it is text that ignores its case, or an array of such text. */
    boolean hasCaselessValues(Scalar value) {
        ValueForm form = types.forms().of(Coercion.ELEMENTS.strip(value));
        return form.equals(ValueForm.CASELESS) || form.ofElement().equals(ValueForm.CASELESS);
    }

    private Optional<CodedText> codedAmong(List<Scalar> values) {
        return values.stream()
                .map(value -> CodedText.of(types.forms().of(Coercion.ELEMENTS.strip(value))))
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder());
    }

    /** Completes the cast to such a type, or to an array of it. */
    Scalar cast(Expression.Cast cast, Scalar.Call converted) {
        TypeName single = cast.type().element().orElse(cast.type());
        ValueForm form = ValueForm.of(SqlType.STRING, single.name());
        CodedText coded = CodedText.of(form);
        Stream<Scalar> digits = single.arguments().stream().map(each -> new Scalar.Constant(AttributeValue.of(each)));
        Scalar value = coded == null || cast.lenient()
                ? types.orIdle(converted)
                : new Scalar.Call(
                        coded, Stream.concat(Stream.of(converted), digits).toList());
        return new Scalar.Call(
                cast.type().element().isPresent()
                        ? new IdleCast(SqlType.LIST, form.array(SqlType.STRING))
                        : new IdleCast(SqlType.STRING, form),
                List.of(value));
    }

    void refuseArithmetic(List<Scalar> operands, Position position) {
        codedAmong(operands).ifPresent(type -> {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "arithmetic on " + type + " is not supported; compute with its text, or in the application",
                    position);
        });
    }

    /** What a value is sorted by. */
    public Scalar key(Scalar value) {
        return ignoresCase(value) ? FoldedCase.of(value) : keyOfCoded(value);
    }

    /** The same for MIN and MAX, which have variants of their own that ignore case. */
    Scalar keyOfCoded(Scalar value) {
        return types.of(value) == SqlType.LIST
                ? value
                : codedAmong(List.of(value)).map(type -> type.key(value)).orElse(value);
    }

    List<Scalar> spelt(List<Scalar> values) {
        return values.stream().map(spelling(values)).toList();
    }

    /** The same as a function of one value. A CIDR beside an INET is spelt as an INET. */
    UnaryOperator<Scalar> spelling(List<Scalar> among) {
        Optional<CodedText> common = codedAmong(among);
        return value -> common.filter(type -> !codedAmong(List.of(value)).equals(common))
                .map(type -> spelt(type, value))
                .orElse(value);
    }

    private Scalar spelt(ScalarFunction spelling, Scalar value) {
        return new Scalar.Call(
                spelling, List.of(types.of(value).isTemporal() ? Conversions.castOf(value, SqlType.STRING) : value));
    }

    /** Gives a value the spelling of a form, or of its elements. An array gets it for each of its own. */
    Scalar inForm(ValueForm form, Scalar value, Binding binding) {
        ScalarFunction spelling = spellingOf(form, binding);
        boolean isNull = value instanceof Scalar.Constant constant && !Truth.isKnown(constant.value());
        return spelling == null || isNull || single(types.forms().of(value)).equals(single(form))
                ? value
                : spelt(spelling, value);
    }

    /** Gives the constants among some values the spelling of the others, which may be arrays or their elements. */
    List<Scalar> constantsInForm(List<Scalar> values, Binding binding) {
        return values.stream()
                .map(types.forms()::of)
                .filter(form -> spellingOf(form, binding) != null)
                .findFirst()
                .map(form -> values.stream()
                        .map(value -> value.isConstant() && isText(value) ? withForm(form, value, binding) : value)
                        .toList())
                .orElse(values);
    }

    private boolean isText(Scalar value) {
        SqlType type = types.of(value);
        return type == SqlType.STRING || type == SqlType.LIST || type == SqlType.ANY;
    }

    private Scalar withForm(ValueForm form, Scalar value, Binding binding) {
        Scalar spelt = inForm(form, value, binding);
        SqlType type = types.of(value);
        return spelt == value || type == SqlType.ANY
                ? spelt
                : new Scalar.Call(
                        new IdleCast(type, type == SqlType.LIST ? single(form).array(SqlType.STRING) : single(form)),
                        List.of(spelt));
    }

    private static ValueForm single(ValueForm form) {
        return form.element() == null ? form : form.ofElement();
    }

    /** The function that gives a text the one spelling of a form; null if the form has none. Strict types refuse other text. */
    public static @Nullable ScalarFunction spellingOf(ValueForm form, Binding binding) {
        if (TypedText.of(single(form)) == TypedText.UUID) {
            return binding.has(Meaning.STRICT_TYPES) ? DialectFunction.CHECKED_UUID : TypedText.UUID;
        }
        return CodedText.of(form);
    }

    /**
     * What values are compared by that are less or greater than each other.
     *
     * @param given the same values before their conversions
     */
    List<Scalar> ordered(List<Scalar> values, List<Scalar> given) {
        return codedAmong(given)
                .map(type -> values.stream().map(type::key).toList())
                .orElse(values);
    }

    /** The value of which a result is a key, with the form of the value that was sorted. Any other result stays unchanged. */
    Scalar value(Scalar result, Scalar key) {
        Scalar sorted = CodedText.Order.unordered(key);
        return sorted.equals(key)
                ? result
                : new Scalar.Call(
                        new IdleCast(SqlType.STRING, types.forms().of(sorted)),
                        List.of(new Scalar.Call(CodedText.Order.VALUE, List.of(result))));
    }

    /** GREATEST or LEAST, if it is of such text; otherwise null. */
    @Nullable
    Scalar extreme(ScalarFunction function, List<Scalar> operands) {
        if (types.forms().of(new Scalar.Call(function, operands)).equals(ValueForm.CASELESS)) {
            Scalar best = new Scalar.Call(
                    function, operands.stream().map(FoldedCase::of).toList());
            return new Scalar.Call(
                    ScalarFunctions.CASE,
                    Stream.concat(
                                    operands.stream()
                                            .flatMap(each -> Stream.of(
                                                    ScalarFunctions.EQUAL.of(FoldedCase.of(each), best), each)),
                                    Stream.of(new Scalar.Constant(AttributeValue.nullValue())))
                            .toList());
        }
        List<Scalar> keys = ordered(spelt(operands), operands);
        return keys.stream()
                .filter(key -> !key.equals(CodedText.Order.unordered(key))
                        && codedAmong(List.of(CodedText.Order.unordered(key))).isPresent())
                .findFirst()
                .map(key -> value(new Scalar.Call(function, keys), key))
                .orElse(null);
    }
}
