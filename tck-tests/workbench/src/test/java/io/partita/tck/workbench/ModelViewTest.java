package io.partita.tck.workbench;

import static io.partita.tck.workbench.WorkbenchScene.MARKUP;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Designing tables, and the files of models. */
@Tag("extended")
final class ModelViewTest {

    private static final String AMAZON = """
            {"ModelName": "Shop", "DataModel": [{"TableName": "shop",
              "KeyAttributes": {"PartitionKey": {"AttributeName": "PK", "AttributeType": "S"}, "SortKey": {"AttributeName": "SK", "AttributeType": "N"}},
              "GlobalSecondaryIndexes": [{"IndexName": "GSI-1", "KeyAttributes": {"PartitionKey": {"AttributeName": "a b", "AttributeType": "S"}},
                "Projection": {"ProjectionType": "INCLUDE", "NonKeyAttributes": ["x"]}}],
              "TableFacets": [{"TableData": [{"PK": {"S": "c#1"}, "SK": {"N": "1"}, "a b": {"S": "<b class=planted>"}, "x": {"SS": ["q"]}, "y": {"B": "AP8="}}]}]}]}
            """;

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    @Test
    void everyModelOfTheExamplesIsASample() throws IOException {
        Browser page = scene.open("Model");
        try (Stream<Path> models = Files.list(Path.of("../../examples/patterns/models"))) {
            for (Path model : models.sorted().toList()) {
                String name = model.getFileName().toString().replace(".sql", "").replace('-', ' ');
                List<String> lines = Files.readAllLines(model);
                page.click(name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1))
                        .shows(lines.get(1).substring(3));
                assertThat(page.texts(".pattern .badge")).as(name).isNotEmpty();
                assertThat(page.texts(".pattern .error")).as(name).isEmpty();
            }
        }
        page.click("Overloaded index").shows("Overloaded index\nRename").photograph("model");
    }

    @Test
    void thePlannerAdvisesAnIndexAndTheTablesAreCreated() throws Exception {
        Browser page = scene.open("Model")
                .click("Add table")
                .type("Name", "people")
                .type("Partition key", "id", Keys.ENTER)
                .shows("id (partition key)");
        page.click("Add item")
                .type("Value of id", MARKUP)
                .click("Add attribute")
                .press("city", Keys.TAB, Keys.TAB, "Oslo")
                .confirm("Save")
                .shows(MARKUP, "Oslo");
        page.click("Add access pattern")
                .type("Name", "By city")
                .type("Statement", "SELECT * FROM people WHERE city = 'Oslo'")
                .confirm("Save")
                .shows("scan");
        page.click("Add this index")
                .shows("index query")
                .click("by_city")
                .shows("city (partition key)")
                .click("Plan and rows")
                .shows("IndexQuery")
                .confirm("Close");
        assertThat(page.click("Save as migration").confirm("Save").download("V1__untitled_model.sql"))
                .content()
                .contains("id STRING PARTITION KEY", "by_city")
                .doesNotContain("INSERT");
        assertThat(scene.sql("SHOW TABLES")).isEmpty();
        page.click("Create tables")
                .confirm("Create with sample items")
                .shows("Created 1 table", "The database has these tables");
        assertThat(scene.sql("SELECT id FROM people.by_city WHERE city = 'Oslo'"))
                .isEqualTo(MARKUP);
        Path saved = page.click("Save as SQL").download("untitled_model.sql");
        page.click("New model")
                .confirm("Replace")
                .lacks("By city")
                .upload(saved)
                .shows("By city", "index query", MARKUP);
    }

    @Test
    void aModelOfAmazonsWorkbenchIsReadAndWritten() throws IOException {
        Browser page = scene.open("Model")
                .upload(scene.file("given.json", "\uFEFF" + AMAZON))
                .shows("<b class=planted>", "<<'q'>>", "AP8=");
        Path written = page.click("Save for NoSQL Workbench").download("shop.json");
        page.click("New model")
                .confirm("Replace")
                .lacks("GSI-1")
                .upload(written)
                .shows("AP8=")
                .click("GSI-1")
                .shows("a b (partition key)", "<<'q'>>")
                .lacks("AP8=");
    }

    @Test
    void aBrokenFileLeavesTheModelAsItIs() throws IOException {
        Browser page =
                scene.open("Model").upload(scene.file("sound.json", AMAZON)).shows("GSI-1");
        Map<String, String> causes = Map.of(
                AMAZON.substring(0, 200),
                "is no model of NoSQL Workbench",
                "[]",
                "no list DataModel",
                AMAZON.replace("\"N\"}}", "\"X\"}}"),
                "the SortKey of shop",
                AMAZON.replace("\"1\"", "\"1}; DROP\""),
                "is no number",
                AMAZON.replace("{\"N\": \"1\"}", "1"),
                "no value of DynamoDB JSON",
                "CREATE TABEL t",
                "does not load");
        for (Map.Entry<String, String> cause : causes.entrySet()) {
            page.upload(scene.file("broken.txt", cause.getKey())).shows(cause.getValue(), "GSI-1");
        }
    }

    @Test
    void theFilesOfAModelWithSequencesAndViewsRun() throws Exception {
        Browser page = scene.open("Model").upload(scene.file("given.sql", """
                -- Billing
                CREATE SEQUENCE numbers START WITH 100;
                CREATE TABLE customers (id SERIAL PRIMARY KEY, name TEXT);
                CREATE UNIQUE INDEX by_name ON customers (LOWER(name));
                CREATE TABLE bills (id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, customer INT REFERENCES customers, n INT DEFAULT NEXTVAL('numbers'));
                CREATE TABLE notes (day INT, body TEXT);
                CREATE VIEW named (who) AS SELECT name FROM customers;
                CREATE VIEW capitals AS SELECT UPPER(who) AS who FROM named;
                INSERT INTO customers (name) VALUES ('ann');
                INSERT INTO bills (customer) VALUES (1);
                INSERT INTO notes VALUES (1, 'kept'), (1, 'unwanted');
                """));
        page.clickBeside("unwanted").click("Delete item").confirm("Delete").lacks("unwanted");
        page.reload().shows("Billing", "ann", "kept").lacks("partita_");

        for (Path saved : List.of(
                page.click("Save as migration").confirm("Save").download("V1__billing.sql"),
                page.click("Save as SQL").download("billing.sql"))) {
            try (Connection empty = DriverManager.getConnection("jdbc:partita:mem:");
                    Statement statement = empty.createStatement()) {
                for (String sql : Files.readString(saved).strip().split(";\n", -1)) {
                    statement.execute(sql);
                }
                assertThat(statement.execute("SELECT who FROM capitals")).isTrue();
            }
        }
        page.click("Create tables").confirm("Create with sample items").shows("Created 3 tables");
        assertThat(scene.sql(
                        "INSERT INTO bills (customer) VALUES (1)",
                        "SELECT [MAX(id), MAX(n), MAX(who)] FROM bills, capitals"))
                .isEqualTo("[2,101,\"ANN\"]");
    }

    @Test
    void aModelThatWasSavedWithSystemTablesLoads() throws IOException {
        scene.open("Model")
                .upload(scene.file("former.sql", """
                CREATE TABLE customers (id SERIAL PRIMARY KEY, name TEXT);
                CREATE TABLE partita_sequences (name STRING PARTITION KEY);
                INSERT INTO "partita_sequences" VALUE {'name': 'customers_id_seq'};
                """))
                .shows("id (partition key)")
                .lacks("partita_");
    }

    @Test
    void aModelKeepsItsNumberingAndItsCycles() throws Exception {
        Browser page = scene.open("Model").upload(scene.file("given.sql", """
                -- Firm
                CREATE TABLE teams (id INT GENERATED ALWAYS AS IDENTITY (START WITH -10 INCREMENT BY -2) PRIMARY KEY, head INT);
                CREATE TABLE "Staff" (id INT GENERATED BY DEFAULT AS IDENTITY (START WITH 100 INCREMENT BY 5) PRIMARY KEY,
                    name TEXT, boss INT REFERENCES "Staff", team INT REFERENCES teams ON DELETE CASCADE);
                ALTER TABLE teams ADD FOREIGN KEY (head) REFERENCES "Staff";
                INSERT INTO teams (head) VALUES (NULL);
                INSERT INTO "Staff" (name, boss, team) VALUES ('ann', 105, -10), ('bob', 100, -10);
                UPDATE teams SET head = 105 WHERE id = -10;
                """));
        page.shows("Firm", "bob").reload().shows("Firm", "bob");

        assertThat(page.click("Save as migration").confirm("Save").download("V1__firm.sql"))
                .content()
                .contains(
                        "START WITH 100 INCREMENT BY 5",
                        "START WITH -10 INCREMENT BY -2",
                        "KEY (boss)",
                        "KEY (head)",
                        "CASCADE");
        page.click("Create tables").confirm("Create with sample items").shows("Created 2 tables");
        assertThat(scene.sql(
                        "INSERT INTO staff (name) VALUES ('cy')",
                        "INSERT INTO teams (head) VALUES (110)",
                        "SELECT [MAX(s.id), MIN(t.id)] FROM staff s, teams t"))
                .isEqualTo("[110,-12]");
    }

    @Test
    void localAndPartialIndexesReachTheTemplates() throws IOException {
        Browser page = scene.open("Model").upload(scene.file("given.sql", """
                -- Forum
                CREATE TABLE posts (topic STRING PARTITION KEY, n NUMBER SORT KEY, author STRING)
                    WITH (stream = 'new', ttl = '${x}', pitr = 3, read_units = 5, write_units = 4);
                INSERT INTO posts VALUE {'topic': 'tea', 'n': 1, 'likes': 3};
                """));
        page.click("Add index")
                .type("Name", "liked")
                .choose("Scope", "Local")
                .type("Sort key", "likes")
                .confirm("Add")
                .click("liked")
                .shows("likes (sort key)", "tea");
        page.click("Add index")
                .type("Name", "written")
                .type("Partition key", "author")
                .choose("Projection", "Keys and some attributes")
                .type("Included attributes", "title, a b")
                .confirm("Add")
                .click("written");

        assertThat(page.click("Save for CloudFormation").download("forum.template.json"))
                .content()
                .containsIgnoringWhitespaces(
                        "\"PostsTable\": {\"Type\": \"AWS::DynamoDB::Table\"",
                        "\"LocalSecondaryIndexes\": [{\"IndexName\": \"liked\"",
                        "{\"AttributeName\": \"likes\", \"AttributeType\": \"N\"}",
                        "\"a b\"",
                        "\"ReadCapacityUnits\": 5",
                        "NEW_IMAGE");
        assertThat(page.click("Save for Terraform").download("forum.tf"))
                .content()
                .containsIgnoringWhitespaces(
                        "local_secondary_index { name = \"liked\" range_key = \"likes\"",
                        "attribute_name = \"$${x}\"",
                        "recovery_period_in_days = 3");

        page.click("Save as migration")
                .confirm("Save")
                .click("Add index")
                .type("Name", "late")
                .choose("Scope", "Local")
                .type("Sort key", "day")
                .click("Add")
                .shows("can only be created with its table");
    }

    @Test
    void theKeyOfAnIndexHasTheTypeOfTheItems() throws IOException {
        Browser page = scene.open("Model").upload(scene.file("given.sql", """
                CREATE TABLE posts (topic STRING PARTITION KEY, n NUMBER SORT KEY);
                INSERT INTO posts VALUE {'topic': 'tea', 'n': 1, 'likes': 3};
                """));
        page.click("Add index")
                .type("Name", "liked")
                .choose("Scope", "Local")
                .type("Sort key", "likes")
                .choose("Type of the sort key", "STRING")
                .click("Add")
                .shows("The items have a NUMBER in likes");
    }

    @Test
    void samplesKeepEnumsJsonAndGeneratedColumns() throws Exception {
        Browser page = scene.open("Model").upload(scene.file("given.sql", String.join(";\n", ShopSchema.statements())));
        page.click("Create tables").confirm("Create with sample items").shows("Created 4 tables");
        assertThat(
                        scene.sql(
                                "SELECT [settings, gross, state] FROM customers c JOIN orders o ON customer = c.id WHERE o.id = 1002"))
                .isEqualTo("[\"plain\",155.82,\"shipped\"]");
    }
}
