package io.partita.shell.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * JSON text to values: String, exact BigDecimal, Boolean, null, Map (in the order of the text) and List. Nesting
 * and the length of numbers are bounded; a name may stand only once in a map.
 */
public final class JsonValues {
    /** An item has at most 400 KB. */
    private static final int MAX_VALUE_CHARACTERS = 4 << 20;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            // A value of the data model lies at most 32 deep, and each level is two in DynamoDB JSON.
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(80)
                    .maxNumberLength(400)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    /** What the library says of its own classes and settings. */
    private static final Pattern INTERNALS = Pattern.compile(
            " \\(start marker at .*|: enable `.*|: maybe a \\(non-standard\\) comment.*|(: was expecting)? \\(JSON String, Number[^)]*\\)| \\(code \\d+\\)");

    private JsonValues() {}

    /**
     * The one value that the text holds.
     *
     * @throws IllegalArgumentException if it is not JSON; the message says why, and at which column
     */
    public static @Nullable Object parse(String text) {
        try (JsonParser parser = FACTORY.createParser(text)) {
            if (parser.nextToken() == null) {
                throw new IllegalArgumentException("there is no JSON value");
            }
            Object value = value(parser, Long.MAX_VALUE);
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("there is more after the JSON value, at column "
                        + parser.currentTokenLocation().getColumnNr());
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(reason(e), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the text is a JSON map or list. */
    public static boolean isDocument(String text) {
        if (!text.startsWith("{") && !text.startsWith("[")) {
            return false;
        }
        try {
            parse(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** A parser for a text that holds any number of values. */
    public static JsonParser parser(Reader text) throws IOException {
        return FACTORY.createParser(text);
    }

    /**
     * The value at whose first token a parser of a stream stands.
     *
     * @throws JsonProcessingException if it is not JSON
     * @throws IOException if it is longer than an item can be
     */
    public static @Nullable Object next(JsonParser parser) throws IOException {
        return value(parser, parser.currentTokenLocation().getCharOffset() + MAX_VALUE_CHARACTERS);
    }

    private static @Nullable Object value(JsonParser parser, long end) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> map(parser, end);
            case START_ARRAY -> list(parser, end);
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getDecimalValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            default -> null;
        };
    }

    private static Map<String, @Nullable Object> map(JsonParser parser, long end) throws IOException {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            map.put(name, value(parser, end));
            requireBefore(end, parser);
        }
        return map;
    }

    private static List<@Nullable Object> list(JsonParser parser, long end) throws IOException {
        List<@Nullable Object> list = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            list.add(value(parser, end));
            requireBefore(end, parser);
        }
        return list;
    }

    private static void requireBefore(long end, JsonParser parser) throws IOException {
        if (end < Long.MAX_VALUE && parser.currentLocation().getCharOffset() > end) {
            throw new IOException("line " + parser.currentLocation().getLineNr() + ": a value is longer than "
                    + (MAX_VALUE_CHARACTERS >> 20) + " MiB");
        }
    }

    /** What is wrong, and at which column of its line. */
    public static String reason(JsonProcessingException e) {
        String message = e.getOriginalMessage();
        int end = message.indexOf('\n');
        String first =
                INTERNALS.matcher(end < 0 ? message : message.substring(0, end)).replaceAll("");
        return e.getLocation() == null
                ? first
                : first + ", at column " + e.getLocation().getColumnNr();
    }
}
