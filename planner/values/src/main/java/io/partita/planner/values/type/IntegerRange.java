package io.partita.planner.values.type;

import java.math.BigDecimal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The integer types, and which numbers they hold. */
public enum IntegerRange {
    TINYINT(Byte.MIN_VALUE, Byte.MAX_VALUE),
    SMALLINT(Short.MIN_VALUE, Short.MAX_VALUE),
    INTEGER(Integer.MIN_VALUE, Integer.MAX_VALUE),
    BIGINT(Long.MIN_VALUE, Long.MAX_VALUE);

    private static final Map<String, IntegerRange> NAMES = Map.of(
            "TINYINT", TINYINT,
            "SMALLINT", SMALLINT,
            "INT2", SMALLINT,
            "INT", INTEGER,
            "INT4", INTEGER,
            "INTEGER", INTEGER,
            "BIGINT", BIGINT,
            "INT8", BIGINT);

    private final BigDecimal min;
    private final BigDecimal max;

    IntegerRange(long min, long max) {
        this.min = BigDecimal.valueOf(min);
        this.max = BigDecimal.valueOf(max);
    }

    /** The range of the type of a name in capitals, or null if it is no integer type. */
    public static @Nullable IntegerRange of(String declared) {
        return NAMES.get(declared);
    }

    public BigDecimal min() {
        return min;
    }

    public BigDecimal max() {
        return max;
    }

    public boolean contains(BigDecimal number) {
        return number.compareTo(min) >= 0 && number.compareTo(max) <= 0;
    }
}
