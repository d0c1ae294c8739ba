package io.partita.planner.values.dialect;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Arithmetic;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TypeBounds;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts from and to binary floating-point numbers. A row holds one as the shortest decimal that names it. Other values stay unchanged. */
public enum FloatConversion implements ScalarFunction {
    TO_DOUBLE,
    TO_REAL,
    /** The REAL 0.1 is the double 0.10000000149011612. */
    REAL_TO_DOUBLE,
    /** Rounds half to even. */
    TO_WHOLE,
    DOUBLE_TO_DECIMAL,
    REAL_TO_DECIMAL,
    /** A decimal that compares with stored REALs as the operand does with their exact values, so that their keys still serve. */
    BESIDE_REAL,
    /** As BESIDE_REAL, but a number with more digits than a REAL has stays as it is. */
    EXACT_BESIDE_REAL,

    /** As TO_WHOLE, but with all digits of a REAL, of which its shortest decimal may lack some. */
    REAL_TO_WHOLE,

    /**
     * Exchanges the decimal of a REAL and that of the equal double, such as 0.1 and 0.10000000149011612, and keeps all other
     * numbers. It is its own inverse, so either side of an equality can have it, and the other side can be looked up.
     */
    EXCHANGE_REAL;

    private static final MathContext DOUBLE_DIGITS = new MathContext(15, RoundingMode.HALF_EVEN);
    private static final MathContext REAL_DIGITS = new MathContext(6, RoundingMode.HALF_EVEN);

    /** What a value needs before it is cast or assigned to a type, or null. */
    public static @Nullable FloatConversion between(ValueForm source, SqlType target) {
        if (!source.isFloating()) {
            return null;
        }
        boolean isReal = source.equals(ValueForm.REAL);
        return switch (target) {
            case INTEGER, BIGINT -> isReal ? REAL_TO_WHOLE : TO_WHOLE;
            case NUMBER -> isReal ? REAL_TO_DECIMAL : DOUBLE_TO_DECIMAL;
            case DOUBLE -> isReal ? REAL_TO_DOUBLE : null;
            default -> null;
        };
    }

    /** The conversion that rounds to a floating-point form. */
    public static FloatConversion to(ValueForm target) {
        return target.equals(ValueForm.REAL) ? TO_REAL : TO_DOUBLE;
    }

    public Scalar of(Scalar operand) {
        return new Scalar.Call(this, List.of(operand));
    }

    public ValueForm form() {
        return switch (this) {
            case TO_DOUBLE, REAL_TO_DOUBLE, TO_WHOLE, REAL_TO_WHOLE -> ValueForm.DOUBLE;
            case TO_REAL -> ValueForm.REAL;
            case DOUBLE_TO_DECIMAL, REAL_TO_DECIMAL, BESIDE_REAL, EXACT_BESIDE_REAL, EXCHANGE_REAL ->
                ValueForm.decimal(0);
        };
    }

    public AttributeValue apply(AttributeValue value) {
        if (value instanceof AttributeValue.ListValue array
                && (this == TO_WHOLE
                        || this == REAL_TO_WHOLE
                        || this == DOUBLE_TO_DECIMAL
                        || this == REAL_TO_DECIMAL
                        || this == REAL_TO_DOUBLE)) {
            return AttributeValue.of(array.elements().stream().map(this::apply).toList());
        }
        return value instanceof NumberValue number
                        && (this != EXACT_BESIDE_REAL || isExact(number.value(), ValueForm.REAL))
                ? Arithmetic.number(convert(number.value()))
                : value;
    }

    /** Whether a floating-point form holds a number without rounding it. */
    public static boolean isExact(BigDecimal number, ValueForm form) {
        boolean isReal = form.equals(ValueForm.REAL);
        double nearest = isReal ? number.floatValue() : number.doubleValue();
        return Double.isFinite(nearest) && TypeBounds.shortest(nearest, isReal).compareTo(number) == 0;
    }

    private BigDecimal convert(BigDecimal decimal) {
        double number = decimal.doubleValue();
        return switch (this) {
            case TO_DOUBLE, TO_REAL -> TypeBounds.shortest(number, this == TO_REAL);
            case REAL_TO_DOUBLE -> TypeBounds.shortest(real(number), false);
            case TO_WHOLE -> new BigDecimal(Math.rint(number));
            case REAL_TO_WHOLE -> new BigDecimal(Math.rint(real(number)));
            case DOUBLE_TO_DECIMAL -> new BigDecimal(number, DOUBLE_DIGITS);
            case REAL_TO_DECIMAL -> new BigDecimal(real(number), REAL_DIGITS);
            case BESIDE_REAL, EXACT_BESIDE_REAL -> besideReal(number);
            case EXCHANGE_REAL -> exchanged(decimal);
        };
    }

    /** The dialect sql may have stored a number beyond the range of REAL. */
    private static double real(double number) {
        return Float.isFinite((float) number) ? (float) number : number;
    }

    private static BigDecimal exchanged(BigDecimal number) {
        float nearest = number.floatValue();
        if (Float.isInfinite(nearest)) {
            return number;
        }
        BigDecimal asReal = TypeBounds.shortest(nearest, true);
        BigDecimal asDouble = TypeBounds.shortest(nearest, false);
        return number.compareTo(asReal) == 0 ? asDouble : number.compareTo(asDouble) == 0 ? asReal : number;
    }

    private static BigDecimal besideReal(double number) {
        float nearest = (float) number;
        if (nearest == 0 || Float.isInfinite(nearest)) {
            return TypeBounds.shortest(number, false);
        }
        double stored = TypeBounds.shortest(nearest, true).doubleValue();
        return TypeBounds.shortest(
                number == nearest ? stored : number < nearest ? Math.nextDown(stored) : Math.nextUp(stored), false);
    }

    @Override
    public boolean isStrict(int place) {
        return place == 0;
    }

    @Override
    public boolean canFail() {
        return this != EXCHANGE_REAL;
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public SqlType resultType() {
        return SqlType.NUMBER;
    }

    @Override
    public boolean isImplicit() {
        return this != TO_WHOLE && this != REAL_TO_WHOLE;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return Spread.map(operands.get(0), row, arguments, this::apply);
    }
}
