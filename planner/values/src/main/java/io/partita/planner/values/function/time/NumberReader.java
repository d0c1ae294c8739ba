package io.partita.planner.values.function.time;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arithmetic;
import io.partita.planner.values.function.declaration.Inputs;
import java.math.BigDecimal;

/**
 * Reads a number by a pattern of TO_CHAR: a digit for each 9 or 0, a point where the pattern has one, and a sign anywhere.
 * Signs of groups and of currencies are passed over.
 */
public final class NumberReader {
    private NumberReader() {}

    /**
     * The number of a text.
     *
     * @throws QueryException INVALID_VALUE if there is none, or the pattern has unknown parts
     */
    public static AttributeValue read(Inputs in) {
        String text = in.text(0).strip();
        if (!in.has(1)) {
            return parsed(text, text);
        }
        String pattern = in.text(1);
        Templates.requireLength(pattern);
        // Refuses unknown parts.
        new NumberTemplate(pattern);
        return parsed(digits(text, pattern), text);
    }

    private static AttributeValue parsed(String digits, String text) {
        try {
            return Arithmetic.number(new BigDecimal(digits));
        } catch (NumberFormatException noNumber) {
            throw QueryException.of(QueryErrorCode.INVALID_VALUE, "'" + text + "' is no NUMBER", noNumber)
                    .inPostgresql(PostgresqlState.INVALID_TEXT);
        }
    }

    /** Digits and points of the text, each where the pattern has one. */
    private static String digits(String text, String pattern) {
        StringBuilder digits = new StringBuilder();
        int at = 0;
        for (int i = 0; i < pattern.length(); i++) {
            char part = Character.toUpperCase(pattern.charAt(i));
            while (at < text.length() && !isDigit(text.charAt(at)) && ".,".indexOf(text.charAt(at)) < 0) {
                at++;
            }
            char sign = at < text.length() ? text.charAt(at) : ' ';
            boolean isKept = (part == '9' || part == '0') ? isDigit(sign) : (part == '.' || part == 'D') && sign == '.';
            boolean isGroup = (part == ',' || part == 'G') && sign == ',';
            digits.append(isKept ? String.valueOf(sign) : "");
            at += isKept || isGroup ? 1 : 0;
        }
        return isNegative(text) ? "-" + digits : digits.toString();
    }

    private static boolean isDigit(char sign) {
        return sign >= '0' && sign <= '9';
    }

    private static boolean isNegative(String text) {
        return text.indexOf('-') >= 0 || (text.startsWith("<") && text.endsWith(">"));
    }
}
