package io.partita.tck.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each form of a statement has an example, and the tutorial names the versions with which it is tested. */
class ManualContentsTest {
    /** The key words with which a line of syntax begins. */
    private static final Pattern FORM = Pattern.compile("(?m)^[A-Z]+( [A-Z]+\\b)?");

    private static final Pattern VERSION = Pattern.compile("<version>([0-9.]+)</version>");

    @Test
    void everyFormOfAStatementHasAnExample() {
        List<Example> blocks =
                Page.all().stream().flatMap(page -> page.examples().stream()).toList();
        List<String> examples = blocks.stream()
                .filter(block -> !block.language().equals("syntax"))
                .map(Example::text)
                .toList();
        List<String> forms = blocks.stream()
                .filter(block -> block.language().equals("syntax"))
                .flatMap(block -> FORM.matcher(block.text()).results())
                .map(form -> form.group())
                .toList();

        assertThat(forms).contains("SELECT", "CREATE TABLE", "COMMIT");
        assertThat(forms)
                .filteredOn(form -> examples.stream().noneMatch(example -> example.contains(form)))
                .as("forms without an example")
                .isEmpty();
    }

    @Test
    void theTutorialNamesTheVersionsOfTheBuild() throws IOException {
        String build = String.join("\n", Page.at("pom.xml").lines());
        String tutorial = String.join("\n", Page.at("docs/start/tutorial.md").lines());

        assertThat(VERSION.matcher(tutorial).results().map(version -> version.group(1)))
                .isNotEmpty()
                .filteredOn(version -> !build.contains("version>" + version + "<"))
                .isEmpty();
    }
}
