package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.catalog.column.ColumnRule;
import io.partita.planner.values.dialect.RequiredType;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.function.declaration.Parameter;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeFamily;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the values beside those of SQL tables their type, or refuses them. A literal is converted at once, a parameter before
 * the statement begins, and a part of a document by a cast. So a comparison with a constant keeps its access path.
 */
public record MatchedTypes(ExpressionBinder expressions) {
    /** The operands of a comparison. */
    List<Scalar> compared(List<Expression> written, List<Scalar> values) {
        RequiredType common = common(values);
        if (common == null) {
            return values;
        } else if (common.family() == TypeFamily.TEXT
                && !common.isUuid()
                && values.stream().anyMatch(this::isTimeParameter)
                && holds()) {
            // A program that binds a time keeps times in this text.
            return values.stream()
                    .map(value -> value.isConstant() ? value : Conversions.castOf(value, SqlType.TIMESTAMP))
                    .toList();
        }
        Scalar document = common.family() == TypeFamily.DOCUMENT ? values.get(leader(values, value -> true)) : null;
        List<Scalar> compared = new ArrayList<>();
        for (Scalar value : values) {
            Expression text = written.get(compared.size());
            boolean isOpen = text instanceof Expression.StringLiteral
                    || (text instanceof Expression.Parameter && !Spread.isSpread(value));
            compared.add(
                    document != null && isOpen && holds()
                            ? expressions.documents().asDocument(value, document)
                            : converted(text, value, common));
        }
        return compared;
    }

    /** TRUE equals 1, but a literal of one of these types has no order among the values of the other. */
    void requireOrdered(List<Expression> written, List<Scalar> values) {
        RequiredType common = common(values);
        for (int place = 0; common != null && place < values.size(); place++) {
            TypeFamily own = family(values.get(place));
            if (own != common.family() && (own == TypeFamily.BOOLEAN || own == TypeFamily.NUMBER)) {
                refuse(written.get(place), own, common);
            }
        }
    }

    /** The values that CASE or COALESCE chooses from. An attribute keeps its type here, and a parameter shows the one that it gets. */
    List<Scalar> chosen(List<Expression> written, List<Scalar> values) {
        RequiredType common =
                written.size() == values.size() && expressions.types().areOfSqlTables(values) ? common(values) : null;
        if (common == null) {
            return values;
        }
        Coercion shown = switch (common.family()) {
            case TEXT -> Coercion.TEXT;
            case BOOLEAN -> Coercion.BOOLEAN;
            default -> null;
        };
        List<Scalar> converted = new ArrayList<>();
        for (Scalar value : values) {
            Scalar typed = convertedIfTyped(written.get(converted.size()), value, common);
            converted.add(typed instanceof Scalar.Argument && shown != null && holds() ? shown.of(typed) : typed);
        }
        return converted;
    }

    /** The operand of an operator or a function that takes one type. */
    Scalar operand(Expression written, Scalar value, TypeFamily needed) {
        if (!expressions.types().areOfSqlTables(List.of(value))) {
            return value;
        }
        RequiredType type = required(needed, false, "here").forComputing();
        TypeFamily own = family(value);
        if (needed == TypeFamily.NUMBER && own == TypeFamily.BOOLEAN) {
            refuse(written.position(), own, type);
        } else if (needed == TypeFamily.BOOLEAN
                && own == TypeFamily.NUMBER
                && holds()
                && !expressions.binding().has(Meaning.STRICT_TYPES)) {
            return Conversions.castOf(value, SqlType.BOOLEAN);
        }
        return convertedIfTyped(written, value, type);
    }

    /** The type by which a function judges its argument. A column of a SQL table holds only its declared one. */
    SqlType certainType(Scalar argument, Parameter parameter) {
        SqlType declared = expressions.types().of(argument);
        return !parameter.mayBe(declared) && isAnchor(argument) && family(argument) != TypeFamily.DOCUMENT && holds()
                ? declared
                : ScalarTypes.certain(argument);
    }

    /** A column converts what it is given. It would take a number for a time, as the columns of document tables have to. */
    public void requireAssignable(Position position, SqlType given, ColumnRule column) {
        if (column.isSqlTime() && given.stored() == AttributeType.N) {
            refuse(position, TypeFamily.NUMBER, timeFor(column));
        }
    }

    /** The same for an expression, which may be a parameter, or may choose among parameters and other values. */
    public void requireAssignable(Expression written, Scalar value, ColumnRule column) {
        if (!column.isSqlTime()) {
            return;
        }
        if (family(value) == TypeFamily.NUMBER) {
            refuse(written, TypeFamily.NUMBER, timeFor(column));
        } else if (written instanceof Expression.Parameter parameter && holds()) {
            expressions
                    .binding()
                    .parameters()
                    .requireIfOpen(parameter.index(), written.position(), refusingNumbers(column));
        } else if (value instanceof Scalar.Argument argument && holds()) {
            expressions
                    .binding()
                    .parameters()
                    .requireIfOpen(argument.slot(), written.position(), refusingNumbers(column));
        } else if (family(value) == null) {
            choices(value).forEach(choice -> requireAssignable(written, choice, column));
        }
    }

    private UnaryOperator<AttributeValue> refusingNumbers(ColumnRule column) {
        RequiredType time = timeFor(column);
        return given -> {
            if (given.type() == AttributeType.N) {
                throw time.refusal(TypeFamily.NUMBER);
            }
            return given;
        };
    }

    /** The values of which CASE, COALESCE or NULLIF returns one. */
    private static List<Scalar> choices(Scalar value) {
        if (!(value instanceof Scalar.Call call && call.function() instanceof ScalarFunctions function)) {
            return List.of();
        }
        return switch (function) {
            case NULLIF -> call.operands().subList(0, 1);
            case CASE, COALESCE ->
                CommonType.resultPlaces(function, call.operands().size()).stream()
                        .map(call.operands()::get)
                        .toList();
            default -> List.of();
        };
    }

    private RequiredType timeFor(ColumnRule column) {
        return required(Objects.requireNonNull(TypeFamily.of(column.type())), false, "for " + column.name());
    }

    /** A value and the column of a subquery that it is compared with. */
    record WithColumn(Scalar value, @Nullable SqlType castOfColumn) {}

    WithColumn compared(Expression written, Scalar value, ColumnDescription column) {
        TypeFamily own = value.isConstant() ? null : family(value);
        TypeFamily other = TypeFamily.of(column.certainType());
        if (!(isAnchor(value) || (other != null && column.isOfSqlTables()))
                || hasOwnRules(value)
                || column.type() == SqlType.INTERVAL) {
            return new WithColumn(value, null);
        } else if (own == null || (other != null && other.compareTo(own) >= 0)) {
            return new WithColumn(
                    converted(
                            written, value, required(Objects.requireNonNull(other), false, "beside " + column.label())),
                    null);
        }
        return new WithColumn(
                value, needsCast(written, other, required(own, false, "from the subquery")) ? own.widest() : null);
    }

    /** Refuses the branches of a set operation whose values would never be equal. */
    public static void requireOneFamily(List<ColumnDescription> branches, Binding binding, Position position) {
        List<String> families = branches.stream()
                .map(column -> TypeFamily.of(column.certainType()))
                .filter(Objects::nonNull)
                .distinct()
                .map(TypeFamily::words)
                .toList();
        if (families.size() > 1 && binding.hasOnSqlTables(Meaning.MATCHED_TYPES)) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "the column " + branches.get(0).label() + " is " + families.get(0) + " in one query, and "
                            + families.get(1) + " in another; write a CAST",
                    position);
        }
    }

    /** The type that all values get; null if none of them is a typed value of a SQL table. Only the text of a document gives way to a constant. */
    private @Nullable RequiredType common(List<Scalar> values) {
        if (values.stream().noneMatch(this::isAnchor) || values.stream().anyMatch(this::hasOwnRules)) {
            return null;
        }
        int leader = leader(values, value -> !value.isConstant());
        boolean isUuid = expressions.spelling().typedText(values.get(leader)) == TypedText.UUID;
        if (isTextOfDocument(values.get(leader))) {
            leader = leader(values, value -> !isTextOfDocument(value));
            if (leader < 0) {
                return null;
            }
        }
        return required(
                Objects.requireNonNull(family(values.get(leader))),
                isUuid,
                "beside "
                        + Objects.requireNonNullElse(
                                expressions.types().attribute(values.get(leader)), "the other value"));
    }

    private int leader(List<Scalar> values, Predicate<Scalar> counts) {
        return IntStream.range(0, values.size())
                .boxed()
                .filter(place -> counts.test(values.get(place)) && family(values.get(place)) != null)
                .max(Comparator.comparing(place -> Objects.requireNonNull(family(values.get(place)))))
                .orElse(-1);
    }

    private boolean isTimeParameter(Scalar value) {
        return value instanceof Scalar.Argument && family(value) == TypeFamily.TIMESTAMP;
    }

    private boolean isAnchor(Scalar value) {
        return !value.isConstant() && expressions.types().areOfSqlTables(List.of(value)) && family(value) != null;
    }

    /** Whether it is text such as {@code j->>'seats'}, whose type no column declares. */
    private boolean isTextOfDocument(Scalar value) {
        return family(value) == TypeFamily.TEXT
                && value instanceof Scalar.Call call
                && call.operands().stream().limit(1).anyMatch(this::isDocument);
    }

    private boolean isDocument(Scalar value) {
        return !value.isConstant()
                && (family(value) == null || family(value) == TypeFamily.DOCUMENT || isTextOfDocument(value));
    }

    private boolean hasOwnRules(Scalar value) {
        return expressions.types().of(value) == SqlType.INTERVAL
                || expressions.types().forms().of(value).catalog() != null;
    }

    /** After IN and ANY, an array stands for its elements. */
    private @Nullable TypeFamily family(Scalar value) {
        if (Spread.isSpread(value)) {
            return value.isConstant()
                    ? null
                    : TypeFamily.of(expressions.documents().elementType(Coercion.ELEMENTS.strip(value)));
        }
        AttributeType lifted = value instanceof Scalar.Argument
                ? expressions.binding().literals().type(value)
                : null;
        return TypeFamily.of(
                lifted == null
                        ? expressions
                                .types()
                                .of(expressions.binding().parameters().typed(value))
                        : SqlType.of(lifted));
    }

    private RequiredType required(TypeFamily family, boolean isUuid, String place) {
        return new RequiredType(
                family, isUuid, place, false, true, expressions.binding().has(Meaning.POSTGRESQL_TIMES));
    }

    private Scalar convertedIfTyped(Expression written, Scalar value, RequiredType type) {
        return family(value) == null && !(written instanceof Expression.Parameter)
                ? value
                : converted(written, value, type);
    }

    private Scalar converted(Expression written, Scalar value, RequiredType type) {
        if (written instanceof Expression.Parameter parameter) {
            if (holds()) {
                expressions.binding().parameters().require(parameter, Spread.isSpread(value) ? type.spreading() : type);
            }
            return value;
        } else if (Spread.isSpread(value)) {
            // An array of floats holds numbers already, and their comparison has to see its type.
            boolean hasFloats = expressions
                    .types()
                    .forms()
                    .of(Coercion.ELEMENTS.strip(value))
                    .ofElement()
                    .isFloating();
            return (hasFloats ? TypeFamily.NUMBER : family(value)) != type.family() && holds()
                    ? new Scalar.Call(type.spreading(), List.of(value))
                    : value;
        }
        TypeFamily own = family(value);
        if (expressions.binding().literals().type(value) != null
                && (own == null || !own.widest().isTemporal())) {
            return own == null || (own == type.family() && !type.isUuid()) ? value : literal(written, value, type);
        }
        return own != type.family() && needsCast(written, isTextOfDocument(value) ? null : own, type)
                ? Conversions.castOf(value, type.family().widest())
                : value;
    }

    /** Statements that differ in a literal share their plan as long as that literal stays as it is. */
    private Scalar literal(Expression written, Scalar value, RequiredType type) {
        Literals literals = expressions.binding().literals();
        boolean mayChange = expressions.binding().options().hasOnSqlTables(Meaning.MATCHED_TYPES)
                || value instanceof Scalar.Constant;
        if (mayChange && literals.passes(value, type::keeps)) {
            return value;
        } else if (!holds()) {

            return value;
        }
        try {
            return new Scalar.Constant(type.apply(Objects.requireNonNull(literals.value(value))));
        } catch (QueryException unfit) {
            throw BindingRefusals.at(unfit, written.position());
        }
    }

    private boolean needsCast(Expression written, @Nullable TypeFamily own, RequiredType type) {
        if (own == type.family() || (own == null && type.family() == TypeFamily.DOCUMENT)) {
            return false;
        }
        if (own != null) {
            refuse(written, own, type);
        }
        return own == null && holds();
    }

    /** Whether arithmetic has a time beside a parameter. It then fails for each value of that parameter but another time. */
    boolean awaitsTime(Expression.Arithmetic written, Scalar left, Scalar right) {
        return expressions.types().areOfSqlTables(List.of(left, right))
                && (family(left) == TypeFamily.TIMESTAMP || family(right) == TypeFamily.TIMESTAMP)
                && refuseLater(
                        written,
                        () -> new QueryException(
                                QueryErrorCode.TYPE_MISMATCH,
                                "this value cannot be computed with a time; bind a timestamp, or write CAST(? AS INTERVAL)"));
    }

    /** A statement is bound again when a parameter turns out to be a time. So a parameter in arithmetic is refused only once it has a value. */
    private boolean refuseLater(Expression written, Supplier<QueryException> refusal) {
        if (written instanceof Expression.Parameter parameter && holds()) {
            expressions.binding().parameters().require(parameter, value -> {
                throw refusal.get();
            });
            return true;
        }
        return written instanceof Expression.Arithmetic sum
                && (refuseLater(sum.left(), refusal) || refuseLater(sum.right(), refusal));
    }

    private void refuse(Expression written, TypeFamily own, RequiredType type) {
        if (type.family() != TypeFamily.TIMESTAMP || !refuseLater(written, () -> type.refusal(own))) {
            refuse(written.position(), own, type);
        }
    }

    /** Does nothing under the rules of documents. */
    private void refuse(Position position, TypeFamily own, RequiredType type) {
        if (holds()) {
            throw BindingRefusals.at(type.refusal(own), position);
        }
    }

    private boolean holds() {
        return expressions.binding().hasOnSqlTables(Meaning.MATCHED_TYPES);
    }
}
