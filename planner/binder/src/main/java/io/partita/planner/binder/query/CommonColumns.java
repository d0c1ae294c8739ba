package io.partita.planner.binder.query;

import io.partita.parser.syntax.Identifier;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The columns that the joins of one SELECT have in common, by USING or NATURAL. */
final class CommonColumns {
    private final Map<String, Scalar> merged = new HashMap<>();
    private final Map<NamedColumn, Scalar> mergedOfSources = new HashMap<>();
    private final Map<FromSource, List<Identifier>> leading = new HashMap<>();

    private record NamedColumn(FromSource source, String name) {}

    /** Lets the bare name of a column that a join has in common stand for one value. */
    void merge(String name, Scalar value, List<FromSource> joined) {
        joined.forEach(source -> mergedOfSources.put(new NamedColumn(source, name), value));
        merged.put(name, value);
    }

    /** Notes the columns that a join has in common. They come before those of the joins within it. */
    void lead(FromSource first, List<Identifier> common) {
        leading.computeIfAbsent(first, source -> new ArrayList<>()).addAll(0, common);
    }

    /** The common columns of the joins that begin with a source. */
    List<Scalar> leading(FromSource source) {
        return leading.getOrDefault(source, List.of()).stream()
                .map(name -> merged(source, name.text()))
                .toList();
    }

    /** The value of a column that a join of this source has in common, or null. */
    @Nullable
    Scalar merged(FromSource source, String name) {
        return mergedOfSources.get(new NamedColumn(source, name));
    }

    /** The value of a column that a join has in common, or null. */
    @Nullable
    Scalar shared(Identifier name) {
        Scalar shared = merged.get(name.text());
        if (shared == null && !name.quoted()) {
            shared = leading.values().stream()
                    .flatMap(List::stream)
                    .map(Identifier::text)
                    .filter(name.text()::equalsIgnoreCase)
                    .findFirst()
                    .map(merged::get)
                    .orElse(null);
        }
        return shared;
    }
}
