package io.partita.tck.workbench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bringing files to an empty database. */
@Tag("extended")
final class FileImportTest {

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    @Test
    void aFileBecomesATableAndIsImportedAgain() throws Exception {
        String header = "id;name;zip;area;visited;capital\n";
        Path file = Files.writeString(
                scene.file("My towns.csv", ""),
                header + "1;Köln;50667;405,02;2026-03-01;false\n2;Dresden;01067;328,48;;true\n",
                ISO_8859_1);
        Browser page = scene.open("Data")
                .shows("no tables")
                .upload(file)
                .shows("UTF-8")
                .choose("Encoding", "windows-1252")
                .shows("Preview of 2 records", "Köln")
                .lacks("--")
                .photograph("import");
        assertThat(scene.sql("SHOW TABLES")).isEmpty();
        page.confirm("Import").shows("2 items written", "'01067'", "405.02");
        assertThat(
                        scene.sql(
                                "SELECT STRING_AGG(data_type, ' ' ORDER BY ordinal_position) FROM information_schema.columns WHERE table_name = 'my_towns'"))
                .isEqualTo("bigint text text numeric date boolean");

        Path again = scene.file("again.csv", "id,name\n1,Cologne\n");
        page.upload(again)
                .confirm("Import")
                .shows("1 line failed", "If the key exists", "Köln")
                .lacks("--on-conflict");
        page.upload(again)
                .choose("If the key exists", "Skip the record")
                .confirm("Import")
                .shows("1 skipped", "Köln");
        page.upload(again)
                .choose("If the key exists", "Replace the item")
                .confirm("Import")
                .shows("1 item written", "Cologne");
    }

    @Test
    void aTableWithoutAKeyKeepsEveryRecord() throws Exception {
        String record = "{\"id\": 1, \"<b class=planted>\\\"\": {\"a\": [1]}, \"mixed\": %s, \"n\": %s}\n";
        Path file = scene.file(
                "twins.jsonl",
                record.formatted("1", "1")
                        + record.formatted("\"1\"", "1").repeat(1_000)
                        + record.formatted("true", "0.5"));

        scene.open("Data")
                .shows("no tables")
                .upload(file)
                .shows("Preview of 1,002 records")
                .confirm("Import")
                .shows("1,002 items written", "Page 1");

        assertThat(scene.sql("SELECT [SUM(n), COUNT(DISTINCT mixed)] FROM twins"))
                .isEqualTo("[1001.5,3]");
    }

    @Test
    void aFileNeedsNoIdentityColumn() throws Exception {
        scene.sql("CREATE TABLE tasks (id SERIAL PRIMARY KEY, title TEXT)");
        Browser page = scene.open("Data")
                .shows("No items")
                .upload(scene.file("none.csv", "title\n"))
                .shows("has no record")
                .confirm("Cancel");
        page.upload(scene.file("tasks.csv", "title\ntea\ntea\n"))
                .confirm("Import")
                .shows("2 items written", "2\ttea");
    }

    @ParameterizedTest
    @CsvSource({"CSV, sales.csv", "JSON Lines, sales.jsonl", "Parquet, sales.parquet"})
    void anExportComesBackWithItsLateValues(String format, String name) throws Exception {
        scene.sql(
                "CREATE TABLE sales (id INT PRIMARY KEY, discount NUMERIC, photo BYTEA)",
                "INSERT INTO sales (id, discount) SELECT n, CASE WHEN n > 2500 THEN 0.5 END FROM generate_series(1, 3000) g (n)");
        Browser page = scene.open("Data")
                .shows("Page 1")
                .click("Export")
                .choose("Format", format)
                .confirm("Export");
        Path file = page.download(name);
        scene.sql("DROP TABLE sales");

        scene.open("Data")
                .shows("no tables")
                .upload(file)
                .shows("2,500 are empty")
                .confirm("Import")
                .shows("3,000 items written");

        assertThat(scene.sql("SELECT SUM(discount) FROM sales")).isEqualTo("250");
    }

    @Test
    void anExportNamesWhatItsFormatLoses() throws Exception {
        scene.open("SQL")
                .write("SELECT <<'a'>> AS tags")
                .click("Run")
                .click("Export")
                .confirm("Export")
                .shows("Saved as result.csv", "tags:string-set");
        assertThat(scene.browser().download("result.csv")).isNotEmptyFile();
    }

    @Test
    void choicesOutlastAnotherPreview() throws Exception {
        Path file = scene.file("Café données.csv", "code;price;day\n7;1,50;31.03.2026\n8;2,25;01.04.2026\n");

        scene.open("Data")
                .shows("no tables")
                .upload(file)
                .choose("Type of price", "TEXT")
                .shows("1,50")
                .click("code is in the key")
                .choose("Decimal sign", "Comma")
                .confirm("Import")
                .shows("2 items written");

        assertThat(
                        scene.sql(
                                "SELECT STRING_AGG(data_type || ' ' || is_nullable, ', ' ORDER BY ordinal_position) FROM information_schema.columns WHERE table_name = 'café_données'"))
                .isEqualTo("bigint NO, text YES, date YES");
        assertThat(scene.sql("SELECT price FROM \"café_données\" WHERE code = 7"))
                .isEqualTo("1,50");
    }

    @Test
    void aBadRecordWritesNothingUnlessItIsLeftOut() throws Exception {
        scene.sql("CREATE TABLE words (id INT PRIMARY KEY)");
        Path file = scene.file("words.csv", "id\n1\nx\n2\ny\n");
        Browser page = scene.open("Data").shows("No items");

        page.upload(file)
                .shows("line 3")
                .confirm("Import")
                .shows("the table is unchanged", "If a record fails", "No items")
                .lacks("--max");
        page.upload(file)
                .choose("If a record fails", "Leave it out")
                .confirm("Import")
                .shows("2 items written, 2 lines failed");
    }

    @Test
    void stopEndsAnImportThatWaits() throws Exception {
        scene.sql("CREATE TABLE words (id INT PRIMARY KEY, n INT)", "INSERT INTO words VALUES (900, 0)");
        Path file = scene.file(
                "many.csv",
                IntStream.range(0, 2_000).mapToObj(id -> id + ",1\n").collect(Collectors.joining("", "id,n\n", "")));
        Browser page = scene.open("Data").shows("900");

        try (Connection holder = scene.holding("SELECT * FROM words WHERE id = 900 FOR UPDATE")) {
            page.upload(file)
                    .choose("If the key exists", "Replace the item")
                    .confirm("Import")
                    .shows("750 rows")
                    .click("Stop")
                    .shows("0 items written; stopped");
            holder.commit();
        }

        assertThat(scene.sql("SELECT SUM(n) FROM words")).isEqualTo("0");
    }
}
