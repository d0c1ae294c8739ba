package io.partita.parser.internal.token;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads PostgreSQL's literals with backslash escapes, such as {@code E'a\nb'}. */
public final class EscapedText {

    private static final Pattern BYTE = Pattern.compile("\\\\(?:[0-7]{1,3}+|x\\p{XDigit}{1,2}+)");

    /** The first group is a run of bytes, and the second is a code point. */
    private static final Pattern ESCAPE = Pattern.compile(
            "''|((?:" + BYTE + ")++)|\\\\(u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4})|\\\\.", Pattern.DOTALL);

    private EscapedText() {}

    /**
     * The text of a literal, which begins with its E.
     *
     * @throws IllegalArgumentException if an escape names no character
     */
    public static String read(String literal) {
        String text = ESCAPE.matcher(literal.substring(2, literal.length() - 1))
                .replaceAll(escape -> Matcher.quoteReplacement(meaning(escape)));
        if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw new IllegalArgumentException(
                    "this text has half of a surrogate pair; write the whole character, as in \\U0001F600");
        }
        return text;
    }

    private static String meaning(MatchResult escape) {
        if (escape.group(1) != null) {
            return ofBytes(escape.group(1));
        } else if (escape.group(2) != null) {
            return Character.toString(Integer.parseInt(escape.group(2).substring(1), 16));
        }
        String sign = escape.group().substring(1);
        return switch (sign) {
            case "b" -> "\b";
            case "f" -> "\f";
            case "n" -> "\n";
            case "r" -> "\r";
            case "t" -> "\t";
            case "u", "U" ->
                throw new IllegalArgumentException(
                        "\\u takes 4 hexadecimal digits, and \\U takes 8 up to 0010FFFF; a backslash is written \\\\");
            default -> sign;
        };
    }

    /** Bytes that are not UTF-8 count as one code point each. */
    private static String ofBytes(String escapes) {
        int[] codes = BYTE.matcher(escapes)
                .results()
                .map(MatchResult::group)
                .mapToInt(code -> code.charAt(1) == 'x'
                        ? Integer.parseInt(code.substring(2), 16)
                        : Integer.parseInt(code.substring(1), 8))
                .toArray();
        ByteBuffer bytes = ByteBuffer.allocate(codes.length);
        Arrays.stream(codes).forEach(code -> bytes.put((byte) code));
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.flip()).toString();
        } catch (CharacterCodingException notUtf8) {
            return new String(codes, 0, codes.length);
        }
    }
}
