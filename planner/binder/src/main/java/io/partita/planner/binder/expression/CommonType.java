package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.parser.syntax.Expression;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.values.aggregate.TimeExtreme;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.StoredTimeText;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.implicit.DocumentOrder;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.interval.IntervalText;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives one type to the values that CASE, COALESCE, GREATEST and similar functions choose from. A quoted literal, a
 * parameter and NULL take the type of the other values. A date beside a timestamp becomes its midnight.
 */
public final class CommonType {
    private final ScalarTypes types;
    private final OperandCoercion coercion;

    private final DocumentOperands documents;

    CommonType(ScalarTypes types, OperandCoercion coercion, DocumentOperands documents) {
        this.documents = documents;
        this.types = types;
        this.coercion = coercion;
    }

    /** Returns the places of the operands that a call may return. */
    public static List<Integer> resultPlaces(ScalarFunction function, int count) {
        return IntStream.range(0, count)
                .filter(place -> function instanceof LibraryFunction library
                        ? library.signature().parameter(place).isGeneric()
                        : function != ScalarFunctions.CASE || place % 2 == 1 || place == count - 1)
                .boxed()
                .toList();
    }

    /** Returns the type that holds values of both types, or ANY. */
    public static SqlType of(SqlType left, SqlType right) {
        if (left == right) {
            return left;
        } else if (left.stored() == AttributeType.N && right.stored() == AttributeType.N) {
            return SqlType.NUMBER;
        }
        Set<SqlType> both = Set.of(left, right);
        if (both.equals(Set.of(SqlType.INTERVAL, SqlType.STRING))) {
            return SqlType.STRING;
        } else if (both.contains(SqlType.JSON) && (both.contains(SqlType.MAP) || both.contains(SqlType.LIST))) {
            return SqlType.JSON;
        }
        if (!both.stream().allMatch(type -> type == SqlType.DATE || type.isTimestamp())) {
            return SqlType.ANY;
        }
        return Stream.of(SqlType.TIMESTAMP, SqlType.TIMESTAMPTZ)
                .filter(both::contains)
                .findFirst()
                .orElse(SqlType.LOCAL_TIMESTAMP);
    }

    /** Returns the type of a choice among values that {@link #call} has converted. */
    static SqlType of(List<Scalar> values, ScalarTypes types) {
        SqlType stated = stated(values, types);
        boolean hasText = values.stream().anyMatch(value -> quotedText(value) != null);
        boolean hasParameter = values.stream().anyMatch(Scalar.Argument.class::isInstance);
        if (stated == null) {
            return hasText && !hasParameter ? SqlType.STRING : SqlType.ANY;
        } else if (stated.isTemporal()) {
            return stated;
        } else if (hasParameter) {
            return SqlType.ANY;
        } else if (hasText) {
            return of(stated, SqlType.STRING);
        }
        // Programs read a choice between an integer and NULL as a BigDecimal.
        return stated.stored() == AttributeType.N && values.stream().anyMatch(CommonType::isOpen)
                ? SqlType.NUMBER
                : stated;
    }

    private static @Nullable SqlType stated(List<Scalar> values, ScalarTypes types) {
        return values.stream()
                .filter(value -> !isOpen(value))
                .map(types::of)
                .reduce(CommonType::of)
                .orElse(null);
    }

    public static boolean isLocal(SqlType type) {
        return type == SqlType.DATE || type == SqlType.LOCAL_TIMESTAMP;
    }

    private static boolean isOpen(Scalar value) {
        return value instanceof Scalar.Argument
                || quotedText(value) != null
                || (value instanceof Scalar.Constant constant
                        && constant.value().type() == AttributeType.NULL
                        && constant.type() != SqlType.JSON
                        && constant.type() != SqlType.BINARY);
    }

    private static @Nullable String quotedText(Scalar value) {
        return value instanceof Scalar.Constant constant
                        && constant.type() == null
                        && constant.value() instanceof StringValue text
                ? text.value()
                : null;
    }

    /** Refuses a literal among the possible results of a call if it is no label of the enum beside it. */
    private void requireLabels(List<Expression> written, List<Scalar> results) {
        EnumType type = types.enums().among(results);
        if (type == null || stated(results, types) != SqlType.STRING) {
            return;
        }
        for (Expression result : written) {
            if (result instanceof Expression.StringLiteral label) {
                EnumOperands.require(type, AttributeValue.of(label.value()), label.position());
            }
        }
    }

    /** Makes a call of CASE, COALESCE or a library function, with its possible results converted to their common type. */
    Scalar call(ScalarFunction function, List<Expression> written, List<Scalar> operands) {
        List<Integer> places = resultPlaces(function, operands.size());
        List<Scalar> results = places.stream().map(operands::get).toList();
        List<Expression> ofResults = resultPlaces(function, written.size()).stream()
                .map(written::get)
                .toList();
        results.stream()
                .filter(result -> !isOpen(result))
                .findFirst()
                .ifPresent(typed -> results.forEach(
                        result -> documents.expressions().parameters().suggest(result, typed)));
        if (documents.expressions().binding().has(Meaning.STRICT_TYPES)) {
            requireLabels(ofResults, results);
            documents.expressions().strict().requireCommon(ofResults, results);
        }
        List<Scalar> matched = new ArrayList<>(operands);
        Iterator<Scalar> chosen =
                documents.expressions().matched().chosen(ofResults, results).iterator();
        places.forEach(place -> matched.set(place, chosen.next()));
        ValueForm form = places.isEmpty() ? ValueForm.NONE : types.forms().of(new Scalar.Call(function, operands));
        Binding binding = documents.expressions().binding();
        // The text of an array gets its spelling when it has been read as one.
        places.stream()
                .filter(place -> form.element() == null || !isOpen(matched.get(place)))
                .forEach(place -> matched.set(place, types.texts().inForm(form, matched.get(place), binding)));
        results.stream()
                .filter(result -> !isOpen(result))
                .findFirst()
                .map(types.forms()::of)
                .ifPresent(first -> places.forEach(place -> matched.set(
                        place,
                        documents
                                .expressions()
                                .dialect()
                                .amongChars(matched.get(place), types.forms().of(operands.get(place)), first, form))));
        boolean isExtreme =
                function.symbol().equals("GREATEST") || function.symbol().equals("LEAST");
        return choice(
                function,
                isExtreme ? documents.expressions().stored().amongNumbers(matched) : matched,
                places,
                isExtreme);
    }

    private Scalar choice(ScalarFunction function, List<Scalar> operands, List<Integer> places, boolean isExtreme) {
        List<Scalar> results = places.stream().map(operands::get).toList();
        OrderedDocuments ordered = documents.expressions().orderedDocuments();
        if (isExtreme && operands.stream().anyMatch(ordered::applies)) {
            return ordered.extreme(DocumentOrder.valueOf(function.symbol()), operands);
        }
        if (isExtreme && ordered.areTimes(operands)) {
            return DocumentOrder.VALUE.of(new Scalar.Call(
                    DocumentOrder.valueOf(function.symbol()),
                    operands.stream().map(DocumentOrder.OF_TIME::of).toList()));
        }
        Scalar ofEnum = isExtreme ? types.enums().extreme(function, operands) : null;
        if (ofEnum != null) {
            return ofEnum;
        }
        Scalar ofText = isExtreme ? types.texts().extreme(function, operands) : null;
        if (ofText != null) {
            return ofText;
        }
        SqlType type = isExtreme ? comparedAs(results) : stated(results, types);
        if (type == SqlType.JSON
                || results.stream().anyMatch(result -> types.origin(result) == ValueOrigin.JSON_MEMBER)) {
            List<Scalar> read = new ArrayList<>(operands);
            places.forEach(place -> read.set(place, besideJson(operands.get(place), type)));
            if (!read.equals(operands)) {
                return new Scalar.Call(function, read);
            }
        }
        if (type == SqlType.LIST) {
            List<Scalar> read = new ArrayList<>(operands);
            places.stream()
                    .filter(place -> isOpen(operands.get(place)))
                    .forEach(place -> read.set(place, documents.besideArrays(operands.get(place), results)));
            return new Scalar.Call(function, read);
        }
        // An assignment lifts the literals of COALESCE, so its plan must not depend on their text.
        if (type == null
                || (function == ScalarFunctions.COALESCE && coercion.isInAssignment() && type != SqlType.INTERVAL)) {
            return new Scalar.Call(function, operands);
        }
        List<Scalar> converted = new ArrayList<>(operands);
        ColumnSpelling spelling = documents.expressions().spelling();
        boolean hasInstant = type.isTimestamp()
                && documents.expressions().binding().has(Meaning.POSTGRESQL_TIMES)
                && results.stream()
                        .anyMatch(each -> types.of(each) == SqlType.TIMESTAMPTZ
                                || each instanceof Scalar.Now
                                || spelling.isInstant(each));
        for (int place : places) {
            Scalar value = operands.get(place);
            converted.set(
                    place,
                    hasInstant && isLocal(types.of(value)) ? DialectBinder.asInstant(value) : converted(value, type));
        }
        Scalar.Call call = new Scalar.Call(
                isExtreme && TimeComparison.hasOwnOrder(type)
                        ? new TimeExtreme(function.symbol().equals("GREATEST"), type)
                        : function,
                converted);
        return documents.expressions().numbers().chosen(call, places);
    }

    /** The first of two joined columns that has a value, in the type of both. It is empty where that type changes nothing of the first. */
    public Optional<Scalar> widened(Expression written, Scalar own, Scalar other) {
        ValueForm form = types.forms().of(own);
        ValueForm beside = types.forms().of(other);
        boolean areNumbers =
                types.of(own).stored() == AttributeType.N && types.of(other).stored() == AttributeType.N;
        boolean widens = areNumbers
                ? (documents.expressions().binding().has(Meaning.TYPED_NUMBERS)
                        && ((form.isWhole() && !beside.isWhole()) || (beside.isFloating() && !form.equals(beside))))
                : (types.of(own) != types.of(other) && types.of(other).isTimestamp() && isLocal(types.of(own)));
        return widens
                ? Optional.of(call(ScalarFunctions.COALESCE, List.of(written, written), List.of(own, other)))
                : Optional.empty();
    }

    /** Gives the quoted literals of an array the type of its other elements. */
    List<Scalar> elements(List<Scalar> values) {
        SqlType type = stated(values, types);
        return type == null
                ? values
                : types.texts()
                        .constantsInForm(
                                values.stream()
                                        .map(value -> converted(value, type))
                                        .toList(),
                                documents.expressions().binding());
    }

    /** Reads text as JSON. Beside a member of a JSON value, only a literal map or list is read so. */
    private Scalar besideJson(Scalar value, @Nullable SqlType type) {
        String text = quotedText(value);
        if (text != null
                && type == SqlType.JSON
                && documents.expressions().binding().has(Meaning.JSON_VALUES)) {
            return JsonCoercion.JSONB.of(value);
        }
        boolean isJson = text == null
                ? type == SqlType.JSON && value instanceof Scalar.Argument
                : TextReadings.json(text) != null && (type == SqlType.JSON || TextReadings.beginsAsDocument(text));
        return isJson ? documents.reading(JsonCoercion.ASSIGNED).of(value) : value;
    }

    /** An attribute without a type is compared as a time if another value is one. It may have a time of day. */
    private @Nullable SqlType comparedAs(List<Scalar> values) {
        SqlType all = stated(values, types);
        if (all != SqlType.ANY) {
            return all;
        }
        SqlType typed = stated(
                values.stream().filter(value -> types.of(value) != SqlType.ANY).toList(), types);
        return typed == SqlType.DATE || (typed != null && typed.isTimestamp()) ? SqlType.TIMESTAMP : typed;
    }

    /** Converts a value to the type of the values beside it. Text that does not fit stays text. */
    public Scalar converted(Scalar value, SqlType type) {
        String text = quotedText(value);
        if (text != null
                && type.isTemporal()
                && type != SqlType.TIMESTAMP
                && documents.expressions().binding().has(Meaning.POSTGRESQL_TIMES)) {
            return Conversions.castOf(DialectBinder.read(TypedInput.TEXT, value, type), type);
        } else if (text != null) {
            return Optional.ofNullable(
                            inPostgresql(value, type, documents.expressions().binding()))
                    .or(() -> literal(text, type))
                    .orElse(value);
        } else if (value instanceof Scalar.Argument && type.stored() == AttributeType.N) {
            return Coercion.NUMBER.of(value);
        }
        boolean needsForm = (type.isTimestamp() && types.of(value) == SqlType.DATE)
                || (type == SqlType.INTERVAL && value instanceof Scalar.Argument);
        return needsForm ? TimeComparison.call(ScalarFunctions.TIME_FORM, value, type) : value;
    }

    /** A quoted literal as PostgreSQL reads it beside JSON or bytes. It is null for other types, and in other dialects. */
    public static @Nullable Scalar inPostgresql(Scalar literal, SqlType type, Binding binding) {
        if (!binding.has(Meaning.JSON_VALUES)) {
            return null;
        }
        return type == SqlType.JSON
                ? JsonCoercion.JSONB.of(literal)
                : type == SqlType.BINARY
                        ? Conversions.castOf(new Scalar.Call(TypedText.BYTEA, List.of(literal)), type)
                        : null;
    }

    private static Optional<Scalar> literal(String text, SqlType type) {
        try {
            return switch (type.general()) {
                case DATE, TIME, TIMESTAMP ->
                    Optional.of(new Scalar.Constant(AttributeValue.of(StoredTimeText.convert(text, type)), type));
                case INTERVAL -> Optional.of(IntervalBinder.constant(IntervalText.parse(text)));
                case NUMBER, INTEGER, BIGINT, DOUBLE ->
                    Optional.ofNullable(TextReadings.number(text)).map(Scalar.Constant::new);
                case BOOLEAN -> Optional.ofNullable(TextReadings.bool(text)).map(Scalar.Constant::new);
                default -> Optional.empty();
            };
        } catch (QueryException unfit) {
            return Optional.empty();
        }
    }
}
