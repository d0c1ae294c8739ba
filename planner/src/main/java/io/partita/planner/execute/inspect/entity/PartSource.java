package io.partita.planner.execute.inspect.entity;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where one part of a key comes from.
 *
 * @param label the fixed text before the value
 * @param attribute the one that the value is read from; null if the label is all
 * @param expression the value in SQL, for the name of that attribute
 * @param value the same for an item
 */
record PartSource(
        String label,
        @Nullable String attribute,
        UnaryOperator<String> expression,
        Function<Item, @Nullable String> value) {
    static PartSource fixed(String label) {
        return new PartSource(label, null, name -> "", item -> "");
    }

    /** A part that only the key has, from 0. */
    static PartSource piece(KeyText key, int place) {
        return of(
                "",
                key.attribute(),
                name -> "SPLIT_PART(" + name + ", '" + key.separator() + "', " + (place + 1) + ")",
                text -> Arrays.stream(text.split(Pattern.quote(key.separator()), -1))
                        .skip(place)
                        .findFirst()
                        .orElse(""));
    }

    static PartSource whole(KeyText key) {
        return of("", key.attribute(), name -> "SUBSTRING(" + name + ", 1)", text -> text);
    }

    /** The ways in which a part of one item may be made of an attribute, the likeliest first. */
    static Stream<PartSource> candidates(String part, Item item, String attribute, boolean prefersLower) {
        String value = KeyText.text(item.get(attribute));
        String before = labelBefore(part, value);
        if (before == null) {
            return Stream.empty();
        }
        int width = part.length() - before.length();
        if (width > value.length()) {
            return Stream.of(of(
                    before,
                    attribute,
                    name -> "LPAD('' || " + name + ", " + width + ", '0')",
                    text -> "0".repeat(Math.max(0, width - text.length())) + text));
        }
        PartSource plain = of(before, attribute, name -> name, text -> text);
        if (item.get(attribute).type() != AttributeType.S) {
            return Stream.of(plain);
        }
        PartSource lower = of(before, attribute, name -> "LOWER(" + name + ")", text -> text.toLowerCase(Locale.ROOT));
        PartSource upper = of(before, attribute, name -> "UPPER(" + name + ")", text -> text.toUpperCase(Locale.ROOT));
        return prefersLower && !value.matches("\\d{4}-\\d\\d-\\d\\d")
                ? Stream.of(lower, plain, upper)
                : Stream.of(plain, lower, upper);
    }

    /** The label of a part that ends with a value in any case, perhaps behind zeros; null for any other part. */
    static @Nullable String labelBefore(String part, @Nullable String value) {
        if (value == null
                || value.isEmpty()
                || !part.regionMatches(true, part.length() - value.length(), value, 0, value.length())) {
            return null;
        }
        String before = part.substring(0, part.length() - value.length()).replaceFirst("(?<!0)0+$", "");
        return before.matches("(\\p{Alpha}\\w*[_:=-])?") ? before : null;
    }

    private static PartSource of(
            String label, String attribute, UnaryOperator<String> expression, UnaryOperator<String> change) {
        return new PartSource(
                label,
                attribute,
                expression,
                item -> Optional.ofNullable(KeyText.text(item.get(attribute)))
                        .map(change)
                        .orElse(null));
    }

    /** The part for an item, or null if it lacks the value. */
    @Nullable
    String of(Item item) {
        String text = value.apply(item);
        return text == null ? null : label + text;
    }
}
