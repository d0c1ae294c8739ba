package io.partita.shell.source;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.partita.shell.encoding.UnreadableFileException;
import io.partita.shell.json.JsonValues;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records of a file whose JSON values do not stand one in a line: a list of items, items over several lines, or what the
 * AWS command line prints. It is read as it comes, an item at a time.
 */
final class JsonDocument implements RecordSource {
    private final JsonParser parser;
    private final List<String> path;
    private final Set<String> members;
    private final List<String> notes;
    private final JsonRecordMaker records;
    private boolean isBroken;

    JsonDocument(Reader text, JsonLayout layout, JsonRecordMaker records, List<String> notes) throws IOException {
        this.parser = JsonValues.parser(text);
        this.path = layout.path();
        this.members = layout.members();
        this.notes = List.copyOf(notes);
        this.records = records;
    }

    /**
     * Refuses a file whose beginning is not JSON, or mixes envelopes and records.
     *
     * @throws IOException with the line
     */
    static void check(FileSample sample, JsonLayout layout) throws IOException {
        try (JsonDocument document = new JsonDocument(
                new StringReader(sample.text()), layout, new JsonRecordMaker(List.of(), Map.of()), List.of())) {
            while (document.findItem()) {
                JsonValues.next(document.parser);
            }
        } catch (JsonProcessingException e) {
            if (!JsonOutline.isCut(e, sample)) {
                throw refusal(e);
            }
        }
    }

    static IOException refusal(JsonProcessingException e) {
        return new IOException(
                e instanceof JsonEOFException
                        ? "the file ends within a JSON value; check that it is complete"
                        : place(e) + JsonValues.reason(e),
                e);
    }

    private static String place(JsonProcessingException e) {
        return e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr() + ": ";
    }

    @Override
    public @Nullable SourceRecord next() throws IOException {
        if (isBroken) {
            return null;
        }
        try {
            return findItem() ? record() : null;
        } catch (JsonProcessingException e) {
            isBroken = true;
            long line = e.getLocation() == null ? 0 : e.getLocation().getLineNr();
            return new SourceRecord.Malformed(line, JsonValues.reason(e) + "; the rest of the file was not read");
        } catch (UnreadableFileException notText) {
            isBroken = true;
            return new SourceRecord.Malformed(
                    parser.currentLocation().getLineNr(), TextLines.NOT_TEXT + "; the rest of the file was not read");
        }
    }

    private SourceRecord record() throws IOException {
        long line = parser.currentTokenLocation().getLineNr();
        return records.record(line, JsonValues.next(parser));
    }

    /** Goes on to the first token of the next item; false at the end. */
    private boolean findItem() throws IOException {
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
            int depth = parser.getParsingContext().getNestingDepth();
            if (token == JsonToken.FIELD_NAME) {
                follow(parser.currentName(), depth);
            } else if (token.isScalarValue() && (depth == listDepth() || isBareItem(depth + 1))) {
                return true;
            } else if (token == JsonToken.START_OBJECT && (depth == listDepth() + 1 || isBareItem(depth))) {
                return true;
            } else if (token == JsonToken.START_ARRAY && depth > listDepth()) {
                return true;
            }
        }
        return false;
    }

    /** How deep the elements of the list lie. */
    private int listDepth() {
        return path.size() + 1;
    }

    private boolean isBareItem(int depth) {
        return path.isEmpty() && depth == 1;
    }

    /** Passes over a member that does not lead to the items. */
    private void follow(String name, int depth) throws IOException {
        if (depth <= path.size() && path.get(depth - 1).equals(name)) {
            return;
        } else if (depth == 1 && !members.isEmpty() && !members.contains(name)) {
            throw new JsonParseException(
                    parser,
                    "the file begins as an envelope of AWS around " + path.get(0) + ", but \"" + name
                            + "\" is no part of one; keep envelopes and records in separate files");
        }
        parser.nextToken();
        parser.skipChildren();
    }

    @Override
    public List<String> notes() {
        return notes;
    }

    @Override
    public void close() throws IOException {
        parser.close();
    }
}
