package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.ibatis.migration.FileMigrationLoader;
import org.apache.ibatis.migration.JdbcConnectionProvider;
import org.apache.ibatis.migration.operations.DownOperation;
import org.apache.ibatis.migration.operations.StatusOperation;
import org.apache.ibatis.migration.operations.UpOperation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MyBatis Migrations with its default options, under which any warning fails a script. */
class MyBatisMigrationsTest extends SharedDatabase {

    @Test
    void migratesUpAndDown(@TempDir Path scripts) throws Exception {
        try (InputStream first =
                UpOperation.class.getResourceAsStream("/org/apache/ibatis/migration/template_changelog.sql")) {
            Files.copy(first, scripts.resolve("1_create_changelog.sql"));
        }
        Files.writeString(scripts.resolve("2_members.sql"), """
                CREATE TABLE m (id INT PRIMARY KEY, name VARCHAR(20));
                INSERT INTO m SELECT g, 'n' || g FROM GENERATE_SERIES(1, 300) g;
                CREATE VIEW names AS SELECT name FROM m;
                ALTER TABLE m RENAME TO members;
                ALTER TABLE members ADD fee DECIMAL(6, 2);
                UPDATE members SET fee = 2.50;
                ALTER TABLE members ALTER fee SET NOT NULL;
                CREATE UNIQUE INDEX by_name ON members (name);
                CREATE TABLE former AS SELECT * FROM members;
                -- //@UNDO
                DROP VIEW names;
                DROP TABLE members, former;
                """);
        Properties variables = new Properties();
        variables.setProperty("changelog", "CHANGELOG");
        FileMigrationLoader loader = new FileMigrationLoader(scripts.toFile(), "UTF-8", variables);
        JdbcConnectionProvider database = new JdbcConnectionProvider("io.partita.jdbc.PartitaDriver", URL, null, null);

        new UpOperation().operate(database, loader, null, null);
        assertThat(new StatusOperation().operate(database, loader, null, null).getAppliedCount())
                .isEqualTo(2);
        assertThat(column("SELECT COUNT(fee) FROM former")).containsExactly("300");
        new DownOperation(2).operate(database, loader, null, null);
        assertThat(tables()).isEmpty();
    }
}
