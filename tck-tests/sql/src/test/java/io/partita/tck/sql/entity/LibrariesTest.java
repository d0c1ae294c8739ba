package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.shell.PartitaCommand;
import io.partita.tck.sql.estimates.Client;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four libraries read all their items after SQL has written through the proposed views, and their optimistic locking notices an update. */
@Tag("clients")
class LibrariesTest {
    private static final Programs PROGRAMS = new Programs(Path.of("target/libraries"));
    private static final Path PYTHON =
            PROGRAMS.folder().resolve("python/bin/python").toAbsolutePath();

    @BeforeAll
    static void install() throws Exception {
        PROGRAMS.with("libraries.mjs")
                .with("pynamo.py")
                .install(
                        "dynamodb-onetable@2.7.7",
                        "dynamodb-toolbox@2.10.6",
                        "dynamoose@4.2.0",
                        "@aws-sdk/client-dynamodb@3.1200.0",
                        "@aws-sdk/util-dynamodb@3.996.11",
                        "@aws-sdk/lib-dynamodb@3.1186.0");
        if (!Files.exists(PYTHON)) {
            List<String> unused = PROGRAMS.run(
                    "micromamba",
                    "create",
                    "-y",
                    "-q",
                    "-p",
                    "./python",
                    "-c",
                    "conda-forge",
                    "pynamodb=6.0.2",
                    "python=3.12");
        }
    }

    private static List<String> application(String library, AmazonImitation amazon, String... task) throws Exception {
        Stream<String> start = library.equals("pynamodb")
                ? Stream.of(PYTHON.toString(), "pynamo.py")
                : Stream.of("node", "libraries.mjs", library);
        return PROGRAMS.run(Stream.of(start, Stream.of("http://" + amazon.address()), Stream.of(task))
                .flatMap(words -> words)
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"onetable", "toolbox", "dynamoose", "pynamodb"})
    void readAllTheirItemsAfterSql(String library, @TempDir Path folder) throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Client client = new Client(amazon.url() + "&scanPolicy=allow&timeZone=UTC").script("""
      CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY, GLOBAL INDEX gsi1 (gsi1pk STRING PARTITION KEY, gsi1sk STRING SORT KEY))""")) {
            assertThat(application(library, amazon, "fill")).isEmpty();
            String proposal = Proposals.create(client, "app");
            String view = Proposals.of(client, "app", "view_name").get(0);
            assertThat(Proposals.of(client, "app", "notes"))
                    .as(proposal)
                    .containsExactly("the sample is the whole table");
            assertThat(proposal).contains("status RELY", "due TIMESTAMPTZ STORED AS", "nr NUMBER");
            assertThat(
                            client.run(
                                    "SELECT nr FROM " + view
                                            + " WHERE status = 'OPEN' AND due >= '2026-03-03 10:00:00' AND due < '2026-03-09 10:00:00' ORDER BY due"))
                    .containsExactly("3", "6");
            client.script("""
      INSERT INTO @ (buyer, nr, status, due, note) VALUES ('u1', 1234, 'PAID', TIMESTAMP '2027-01-02 03:04:05.678912', NULL)
      UPDATE @ SET status = 'PAID', due = due + INTERVAL '1' DAY, note = NULL WHERE buyer = 'u1' AND nr = 1
      UPSERT INTO @ (buyer, nr, status, due) VALUES ('u1', 9, 'PAID', TIMESTAMP '2027-01-09 00:00:00')
      UPDATE /*+ JOB(late) */ @ SET status = 'PAID', due = CURRENT_TIMESTAMP
      UNDO JOB late
      DELETE /*+ JOB(gone) */ FROM @
      UNDO JOB gone""".replace("@", view));
            Path file = Files.writeString(
                    folder.resolve("orders.csv"), "buyer,nr,status,due,note\nu1,33,PAID,2027-03-03T03:03:03Z,\n");
            String[] words = {"import", amazon.url(), file.toString(), "--table", view, "--types", "due:text"};
            assertThat(PartitaCommand.commandLine(words).execute(words)).isZero();

            assertThat(application(library, amazon, "read"))
                    .as(proposal)
                    .containsExactly(
                            "1 PAID 2026-03-02T10:00:00 4",
                            "9 PAID 2027-01-09T00:00:00 4",
                            "17 LOST 2026-03-17T10:00:00 3",
                            "33 PAID 2027-03-03T03:03:03 1",
                            "1234 PAID 2027-01-02T03:04:05 3",
                            "4 paid");
            assertThat(application(library, amazon, "save", "3")).containsExactly("conflict");
            assertThat(application(library, amazon, "save", "4")).containsExactly("saved");
        }
    }
}
