package io.partita.planner.values.function.number;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arithmetic;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.function.declaration.LibraryFunction.Body;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Theme;
import io.partita.planner.values.function.time.NumberReader;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.function.UnaryOperator;

/** Numbers: exact to 38 digits, except for roots of curves and angles, which are as exact as a double. */
public final class NumberFunctions {
    public static final List<NamedFunction> ALL = List.of(
            exact("ABS", "without its sign", BigDecimal::abs),
            exact("SIGN", "-1, 0 or 1", number -> BigDecimal.valueOf(number.signum())),
            exact(
                    "CEILING",
                    "the least integer that is not less than the number",
                    number -> Rounding.toInteger(number, RoundingMode.CEILING),
                    "CEIL"),
            exact(
                    "FLOOR",
                    "the greatest integer that is not greater than the number",
                    number -> Rounding.toInteger(number, RoundingMode.FLOOR)),
            strict(
                    "ROUND(number NUMBER [, digits NUMBER]) NUMBER",
                    "the number rounded half away from zero to digits decimal places (default 0)",
                    in -> Rounding.round(in, RoundingMode.HALF_UP)),
            strict(
                    "TRUNCATE(number NUMBER [, digits NUMBER]) NUMBER",
                    "the number rounded toward zero to digits decimal places (default 0)",
                    in -> Rounding.round(in, RoundingMode.DOWN),
                    "TRUNC"),
            NamedFunction.operator(
                    Theme.NUMBER,
                    "MOD(dividend NUMBER, divisor NUMBER) NUMBER",
                    "the remainder, as dividend % divisor",
                    ScalarFunctions.REMAINDER),
            strict(
                    "DIV(dividend NUMBER, divisor NUMBER) NUMBER",
                    "the quotient rounded toward zero",
                    Rounding::quotient),
            bits("BITAND", "the bits that both integers have", (a, b) -> a & b),
            bits("BITOR", "the bits that either integer has", (a, b) -> a | b),
            bits("BITXOR", "the bits that just one of the integers has", (a, b) -> a ^ b),
            bits("SHIFT_LEFT", "`<<`: the 64 bits of the integer, moved to the left", (a, b) -> a << b),
            bits("SHIFT_RIGHT", "`>>`: the same to the right, with its sign", (a, b) -> a >> b),
            exact(
                    "BITNOT",
                    "the integer with all bits inverted, in two's complement",
                    number -> BigDecimal.valueOf(~integer(number))),
            exact("SQRT", "the square root", Roots::squareRoot),
            exact("CBRT", "the cube root", number -> Curves.value("CBRT", number, Math::cbrt)),
            strict(
                    "POWER(base NUMBER, exponent NUMBER) NUMBER",
                    "exact if the exponent is an integer",
                    in -> Arithmetic.number(Roots.power(in.number(0), in.number(1))),
                    "POW"),
            curve("EXP", "e to this power", Math::exp),
            curve("LN", "the natural logarithm", Math::log),
            curve("LOG10", "the logarithm to the base 10", Math::log10),
            curve("LOG2", "the logarithm to the base 2", number -> Math.log(number) / Math.log(2)),
            strict(
                    "LOG(base NUMBER [, number NUMBER]) NUMBER",
                    "the logarithm to a base; of one argument to the base 10",
                    Curves::logarithm),
            curve("SIN", "the sine of an angle in radians", Math::sin),
            curve("COS", "the cosine", Math::cos),
            curve("TAN", "the tangent", Math::tan),
            curve("COT", "the cotangent", number -> 1 / Math.tan(number)),
            curve("ASIN", "the arc sine, in radians", Math::asin),
            curve("ACOS", "the arc cosine, in radians", Math::acos),
            curve("ATAN", "the arc tangent, in radians", Math::atan),
            strict("ATAN2(y NUMBER, x NUMBER) NUMBER", "the angle of a point", Curves::angle),
            curve("DEGREES", "an angle in degrees", Math::toDegrees),
            curve("RADIANS", "an angle in radians", Math::toRadians),
            strict(
                    "TO_NUMBER(text STRING [, pattern STRING]) NUMBER",
                    "the number of a text, by a pattern as that of TO_CHAR",
                    NumberReader::read),
            strict("PI() NUMBER", "to 38 digits", in -> Curves.PI),
            strict(
                    "WIDTH_BUCKET(number NUMBER, low NUMBER, high NUMBER, buckets NUMBER) BIGINT",
                    "which of so many equal parts it lies in, from 1; 0 below, one more above",
                    Rounding::bucket));

    private NumberFunctions() {}

    private static NamedFunction exact(
            String name, String description, UnaryOperator<BigDecimal> function, String... aliases) {
        return strict(
                name + "(number NUMBER) NUMBER",
                description,
                in -> Arithmetic.number(function.apply(in.number(0))),
                aliases);
    }

    private static NamedFunction bits(String name, String description, LongBinaryOperator operator) {
        return strict(
                name + "(number NUMBER, other NUMBER) NUMBER",
                description,
                in -> AttributeValue.of(operator.applyAsLong(integer(in.number(0)), integer(in.number(1)))));
    }

    private static long integer(BigDecimal number) {
        try {
            return number.longValueExact();
        } catch (ArithmeticException unfit) {
            throw QueryException.of(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    "the functions of bits take integers in the range of BIGINT, not " + number,
                    unfit);
        }
    }

    private static NamedFunction curve(String name, String description, DoubleUnaryOperator function) {
        return exact(name, description, number -> Curves.value(name, number, function));
    }

    private static NamedFunction strict(String signature, String description, Body body, String... aliases) {
        return NamedFunction.strict(Theme.NUMBER, signature, description, body, aliases);
    }
}
