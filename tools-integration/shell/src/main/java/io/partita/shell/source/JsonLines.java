package io.partita.shell.source;

import io.partita.shell.json.JsonValues;
import io.partita.shell.source.TextLines.Line;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Records of a file that holds one JSON object a line. Empty lines are skipped. */
public final class JsonLines implements RecordSource {
    private final TextLines lines;
    private final JsonRecordMaker records;
    private final List<String> notes;

    /**
     * @param columns the attributes to read; all if empty
     * @throws IOException if the file is no text
     */
    public JsonLines(InputStream input, List<String> columns) throws IOException {
        this(FileSample.of(input, null), new JsonRecordMaker(columns, Map.of()), List.of());
    }

    JsonLines(FileSample sample, JsonRecordMaker records, List<String> notes) {
        this.lines = new TextLines(sample);
        this.records = records;
        this.notes = List.copyOf(notes);
    }

    @Override
    public @Nullable SourceRecord next() throws IOException {
        Line line = lines.next();
        while (line != null && line.problem() == null && line.text().isBlank()) {
            line = lines.next();
        }
        if (line == null) {
            return null;
        }
        return line.problem() == null ? parse(line) : new SourceRecord.Malformed(line.number(), line.problem());
    }

    private SourceRecord parse(Line line) {
        try {
            return records.record(line.number(), JsonValues.parse(line.text()));
        } catch (IllegalArgumentException e) {
            return new SourceRecord.Malformed(line.number(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public List<String> notes() {
        return notes;
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
