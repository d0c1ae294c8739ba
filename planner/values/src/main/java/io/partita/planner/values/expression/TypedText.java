package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.DeclaredType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The types whose values have several spellings as text. A SQL table stores one of them, so that keys, groups and joins
 * can compare bytes. As a function, it gives that spelling to a compared value, and leaves other values unchanged.
 */
public enum TypedText implements ScalarFunction {
    /** Small letters with hyphens. */
    UUID,
    /** No blanks at the end. Text of blanks alone keeps one, because a key cannot be empty. */
    CHAR,
    /** The bytes of the text, or those that {@code \x6869} spells. */
    BYTES,
    /** As BYTES, with PostgreSQL's escapes: {@code \001} is a byte in octal digits, and two backslashes are one. */
    BYTEA;

    private static final Pattern BYTE_ESCAPE = Pattern.compile("\\\\(?:([0-3][0-7]{2})|\\\\)?");

    private static final Pattern UUID_TEXT = Pattern.compile("\\{?((?:\\p{XDigit}{4}-?){7}\\p{XDigit}{4})}?");
    private static final String UUID_FORM = "123e4567-e89b-42d3-a456-426614174000";
    private static final int DIGITS_OF_A_LONG = 16;

    /** The one for a declared type of text, or null. */
    public static @Nullable TypedText of(DeclaredType type) {
        return switch (type.name()) {
            case "UUID" -> UUID;
            case "CHAR", "CHARACTER", "BPCHAR" -> CHAR;
            default -> null;
        };
    }

    /** The one for the form of a computed value, or null. */
    public static @Nullable TypedText of(ValueForm form) {
        if (form.equals(ValueForm.UUID)) {
            return UUID;
        }
        return form.type() == SqlType.STRING && form.element() == null && form.size() > 0 ? CHAR : null;
    }

    /**
     * The value that a text spells.
     *
     * @throws QueryException INVALID_VALUE if it spells none
     */
    public AttributeValue read(String text) {
        return switch (this) {
            case UUID -> AttributeValue.of(uuid(text));
            case CHAR -> AttributeValue.of(withoutPadding(text));
            case BYTES -> AttributeValue.of(bytes(text));
            case BYTEA -> AttributeValue.of(text.startsWith("\\x") ? bytes(text) : unescaped(text));
        };
    }

    private static String uuid(String text) {
        if (isCanonicalUuid(text)) {
            return text;
        }
        Matcher spelt = UUID_TEXT.matcher(text);
        if (!spelt.matches()) {
            throw PostgresqlState.INVALID_TEXT.invalid("a UUID has 32 hexadecimal digits, such as '" + UUID_FORM + "'");
        }
        String digits = spelt.group(1).replace("-", "");
        return new java.util.UUID(
                        HexFormat.fromHexDigitsToLong(digits, 0, DIGITS_OF_A_LONG),
                        HexFormat.fromHexDigitsToLong(digits, DIGITS_OF_A_LONG, digits.length()))
                .toString();
    }

    /** Spares lookups by key the regular expression. */
    public static boolean isCanonicalUuid(String text) {
        boolean matches = text.length() == UUID_FORM.length();
        for (int i = 0; matches && i < text.length(); i++) {
            char digit = text.charAt(i);
            matches = UUID_FORM.charAt(i) == '-'
                    ? digit == '-'
                    : (digit >= '0' && digit <= '9') || (digit >= 'a' && digit <= 'f');
        }
        return matches;
    }

    private static String withoutPadding(String text) {
        int end = text.length();
        while (end > 1 && text.charAt(end - 1) == ' ') {
            end--;
        }
        return text.substring(0, end);
    }

    private static byte[] bytes(String text) {
        try {
            return text.startsWith("\\x")
                    ? HexFormat.of().parseHex(text.substring(2))
                    : text.getBytes(StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_VALUE, "after \\x, each byte has two hexadecimal digits", malformed);
        }
    }

    private static byte[] unescaped(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int end = 0;
        for (Matcher escape = BYTE_ESCAPE.matcher(text); escape.find(); end = escape.end()) {
            if (escape.group().length() == 1) {
                throw PostgresqlState.INVALID_TEXT.invalid(
                        "in a BYTEA, a backslash is doubled, or begins a byte from \\000 to \\377");
            }
            bytes.writeBytes(bytes(text.substring(end, escape.start())));
            bytes.write(escape.group(1) == null ? '\\' : Integer.parseInt(escape.group(1), 8));
        }
        bytes.writeBytes(bytes(text.substring(end)));
        return bytes.toByteArray();
    }

    @Override
    public boolean isStrict(int place) {
        return true;
    }

    @Override
    public boolean canFail() {
        return false;
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return Spread.map(operands.get(0), row, arguments, this::compared);
    }

    private AttributeValue compared(AttributeValue value) {
        try {
            return this == UUID && value instanceof AttributeValue.ListValue list
                    ? AttributeValue.of(
                            list.elements().stream().map(this::compared).toList())
                    : value instanceof StringValue text ? read(text.value()) : value;
        } catch (QueryException noSuchValue) {
            return value;
        }
    }
}
