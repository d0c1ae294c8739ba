package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ways in which one part of the key of one item may be made of its attributes, the likeliest first. */
final class PartCandidates {
    private static final Pattern LABEL = Pattern.compile("(\\p{Alpha}\\w*[_:=-])?");
    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    /** The lengths of the hour, the day, the month and the year of a time. */
    private static final List<Integer> PERIODS = List.of(13, 10, 7, 4);

    private static final String JOINERS = ",_-:|/. ";
    private static final int MOST_JOINED = 4;
    private static final int MOST_FOUND = 200;
    private static final int MOST_STEPS = 20_000;

    private final String part;
    private final Item item;
    private final List<PartSource> values;
    private final List<PartSource> joined = new ArrayList<>();
    private int steps;

    private PartCandidates(String part, Item item, List<String> attributes, boolean prefersLower) {
        this.part = part;
        this.item = item;
        this.values = Stream.concat(
                        attributes.stream().map(Path::of), attributes.stream().flatMap(name -> members(name, item)))
                .flatMap(path -> spellings(path, prefersLower))
                .toList();
    }

    static Stream<PartSource> of(String part, Item item, List<String> attributes, boolean prefersLower) {
        PartCandidates candidates = new PartCandidates(part, item, attributes, prefersLower);
        candidates.join(null, 0);
        return Stream.concat(candidates.values.stream().flatMap(candidates::alone), candidates.joined.stream());
    }

    private static Stream<Path> members(String attribute, Item item) {
        return item.get(attribute) instanceof AttributeValue.MapValue map
                ? map.entries().keySet().stream()
                        .sorted()
                        .map(name -> new Path(attribute, List.of(new Path.Name(name))))
                : Stream.empty();
    }

    private Stream<PartSource> spellings(Path path, boolean prefersLower) {
        PartSource plain = PartSource.of(path);
        String text = plain.of(item);
        if (text == null || text.isEmpty()) {
            return Stream.empty();
        } else if (!(path.in(item) instanceof AttributeValue.StringValue)) {
            return Stream.of(plain);
        }
        PartSource lower = plain.changed("LOWER(%s)", each -> each.toLowerCase(Locale.ROOT));
        PartSource upper = plain.changed("UPPER(%s)", each -> each.toUpperCase(Locale.ROOT));
        Stream<PartSource> periods = PERIODS.stream()
                .filter(length -> length < text.length() && DAY.matcher(text).lookingAt())
                .map(length -> plain.changed(
                        "LEFT(%s, " + length + ")", each -> each.substring(0, Math.min(length, each.length()))));
        return Stream.concat(
                prefersLower && !DAY.matcher(text).matches()
                        ? Stream.of(lower, plain, upper)
                        : Stream.of(plain, lower, upper),
                periods);
    }

    private Stream<PartSource> alone(PartSource source) {
        String value = source.of(item);
        String before = part.endsWith(value) ? labelBefore(part, value) : null;
        if (before == null) {
            return Stream.empty();
        }
        int width = part.length() - before.length();
        return Stream.of((width > value.length() ? source.padded(width) : source).after(before));
    }

    /** Finds the sequences of several values that make the rest of the part, with at most one sign between two of them. */
    private void join(@Nullable PartSource head, int at) {
        if (at == part.length() && head != null && head.inputs().size() > 1) {
            joined.add(head);
        }
        if (at == part.length()
                || joined.size() >= MOST_FOUND
                || (head != null && head.inputs().size() == MOST_JOINED)) {
            return;
        }
        List<String> labels = head != null && JOINERS.indexOf(part.charAt(at)) >= 0
                ? List.of("", part.substring(at, at + 1))
                : List.of("");
        for (String label : labels) {
            for (PartSource source : values) {
                if (++steps < MOST_STEPS && part.startsWith(source.of(item), at + label.length())) {
                    join(
                            head == null ? source : head.followedBy(source.after(label)),
                            at + label.length() + source.of(item).length());
                }
            }
        }
    }

    /** The label of a part that ends with a value in any case, perhaps behind zeros; null for any other part. */
    static @Nullable String labelBefore(String part, @Nullable String value) {
        if (value == null
                || value.isEmpty()
                || !part.regionMatches(true, part.length() - value.length(), value, 0, value.length())) {
            return null;
        }
        String before = part.substring(0, part.length() - value.length()).replaceFirst("(?<!0)0+$", "");
        return LABEL.matcher(before).matches() ? before : null;
    }
}
