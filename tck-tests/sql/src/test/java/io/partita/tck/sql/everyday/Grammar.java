package io.partita.tck.sql.everyday;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Draws statements by the rules of {@code grammar.txt}. A statement has at most one mistake: a wrong type or a misspelt name. */
final class Grammar {
    private static final Pattern PLACE = Pattern.compile("<(\\w+)>|\\{(\\w+)}");
    private static final Pattern NAME =
            Pattern.compile("\\b(name|zip|active|paid|fee|born|seen|guest|code|price|src|members|visits)\\b");
    private static final List<String> CONFUSED = List.of("number", "text", "flag", "time");

    private final Map<String, List<String>> rules = new HashMap<>();
    private final Random random;
    private final List<Sample> parameters = new ArrayList<>();
    private boolean mayErr;

    Grammar(long seed) throws IOException {
        this.random = new Random(seed);
        List<String> forms = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/everyday/grammar.txt"))) {
            if (line.startsWith(" ")) {
                forms.add(line.strip());
            } else if (line.matches("\\w+")) {
                forms = new ArrayList<>();
                rules.put(line, forms);
            }
        }
    }

    Drawn next() {
        parameters.clear();
        mayErr = true;
        String text = expand("<statement>");
        return new Drawn(errs() ? misspelt(text) : text, List.copyOf(parameters));
    }

    private String expand(String form) {
        return PLACE.matcher(form)
                .replaceAll(place -> Matcher.quoteReplacement(
                        place.group(1) == null ? value(place.group(2)) : rule(place.group(1))));
    }

    private String rule(String name) {
        return expand(any(rules.get(CONFUSED.contains(name) && errs() ? any(CONFUSED) : name)));
    }

    private String value(String sort) {
        Sample sample = Sample.draw(errs() ? any(Sample.SORTS) : sort, random);
        if (random.nextBoolean()) {
            return sample.literal();
        }
        parameters.add(sample);
        return "?";
    }

    private String misspelt(String text) {
        List<Integer> starts =
                NAME.matcher(text).results().map(MatchResult::start).toList();
        return starts.isEmpty()
                ? text
                : new StringBuilder(text)
                        .insert(any(starts) + 1, any(List.of("x", "other_")))
                        .toString();
    }

    private boolean errs() {
        boolean errs = mayErr && random.nextInt(5) == 0;
        mayErr &= !errs;
        return errs;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
