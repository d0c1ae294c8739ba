package io.partita.shell.source;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records of a file that was read to its end, with the notes that its opening gave. */
record ReadFile(Iterator<SourceRecord> records, List<String> notes) implements RecordSource {
    static ReadFile of(String name, byte[] content, CsvOptions options) throws IOException {
        try (SourceFile file = SourceFile.copyOf(name, target -> target.write(content));
                Records records = new Records(
                        file, new FileReading(null, null, null, options), new Destination("things", List.of()));
                RecordSource source = records.read()) {
            List<String> notes = source.notes();
            List<SourceRecord> all = new ArrayList<>();
            for (SourceRecord record = source.next(); record != null; record = source.next()) {
                all.add(record);
            }
            return new ReadFile(all.iterator(), notes);
        }
    }

    @Override
    public @Nullable SourceRecord next() {
        return records.hasNext() ? records.next() : null;
    }

    @Override
    public void close() {}
}
