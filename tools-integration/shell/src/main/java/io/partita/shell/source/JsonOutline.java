package io.partita.shell.source;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.partita.shell.json.JsonValues;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The objects at the beginning of a JSON file, reduced to their structure: a list keeps only its first element, and a
 * number or null is its text. The last object is incomplete if the beginning ends in it, or if it is malformed.
 *
 * @param isLines whether the file is neither a list nor begins with an object of several lines
 * @param isBroken whether malformed JSON hides the rest of the beginning
 */
record JsonOutline(List<Map<String, Object>> objects, boolean isLines, boolean isBroken) {
    static JsonOutline of(FileSample sample) throws IOException {
        List<Map<String, Object>> objects = new ArrayList<>();
        int firstLine = 0;
        int endLine = 0;
        try (JsonParser parser = JsonValues.parser(new StringReader(sample.text()))) {
            if (parser.nextToken() == JsonToken.START_ARRAY) {
                return new JsonOutline(objects, false, false);
            }
            firstLine = parser.currentTokenLocation().getLineNr();
            while (parser.hasToken(JsonToken.START_OBJECT)) {
                Map<String, Object> object = new LinkedHashMap<>();
                objects.add(object);
                fill(object, parser);
                endLine = endLine == 0 ? parser.currentLocation().getLineNr() : endLine;
                parser.nextToken();
            }
            return new JsonOutline(objects, endLine <= firstLine, parser.hasCurrentToken());
        } catch (JsonProcessingException e) {
            if (endLine == 0 && !objects.isEmpty() && e.getLocation() != null) {
                endLine = e.getLocation().getLineNr();
            }
            return new JsonOutline(objects, endLine <= firstLine, !isCut(e, sample));
        }
    }

    /** Whether the parser failed only because the beginning ends, perhaps within a word. */
    static boolean isCut(JsonProcessingException e, FileSample sample) {
        boolean isAtEnd = e.getLocation() != null
                && e.getLocation().getCharOffset() >= sample.text().length() - 8L;
        return !sample.isAll() && (isAtEnd || e instanceof JsonEOFException);
    }

    Map<String, Object> first() {
        return objects.isEmpty() ? Map.of() : objects.get(0);
    }

    private static void fill(Map<String, Object> object, JsonParser parser) throws IOException {
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            read(parser, value -> object.put(name, value));
        }
    }

    /** The parent gets a map or list before it is filled, so that it keeps what was read before a failure. */
    private static void read(JsonParser parser, Consumer<Object> parent) throws IOException {
        if (parser.hasToken(JsonToken.START_OBJECT)) {
            Map<String, Object> object = new LinkedHashMap<>();
            parent.accept(object);
            fill(object, parser);
        } else if (parser.hasToken(JsonToken.START_ARRAY)) {
            List<Object> list = new ArrayList<>(1);
            parent.accept(list);
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                if (list.isEmpty()) {
                    read(parser, list::add);
                } else {
                    parser.skipChildren();
                }
            }
        } else {
            parent.accept(parser.currentToken().isBoolean() ? parser.getBooleanValue() : parser.getText());
        }
    }
}
