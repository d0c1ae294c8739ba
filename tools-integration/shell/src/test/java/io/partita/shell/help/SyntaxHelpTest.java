package io.partita.shell.help;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual has the syntax of what a user asks for. */
class SyntaxHelpTest {
    private final SyntaxHelp help = new SyntaxHelp(Path.of("../../docs"));

    SyntaxHelpTest() throws IOException {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select",
                "INSERT",
                "UPSERT",
                "UPDATE",
                "DELETE",
                "MERGE",
                "TRUNCATE",
                "EXPLAIN",
                "create  table",
                "ALTER TABLE",
                "DROP TABLE",
                "CREATE UNIQUE INDEX",
                "CREATE VIEW",
                "CREATE SEQUENCE",
                "CREATE TYPE",
                "CREATE DOMAIN",
                "COPY",
                "BEGIN",
                "COMMIT",
                "SHOW",
                "DESCRIBE",
                "BACKUP",
                "RESTORE",
                "JOIN",
                "ON CONFLICT"
            })
    void findsAStatementOrAClause(String subject) {
        assertThat(help.about(subject).orElse(""))
                .contains(subject.toUpperCase(Locale.ROOT).split(" +", -1))
                .contains("See docs/");
    }

    @Test
    void namesThePageWithItsFolder() {
        assertThat(help.about("MERGE").orElse("")).contains("See docs/sql/writes.md, ");
        assertThat(help.about("RESTORE").orElse("")).contains("See docs/operations/backups.md, ");
    }

    @Test
    void listsTheStatements() {
        assertThat(help.about("SELEC")).isEmpty();
        assertThat(help.statements()).contains("SELECT", "CREATE");
    }

    @Test
    void aTopicHasOnlyAnExampleOfItsOwnSection() {
        List<SyntaxTopic> topics = SyntaxTopic.in("page.md", """
                ## One
                ```syntax
                [WITH [RECURSIVE] t] CREATE [UNIQUE] INDEX name
                    ON table
                ```
                ## Two
                ```syntax
                COMMIT
                ```
                ```sql
                COMMIT;
                ```
                """);

        assertThat(topics.get(0).statements()).containsExactly("CREATE INDEX");
        assertThat(topics.get(0).example()).isEmpty();
        assertThat(topics.get(1).text(true)).isEqualTo("COMMIT\n\nExample:\n  COMMIT;\n\nSee docs/page.md, Two\n");
    }
}
