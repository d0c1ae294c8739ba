package io.partita.shell.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Finds out what a file holds, by its first megabyte, before anything is done with it. */
public final class Records {
    private Records() {}

    /**
     * The records of a file.
     *
     * @param name of the file, which may tell what it holds
     * @param form what it holds; null to find it out
     * @param encoding of text without a byte order mark; null for UTF-8
     * @param csv how to read CSV; its columns and their types are those of JSON, too
     * @throws IOException if the file cannot be read as a whole; the message says why, and what would help
     */
    public static RecordSource open(
            InputStream content,
            String name,
            @Nullable FileForm form,
            @Nullable Charset encoding,
            CsvOptions csv,
            Destination destination)
            throws IOException {
        FileSample sample = FileSample.of(content, encoding);
        ForeignFormat.refuseText(sample);
        if ((form == null ? formOf(sample, name) : form) == FileForm.CSV) {
            return new CsvRecords(sample, csv);
        }
        JsonOutline outline = JsonOutline.of(sample);
        JsonLayout layout = JsonLayout.of(outline.first());
        JsonRecordMaker records = new JsonRecordMaker(csv.columns(), csv.types());
        if (ModelFile.isModel(outline.first())) {
            return ModelFile.open(sample, destination.table(), records);
        } else if (layout.hasTables()) {
            return BatchFile.open(sample, layout, destination.table(), records);
        }
        boolean isBare = layout.equals(JsonLayout.NO_ENVELOPE);
        List<String> notes = isBare ? ForeignFormat.checkObjects(outline, destination.keys()) : List.of();
        if (isBare && outline.isLines()) {
            return new JsonLines(sample, records, notes);
        }
        JsonDocument.check(sample, layout);
        return new JsonDocument(sample.content(), layout, records, notes);
    }

    /** JSON begins with a bracket; names of columns do so only in files that say that they are CSV. */
    private static FileForm formOf(FileSample sample, String name) {
        String ending = SourceFile.uncompressedName(name).toLowerCase(Locale.ROOT);
        if (ending.endsWith(".csv") || ending.endsWith(".tsv")) {
            return FileForm.CSV;
        }
        String beginning = sample.text().trim();
        return beginning.startsWith("{") || beginning.startsWith("[") ? FileForm.JSONL : formOf(ending);
    }

    private static FileForm formOf(String ending) {
        return ending.endsWith("json") || ending.endsWith("jsonl") ? FileForm.JSONL : FileForm.CSV;
    }
}
