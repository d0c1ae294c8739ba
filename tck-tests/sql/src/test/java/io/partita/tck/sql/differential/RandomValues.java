package io.partita.tck.sql.differential;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Statements in the forms of {@code values.txt}, which has a section for each {@link KnownDifference} that the dialect postgresql removes. */
final class RandomValues {
    private static final Pattern OPERAND = Pattern.compile("\\$([a-z]+)");
    private static final Map<String, List<String>> SECTIONS = sections();

    private final Choices choices;
    private final Set<DialectDifference> allowed = EnumSet.noneOf(DialectDifference.class);

    /** @param allowed the differences that its forms name */
    record Script(String text, Set<DialectDifference> allowed) {}

    RandomValues(Choices choices) {
        this.choices = choices;
    }

    private static Map<String, List<String>> sections() {
        Map<String, List<String>> sections = new HashMap<>();
        try {
            for (String section : Files.readString(Path.of("src/test/resources/differential/values.txt"))
                    .split("\n\n", -1)) {
                List<String> lines = section.lines()
                        .filter(line -> !line.startsWith("#"))
                        .flatMap(line -> Stream.of(line.split(" ¦ ")))
                        .toList();
                sections.put(lines.get(0).replace(":", ""), lines.subList(1, lines.size()));
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return sections;
    }

    static List<String> forms(KnownDifference subject) {
        return SECTIONS.getOrDefault(subject.name(), List.of());
    }

    List<String> schema() {
        return SECTIONS.get("schema").stream().map(this::filled).toList();
    }

    /** One script of each form. */
    List<Script> scripts() {
        return Stream.of(KnownDifference.values())
                .flatMap(subject -> forms(subject).stream())
                .map(form -> {
                    allowed.clear();
                    return new Script(filled(form), Set.copyOf(allowed));
                })
                .toList();
    }

    private String filled(String form) {
        String[] parts = form.split(" -- ", -1);
        Stream.of(parts).skip(1).map(DialectDifference::valueOf).forEach(allowed::add);
        return OPERAND.matcher(parts[0])
                .replaceAll(operand -> Matcher.quoteReplacement(filled(choices.oneOf(SECTIONS.get(operand.group(1))))));
    }
}
