package io.partita.shell.source;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.partita.shell.json.JsonValues;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Chooses one table of a batch request or response, which has a list of items for each table. */
final class BatchFile {
    private BatchFile() {}

    /**
     * Opens the items of the named table, or of the file's only table.
     *
     * @param again the same file, which is read to its end, because another table may follow anywhere
     * @throws IOException if the file has several tables, and none of that name
     */
    static RecordSource open(
            FileSample sample, FileSample again, JsonLayout layout, String table, JsonRecordMaker records)
            throws IOException {
        return items(sample.content(), tables(again.content(), layout), layout, table, records);
    }

    private static Set<String> tables(Reader text, JsonLayout layout) throws IOException {
        Set<String> tables = new LinkedHashSet<>();
        try (JsonParser parser = JsonValues.parser(text).disable(JsonParser.Feature.AUTO_CLOSE_SOURCE)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token != JsonToken.FIELD_NAME) {
                    continue;
                }
                boolean isTable = parser.getParsingContext().getNestingDepth()
                        > layout.path().size();
                if (isTable) {
                    tables.add(parser.currentName());
                }
                if (isTable || !layout.path().contains(parser.currentName())) {
                    parser.nextToken();
                    parser.skipChildren();
                }
            }
        } catch (JsonProcessingException e) {
            throw JsonDocument.refusal(e);
        }
        return tables;
    }

    private static RecordSource items(
            Reader text, Set<String> tables, JsonLayout layout, String table, JsonRecordMaker records)
            throws IOException {
        String chosen = tables.size() == 1 ? tables.iterator().next() : table;
        String several = "the file has items of several tables, " + String.join(" and ", tables);
        List<String> notes = new ArrayList<>();
        if (tables.size() > 1 && !tables.contains(table)) {
            throw new IOException(
                    several + ", but none of " + table + "; name one of them with --table, or save its items with jq '"
                            + ForeignFormat.selector(
                                    layout.ofTable(tables.iterator().next()).path()) + "'");
        } else if (tables.size() > 1) {
            notes.add(several + "; only those of " + table + " are read, as --table says");
        } else if (!chosen.equals(table)) {
            notes.add("the file has items of the table " + chosen + "; they are written to " + table
                    + ", as --table says");
        }
        return new JsonDocument(text, layout.ofTable(chosen), records, notes);
    }
}
