package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.PartitaCommand;
import io.partita.tck.sql.golden.home.AmazonHome;
import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.Home;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A dump of the embedded engine loads into another kind of store, whose dump brings the same database back. */
class DumpBetweenStoresTest {
    private static final String SCRIPT = """
            CREATE TYPE size AS ENUM ('small', 'large');
            CREATE TABLE owners (id SERIAL PRIMARY KEY, mail TEXT UNIQUE, size size);
            CREATE TABLE pets (owner INT REFERENCES owners, name TEXT);
            CREATE TABLE notes (id STRING PARTITION KEY);
            CREATE VIEW mails AS SELECT mail FROM owners;
            INSERT INTO owners (mail, size) SELECT 'o' || n, 'small' FROM GENERATE_SERIES(1, 120) AS numbers (n);
            INSERT INTO pets VALUES (1, 'rex'), (1, 'rex'), (2, NULL);
            INSERT INTO notes VALUE {'id': 'a', 'tags': <<1, 2>>}""";

    @TempDir
    private Path directory;

    @Test
    @Tag("cluster")
    @Tag("extended")
    void aCluster() throws Exception {
        assertThat(travel(new ClusterHome(directory.resolve("nodes"), 4))).isEmpty();
    }

    @Test
    @Tag("dynalite")
    void anImitationOfAmazon() throws Exception {
        assertThat(travel(new AmazonHome())).contains("no snapshots");
    }

    @Test
    void aRangeFindsATimeWithAnOffsetAfterALoad() {
        Path dump = directory.resolve("times.sql");
        partita("sql", directory.resolve("source"), "-e", """
                CREATE TABLE readings (dev STRING PARTITION KEY, at TIMESTAMP SORT KEY);
                INSERT /*+ STORED */ INTO readings VALUE [{'dev': 'd', 'at': '2026-05-01T03:30:00-05:00', 'note': 'found'}]""");
        partita("dump", directory.resolve("source"), "-o", dump);
        partita("sql", directory.resolve("copy"), "-f", dump);
        assertThat(partita(
                        "sql",
                        directory.resolve("copy"),
                        "-e",
                        "SELECT note FROM readings WHERE dev = 'd' AND at >= TIMESTAMP '2026-05-01 08:00:00Z'"))
                .contains("found");
    }

    @Test
    void anIndexThatItemsContradictIsAddedAfterThem() throws IOException {
        Path dump = directory.resolve("unfit.sql");
        partita("sql", directory.resolve("source"), "-e", """
                CREATE TABLE items (id NUMBER PARTITION KEY);
                INSERT INTO items SELECT VALUE i FROM [{'id': 1, 'code': 'a', 'n': 1}, {'id': 2, 'code': 7}, {'id': 3, 'code': ''}, {'id': 4, 'code': NULL}] i;
                CREATE GLOBAL INDEX by_code ON items (code STRING) WITH (validate = false);
                CREATE GLOBAL INDEX by_n ON items (n NUMBER)""");
        partita("dump", directory.resolve("source"), "-o", dump);
        partita("sql", directory.resolve("copy"), "-f", dump);
        partita("diff", directory.resolve("source"), directory.resolve("copy"), "--table", "items");
        assertThat(Files.readString(dump)).contains("DROP INDEX by_code").doesNotContain("DROP INDEX by_n");
    }

    /** Returns the warnings of the dump of the other store. */
    private String travel(Home home) throws Exception {
        Path first = directory.resolve("first.sql");
        Path second = directory.resolve("second.sql");
        partita("sql", directory.resolve("source"), "-e", SCRIPT);
        partita("dump", directory.resolve("source"), "-o", first);
        try {
            String url = home.open()
                    + home.properties().entrySet().stream()
                            .map(Object::toString)
                            .reduce((one, two) -> one + "&" + two)
                            .map("?"::concat)
                            .orElse("");
            partita("sql", url, "-f", first);
            String warnings = partita("dump", url, "-o", second);

            partita("sql", directory.resolve("copy"), "-f", second);
            partita("dump", directory.resolve("copy"), "-o", second);
            assertThat(second).hasSameTextualContentAs(first);
            return warnings;
        } finally {
            home.close();
        }
    }

    private static String partita(Object... arguments) {
        StringWriter output = new StringWriter();
        int exitCode = new CommandLine(new PartitaCommand())
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
        assertThat(exitCode).as("%s", output).isZero();
        return output.toString();
    }
}
