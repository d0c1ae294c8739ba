package io.partita.planner.statements.inspect.entity;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.expression.Truth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A column of a proposed view.
 *
 * @param sql what it shows
 * @param value the same for an item
 * @param type null if it shows its values as they are stored
 */
record ProposedColumn(
        String sql,
        Function<Item, @Nullable AttributeValue> value,
        @Nullable TypeGuess type) {
    /** A map with more members is rather a table of its own. */
    private static final int MOST_MEMBERS = 30;

    private static final int DEEPEST = 2;

    /** @param isKey whether it is a key attribute, whose values have one type, so that only a time needs a type */
    static ProposedColumn of(Path path, List<Item> rows, boolean isInKey, boolean isKey) {
        TypeGuess type = TypeGuess.of(path.toString(), rows.stream().map(path::in), isInKey);
        return new ProposedColumn(PartSource.of(path).sql(), path::in, isKey ? onlyTime(type) : type);
    }

    static ProposedColumn of(PartSource piece, List<Item> rows) {
        Function<Item, @Nullable AttributeValue> value =
                item -> Optional.ofNullable(piece.value().apply(item))
                        .map(AttributeValue::of)
                        .orElse(null);
        return new ProposedColumn(
                piece.sql(), value, onlyTime(TypeGuess.of("", rows.stream().map(value), true)));
    }

    private static @Nullable TypeGuess onlyTime(@Nullable TypeGuess type) {
        return type != null && type.type().isTemporal() ? type : null;
    }

    /** The paths of the members that nearly all maps at a path have, and of those within such members. */
    static Stream<Path> regularMembers(Path path, List<Item> rows) {
        List<AttributeValue> values =
                rows.stream().map(path::in).filter(Truth::isKnown).toList();
        Map<String, Long> counts = values.stream()
                .flatMap(value ->
                        value instanceof AttributeValue.MapValue map ? map.entries().keySet().stream() : Stream.empty())
                .collect(Collectors.groupingBy(name -> name, TreeMap::new, Collectors.counting()));
        counts.values().removeIf(count -> !EntitySample.areMost(count, values.size()));
        return counts.size() > MOST_MEMBERS || path.steps().size() == DEEPEST
                ? Stream.empty()
                : counts.keySet().stream()
                        .map(name -> new Path(
                                path.attribute(),
                                Stream.concat(path.steps().stream(), Stream.of(new Path.Name(name)))
                                        .toList()))
                        .flatMap(member -> Stream.concat(Stream.of(member), regularMembers(member, rows)));
    }

    boolean takes(Item row) {
        return type == null || type.takes(value.apply(row));
    }

    boolean holds(Item row) {
        return type == null || type.holds(value.apply(row));
    }
}
