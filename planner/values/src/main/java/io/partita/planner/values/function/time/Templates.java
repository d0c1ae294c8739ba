package io.partita.planner.values.function.time;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.function.declaration.CodePoints;
import io.partita.planner.values.function.declaration.Inputs;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** Numbers, dates and times in the form of a pattern, as PostgreSQL has them. */
public final class Templates {
    private static final int LONGEST = 200;

    private Templates() {}

    public static AttributeValue filled(Inputs in) {
        String pattern = in.text(1);
        requireLength(pattern);
        // An application may have stored the number as text.
        AttributeValue value =
                in.arguments().execution() != null && in.value(0) instanceof AttributeValue.StringValue text
                        ? TextReadings.number(text.value())
                        : in.value(0);
        return CodePoints.of(
                value instanceof NumberValue number
                        ? filled(pattern, number.value())
                        : DateTemplate.fill(pattern, in.moment(0)));
    }

    static void requireLength(String pattern) {
        if (pattern.length() > LONGEST) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE,
                    "a pattern of numbers, dates or times has up to " + LONGEST + " characters");
        }
    }

    private static String filled(String pattern, BigDecimal number) {
        if (!pattern.startsWith(DialectOperand.TEMPLATE_MARK)) {
            return new NumberTemplate(pattern).fill(number);
        }
        NumberTemplate template = new NumberTemplate(pattern.substring(DialectOperand.TEMPLATE_MARK.length()));
        return template.fill(
                number.scale() > template.decimals()
                        ? new BigDecimal(number.doubleValue()).setScale(template.decimals(), RoundingMode.HALF_EVEN)
                        : number);
    }

    static QueryException unknown(String what, String pattern, int at, String known) {
        String sign = pattern.substring(at, pattern.offsetByCodePoints(at, 1));
        return new QueryException(
                QueryErrorCode.INVALID_VALUE,
                "the pattern '" + pattern + "' has " + sign + ", which no part of " + what + " is called; there are "
                        + known);
    }
}
