package io.partita.tck.documentation;

import java.util.List;

/**
 * A block of code on a page.
 *
 * @param line the number of its first line
 * @param language what it is marked with, or nothing
 * @param file the name under which the page asks the reader to save it, or nothing
 * @param end how many lines of the page come before the text below it
 */
record Example(int line, String language, String file, List<String> lines, int end) {
    Example {
        lines = List.copyOf(lines);
    }

    boolean isFile() {
        return !file.isEmpty();
    }

    String text() {
        return String.join("\n", lines);
    }
}
