package io.partita.shell.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.shell.source.SourceRecord.Item;
import io.partita.shell.source.SourceRecord.Malformed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder as {@code aws s3 cp --recursive} leaves it after an export of a table. */
class ExportFolderTest {
    @TempDir
    private Path folder;

    @Test
    void readsTheFilesThatTheManifestNames() throws IOException {
        Path export = export("01700000000000-a1b2c3d4", "one.json.gz", "two.json.gz");
        write(export, "data/one.json.gz", "{\"Item\":{\"id\":{\"S\":\"a\"}}}\n{\"Item\":{\"id\":{\"S\":\"b\"}}}");
        write(export, "data/two.json.gz", "{\"Item\":{\"id\":{\"S\":\"c\"}}}\n{\"Item\":\n");
        write(export, "data/other.json.gz", "{\"Item\":{\"id\":{\"S\":\"not named\"}}}\n");

        try (SourceFile source = SourceFile.open(folder.toString(), InputStream.nullInputStream())) {
            List<SourceRecord> records = all(source);
            assertThat(records).hasSize(4);
            assertThat(records.subList(0, 3))
                    .extracting(record -> ((Item) record).attributes().get("id"))
                    .containsExactly("a", "b", "c");
            assertThat(records.get(3)).isInstanceOf(Malformed.class);
            assertThat(source.place(records.get(3).line())).isEqualTo("two.json.gz, line 2");
            assertThat(source.fraction()).isOne();
        }
    }

    @Test
    void readsAFolderOfDataWithoutItsManifest() throws IOException {
        write(folder, "one.json.gz", "{\"Item\":{\"id\":{\"S\":\"a\"}}}");

        try (SourceFile source = SourceFile.open(folder.toString(), InputStream.nullInputStream())) {
            assertThat(all(source)).hasSize(1);
        }
    }

    @Test
    void refusesWhatIsNotOneWholeExport() throws IOException {
        assertThatThrownBy(this::open).hasMessageContaining("has no manifest-files.json");
        Path first = export("01700000000000-a1b2c3d4", "one.json.gz");
        assertThatThrownBy(this::open).hasMessageContaining("one.json.gz, which manifest-files.json names");
        write(first, "data/one.json.gz", "{}");
        export("01800000000000-a1b2c3d4", "two.json.gz");
        assertThatThrownBy(this::open).hasMessageContaining("the folder has several exports");
    }

    @Test
    void readsAnExportInIon() throws IOException {
        write(
                export("01700000000000-a1b2c3d4", "one.ion.gz"),
                "data/one.ion.gz",
                "$ion_1_0 {Item:{id:\"a\",n:6d2}}\n$ion_1_0 {Item:{id:\"b\"}}");

        try (SourceFile source = SourceFile.open(folder.toString(), InputStream.nullInputStream())) {
            assertThat(all(source))
                    .extracting(record -> ((Item) record).attributes().get("id"))
                    .containsExactly("a", "b");
        }
    }

    @Test
    void namesAnIncrementalExport() throws IOException {
        Files.writeString(
                export("01700000000000-a1b2c3d4").resolve("manifest-files.json"),
                "{\"dataFileS3Key\":\"shop/AWSDynamoDB/data/one.json.gz\"}");
        write(folder, "AWSDynamoDB/data/one.json.gz", "{\"Keys\":{\"id\":{\"S\":\"a\"}}}");

        assertThatThrownBy(this::open).hasMessageContaining("incremental export");
    }

    private void open() throws IOException {
        SourceFile.open(folder.toString(), InputStream.nullInputStream()).close();
    }

    private Path export(String id, String... names) throws IOException {
        Path export = Files.createDirectories(folder.resolve("AWSDynamoDB").resolve(id));
        List<String> lines = new ArrayList<>();
        for (String name : names) {
            lines.add("{\"itemCount\":2,\"md5Checksum\":\"x\",\"etag\":\"x-1\",\"dataFileS3Key\":\"AWSDynamoDB/" + id
                    + "/data/" + name + "\"}");
        }
        Files.write(export.resolve("manifest-files.json"), lines);
        return export;
    }

    private static void write(Path export, String name, String text) throws IOException {
        Path file = export.resolve(name);
        Files.createDirectories(file.getParent());
        try (GZIPOutputStream packed = new GZIPOutputStream(Files.newOutputStream(file))) {
            packed.write(text.getBytes(UTF_8));
        }
    }

    private static List<SourceRecord> all(SourceFile source) throws IOException {
        List<SourceRecord> all = new ArrayList<>();
        try (Records file = new Records(source, FileReading.DEFAULT, new Destination("things", List.of()));
                RecordSource records = file.read()) {
            for (SourceRecord record = records.next(); record != null; record = records.next()) {
                all.add(record);
            }
        }
        return all;
    }
}
