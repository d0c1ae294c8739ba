package io.partita.planner.values.function.text;

import io.partita.engine.api.expression.TextSearch;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.function.declaration.CodePoints;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.text.TextLength;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;

/** Texts character by character, and as bytes. */
final class Letters {
    private Letters() {}

    static AttributeValue normalized(Inputs in) {
        Normalizer.Form form = Stream.of(Normalizer.Form.values())
                .filter(each -> each.name().equalsIgnoreCase(in.text(1, "NFC")))
                .findFirst()
                .orElseThrow(() ->
                        new QueryException(QueryErrorCode.INVALID_VALUE, "a normal form is NFC, NFD, NFKC or NFKD"));
        return CodePoints.of(Normalizer.normalize(in.text(0), form));
    }

    static long bytes(AttributeValue value) {
        return encoded(value).length;
    }

    static String hex(AttributeValue value) {
        byte[] bytes = encoded(value);
        TextLength.require(2L * bytes.length);
        return HexFormat.of().withUpperCase().formatHex(bytes);
    }

    private static byte[] encoded(AttributeValue value) {
        return value instanceof BinaryValue binary
                ? binary.bytes()
                : ((StringValue) value).value().getBytes(StandardCharsets.UTF_8);
    }

    /** Words are of letters and digits. */
    static String capitalized(String text) {
        StringBuilder words = new StringBuilder(text.length());
        boolean within = false;
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            int character = text.codePointAt(i);
            words.appendCodePoint(within ? Character.toLowerCase(character) : Character.toTitleCase(character));
            within = Character.isLetterOrDigit(character);
        }
        return words.toString();
    }

    static AttributeValue replace(Inputs in) {
        String text = in.text(0);
        String part = in.text(1);
        String other = in.text(2, "");
        if (part.isEmpty()) {
            return AttributeValue.of(text);
        }
        StringBuilder replaced = new StringBuilder();
        long length = text.length();
        int begin = 0;
        for (int at = TextSearch.indexOf(text, part, 0); at >= 0; at = TextSearch.indexOf(text, part, begin)) {
            length += other.length() - part.length();
            if (replaced.length() <= TextLength.MOST) {
                replaced.append(text, begin, at).append(other);
            }
            begin = at + part.length();
        }
        TextLength.require(length);
        return AttributeValue.of(replaced.append(text, begin, text.length()).toString());
    }

    static AttributeValue translate(Inputs in) {
        int[] characters = in.text(1).codePoints().toArray();
        int[] others = in.text(2).codePoints().toArray();
        Map<Integer, Integer> places = new HashMap<>();
        for (int i = 0; i < characters.length; i++) {
            places.putIfAbsent(characters[i], i);
        }
        StringBuilder translated = new StringBuilder(in.text(0).length());
        in.text(0).codePoints().forEach(character -> {
            Integer place = places.get(character);
            if (place == null) {
                translated.appendCodePoint(character);
            } else if (place < others.length) {
                translated.appendCodePoint(others[place]);
            }
        });
        return CodePoints.of(translated.toString());
    }

    /** The character of a code point that may stand in a text. */
    static AttributeValue character(int code) {
        if (!Character.isValidCodePoint(code) || (code >= Character.MIN_SURROGATE && code <= Character.MAX_SURROGATE)) {
            throw new QueryException(QueryErrorCode.INVALID_VALUE, "there is no character with the code point " + code);
        }
        return AttributeValue.of(Character.toString(code));
    }
}
