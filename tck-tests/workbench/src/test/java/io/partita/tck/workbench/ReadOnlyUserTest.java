package io.partita.tck.workbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What a user sees who may read everything and write nothing. */
@Tag("extended")
final class ReadOnlyUserTest {

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    @Test
    void noViewOffersAWrite(@TempDir Path directory) throws Exception {
        String data = "--data=" + directory.resolve("data");
        String admin = createUser("admin", "full-access", data);
        String ann = createUser("ann", "read-only", data);
        try (ServingProcess server = new ServingProcess(
                                FreePorts.one(), directory.resolve("log"), List.of("server", data))
                        .start("-XX:TieredStopAtLevel=1")
                        .awaitReady();
                WorkbenchProcess workbench = new WorkbenchProcess(server.url() + ann);
                Connection connection = DriverManager.getConnection(server.url() + admin);
                Statement statement = connection.createStatement()) {
            for (String sql : ShopSchema.statements()) {
                statement.execute(sql);
            }

            Browser page = scene.open(workbench).shows("ann · read-only", "ann may not change customers", "Ada Okafor");
            page.click("Select all")
                    .shows("Show as JSON")
                    .lacks("Add item", "Import", "Edit", "Delete", "New table")
                    .photograph("read-only");
            page.doubleClick("Ada Okafor")
                    .shows("Copy")
                    .confirm("Cancel")
                    .click("Structure")
                    .shows("identity")
                    .view("SQL");
            page.write("UPDATE orders SET state = 'paid' WHERE id = 1005")
                    .click("Run")
                    .shows("ann may not change orders")
                    .lacks("arn:");
            page.write("BEGIN; UPDATE customers SET name = 'x' WHERE id = 1; COMMIT")
                    .click("Run")
                    .shows("ann may not change customers")
                    .lacks("arn:", "statement 1")
                    .view("Model");
            page.click("Load from database")
                    .confirm("Load")
                    .shows("ann may not create tables", "CREATE VIEW revenue")
                    .view("Operations");
            page.shows("ann may not back up tables", "orders.by_customer", "one process")
                    .lists(".view:not([hidden]) .message.error");
        }
    }

    /** Returns the user's key as the properties of a URL. */
    private static String createUser(String name, String policy, String data) throws IOException {
        Process command = WorkbenchProcess.partita(List.of("user", "create", name, "--policy=" + policy, data));
        List<String> key = command.inputReader(UTF_8)
                .lines()
                .filter(line -> line.startsWith("export "))
                .map(line -> URLEncoder.encode(line.split("=", 2)[1], UTF_8))
                .toList();
        return "?user=" + key.get(0) + "&password=" + key.get(1);
    }
}
