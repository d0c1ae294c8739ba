package io.partita.tck.workbench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What users with few rights see. */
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

    @Test
    void aNarrowUserEditsAndImportsHerOwnTableOnly(@TempDir Path directory) throws Exception {
        String data = "--data=" + directory.resolve("data");
        String admin = createUser("admin", "full-access", data);
        Path policy = Files.writeString(directory.resolve("notes.json"), """
        {"Version": "2012-10-17", "Statement": [
          {"Effect": "Allow", "Action": "dynamodb:ListTables", "Resource": "*"},
          {"Effect": "Allow", "Resource": "arn:aws:dynamodb:*:*:table/notes", "Action": ["dynamodb:DescribeTable", "dynamodb:GetItem",
            "dynamodb:BatchGetItem", "dynamodb:Scan", "dynamodb:PutItem", "dynamodb:UpdateItem", "dynamodb:ConditionCheckItem"]}]}""");
        assertThat(WorkbenchProcess.partita(List.of("policy", "put", "notes", policy.toString(), data))
                        .waitFor())
                .isZero();
        String bob = createUser("bob", "notes", data);
        try (ServingProcess server = new ServingProcess(
                                FreePorts.one(), directory.resolve("log"), List.of("server", data))
                        .start("-XX:TieredStopAtLevel=1")
                        .awaitReady();
                WorkbenchProcess workbench = new WorkbenchProcess(server.url() + bob);
                Connection connection = DriverManager.getConnection(server.url() + admin);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE notes (id INT PRIMARY KEY, text TEXT)");
            statement.execute("CREATE TABLE pay (id INT PRIMARY KEY, amount INT)");
            statement.execute("INSERT INTO notes VALUES (1, 'draft')");
            statement.execute("INSERT INTO pay VALUES (1, 4711)");

            Browser page = scene.open(workbench).shows("bob", "draft").lacks("New table");
            page.click("Edit")
                    .lacks("Delete item")
                    .type("Value of text", "final")
                    .confirm("Save")
                    .shows("final");
            page.upload(scene.file("notes.csv", "id,text\n2,more\n"))
                    .confirm("Import")
                    .shows("1 item written", "more")
                    .view("SQL");
            page.write("SELECT amount FROM pay WHERE id = 1")
                    .click("Run")
                    .shows("bob may not")
                    .lacks("4711", "arn:");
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
