package io.partita.shell.source;

import java.io.IOException;
import java.util.List;
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.convert.GroupRecordConverter;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.LocalInputFile;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** The rows of a Parquet file. It holds one group of rows in memory, and a column that is NULL gives no attribute. */
final class ParquetRecords implements RecordSource {
    private final SourceFile file;
    private final JsonRecordMaker records;
    private final ParquetFileReader reader;
    private final MessageType schema;
    private @Nullable RecordReader<Group> group;
    private long endOfGroup;
    private long row;

    ParquetRecords(SourceFile file, JsonRecordMaker records) throws IOException {
        this.file = file;
        this.records = records;
        try {
            this.reader = new ParquetFileReader(
                    new LocalInputFile(file.path()),
                    ParquetReadOptions.builder(new PlainParquetConfiguration())
                            .withCodecFactory(new ParquetCodecs())
                            .build());
        } catch (RuntimeException broken) {
            throw unreadable(broken);
        }
        this.schema = reader.getFileMetaData().getSchema();
        file.setPlaces(number -> "row " + number);
    }

    private static IOException unreadable(RuntimeException cause) {
        return new IOException(
                "this Parquet file cannot be read; check that it is complete, and not compressed as a whole: "
                        + String.valueOf(cause.getMessage()).replaceFirst("\\S+@\\p{XDigit}+ ", "it "),
                cause);
    }

    @Override
    public List<String> columns() {
        return schema.getFields().stream()
                .map(Type::getName)
                .filter(records::reads)
                .toList();
    }

    @Override
    public @Nullable SourceRecord next() throws IOException {
        Group values;
        try {
            while (row == endOfGroup) {
                PageReadStore pages = reader.readNextRowGroup();
                if (pages == null) {
                    return null;
                }
                endOfGroup += pages.getRowCount();
                group = new ColumnIOFactory()
                        .getColumnIO(schema)
                        .getRecordReader(pages, new GroupRecordConverter(schema));
            }
            values = group.read();
        } catch (RuntimeException broken) {
            throw unreadable(broken);
        }
        file.advance((double) ++row / reader.getRecordCount());
        try {
            return records.record(row, ParquetValues.attributes(values, records::reads), false);
        } catch (IllegalArgumentException unfit) {
            return new SourceRecord.Malformed(row, String.valueOf(unfit.getMessage()));
        }
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
