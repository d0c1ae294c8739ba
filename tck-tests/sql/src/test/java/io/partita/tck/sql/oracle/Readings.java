package io.partita.tck.sql.oracle;

import io.partita.tck.sql.value.Absent;
import io.partita.tck.sql.value.Bytes;
import io.partita.tck.sql.value.Literals;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;

/** How SQL reads a stored value as another type. A value without such a reading becomes NULL. */
final class Readings {
    private Readings() {}

    /** A value beside a number or a boolean; unchanged beside anything else. */
    static Object like(Object other, Object value) {
        return other instanceof BigDecimal ? number(value) : other instanceof Boolean ? truth(value) : value;
    }

    static Object number(Object value) {
        if (value instanceof BigDecimal || Logic.isAbsent(value)) {
            return value;
        } else if (value instanceof Boolean truth) {
            return truth ? BigDecimal.ONE : BigDecimal.ZERO;
        }
        return value instanceof String text && text.matches("-?\\d+(\\.\\d+)?")
                ? Literals.number(new BigDecimal(text))
                : Absent.NULL;
    }

    static Object truth(Object value) {
        if (value instanceof Boolean || Logic.isAbsent(value)) {
            return value;
        } else if (value instanceof BigDecimal number) {
            return number.signum() != 0;
        } else if (value instanceof String text && text.matches("(?i)t|true|y|yes|on|1")) {
            return true;
        }
        return value instanceof String text && text.matches("(?i)f|false|n|no|off|0") ? (Object) false : Absent.NULL;
    }

    /** Numbers and booleans as text. Other values stay. */
    static Object text(Object value) {
        return value instanceof BigDecimal number
                ? number.toPlainString()
                : value instanceof Boolean ? value.toString() : value;
    }

    /** What LIKE sees. */
    static Object searched(Object value) {
        if (value instanceof Bytes) {
            return Absent.NULL;
        }
        return Logic.isAbsent(value) || text(value) instanceof String ? text(value) : json(value);
    }

    /** Enough of JSON for patterns that look for letters. */
    private static String json(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> json(entry.getKey()) + ":" + json(entry.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        } else if (value instanceof Collection<?> elements) {
            return elements.stream().map(Readings::json).collect(Collectors.joining(",", "[", "]"));
        } else if (value instanceof Bytes bytes) {
            return json(Base64.getEncoder().encodeToString(HexFormat.of().parseHex(bytes.hex())));
        }
        return value instanceof String text ? '"' + text + '"' : Logic.isAbsent(value) ? "null" : (String) text(value);
    }
}
