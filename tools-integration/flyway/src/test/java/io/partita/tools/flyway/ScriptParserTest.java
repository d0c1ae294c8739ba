package io.partita.tools.flyway;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ScriptParserTest {
    @Test
    void semicolonsInTextsEndNoStatement(@TempDir Path scripts) throws Exception {
        String url = "jdbc:partita:mem:" + UUID.randomUUID();
        Files.writeString(scripts.resolve("V1__texts.sql"), """
                CREATE TABLE notes ($id INT PRIMARY KEY, a$$b TEXT);
                INSERT INTO notes SELECT 1, $$it's;$$ || $a$$$;$a$ || E'\\';';
                UPDATE notes SET a$$b = a$$b || $$;$$;
                """);

        Flyway.configure()
                .dataSource(url, null, null)
                .locations("filesystem:" + scripts)
                .load()
                .migrate();

        try (Connection connection = DriverManager.getConnection(url);
                ResultSet rows = connection.createStatement().executeQuery("SELECT a$$b FROM notes")) {
            rows.next();
            assertThat(rows.getString(1)).isEqualTo("it's;$$;';;");
        }
    }
}
