package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.expression.CodedText;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.implicit.JsonCoercion;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.NameLength;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Brings the operands of a comparison, of BETWEEN or of IN to types that can be compared. The first operand is compared
 * with each of the others. Only the statement and the declared columns decide.
 */
public final class ComparedOperands {
    private final ExpressionBinder expressions;
    private final ScalarTypes types;

    private record Side(Expression written, Scalar scalar, SqlType type) {
        boolean isParameter() {
            return written instanceof Expression.Parameter;
        }

        /** The type of a quoted literal or a parameter depends on the other side. */
        boolean isOpen() {
            return isParameter() || written instanceof StringLiteral;
        }
    }

    ComparedOperands(ExpressionBinder expressions, ScalarTypes types) {
        this.expressions = expressions;
        this.types = types;
    }

    /**
     * Brings values and the columns of a subquery to types and spellings that can be compared.
     *
     * @param asksOrder whether the operator asks which value is less
     */
    public TimeComparison.WithQuery withQuery(
            List<Expression> written, List<Scalar> operands, BoundRelation.Query query, boolean asksOrder) {
        List<Scalar> values = new ArrayList<>();
        List<ColumnDescription> columns = new ArrayList<>();
        List<@Nullable UnaryOperator<Scalar>> casts = new ArrayList<>();
        for (int place = 0; place < operands.size(); place++) {
            ColumnDescription column = query.columns().get(place);
            if (expressions.stored().times().areTimes(operands.get(place), column, asksOrder)) {
                values.add(UndeclaredTimes.asTime(operands.get(place)));
                columns.add(new ColumnDescription(column.label(), SqlType.TIMESTAMP, null, null));
                casts.add(UndeclaredTimes::asTime);
                continue;
            }
            MatchedTypes.WithColumn matched =
                    expressions.matched().compared(written.get(place), operands.get(place), column);
            SqlType cast = matched.castOfColumn();
            ColumnDescription typed = cast == null ? column : new ColumnDescription(column.label(), cast, null, null);
            StoredOperands.WithColumn stored = expressions.stored().compared(matched.value(), typed, asksOrder);
            StoredValue reading = stored.ofColumn();
            values.add(
                    stored.ofValue() == null
                            ? matched.value()
                            : stored.ofValue().of(matched.value()));
            columns.add(typed);
            casts.add(cast != null ? value -> Conversions.castOf(value, cast) : reading == null ? null : reading::of);
        }
        BoundRelation.Query matching =
                new BoundRelation.Query(TimeComparison.outputs(query.relation(), casts), columns);
        return expressions
                .numbers()
                .compared(written, columns, inOneSpelling(written, values, matching, asksOrder), asksOrder);
    }

    private TimeComparison.WithQuery inOneSpelling(
            List<Expression> written, List<Scalar> operands, BoundRelation.Query query, boolean asksOrder) {
        List<Scalar> values = new ArrayList<>();
        List<@Nullable UnaryOperator<Scalar>> columns = new ArrayList<>();
        for (Scalar operand : operands) {
            ColumnDescription column = query.columns().get(values.size());
            boolean isOpen = operand instanceof Scalar.Constant || operand instanceof Scalar.Argument;
            CodedText coded = CodedText.of(column.form());
            if (coded != null) {
                CodedText own = CodedText.of(types.forms().of(operand));
                Scalar spelt = own == coded ? operand : coded.beside(own).of(operand);
                values.add(asksOrder ? coded.key(spelt) : spelt);
                columns.add(
                        asksOrder || coded.beside(own) != coded
                                ? value -> asksOrder
                                        ? coded.key(coded.beside(own).of(value))
                                        : coded.beside(own).of(value)
                                : null);
                continue;
            } else if ((expressions.ignoresCase(operand) && !keepsCase(column.certainType(), column.form()))
                    || (expressions.ignoresCase(column)
                            && (isOpen
                                    || !keepsCase(
                                            types.of(operand), types.forms().of(operand))))) {
                values.add(FoldedCase.of(operand));
                columns.add(FoldedCase::of);
                continue;
            }
            TypedText own = expressions.spelling().typedText(operand);
            TypedText other = expressions.spelling().typedText(column);
            boolean hasBlanks = expressions.binding().has(Meaning.POSTGRESQL_TEXT)
                    && (own == TypedText.CHAR
                            ? "TEXT".equals(expressions.spelling().declaredType(column.table(), column.attribute()))
                            : other == TypedText.CHAR && isText(side(written.get(values.size()), operand)));
            BiFunction<TypedText, Scalar, Scalar> spelling = (type, value) -> hasBlanks
                    ? expressions.dialect().besideChar(value)
                    : expressions.dialect().spelt(type, value);
            values.add(
                    own != null || other == null
                            ? operand
                            : hasBlanks
                                    ? spelling.apply(other, operand)
                                    : expressions.dialect().spelt(other, written.get(values.size()), operand));
            columns.add(own == null || own == other ? null : value -> spelling.apply(own, value));
        }
        return expressions
                .comparison()
                .withQuery(
                        values,
                        new BoundRelation.Query(TimeComparison.outputs(query.relation(), columns), query.columns()),
                        expressions.spelling()::isInstant);
    }

    /** The same as {@link #of} for an operator that asks which value is less. */
    List<Scalar> inOrder(List<Expression> written, List<Scalar> bound) {
        if (bound.stream().anyMatch(expressions.orderedDocuments()::applies)) {
            return expressions.orderedDocuments().compared(of(written, bound, true));
        }
        List<Scalar> compared = of(written, bound, true);
        expressions.matched().requireOrdered(written, bound);
        return types.texts()
                .ordered(types.enums().ordered(compared, types.enums().among(bound)), bound);
    }

    public List<Scalar> of(List<Expression> written, List<Scalar> given) {
        boolean holdIntervals = given.stream()
                .anyMatch(each -> expressions.orderedDocuments().applies(each)
                        && !Spread.isSpread(each)
                        && expressions.documents().elementType(each) == SqlType.INTERVAL);
        return holdIntervals ? inOrder(written, given) : of(written, given, false);
    }

    private List<Scalar> of(List<Expression> written, List<Scalar> given, boolean asksOrder) {
        if (types.enums().among(given) == null) {
            expressions.strict().requireRelated(written, given, QueryErrorCode.UNKNOWN_FUNCTION);
        }
        List<Scalar> bound = types.texts().spelt(expressions.matched().compared(written, given));
        EnumType enumType = types.enums().among(bound);
        if (enumType != null && bound.stream().noneMatch(each -> types.of(each) == SqlType.LIST)) {
            return types.enums().compared(enumType, written, bound, expressions.binding());
        }

        if (hasLongName(bound)) {
            return bound.stream().map(DialectOperand.NAME::of).toList();
        }
        boolean hasText = expressions.stored().variable(bound).stream()
                .anyMatch(each -> types.of(each) == SqlType.ANY || types.of(each) == SqlType.STRING);
        List<Scalar> operands = hasText
                ? expressions.stored().times().withTimes(written, bound, asksOrder).stream()
                        .map(expressions.binding().parameters()::typed)
                        .toList()
                : bound;
        List<Side> sides = IntStream.range(0, operands.size())
                .mapToObj(place -> side(written.get(place), operands.get(place)))
                .toList();
        if (sides.stream().anyMatch(side -> TimeComparison.hasOwnOrder(side.type()))) {
            List<Scalar> times = times(sides);
            boolean areInstants = operands.stream().anyMatch(expressions.spelling()::isInstant)
                    && operands.stream()
                            .allMatch(each ->
                                    each.isConstant() || expressions.spelling().isInstant(each));
            return areInstants
                    ? times.stream().map(TimeComparison::besideInstants).toList()
                    : times;
        }
        Side first = sides.get(0);
        List<Side> others = sides.subList(1, sides.size());
        Side partner = others.stream()
                .filter(side -> !side.isOpen() && !(side.written() instanceof Expression.NullLiteral))
                .findFirst()
                .orElse(others.get(0));
        boolean hasFlags =
                sides.stream().anyMatch(side -> expressions.coercion().mayHoldFlag(side.written(), side.scalar()));
        // Text stays text if one of the values that it is compared with is text.
        boolean staysText = first.type() == SqlType.STRING
                && others.stream()
                        .anyMatch(side -> side.type() == SqlType.STRING && (first.isOpen() || !side.isOpen()));
        Scalar subject = staysText ? first.scalar() : coerced(first, partner, hasFlags);
        List<Scalar> compared = new ArrayList<>(List.of(spelt(subject, first, partner)));
        // Converted text is a number in some rows and text in others.
        boolean isConverted = !first.isOpen() && types.of(subject) != first.type() && types.of(subject) != SqlType.ANY;
        Side beside =
                isConverted && first.type() == SqlType.STRING ? new Side(first.written(), subject, SqlType.ANY) : first;
        others.forEach(side -> compared.add(spelt(coerced(side, beside, hasFlags), side, first)));
        return ignoresCase(sides)
                ? compared.stream().map(FoldedCase::of).toList()
                : expressions
                        .stored()
                        .compared(written, operands, expressions.numbers().compared(written, compared), asksOrder);
    }

    /** In PostgreSQL, text without case is compared with that of the type TEXT as TEXT. */
    private boolean ignoresCase(List<Side> sides) {
        return sides.stream().anyMatch(side -> types.texts().hasCaselessValues(side.scalar()))
                && sides.stream()
                        .noneMatch(side -> !side.isOpen()
                                && keepsCase(side.type(), types.forms().of(side.scalar())));
    }

    private boolean keepsCase(SqlType type, ValueForm form) {
        return expressions.binding().has(Meaning.STRICT_TYPES)
                && type == SqlType.STRING
                && !form.equals(ValueForm.CASELESS);
    }

    /** Whether a name of the catalog is compared with a literal that PostgreSQL would cut. The dialect sql may have kept all of it. */
    private boolean hasLongName(List<Scalar> operands) {
        return expressions.binding().has(Meaning.EXACT_NAMES)
                && operands.stream().anyMatch(each -> types.forms().of(each).equals(ValueForm.NAME))
                && expressions
                        .binding()
                        .literals()
                        .answer(known -> operands.stream()
                                .anyMatch(each -> known.value(each) instanceof AttributeValue.StringValue text
                                        && NameLength.of(text.value()) > NameLength.LIMIT));
    }

    private List<Scalar> times(List<Side> sides) {
        SqlType type = sides.stream()
                .map(Side::type)
                .filter(TimeComparison::hasOwnOrder)
                .reduce(CommonType::of)
                .orElseThrow();
        // A constant instant leaves a local column as it is, so that its key still serves.
        boolean hasInstants = expressions.binding().has(Meaning.POSTGRESQL_TIMES)
                && sides.stream()
                        .anyMatch(side -> !side.scalar().isConstant()
                                && expressions.spelling().isInstant(side.scalar()));
        List<Side> read = sides.stream()
                .map(side -> side.scalar().isConstant()
                        ? input(side, type)
                        : hasInstants && side.type() == SqlType.LOCAL_TIMESTAMP ? asInstant(side) : side)
                .toList();
        return expressions
                .comparison()
                .operands(
                        read.stream().map(Side::written).toList(),
                        read.stream().map(Side::scalar).toList());
    }

    private static Side asInstant(Side local) {
        return new Side(local.written(), DialectBinder.asInstant(local.scalar()), SqlType.TIMESTAMPTZ);
    }

    /** Reads a constant as the dialect does. The check of a literal sees the text after that. */
    private Side input(Side side, SqlType type) {
        Expression written = side.written() instanceof StringLiteral text
                        && expressions.binding().has(Meaning.POSTGRESQL_TIMES)
                        && type.isTemporal()
                        && expressions.dialect().input(text, new Scalar.Constant(AttributeValue.of(text.value())), type)
                                instanceof Scalar.Constant read
                ? new StringLiteral(Conversions.name(read), text.position())
                : side.written();
        return new Side(written, expressions.dialect().input(side.written(), side.scalar(), type), side.type());
    }

    /** Gives a value the spelling of the column beside it. A key stays as it is, so that a join can look it up.  */
    private Scalar spelt(Scalar value, Side side, Side other) {
        TypedText text = expressions.spelling().beside(value, other.scalar());
        if (text == TypedText.CHAR && isText(side) && expressions.binding().has(Meaning.POSTGRESQL_TEXT)) {
            return expressions.dialect().besideChar(value);
        }
        return text == null
                        || text == expressions.spelling().typedText(side.scalar())
                        || expressions.keyType(side.scalar()) != null
                ? value
                : expressions.dialect().spelt(text, side.written(), value);
    }

    /** Whether an operand has the type TEXT, whose blanks count beside a CHAR(n). Those of a VARCHAR do not. */
    private boolean isText(Side side) {
        if (side.isOpen()
                || side.type() != SqlType.STRING
                || expressions.spelling().typedText(side.scalar()) != null) {
            return false;
        }
        String declared = side.written() instanceof Expression.Cast cast
                ? cast.type().name()
                : expressions.spelling().declaredType(side.scalar());
        return declared == null
                ? side.scalar() instanceof Scalar.Call
                        && types.forms().of(side.scalar()).equals(ValueForm.NONE)
                : declared.equals("TEXT");
    }

    private Side side(Expression written, Scalar scalar) {
        AttributeType lifted = scalar instanceof Scalar.Argument
                ? expressions.binding().literals().type(scalar)
                : null;
        return new Side(written, scalar, lifted == null ? types.of(scalar) : SqlType.of(lifted));
    }

    private Scalar coerced(Side side, Side other, boolean hasFlags) {
        Scalar scalar = side.scalar();
        if (side.isOpen()) {
            return other.isOpen() ? scalar : constant(side, other);
        } else if (other.isParameter() && isComputedText(side)) {
            return new Scalar.Call(
                    Coercion.AS_PARAMETER,
                    List.of(expressions.coercion().named(side.written(), scalar), other.scalar()));
        } else if (side.type() == SqlType.STRING) {
            Coercion coercion = Coercion.between(side.type(), other.type());
            return coercion == null
                    ? scalar
                    : coercion.of(expressions.coercion().named(side.written(), scalar));
        }

        return hasFlags && ScalarTypes.certain(scalar) != SqlType.BOOLEAN ? Coercion.FLAG.of(scalar) : scalar;
    }

    private boolean isComputedText(Side side) {
        return side.type() == SqlType.STRING
                && side.scalar() instanceof Scalar.Call
                && !expressions.comparison().mayBePartOfKey(side.scalar());
    }

    private Scalar constant(Side side, Side other) {
        Scalar scalar = side.scalar();
        expressions.searches().compared(other.scalar(), scalar);
        if (!side.isParameter()
                && types.origin(other.scalar()) == ValueOrigin.JSON_MEMBER
                && other.type() != SqlType.JSON
                && !expressions.isDottedMember(other.written())) {
            return new Scalar.Call(UntypedText.BESIDE_JSON, List.of(scalar));
        }
        Scalar array = other.type() == SqlType.LIST
                ? expressions.documents().besideArrays(scalar, List.of(other.scalar()))
                : scalar;
        if (array != scalar) {
            return array;
        }
        return switch (other.type()) {
            case JSON -> expressions.documents().reading(JsonCoercion.VALUE).of(scalar);
            case BIGINT ->
                Objects.requireNonNullElseGet(
                        expressions.ofCatalog().beside(scalar, other.scalar()),
                        () -> converted(Coercion.NUMBER, side, other));
            case NUMBER, INTEGER, DOUBLE -> converted(Coercion.NUMBER, side, other);
            case BOOLEAN -> converted(Coercion.BOOLEAN, side, other);
            // A key refuses a parameter of another type by itself.
            case STRING ->
                side.isParameter() && !isComputedText(other) && expressions.keyType(other.scalar()) == null
                        ? converted(Coercion.TEXT, side, other)
                        : scalar;
            case BINARY ->
                expressions.keyType(other.scalar()) == null
                        ? new Scalar.Call(expressions.spelling().bytesBeside(other.scalar()), List.of(scalar))
                        : scalar;
            default ->
                other.scalar().isConstant()
                                || (scalar instanceof Scalar.Constant literal
                                        && !UntypedText.isAmbiguous(literal.value()))
                        ? scalar
                        : UntypedText.of(scalar);
        };
    }

    private Scalar converted(Coercion coercion, Side side, Side other) {
        return coercion.of(
                expressions.coercion().name(other.written(), other.scalar()).around(side.scalar()));
    }
}
