package io.partita.tck.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The changes of a model reach the database whole, and only as far as it lacks them. */
@Tag("extended")
final class ModelChangesTest {
    private static final String TABLE = "CREATE TABLE pets (id INT PRIMARY KEY, name TEXT)";
    private static final String COLUMNS =
            "SELECT STRING_AGG(column_name, ' ' ORDER BY ordinal_position) FROM information_schema.columns WHERE table_name = 'pets'";

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    private Browser loaded() throws SQLException {
        scene.sql(TABLE, "INSERT INTO pets VALUES (1, 'Rex')");
        return scene.open("Model")
                .click("Load from database")
                .confirm("Load")
                .shows("The database has these tables")
                .lacks("Create tables");
    }

    private static Browser change(Browser page, String sql) {
        return page.click("Change with SQL").type("Statement", sql).confirm("Run");
    }

    @Test
    void aChangeThatWasUndoneIsNotApplied() throws Exception {
        Browser page = change(loaded(), "ALTER TABLE pets ADD COLUMN kind TEXT");
        change(page, "ALTER TABLE pets ADD COLUMN age INT NOT NULL")
                .click("Apply 2 changes")
                .click("Apply")
                .shows("The database is unchanged")
                .confirm("Cancel");
        assertThat(scene.sql(COLUMNS)).isEqualTo("id name");

        change(page, "ALTER TABLE pets ADD COLUMN born DATE");
        change(page, "ALTER TABLE pets DROP COLUMN age")
                .click("Apply 4 changes")
                .confirm("Apply")
                .shows("Applied 2 changes");

        assertThat(scene.sql(COLUMNS)).isEqualTo("id name kind born");
    }

    @Test
    void aChangeThatTheDatabaseHasIsNotAppliedAgain() throws Exception {
        Browser page = change(loaded(), "ALTER TABLE pets ADD COLUMN kind TEXT");
        scene.sql("ALTER TABLE pets ADD COLUMN kind TEXT");

        change(page, "ALTER TABLE pets ADD COLUMN born DATE")
                .click("Apply 2 changes")
                .confirm("Apply")
                .shows("Applied 1 change");

        assertThat(scene.sql(COLUMNS)).isEqualTo("id name kind born");
    }

    @Test
    void pendingChangesSurviveAFileAndAnotherTab() throws Exception {
        Browser page = change(loaded(), "ALTER TABLE pets ADD COLUMN kind TEXT").shows("Apply 1 change");
        page.inNewTab(() -> change(page.shows("Apply 1 change"), "ALTER TABLE pets ADD COLUMN born DATE")
                .shows("Apply 2 changes"));
        Path file = page.shows("Apply 2 changes").click("Save as SQL").download("database.sql");

        page.click("New model")
                .confirm("Replace")
                .shows("Untitled model")
                .upload(file)
                .click("Apply 2 changes")
                .confirm("Apply");

        assertThat(scene.sql(COLUMNS)).isEqualTo("id name kind born");
    }

    @Test
    void createTablesMakesAllOrNone() throws Exception {
        scene.sql("CREATE VIEW names AS SELECT 1 AS one");
        Browser page = scene.open("Model")
                .upload(scene.file("pets.sql", TABLE + "; CREATE VIEW names AS SELECT name FROM pets;"));

        page.click("Create tables").click("Create").shows("The database is unchanged");
        assertThat(scene.sql(COLUMNS)).isNull();
        scene.sql("DROP VIEW names");

        page.confirm("Create").shows("Created 1 table");
        page.upload(scene.file("again.sql", TABLE)).click("Create tables").shows("Nothing was created");
    }

    @Test
    void patternsExplainThemselvesAndAreNotLostByAClick() throws Exception {
        Browser page = loaded().click("Add access pattern")
                .type("Name", "All")
                .type("Statement", "SELECT * FROM pets WHERE id = ?");
        page.click("Save")
                .shows("an example value")
                .type("Statement", "SELECT * FROM pets")
                .confirm("Save")
                .shows("It would not scan with");

        page.click("Remove").confirm("Cancel").shows("SELECT * FROM pets");
        page.click("Load from database")
                .click("None")
                .click("Load")
                .shows("Tick at least one table")
                .confirm("Cancel");
    }

    @Test
    void aProjectionOfNoSqlWorkbenchMayHaveSmallLetters() throws Exception {
        String key = "\"KeyAttributes\": {\"PartitionKey\": {\"AttributeName\": \"%s\", \"AttributeType\": \"S\"}}";
        String model = "{\"ModelName\": \"m\", \"DataModel\": [{\"TableName\": \"app\", " + key.formatted("id")
                + ", \"GlobalSecondaryIndexes\": [{\"IndexName\": \"by_g\", " + key.formatted("g")
                + ", \"Projection\": {\"ProjectionType\": \"all\"}}]}]}";

        scene.open("Model")
                .upload(scene.file("m.json", model))
                .click("Create tables")
                .shows("by_g")
                .lacks("KEYS_ONLY")
                .confirm("Cancel");
    }
}
