package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** How the values of one key attribute fall into parts. */
record KeyText(String attribute, String separator) {
    private static final Pattern LABELLED = Pattern.compile("\\p{Alpha}+([:|])(?!//).*");

    /** ElectroDB ends the name of an entity with its version. */
    private static final Pattern LABEL = Pattern.compile("[\\p{Alpha}_\"-]*|\\$[\\w-]+|v\\d");

    /** A word before a value, without a separator, as in {@code ORDER_101}. */
    private static final Pattern WORD_BEFORE =
            Pattern.compile("(\\p{Upper}{2,}[_-](?=\\p{Upper}*[^\\p{Upper}_-])|\\p{Alpha}{2,}_(?=\\d)).+");

    /** The word with its sign, or the empty text. */
    static String wordBefore(String part) {
        Matcher word = WORD_BEFORE.matcher(part);
        return word.matches() ? word.group(1) : "";
    }

    static KeyText of(String attribute, List<Item> sample) {
        List<String> values = sample.stream()
                .map(item -> text(item.get(attribute)))
                .filter(Objects::nonNull)
                .toList();
        List<String> others = values.stream()
                .filter(value -> !value.contains("#"))
                .map(LABELLED::matcher)
                .filter(Matcher::matches)
                .map(match -> match.group(1))
                .toList();
        long usual = values.stream().filter(value -> value.contains("#")).count();
        return new KeyText(attribute, EntitySample.areMost(others.size(), others.size() + usual) ? others.get(0) : "#");
    }

    /** A value as a key would have it, or null if it cannot be a part of one. */
    static @Nullable String text(@Nullable AttributeValue value) {
        if (value instanceof AttributeValue.StringValue string) {
            return string.value();
        }
        return value instanceof AttributeValue.NumberValue number
                ? number.text()
                : value instanceof AttributeValue.BooleanValue truth ? String.valueOf(truth.value()) : null;
    }

    /** Whether a part looks like a word of the design rather than data. */
    static boolean isLabel(String part) {
        return LABEL.matcher(part).matches();
    }

    /** The parts of the key of an item, or none if it lacks the key. A separator within the value of one of some attributes does not divide. */
    List<String> parts(Item item, Predicate<String> isInput) {
        if (item.get(attribute) == null) {
            return List.of();
        }
        String key = Objects.requireNonNullElse(text(item.get(attribute)), "0");
        BitSet masked = new BitSet();
        item.attributes().forEach((name, value) -> {
            if (isInput.test(name)
                    && value instanceof AttributeValue.StringValue string
                    && string.value().length() > 1
                    && string.value().length() < key.length()
                    && string.value().contains(separator)) {
                int length = string.value().length();
                IntStream.range(0, key.length())
                        .filter(at -> key.regionMatches(true, at, string.value(), 0, length))
                        .forEach(at -> masked.set(at, at + length));
            }
        });
        List<String> parts = new ArrayList<>();
        int begin = 0;
        for (int at = key.indexOf(separator); at >= 0; at = key.indexOf(separator, at + 1)) {
            if (!masked.get(at)) {
                parts.add(key.substring(begin, at));
                begin = at + 1;
            }
        }
        parts.add(key.substring(begin));
        return parts;
    }
}
