package io.partita.engine.server.wire;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Numbers;
import java.math.BigDecimal;

/** A number as a request has it: text. */
public final class NumberText {
    /** More than any number that fits needs, leading zeros and an exponent included. */
    private static final int MAX_LENGTH = 500;

    /** Out of range, whatever digits stand before it. */
    private static final int FAR_EXPONENT = 10 * MAX_LENGTH;

    private NumberText() {}

    /**
     * The number.
     *
     * @throws IllegalArgumentException in the words of the service if it is none, or none that fits
     */
    public static AttributeValue parse(String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("The parameter cannot be converted to a numeric value");
        } else if (text.length() > MAX_LENGTH || !isPlain(text)) {
            throw notNumeric(text);
        }
        BigDecimal number;
        try {
            number = read(text);
        } catch (NumberFormatException notANumber) {
            throw notNumeric(text);
        }
        if (number.signum() == 0) {
            // The service holds a zero to the range by the exponent that it is written with.
            Numbers.normalize(number.ulp());
        }
        return AttributeValue.of(number);
    }

    /** The service reads exponents of 64 bits, and BigDecimal those of 32. */
    private static BigDecimal read(String text) {
        int mark = text.indexOf('e') < 0 ? text.indexOf('E') : text.indexOf('e');
        if (mark < 0) {
            return new BigDecimal(text);
        }
        long exponent = Long.parseLong(text.substring(mark + 1));
        return new BigDecimal(text.substring(0, mark + 1) + Math.max(-FAR_EXPONENT, Math.min(FAR_EXPONENT, exponent)));
    }

    private static IllegalArgumentException notNumeric(String text) {
        String shown = text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "..." : text;
        return new IllegalArgumentException("The parameter cannot be converted to a numeric value: " + shown);
    }

    /** Digits of other scripts are numbers to Java, and not to the service. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }
}
