package io.partita.shell.source;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/** The records of a file of any form, which can be read several times. The first megabyte shows the form. */
public final class Records implements Closeable {
    private final SourceFile file;
    private final FileReading reading;
    private final Destination destination;
    private final FileForm form;
    private final @Nullable Workbook workbook;
    private final @Nullable CsvFile csv;

    /**
     * Finds out what a file holds. It reads CSV and a workbook to their ends, for the types of their columns.
     *
     * @throws IOException if the file cannot be read as a whole; the message says why, and what would help
     */
    public Records(SourceFile file, FileReading reading, Destination destination) throws IOException {
        this.file = file;
        this.reading = reading;
        this.destination = destination;
        this.form = reading.form() == null ? detectForm() : reading.form();
        if (reading.sheet() != null && form != FileForm.XLSX) {
            throw new IOException("--sheet is for a workbook only; leave it out");
        }
        this.workbook = form == FileForm.XLSX ? new Workbook(file, reading.sheet()) : null;
        try {
            this.csv = workbook != null
                    ? new CsvFile(workbook::asCsv, reading.csv(), true)
                    : form == FileForm.CSV ? new CsvFile(this::text, reading.csv(), false) : null;
        } catch (IOException | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    private FileForm detectForm() throws IOException {
        try (InputStream content = file.read()) {
            String beginning = new String(content.readNBytes(4), StandardCharsets.ISO_8859_1);
            if (beginning.equals("PAR1")) {
                return FileForm.PARQUET;
            } else if (beginning.equals("PK\3\4")) {
                return FileForm.XLSX;
            }
        }
        // JSON begins with a bracket; names of columns do so only in files that say that they are CSV.
        String name = SourceFile.uncompressedName(file.name()).toLowerCase(Locale.ROOT);
        if (name.endsWith(".csv") || name.endsWith(".tsv")) {
            return FileForm.CSV;
        }
        try (FileSample sample = text()) {
            String beginning = sample.text().trim();
            return beginning.startsWith("{")
                            || beginning.startsWith("[")
                            || name.endsWith("json")
                            || name.endsWith("jsonl")
                    ? FileForm.JSONL
                    : FileForm.CSV;
        }
    }

    private FileSample text() throws IOException {
        return opened(file.read(), content -> {
            FileSample sample = FileSample.of(content, reading.encoding());
            ForeignFormat.refuseText(sample);
            return sample;
        });
    }

    /** Hands a resource to its new owner, and closes it if that fails. */
    static <R extends Closeable, T> T opened(R resource, IOFunction<R, T> owner) throws IOException {
        try {
            return owner.apply(resource);
        } catch (IOException | RuntimeException failure) {
            resource.close();
            throw failure;
        }
    }

    public FileForm form() {
        return form;
    }

    /** The columns of CSV or of a workbook; null for a form without a header. */
    public @Nullable CsvFile csv() {
        return csv;
    }

    /** Reads the records from the first one on. The caller closes them. */
    public RecordSource read() throws IOException {
        if (csv != null) {
            return csv.read(workbook == null ? List.of() : workbook.notes());
        }
        JsonRecordMaker records =
                new JsonRecordMaker(reading.csv().columns(), reading.csv().types());
        return form == FileForm.PARQUET
                ? new ParquetRecords(file, records)
                : opened(text(), sample -> json(sample, records));
    }

    private RecordSource json(FileSample sample, JsonRecordMaker records) throws IOException {
        JsonOutline outline = JsonOutline.of(sample);
        JsonLayout layout = JsonLayout.of(outline.first());
        if (ModelFile.isModel(outline.first())) {
            try (sample) {
                return ModelFile.open(sample, destination.table(), records);
            }
        } else if (layout.hasTables()) {
            try (FileSample again = text()) {
                return BatchFile.open(sample, again, layout, destination.table(), records);
            }
        }
        boolean isBare = layout.equals(JsonLayout.NO_ENVELOPE);
        if (isBare
                && outline.isLines()
                && outline.first().keySet().containsAll(List.of("KeySchema", "AttributeDefinitions"))) {
            JsonLines lines =
                    new JsonLines(sample, records, List.of("the first line defines a table, and was left out"));
            lines.next();
            return lines;
        }
        List<String> notes = isBare ? ForeignFormat.checkObjects(outline, destination.keys()) : List.of();
        if (isBare && outline.isLines()) {
            return new JsonLines(sample, records, notes);
        }
        JsonDocument.check(sample, layout);
        return new JsonDocument(sample.content(), layout, records, notes);
    }

    @Override
    public void close() throws IOException {
        if (workbook != null) {
            workbook.close();
        }
    }
}
