package io.partita.tck.workbench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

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
                .shows("the first records")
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

    @Test
    void theRoutesTakeTheRequestsOfTheReleasedPage() throws Exception {
        scene.sql("CREATE TABLE words (id INT PRIMARY KEY)");
        String route = "import?task=t&table=words&name=w.csv&size=5";

        assertThat(scene.post(route, "id\n7\n")).contains("1 item written");
        assertThat(scene.post(route, "id\n7\n")).contains("1 line failed");
        assertThat(scene.post(route + "&conflict=merge", "id\n7\n")).contains("fail, skip or replace");
        assertThat(scene.post("export?task=t&table=words&format=jsonl", "")).isEqualTo("{\"id\":7}\n");
    }
}
