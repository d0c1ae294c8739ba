package io.partita.tools.flyway;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.parser.script.NestedComments;
import io.partita.parser.script.ScriptReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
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

    @Test
    void runsTheStatementsThatTheLexerFinds(@TempDir Path scripts) throws Exception {
        String url = "jdbc:partita:mem:" + UUID.randomUUID();
        List<String> comments = List.of(
                "",
                "-- '; DELETE FROM notes;\n",
                "/* $$; /* ' */ DELETE FROM notes; */",
                "/* /* */ COPY notes FROM STDIN; -- */\n");
        List<String> texts = List.of("'/*;'", "'--'';'", "E'\\';'", "$q$;$$'$q$");
        StringBuilder script = new StringBuilder("CREATE TABLE notes (id SERIAL PRIMARY KEY, body TEXT);\n");
        comments.forEach(comment -> texts.forEach(
                text -> script.append("%1$s INSERT INTO notes (body) %1$s VALUES (%2$s);\n".formatted(comment, text))));
        Files.writeString(scripts.resolve("V1__comments.sql"), script);
        Files.writeString(
                scripts.resolve("V2__rows.sql"),
                comments.stream()
                        .map(comment -> "\n \n" + comment + "\n COPY notes (body) FROM STDIN;\nrow\n\\.\n")
                        .collect(Collectors.joining()));
        Flyway.configure()
                .dataSource(url, null, null)
                .locations("filesystem:" + scripts)
                .load()
                .migrate();
        try (Connection connection = DriverManager.getConnection(url);
                ResultSet rows = connection.createStatement().executeQuery("SELECT COUNT(*) FROM notes")) {
            rows.next();
            assertThat(rows.getLong(1) - comments.size())
                    .isEqualTo(ScriptReader.statements(NestedComments.flatten(script.toString()))
                                    .count()
                            - 1)
                    .isEqualTo(16);
        }
    }
}
