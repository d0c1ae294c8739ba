package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where one part of a key comes from.
 *
 * @param label the fixed text before the value
 * @param inputs the attributes that the value is read from; none if the label is all
 * @param sql the value
 * @param value the same for an item
 */
record PartSource(String label, List<String> inputs, String sql, Function<Item, @Nullable String> value) {
    static PartSource fixed(String label) {
        return new PartSource(label, List.of(), "", item -> "");
    }

    /** A part that only the key has, from 0. */
    static PartSource piece(KeyText key, int place) {
        return of(Path.of(key.attribute()))
                .changed(
                        "SPLIT_PART(%s, '" + key.separator() + "', " + (place + 1) + ")",
                        text -> Arrays.stream(text.split(Pattern.quote(key.separator()), -1))
                                .skip(place)
                                .findFirst()
                                .orElse(""));
    }

    /** All that follows the fixed beginning of a key. It may have separators too. */
    static PartSource rest(KeyText key, String beginning) {
        return of(Path.of(key.attribute()))
                .changed(
                        "SUBSTRING(%s, " + (beginning.codePointCount(0, beginning.length()) + 1) + ")",
                        text -> text.substring(Math.min(text.length(), beginning.length())));
    }

    /** An attribute, or a member of a map, as it is. */
    static PartSource of(Path path) {
        String sql = Stream.concat(
                        Stream.of(path.attribute()), path.steps().stream().map(step -> ((Path.Name) step).name()))
                .map(ProposalText::name)
                .collect(Collectors.joining("."));
        return new PartSource("", List.of(path.attribute()), sql, item -> KeyText.text(path.in(item)));
    }

    /** @param pattern SQL with {@code %s} for this value */
    PartSource changed(String pattern, UnaryOperator<String> change) {
        return new PartSource(label, inputs, pattern.replace("%s", sql), item -> {
            String text = value.apply(item);
            return text == null ? null : change.apply(text);
        });
    }

    /** A longer value stays whole, as in the libraries that pad keys. */
    PartSource padded(int width) {
        return changed(
                "LPAD('' || %s, GREATEST(" + width + ", LENGTH('' || %s)), '0')",
                text -> "0".repeat(Math.max(0, width - text.length())) + text);
    }

    PartSource after(String text) {
        return new PartSource(text, inputs, sql, value);
    }

    PartSource followedBy(PartSource next) {
        return new PartSource(
                label,
                Stream.concat(inputs.stream(), next.inputs.stream()).toList(),
                sql + (next.label.isEmpty() ? "" : " || " + ProposalText.literal(next.label)) + " || " + next.sql,
                item -> value.apply(item) == null || next.of(item) == null ? null : value.apply(item) + next.of(item));
    }

    boolean isFixed() {
        return inputs.isEmpty();
    }

    /** The part for an item, or null if it lacks the value. */
    @Nullable
    String of(Item item) {
        String text = value.apply(item);
        return text == null ? null : label + text;
    }
}
