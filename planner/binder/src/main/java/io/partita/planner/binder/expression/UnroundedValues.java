package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.parser.syntax.Expression;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.dialect.FloatConversion;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets a test for equality find values that the dialect {@code postgresql} would round, but other writers store: a time with
 * nanoseconds, a floating-point number with more digits than its type has, and an empty CHAR. PostgreSQL holds no such
 * values, so its answers stay the same.
 */
record UnroundedValues(ExpressionBinder expressions) {

    /** Binds EQUAL, NOT_EQUAL or IN. */
    Scalar test(ScalarFunctions function, List<Expression> written, List<Scalar> bound) {
        List<Scalar> compared = expressions
                .compared()
                .of(
                        written,
                        function == ScalarFunctions.IN ? expressions.numbers().listed(bound) : bound);
        int column = function != ScalarFunctions.IN && bound.get(0).isConstant() ? 1 : 0;
        String declared = expressions.binding().has(Meaning.STRICT_TYPES)
                ? expressions.spelling().declaredType(bound.get(column))
                : null;
        List<Scalar> operands = new ArrayList<>(compared);
        operands.add(0, operands.remove(column));
        for (int place = 0; declared != null && place < bound.size(); place++) {
            Value value = new Value(written.get(place), bound.get(place), compared.get(place));
            Scalar unrounded = value.isPlain() ? unrounded(bound.get(column), DeclaredType.of(declared), value) : null;
            if (unrounded != null) {
                operands.add(unrounded);
            }
        }
        if (operands.size() == compared.size()) {
            return new Scalar.Call(function, compared);
        }
        Scalar among = new Scalar.Call(ScalarFunctions.IN, operands);
        return function == ScalarFunctions.NOT_EQUAL ? ScalarFunctions.NOT.of(among) : among;
    }

    /** An operand, before and after its conversion for the comparison. */
    private record Value(Expression written, Scalar given, Scalar compared) {
        /** Whether it is a literal or a parameter. A cast has rounded its value already. */
        boolean isPlain() {
            return written instanceof Expression.Parameter
                    || given instanceof Scalar.Constant
                    || given instanceof Scalar.Argument;
        }
    }

    private boolean isLiteral(Value value, Predicate<AttributeValue> test) {
        return expressions.binding().literals().passes(value.given(), test);
    }

    /** Returns null if the column needs no second candidate. */
    private @Nullable Scalar unrounded(Scalar column, DeclaredType declared, Value value) {
        SqlType type = expressions.types().of(column);
        ValueForm form = expressions.types().forms().of(column);
        if (type.isTimestamp() || type == SqlType.TIME) {
            return declared.arguments().stream().allMatch(digits -> digits > TypedInput.DIGITS)
                    ? time(value, type)
                    : null;
        } else if (form.isFloating()) {
            return number(value, form);
        }
        // A key is never empty.
        boolean mayBeEmpty = TypedText.of(declared) == TypedText.CHAR
                && expressions.keyType(column) == null
                && !isLiteral(
                        value,
                        literal -> literal instanceof StringValue text
                                && !text.value().isBlank());
        return mayBeEmpty ? DialectOperand.UNPADDED.of(value.compared()) : null;
    }

    private @Nullable Scalar time(Value value, SqlType type) {
        SqlType order = TimeComparison.orderedAs(value.compared());
        boolean isParameter = value.written() instanceof Expression.Parameter;
        if (order == null
                || !(isParameter || value.written() instanceof Expression.StringLiteral)
                || isLiteral(
                        value, literal -> literal instanceof StringValue text && !TypedInput.isRounded(text.value()))) {
            return null;
        }
        return ScalarFunctions.TIME_ORDER.of(
                DialectBinder.read(isParameter ? TypedInput.EXACT_VALUE : TypedInput.EXACT_TEXT, value.given(), type),
                DocumentOperands.name(order));
    }

    private @Nullable Scalar number(Value value, ValueForm form) {
        if (isLiteral(
                value,
                literal -> literal instanceof NumberValue number && FloatConversion.isExact(number.value(), form))) {
            return null;
        }
        Scalar number = Coercion.NUMBER.of(value.given());
        return form.equals(ValueForm.REAL) ? FloatConversion.EXACT_BESIDE_REAL.of(number) : number;
    }
}
