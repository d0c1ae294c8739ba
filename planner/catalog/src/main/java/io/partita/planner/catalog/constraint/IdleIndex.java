package io.partita.planner.catalog.constraint;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What the declaration of an index that is not built has said.
 *
 * @param parts columns and expressions, as SQL text
 * @param classes the operator class of each part; empty for the default
 * @param condition of a partial index, or null
 */
public record IdleIndex(
        List<String> parts, List<String> classes, @Nullable String condition) {
    public IdleIndex {
        parts = List.copyOf(parts);
        classes = List.copyOf(classes);
    }

    /** The same with other texts of its expressions. The edit gives null for null. */
    public IdleIndex edited(UnaryOperator<@Nullable String> edit) {
        return new IdleIndex(parts.stream().map(edit).toList(), classes, edit.apply(condition));
    }

    /** Its parts in a spelling, each with its class. */
    public List<String> partsWithClasses(UnaryOperator<String> spelling) {
        return IntStream.range(0, parts.size())
                .mapToObj(place -> (spelling.apply(parts.get(place)) + " " + classes.get(place)).strip())
                .toList();
    }
}
