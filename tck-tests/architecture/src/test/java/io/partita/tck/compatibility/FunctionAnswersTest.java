package io.partita.tck.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A released function keeps its meaning. */
class FunctionAnswersTest {
    private static final String FILE = "function-answers.txt";

    @Test
    void areThoseOfTheRelease() throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?timeZone=Europe/Berlin")) {
            ReleasedAnswers.check(FILE, connection);
        }
    }

    @Test
    void coverEveryReleasedFunction() throws IOException {
        List<String> values = Released.list(FILE).stream()
                .filter(line -> line.startsWith("SELECT") && !line.contains("--> !"))
                .toList();
        assertThat(Released.list("functions.txt"))
                .filteredOn(name -> values.stream()
                        .noneMatch(Pattern.compile("\\b" + name + "\\(").asPredicate()))
                .as("functions without a value in " + FILE)
                .isEmpty();
    }
}
