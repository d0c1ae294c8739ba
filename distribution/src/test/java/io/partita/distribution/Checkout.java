package io.partita.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The files that the build has written, and the examples of the manual. */
final class Checkout {
    static final String VERSION = System.getProperty("partita.version");
    static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    private Checkout() {}

    /** The blocks of a language in a page, from the first place at which a text stands. */
    static List<String> blocks(String page, String from, String language) throws IOException {
        String text = Files.readString(ROOT.resolve(page));
        assertThat(text).contains(from);
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
                .matcher(text.substring(text.indexOf(from)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** The first group of the first match. */
    static String find(String pattern, String text) {
        assertThat(text).containsPattern(pattern);
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
