package io.partita.shell.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.parser.script.NestedComments;
import io.partita.parser.script.ScriptReader;
import io.partita.shell.text.ScriptStep.Command;
import io.partita.shell.text.ScriptStep.Statement;
import io.partita.tck.fixtures.Seeds;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class StatementAssemblerTest {

    @Test
    void splitsAtSemicolonsOutsideTextsNamesAndComments() {
        String script = "SELECT ';' FROM \"a;b\" -- not; here\n/* nor; here */ WHERE x = 'it''s;';SELECT 2;;\n";

        assertThat(split(script))
                .containsExactly(
                        new Statement("SELECT ';' FROM \"a;b\" -- not; here\n/* nor; here */ WHERE x = 'it''s;'", 1),
                        new Statement("SELECT 2", 2));
    }

    @Test
    void knowsTheLineWhereAStatementBegins() {
        assertThat(split("\n\n  SELECT 1;\n\nSELECT\n 2;"))
                .containsExactly(new Statement("SELECT 1", 3), new Statement("SELECT\n 2", 5));
    }

    @Test
    void takesTheLastStatementWithoutSemicolon() {
        assertThat(split("SELECT 1")).containsExactly(new Statement("SELECT 1", 1));
    }

    @Test
    void leavesOutCommentsWithoutStatement() {
        assertThat(split("-- nothing\n/* at\n all */\n;")).isEmpty();
    }

    @Test
    void seesCommandsOnlyWhereNoStatementHasBegun() {
        assertThat(split(" \\timing on \nSELECT 'a\n\\d'\n;\\x\n"))
                .containsExactly(
                        new Command("\\timing on", 1), new Statement("SELECT 'a\n\\d'", 2), new Statement("\\x", 4));
    }

    @Test
    void saysWhatAnUnfinishedStatementWaitsFor() {
        assertThat(after("SELECT 'a").awaited()).isEqualTo("'");
        assertThat(after("SELECT \"a").awaited()).isEqualTo("\"");
        assertThat(after("SELECT /* a *").awaited()).isEqualTo("*/");
        assertThat(after("SELECT a -- b").awaited()).isEqualTo(";");
        assertThat(after("SELECT a -- b").isPending()).isTrue();
        assertThat(after("SELECT a;").isPending()).isFalse();
        assertThat(after("-- a").isPending()).isFalse();
        assertThat(after("/* a").isPending()).isTrue();
    }

    @Test
    void splitsRandomScriptsAsTheLexerDoes() {
        List<String> parts = List.of(
                ";", ";", " a ", "\n a ", "\r a ", "/*", "*/", "*/", "/*/", "*", "/", "--", "'", "''", " E'", "\"",
                " $$", " $t$", " `;` ", " a\\", " a$$ ");
        Random random = new Random(Seeds.one());
        for (int round = 0; round < 5_000; round++) {
            String script = random.ints(1 + random.nextInt(14), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            assertThat(StatementAssembler.split(script, true))
                    .as(script)
                    .map(step -> String.join("<split too late>", ofLexer(((Statement) step).text())))
                    .isEqualTo(ofLexer(script));
        }
    }

    private static List<String> ofLexer(String script) {
        return ScriptReader.statements(NestedComments.flatten(script + "\n"))
                .map(piece -> piece.text().replaceAll("\\s", ""))
                .toList();
    }

    private static List<ScriptStep> split(String script) {
        return StatementAssembler.split(script, false);
    }

    private static StatementAssembler after(String line) {
        StatementAssembler assembler = new StatementAssembler(() -> false);
        assembler.add(line);
        return assembler;
    }

    @Test
    void keepsTextsInDollarQuotesAndWithEscapesWhole() {
        List<String> statements = List.of(
                "SELECT $$it's;\r\n-- so$$",
                "SELECT $a$;$$;$a\n$;$$a$",
                "SELECT $$$$, a$$b, $id",
                "SELECT\n$$;$$",
                "SELECT E'\\';''\\';\\\\'",
                "SELECT DATE'\\'",
                "SELECT 1");

        assertThat(split(String.join(";", statements)))
                .map(step -> ((Statement) step).text())
                .isEqualTo(statements);
        assertThat(after("SELECT $tag$;").awaited()).isEqualTo("$tag$");
    }
}
