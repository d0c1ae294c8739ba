package io.partita.shell.transfer;

import io.partita.shell.progress.Progress;
import io.partita.shell.source.CsvOptions;
import io.partita.shell.source.Destination;
import io.partita.shell.source.FileForm;
import io.partita.shell.source.FileReading;
import io.partita.shell.source.ParquetCodecs;
import io.partita.shell.source.RecordSource;
import io.partita.shell.source.Records;
import io.partita.shell.source.SourceFile;
import io.partita.shell.source.SourceRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.example.ExampleParquetWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.LocalOutputFile;
import org.apache.parquet.schema.MessageType;

/** Writes rows as Parquet. Its schema comes before the first row, so the rows wait in a temporary file while their types are found. */
final class ParquetFile {
    /** A writer holds one group of rows in memory. */
    private static final long GROUP_BYTES = 32 << 20;

    private ParquetFile() {}

    /**
     * Converts a file of JSON lines, and names each column whose values change.
     *
     * @param declared the columns that come first, with what the database says of them
     */
    static void write(
            SourceFile rows, Map<String, ParquetColumn.Declared> declared, OutputStream target, Progress progress)
            throws IOException {
        try (Records records = new Records(
                        rows,
                        new FileReading(FileForm.JSONL, null, null, CsvOptions.DEFAULT),
                        new Destination("", List.of()));
                SourceFile file = SourceFile.copyOf("rows.parquet", empty -> {})) {
            FileSurvey survey = new FileSurvey(records, rows, List.copyOf(declared.keySet()));
            if (!survey.hasAllColumns()
                    || survey.malformed() > 0
                    || survey.columns().isEmpty()) {
                throw new IOException("these rows do not fit into the columns of a Parquet file; export as .jsonl");
            }
            List<ParquetColumn> columns = survey.columns().stream()
                    .map(column -> new ParquetColumn(column, declared.get(column.name())))
                    .toList();
            write(records, columns, file.path());
            columns.stream().flatMap(column -> column.loss().stream()).forEach(progress::note);
            Files.copy(file.path(), target);
        }
    }

    private static void write(Records records, List<ParquetColumn> columns, Path file) throws IOException {
        MessageType schema = new MessageType(
                "row", columns.stream().map(ParquetColumn::field).toList());
        try (RecordSource source = records.read();
                ParquetWriter<Group> writer = ExampleParquetWriter.builder(new LocalOutputFile(file))
                        .withConf(new PlainParquetConfiguration())
                        .withType(schema)
                        .withWriteMode(ParquetFileWriter.Mode.OVERWRITE)
                        .withCodecFactory(new ParquetCodecs())
                        .withCompressionCodec(CompressionCodecName.SNAPPY)
                        .withRowGroupSize(GROUP_BYTES)
                        .build()) {
            while (source.next() instanceof SourceRecord.Item item) {
                Group row = new SimpleGroup(schema);
                for (int field = 0; field < columns.size(); field++) {
                    columns.get(field).add(item.attributes(), row, field);
                }
                writer.write(row);
            }
        }
    }
}
