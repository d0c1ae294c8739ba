package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.ListLiteral;
import io.partita.parser.syntax.Expression.MapEntry;
import io.partita.parser.syntax.Expression.MapLiteral;
import io.partita.parser.syntax.Expression.SetLiteral;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.syntax.PlainLiterals;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SpelledTimes;
import io.partita.planner.values.expression.StoredTimeText;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Literals, and the maps, lists and sets that are made of them. */
final class LiteralBinder {

    private static final String ARRAY = "ARRAY";

    private final ExpressionBinder expressions;

    LiteralBinder(ExpressionBinder expressions) {

        this.expressions = expressions;
    }

    /** The value of a plain literal, or null if the expression is none. */
    @Nullable
    AttributeValue plain(Expression expression) {
        try {
            return PlainLiterals.value(expression);
        } catch (QueryException refused) {
            throw BindingRefusals.at(refused, expression.position());
        }
    }

    /** {@code DATE '2024-05-01'}: the text as it is stored. */
    Scalar temporal(Expression.TemporalLiteral literal) {
        SqlType type = SqlType.valueOf(literal.kind().name());
        if (SpelledTimes.readsClock(literal.text())) {
            return Conversions.castOf(new Scalar.Constant(AttributeValue.of(literal.text())), type);
        }
        try {
            String text = expressions.binding().has(Meaning.POSTGRESQL_TIMES)
                    ? ((StringValue) TypedInput.TEXT.read(
                                    AttributeValue.of(literal.text()),
                                    type.isTimestamp() ? SqlType.LOCAL_TIMESTAMP : type,
                                    Arguments.NONE))
                            .value()
                    : literal.text();
            return new Scalar.Constant(AttributeValue.of(StoredTimeText.convert(SpelledTimes.inIso(text), type)), type);
        } catch (QueryException refused) {
            throw BindingRefusals.at(refused, literal.position());
        }
    }

    Scalar map(MapLiteral literal) {
        List<Scalar> operands = new ArrayList<>(literal.entries().size() * 2);
        for (MapEntry entry : literal.entries()) {
            operands.add(new Scalar.Constant(AttributeValue.of(entry.name())));
            operands.add(element(entry.value()));
        }
        return folded(new Scalar.Call(ScalarFunctions.MAP, operands), literal.position());
    }

    Scalar list(ListLiteral literal) {
        if (expressions.binding().has(Meaning.TYPED_ARRAYS)) {
            List<Scalar> elements = expressions.bindAll(literal.elements());
            if (!isSqlArray(literal)) {
                return array(literal, elements);
            }
            expressions.strict().requireCommon(literal.elements(), elements);
            return array(literal, expressions.common().elements(elements));
        }
        List<Scalar> operands = new ArrayList<>(literal.elements().size());
        for (Expression element : literal.elements()) {
            operands.add(element(element));
        }
        return folded(new Scalar.Call(ScalarFunctions.LIST, operands), literal.position());
    }

    /** Without the word ARRAY, brackets make a list of PartiQL, which holds any values. */
    private boolean isSqlArray(ListLiteral literal) {
        String text = expressions.binding().text();
        int start = Math.min(literal.position().offset(), text.length());
        int before = start;
        while (before > 0 && Character.isWhitespace(text.charAt(before - 1))) {
            before--;
        }
        return IntStream.of(start, before - ARRAY.length())
                .anyMatch(at -> text.regionMatches(true, at, ARRAY, 0, ARRAY.length()));
    }

    /** The literals of an array tell the type of its elements, so they stay in the plan. */
    Scalar array(ListLiteral literal, List<Scalar> elements) {
        Scalar.Call call = new Scalar.Call(ScalarFunctions.LIST, elements);
        Scalar array = folded(call, literal.position()) instanceof Scalar.Constant constant
                ? new Scalar.Constant(
                        constant.value(), null, expressions.types().forms().of(call))
                : call;
        return isSqlArray(literal)
                        && elements.stream()
                                .anyMatch(element -> expressions.types().of(element) == SqlType.LIST)
                ? expressions.dialect().array(DialectOperand.RECTANGULAR, array)
                : array;
    }

    /** Sets are checked for duplicates, so their literals stay in the plan, where that is done once. */
    Scalar set(SetLiteral literal) {
        if (literal.elements().isEmpty()) {
            throw BindingRefusals.invalid("Empty bags are not supported", literal.position());
        }
        List<Scalar> operands = new ArrayList<>(literal.elements().size());
        for (Expression element : literal.elements()) {
            operands.add(expressions.bind(element));
        }
        return folded(new Scalar.Call(ScalarFunctions.SET, operands), literal.position());
    }

    private Scalar element(Expression element) {
        return expressions.bindValue(element);
    }

    private static Scalar folded(Scalar.Call call, Position position) {
        try {
            return PlainLiterals.folded(call);
        } catch (QueryException refused) {
            throw BindingRefusals.at(refused, position);
        }
    }
}
