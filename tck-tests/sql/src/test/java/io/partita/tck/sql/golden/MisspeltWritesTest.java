package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.store.Answer;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Misspells the names in the writes of the golden files, one at a time. */
@Tag("extended")
class MisspeltWritesTest {
    private static final Pattern WRITE = Pattern.compile("(?:UPDATE|DELETE FROM|\\w+ INTO) (\\w+)");

    /** Quoted text, or a word that is no alias, function or step of a path. */
    private static final Pattern TOKEN = Pattern.compile("'[^']*'|(?<!\\.|AS )\\b[a-zA-Z]{2,}\\b(?!\\()");

    private final Random random = new Random(Seeds.orElse(1));
    private int refused;

    @Test
    void noneChangesData() throws IOException, SQLException {
        assertThat(GoldenReplay.run(this::check)).isGreaterThan(200);
        assertThat(refused).isGreaterThan(50);
    }

    private boolean check(Scenario scenario, Block block, SoftAssertions softly) throws SQLException {
        String text = block.statement();
        Matcher write = WRITE.matcher(text);
        if (!write.lookingAt() || Scenario.options(block).containsKey("unknownNames")) {
            return false;
        }
        List<String> columns = scenario.database().columns(write.group(1));
        List<MatchResult> names = TOKEN.matcher(text)
                .results()
                .filter(token -> columns.contains(token.group()))
                .toList();
        if (names.isEmpty()) {
            return false;
        }
        for (MatchResult name : names) {
            misspell(scenario, block, name, scenario.database().columns(write.group(1)), softly);
        }
        return true;
    }

    private void misspell(Scenario scenario, Block block, MatchResult name, List<String> columns, SoftAssertions softly)
            throws SQLException {
        String text = block.statement();
        String slip = Stream.generate(() -> slip(name.group()))
                .filter(each -> columns.stream().noneMatch(each::equalsIgnoreCase))
                .findFirst()
                .orElseThrow();
        String misspelt = text.substring(0, name.start()) + slip + text.substring(name.end());

        Map<String, List<String>> before = scenario.database().dump();
        Answer answer = scenario.ask(block, misspelt);
        boolean hasChanged = !before.equals(scenario.database().dump());
        if (answer.error().filter(error -> error.getSQLState().equals("42703")).isPresent()) {
            refused++;
        }
        softly.assertThat(hasChanged).as(misspelt).isFalse();
    }

    private String slip(String name) {
        StringBuilder slip = new StringBuilder(name);
        int at = random.nextInt(name.length() - 1);
        char letter = (char) ('a' + random.nextInt(26));
        switch (random.nextInt(name.length() > 2 ? 4 : 2)) {
            case 0 -> slip.insert(at, letter);
            case 1 -> slip.deleteCharAt(at).insert(at + 1, name.charAt(at));
            case 2 -> slip.deleteCharAt(at);
            default -> slip.setCharAt(at, letter);
        }
        return slip.toString();
    }
}
