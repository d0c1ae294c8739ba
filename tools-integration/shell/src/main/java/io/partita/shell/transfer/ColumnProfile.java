package io.partita.shell.transfer;

import io.partita.shell.source.ColumnType;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What all values of one column of a file have in common, and the type that holds them unchanged. */
public final class ColumnProfile {
    private static final Pattern NUMBER = Pattern.compile("-?(?:0|[1-9]\\d*)(?:\\.\\d+)?");

    /** The spellings that people and programs give a time. An offset other than UTC's is part of what the text says. */
    private static final Pattern TYPED_TIME = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)(?:[T ](?:[01]?\\d|2[0-3]):[0-5]\\d(?::[0-5]\\d(?:\\.\\d{1,6})?)?(Z|\\+00(?::?00)?)?)?");

    private static final int BIGINT_DIGITS = 18;

    private final String name;
    private final boolean keepsSpelling;
    private final Set<ProposedType> types = EnumSet.noneOf(ProposedType.class);
    private long count;
    private int wholeDigits;
    private int scale;
    private boolean areTextsNumbers = true;

    /** @param keepsSpelling whether text is a time only as a table stores one, because the file has said that it is text */
    ColumnProfile(String name, boolean keepsSpelling) {
        this.name = name;
        this.keepsSpelling = keepsSpelling;
    }

    void add(@Nullable Object value) {
        if (value != null) {
            count++;
            types.add(typeOf(value));
        }
    }

    private ProposedType typeOf(Object value) {
        if (value instanceof String text) {
            areTextsNumbers = areTextsNumbers && NUMBER.matcher(text).matches();
            return types.contains(ProposedType.TEXT) ? ProposedType.TEXT : typeOfText(text);
        } else if (value instanceof BigDecimal given) {
            BigDecimal number = given.scale() > 0 ? given.stripTrailingZeros() : given;
            int digits = number.precision() - number.scale();
            wholeDigits = Math.max(wholeDigits, digits);
            scale = Math.max(scale, number.scale());
            return given.scale() <= 0
                            && (digits <= BIGINT_DIGITS
                                    || (digits == BIGINT_DIGITS + 1
                                            && given.toBigInteger().bitLength() < Long.SIZE))
                    ? ProposedType.BIGINT
                    : ProposedType.NUMERIC;
        }
        return ProposedType.of(value);
    }

    private ProposedType typeOfText(String text) {
        Matcher time = TYPED_TIME.matcher(text);
        if (!time.matches() || !isDay(time.group(1))) {
            return ProposedType.TEXT;
        } else if (text.equals(time.group(1))) {
            return ProposedType.DATE;
        } else if (keepsSpelling && !ConvertedValues.TIMESTAMP.matcher(text).matches()) {
            return ProposedType.TEXT;
        }
        return time.group(2) == null ? ProposedType.TIMESTAMP : ProposedType.TIMESTAMPTZ;
    }

    private static boolean isDay(String text) {
        try {
            return LocalDate.parse(text).getYear() > 0;
        } catch (DateTimeException noDay) {
            return false;
        }
    }

    public String name() {
        return name;
    }

    /** How many records have a value that is not NULL. */
    public long count() {
        return count;
    }

    /** The narrowest type that holds every value. A column without any is text. */
    public ProposedType type() {
        if (types.size() == 1) {
            return types.iterator().next();
        } else if (storedTypes().size() > 1) {
            return ProposedType.ANY;
        }
        return types.contains(ProposedType.NUMERIC)
                ? ProposedType.NUMERIC
                : types.contains(ProposedType.MAP) ? ProposedType.ANY : ProposedType.TEXT;
    }

    /** The types that its values have in an item. */
    Set<ColumnType> storedTypes() {
        return types.stream().map(type -> type.readAs().stored()).collect(Collectors.toSet());
    }

    /** Whether it has values, and all are text that spells a number. */
    boolean isNumbersAsText() {
        return areTextsNumbers && storedTypes().equals(Set.of(ColumnType.TEXT));
    }

    /** The most digits that a number has before its point. */
    int wholeDigits() {
        return wholeDigits;
    }

    /** The most digits that a number has after its point. */
    int scale() {
        return scale;
    }
}
