package io.partita.shell.help;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A block of the manual that is marked {@code syntax}. Each of its forms begins in the first column, with key words in capitals.
 *
 * @param example the next block of SQL under the same heading, or empty
 * @param place the page and the heading
 */
record SyntaxTopic(String syntax, String example, String place) {
    private static final Pattern PART = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$|^#+ ([^\n]*)");
    private static final Pattern OPTIONAL = Pattern.compile("\\[[^\\[\\]]*]");
    private static final Pattern KEY_WORDS = Pattern.compile("[A-Z]+\\b(?: [A-Z]+\\b)*");

    /** The topics of a page. */
    static List<SyntaxTopic> in(String page, String text) {
        List<SyntaxTopic> topics = new ArrayList<>();
        String heading = "";
        int complete = 0;
        for (Matcher part = PART.matcher(text.replace("\r\n", "\n")); part.find(); ) {
            if (part.group(3) != null) {
                heading = part.group(3);
                complete = topics.size();
            } else if (part.group(1).equals("syntax")) {
                topics.add(new SyntaxTopic(part.group(2), "", "docs/" + page + ", " + heading));
            } else if (part.group(1).equals("sql")) {
                String example = part.group(2);
                topics.subList(complete, topics.size())
                        .replaceAll(topic -> new SyntaxTopic(topic.syntax, example, topic.place));
                complete = topics.size();
            }
        }
        return topics;
    }

    /** The words with which its statements begin, such as CREATE INDEX. */
    Stream<String> statements() {
        return syntax.lines()
                .filter(line -> !line.startsWith(" "))
                .map(line -> KEY_WORDS.matcher(withoutOptionalParts(line)))
                .filter(Matcher::lookingAt)
                .map(Matcher::group);
    }

    private static String withoutOptionalParts(String form) {
        String shorter = OPTIONAL.matcher(form).replaceAll("");
        return shorter.equals(form) ? form.strip().replaceAll(" +", " ") : withoutOptionalParts(shorter);
    }

    /** Whether all these key words occur in it. */
    boolean mentions(List<String> words) {
        return Set.copyOf(List.of(syntax.split("\\W+", -1))).containsAll(words);
    }

    String text(boolean hasExample) {
        return syntax + (hasExample && !example.isEmpty() ? "\nExample:\n" + example.indent(2) : "") + "\nSee " + place
                + "\n";
    }
}
