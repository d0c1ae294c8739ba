package io.partita.tools.flyway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.remote.doctored.AmazonImitation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Flyway at an imitation of Amazon, beside the table of another application. */
@Timeout(90)
@Tag("extended")
class SharedAccountMigrationTest {
    private static Flyway flyway(String url, Path scripts) {
        return Flyway.configure()
                .dataSource(url, null, null)
                .locations("filesystem:" + scripts)
                .cleanDisabled(false)
                .load();
    }

    @Test
    void migratesAndCleansWithinItsPrefix(@TempDir Path scripts) throws IOException {
        Files.writeString(scripts.resolve("V1__Owners.sql"), """
      CREATE TABLE owners (id SERIAL PRIMARY KEY, mail TEXT UNIQUE);
      CREATE TABLE pets (id INT PRIMARY KEY, owner INT REFERENCES owners);
      INSERT INTO owners (mail) VALUES ('ada');
      """);
        Files.writeString(
                scripts.resolve("V2__Names.sql"),
                "ALTER TABLE owners RENAME COLUMN mail TO name; CREATE INDEX ON pets (owner);");
        try (AmazonImitation amazon = new AmazonImitation(table -> table.startsWith("app_"), true)) {
            amazon.store()
                    .createTable(
                            TableDefinition.of("others", new KeySchema(new KeyAttribute("id", AttributeType.S), null)));
            Flyway flyway = flyway(amazon.url() + "&tablePrefix=app_", scripts);

            assertThat(flyway.migrate().migrationsExecuted).isEqualTo(2);
            assertThat(flyway.migrate().migrationsExecuted).isZero();
            assertThatThrownBy(() -> flyway(amazon.url(), scripts).clean())
                    .hasStackTraceContaining("allowDropAll=true");
            flyway.clean();

            assertThat(amazon.store().listTables())
                    .filteredOn(name -> !name.matches("app_partita_(locks|schemas|sequences|columns)"))
                    .containsExactly("others");
        }
    }
}
