package io.partita.tck.workbench;

import static io.partita.tck.workbench.WorkbenchScene.MARKUP;
import static io.partita.tck.workbench.WorkbenchScene.numbers;
import static io.partita.tck.workbench.WorkbenchScene.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Browsing, editing, moving and watching items. */
@Tag("extended")
final class DataViewTest {

    private static final String DIGITS = "12345678901234567890123456789012345678";

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    @Test
    void aFilterShowsItsPathBeforeItRuns() throws Exception {
        scene.open("Data").shows("This database has no tables");
        scene.sql(
                "CREATE TABLE orders (customer STRING PARTITION KEY, id NUMBER SORT KEY, state STRING, total NUMBER, GLOBAL INDEX by_state (state PARTITION KEY) PROJECTION KEYS_ONLY)",
                "INSERT INTO orders (customer, id, state, total, address) SELECT CASE MOD(n, 3) WHEN 0 THEN 'ada' WHEN 1 THEN 'bob' ELSE 'cem' END, 1000 + n,"
                        + " CASE MOD(n, 4) WHEN 0 THEN 'open' ELSE 'paid' END, 4.25 * (3 + MOD(7 * n, 23)), {'city': 'Lisbon', 'floor': MOD(n, 5)} FROM ("
                        + numbers(2) + ") AS t");
        Browser page = scene.open("Data")
                .shows("Page 1 · 50 items")
                .click("Next")
                .shows("Page 2 · 50 items")
                .click("Previous")
                .shows("Page 1");
        page.type("Value", "ada")
                .shows("key query")
                .press(Keys.ENTER)
                .shows("34 items")
                .photograph("documents");
        page.choose("Attribute", "total")
                .shows("is no number")
                .type("Value", "17")
                .shows("scan", "CREATE GLOBAL INDEX by_total");
        page.choose("Table or index", "Index by_state")
                .type("Value", "open")
                .shows("index query on orders.by_state")
                .click("Run")
                .shows("25 items");
        page.click("Edit").type("Value of total", "1").confirm("Save");
        assertThat(scene.sql("SELECT address.city FROM orders WHERE total = 1")).isEqualTo("Lisbon");
    }

    /** {@code -Dworkbench.digits=6} takes a million rows. */
    @Test
    void theFirstPageCostsTheSameInALargeTable() throws Exception {
        scene.sql(
                "CREATE TABLE small (n INT PRIMARY KEY, filler TEXT)",
                "INSERT INTO small SELECT n, REPEAT('x', 200) FROM (" + numbers(3) + ") AS t",
                "CREATE TABLE vast (n INT PRIMARY KEY, filler TEXT)");
        for (int part = 0; part < Math.pow(10, Integer.getInteger("workbench.digits", 4) - 4); part++) {
            scene.sql("INSERT INTO vast SELECT " + part + " * 10000 + n, REPEAT('x', 200) FROM (" + numbers(4)
                    + ") AS t");
        }
        Browser page = scene.open("Data").shows("small\nabout", "Page 1");
        assertCostOfOnePage(page);
        assertCostOfOnePage(page.click("vast").shows("vast\nabout", "Page 1"));
    }

    /** The driver reads the second page ahead. It counts if it has arrived when the first is shown. */
    private static void assertCostOfOnePage(Browser page) {
        assertThat(page.texts(".stack .faint.spread").get(0))
                .isIn("Page 1 · 50 items · 3 read units · 1 request", "Page 1 · 50 items · 6 read units · 2 requests");
    }

    @Test
    void anEditedJsonStringStaysAString() throws Exception {
        scene.sql("CREATE TABLE docs (id INT PRIMARY KEY, d JSONB)", "INSERT INTO docs VALUES (1, '\"12\"')");
        scene.open("Data")
                .shows("1 item")
                .click("Edit")
                .type("Value of d", "\"13\"")
                .confirm("Save");
        assertThat(scene.sql("SELECT d FROM docs")).isEqualTo("\"13\"");
    }

    @Test
    void anEditKeepsTypesDigitsAndText() throws Exception {
        scene.sql(
                "CREATE TABLE things (id STRING PARTITION KEY)",
                "INSERT INTO things VALUE {'id': " + quoted(MARKUP, '\'') + ", " + quoted(MARKUP, '\'')
                        + ": 1, 'code': 5, '__proto__': 'a\r\nb'," + " 'deep': {'n': " + DIGITS
                        + ", 'tags': <<'a'>>, 'list': [X'00ff', NULL, TRUE]}, 'large': '" + "x".repeat(399_000) + "'}");
        Browser page = scene.open("Data")
                .shows(MARKUP, DIGITS)
                .click("Edit")
                .type("Value of n", "1,5")
                .click("Save")
                .shows("is no number")
                .photograph("attributes");
        page.type("Value of n", "9" + DIGITS.substring(1))
                .choose("Type of code", "map")
                .choose("Type of code", "string");
        page.confirm("Save").shows("9" + DIGITS.substring(1));
        assertThat(scene.sql("SELECT [code, LENGTH(large), __proto__, deep.list, deep.tags IS LIST] FROM things"))
                .isEqualTo("[\"5\",399000,\"a\\r\\nb\",[\"AP8=\",null,true],false]");
        page.type("Value", MARKUP)
                .shows("key lookup")
                .click("Run")
                .shows("1 item")
                .click("Edit")
                .click("Delete item")
                .confirm("Delete")
                .shows("No items");
    }

    @Test
    void anItemThatHasChangedIsNotOverwritten() throws Exception {
        scene.sql("CREATE TABLE notes (id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, body TEXT, due DATE)");
        Browser page = scene.open("Data")
                .click("Add item")
                .type("Value of body", "first")
                .confirm("Save")
                .shows("first")
                .click("Edit")
                .type("Value of body", "mine");
        scene.sql("UPDATE notes SET due = '2030-01-01' WHERE id = 1");
        page.click("Save").shows("Another client has changed").confirm("Cancel");
        assertThat(scene.sql("SELECT body FROM notes")).isEqualTo("first");
        page.click("Edit").type("Value of body", "mine").confirm("Save").shows("mine", "2030-01-01");
    }

    @Test
    void filesGoInAndOut() throws Exception {
        scene.sql("CREATE TABLE cities (id INT PRIMARY KEY, name TEXT)");
        Browser page = scene.open("Data")
                .shows("No items")
                .upload(scene.file("in.csv", "\uFEFFid;name\r\n1;Köln\r\nx;wrong\r\n2;=1+1\r\n"))
                .choose("If a record fails", "Leave it out")
                .confirm("Import")
                .shows("2 items written, 1 line failed", "line 3", "Köln");
        page.upload(scene.file("in.xml", "<?xml version='1.0'?>" + " ".repeat(3_000_000)))
                .shows("this is XML")
                .confirm("Cancel");
        page.click("Export").choose("Format", "CSV").confirm("Export");
        assertThat(page.download("cities.csv")).content(UTF_8).contains("Köln", "'=1+1");
    }

    @Test
    void changesShowAsTheyHappen() throws Exception {
        scene.sql(
                "CREATE TABLE events (id INT PRIMARY KEY, n INT) WITH (stream = 'new_and_old')",
                "CREATE TABLE quiet (id INT PRIMARY KEY)",
                "INSERT INTO events VALUES (1, 0)");
        Browser page = scene.open("Data").click("Watch changes");
        Eventually.holds(() -> {
            scene.sql("UPDATE events SET n = n + 1 WHERE id = 1");
            assertThat(page.texts("td")).contains("MODIFY");
        });
        page.click("quiet").shows("No items").click("Watch changes").shows("stream");
    }

    @Test
    void anEditOfATableWithoutAKeyChangesOneRow() throws Exception {
        scene.sql(
                "CREATE TABLE audit (at TIMESTAMP, what TEXT) WITH (columns = 'open')",
                "CREATE INDEX by_what ON audit (what)",
                "INSERT INTO audit SELECT TIMESTAMP '2026-01-01 10:00:00', w FROM (VALUES ('twin'), ('twin'), ('third')) AS t (w)",
                "INSERT INTO audit VALUES (NULL, 'undated')");
        String all = "SELECT STRING_AGG(what, ' ' ORDER BY what) FROM audit";

        Browser page = scene.open("Data").shows("4 items").lacks("partita$");
        page.clickBeside("third").type("Value of what", "last").confirm("Save").shows("last");
        assertThat(scene.sql(all)).isEqualTo("last twin twin undated");

        page.clickBeside("last")
                .type("Value of at", "2027-01-01 10:00:00")
                .confirm("Save")
                .shows("2027");
        page.clickBeside("undated")
                .click("Add attribute")
                .press("city", Keys.TAB, Keys.TAB, "Oslo")
                .confirm("Save")
                .shows("Oslo");
        page.choose("Table or index", "Index by_what")
                .type("Value", "twin")
                .click("Run")
                .shows("· 2 items");
        page.clickBeside("twin").click("Delete item").confirm("Delete");
        assertThat(scene.sql(all)).isEqualTo("last twin undated");
    }

    @Test
    void rowsAreToldApartByEveryKindOfHiddenKey() throws Exception {
        scene.sql(
                "CREATE TABLE bags (content MAP)",
                "INSERT INTO bags VALUES ({'a': 'one'}), ({'a': 'two'})",
                "CREATE TABLE seats (hall INT, \"order\" INT, \"row, seat\" INT, who TEXT, PRIMARY KEY (hall, \"order\", \"row, seat\"))",
                "INSERT INTO seats VALUES (1, 1, 1, 'ann'), (1, 2, 1, 'bob'), (1, 2, 2, 'cem')");

        Browser page =
                scene.open("Data").clickBeside("two").click("Delete item").confirm("Delete");
        page.click("seats").clickBeside("cem").click("Delete item").confirm("Delete");

        assertThat(scene.sql("SELECT STRING_AGG(content.a, ' ') FROM bags")).isEqualTo("one");
        assertThat(scene.sql("SELECT STRING_AGG(who, ' ' ORDER BY who) FROM seats"))
                .isEqualTo("ann bob");
    }

    @Test
    void anUntouchedFieldTakesItsDefault() throws Exception {
        scene.sql(
                "CREATE TABLE users (id INT PRIMARY KEY, active BOOLEAN DEFAULT TRUE, asked BOOLEAN, mailed BOOLEAN DEFAULT TRUE, n INT DEFAULT 7)");

        scene.open("Data")
                .click("Add item")
                .type("Value of id", "1")
                .choose("Value of mailed", "false")
                .confirm("Save");

        assertThat(scene.sql("SELECT [active, asked IS NULL, mailed, n] FROM users"))
                .isEqualTo("[true,true,false,7]");
    }

    @Test
    void deletingAParentNamesItsChildrenFirst() throws Exception {
        scene.sql(
                "CREATE TABLE owners (id INT PRIMARY KEY, name TEXT)",
                "CREATE TABLE pets (id INT PRIMARY KEY, owner INT REFERENCES owners ON DELETE CASCADE)",
                "CREATE TABLE rooms (id INT PRIMARY KEY, tenant INT REFERENCES owners ON DELETE SET NULL)",
                "CREATE TABLE visits (id INT PRIMARY KEY, pet INT REFERENCES pets ON DELETE CASCADE)",
                "INSERT INTO owners VALUES (1, 'ann'), (2, 'bob')",
                "INSERT INTO pets VALUES (1, 1), (2, 1)",
                "INSERT INTO rooms VALUES (1, 1)");

        Browser page = scene.open("Data")
                .clickBeside("bob")
                .click("Delete item")
                .confirm("Delete")
                .lacks("bob");
        page.clickBeside("ann")
                .click("Delete item")
                .shows("deletes 2 rows of pets", "sets tenant to NULL in 1 row of rooms", "deletes the rows of visits");

        page.click("Cancel").lacks("Other rows refer");
        assertThat(scene.sql("SELECT COUNT(*) FROM pets")).isEqualTo("2");

        page.click("Delete item").confirm("Delete").shows("No items");
        assertThat(scene.sql("SELECT COUNT(*) FROM pets")).isEqualTo("0");
    }

    @Test
    void aDocumentIsEditedAsJson() throws Exception {
        scene.sql(
                "CREATE TABLE papers (id STRING PARTITION KEY)",
                "INSERT INTO papers VALUE {'id': 'a', 'code': '42', 'n': 42, 'tags': <<'x'>>, 'seal': X'00ff', 'old': TRUE}");
        Browser page = scene.open("Data")
                .shows("'42'")
                .lists("td.number", "42")
                .click("Edit")
                .click("JSON")
                .photograph("json");

        page.write("{\"id\": ").click("Fields").shows("not valid JSON");
        page.write("[]").click("Save").shows("An item is a JSON object");
        page.write("{\"id\": \"b\"}").click("Save").shows("id is a part of the key");
        page.write(
                        "{\"id\": \"a\", \"code\": " + DIGITS
                                + ", \"n\": \"7\", \"tags\": <<\"x\", \"y\">>, \"seal\": X'01', \"__proto__\": {\"\\\"\": [null]}}")
                .click("DynamoDB JSON")
                .shows("\"SS\"", "\"B\"")
                .click("Fields")
                .confirm("Save")
                .shows("<<'x', 'y'>>");

        assertThat(scene.sql("SELECT [code, n, seal = X'01', old IS MISSING, __proto__] FROM papers"))
                .isEqualTo("[" + DIGITS + ",\"7\",true,true,{\"\\\"\":[null]}]");
        page.click("Edit").choose("Type of tags", "list").confirm("Save").shows("[]");
    }

    @Test
    void theScanPolicyAllowsPagesInTheOrderOfTheKeyOnly() throws Exception {
        scene.sql(
                "CREATE TABLE app_log (n INT PRIMARY KEY, m INT)",
                "INSERT INTO app_log SELECT n, -n FROM (" + numbers(2) + ") AS t");
        try (WorkbenchProcess workbench = new WorkbenchProcess(
                scene.url() + "?scanLimitUnits=0&dialect=partiql&readOnly=true&tablePrefix=app_")) {
            Browser page = scene.open(workbench)
                    .shows("The connection is read-only", "50 items")
                    .lacks("Add item", "app_");
            page.click("Sort by n").lists("tr:first-child td.number", "0", "0");
            page.click("Sort by n").lists("tr:first-child td.number", "99", "-99");
            page.click("Sort by m").shows("54P01").click("Remove the order").shows("50 items");
        }
    }

    @Test
    void theEntitiesOfADocumentTableBecomeViews() throws Exception {
        scene.sql(
                "CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY)",
                "INSERT INTO app (pk, sk, kind, userId, name) SELECT 'USER#u' || n, 'PROFILE', 'user', 'u' || n, 'name' || n FROM generate_series(1, 5) g (n)",
                "INSERT INTO app (pk, sk, kind, userId, nr, total) SELECT 'USER#u' || MOD(n, 3), 'ORDER#o' || n, 'order', 'u' || MOD(n, 3), 'o' || n, 10 * n FROM generate_series(1, 7) g (n)");
        Browser page = scene.open("Data")
                .click("Entities")
                .shows("app_user", "7 rows in the sample")
                .photograph("entities")
                .click("Save as a file");
        assertThat(page.download("views.sql")).content().contains("CREATE VIEW app_user", "CREATE VIEW app_order");
        page.click("Create app_order").shows("7 items");
        assertThat(scene.sql("SELECT SUM(total) FROM app_order")).isEqualTo("280");
    }

    @Test
    void aProposalOffersCreateOnlyWhereItCanWork() throws Exception {
        scene.sql(
                "CREATE TABLE app (pk STRING PARTITION KEY)",
                "INSERT INTO app (pk, lines) SELECT 'CART#' || n, [{'qty': n}] FROM generate_series(1, 5) g (n)");
        Browser page = scene.open("Data")
                .click("Entities")
                .shows("Needs the view app_cart")
                .lacks("Create app_cart_lines");
        page.click("Create app_cart")
                .shows("Open as SQL")
                .back()
                .shows("app_cart exists")
                .lists("section.part button", "Create app_cart_lines");
        page.type("Statement of app_cart", "CREATE VIEW carts AS SELECT pk FROM app")
                .lists("section.part button", "Create app_cart", "Create app_cart_lines");
        page.click("Create app_cart_lines").shows("Open as SQL", "qty");
    }
}
