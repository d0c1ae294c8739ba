package io.partita.planner.binder.view.following;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.TypeName;
import io.partita.planner.binder.view.following.TracedScope.Source;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.values.session.SessionOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The columns of the stars of one SELECT in their order, as text that can take the place of a star. */
final class StarList {
    private final List<Entry> entries = new ArrayList<>();
    private final List<Source> sources = new ArrayList<>();

    /** The sources whose columns a later definition can change. Those of a subquery are listed within it. */
    private final Set<Source> stored = new HashSet<>();

    /** A column of a source, or one that USING has merged, which has none. */
    private record Entry(@Nullable Source source, String column) {}

    void add(Source source, boolean isStored) {
        sources.add(source);
        source.columns().stream()
                .filter(column -> !column.isAdded())
                .forEach(column -> entries.add(new Entry(source, column.before().text())));
        if (isStored) {
            stored.add(source);
        }
    }

    /** The place at which the columns of the next source begin. */
    int size() {
        return entries.size();
    }

    /**
     * Merges the columns that the sides of a join share.
     *
     * @param leads whether they go before all others of the join, and not in the place of those of its left side
     */
    void merge(int begin, Collection<String> names, boolean leads) {
        List<Entry> join = entries.subList(begin, entries.size());
        int merged = 0;
        for (String name : names) {
            Predicate<Entry> isShared = entry -> entry.column().equalsIgnoreCase(name);
            Entry first = join.stream().filter(isShared).findFirst().orElse(null);
            if (first != null) {
                int place = leads ? merged++ : join.indexOf(first);
                join.removeIf(isShared);
                join.add(Math.min(place, join.size()), new Entry(null, first.column()));
            }
        }
    }

    /** The text for a star, or null if no definition can change its columns. */
    @Nullable
    String text(Optional<Identifier> qualifier, SessionOptions.Dialect dialect) {
        List<Source> named = sources.stream()
                .filter(source -> qualifier.map(source::isNamed).orElse(true))
                .toList();
        if (named.stream().noneMatch(stored::contains)) {
            return null;
        }
        Stream<Entry> listed = qualifier.isEmpty()
                ? entries.stream()
                : named.get(0).columns().stream()
                        .map(column -> new Entry(named.get(0), column.before().text()));
        return listed.map(entry -> text(entry, dialect)).distinct().collect(Collectors.joining(", "));
    }

    private String text(Entry entry, SessionOptions.Dialect dialect) {
        Source source = entry.source();
        String column = RuleText.ofName(entry.column(), dialect);
        if (source == null || sources.size() == 1 || source.name().text().isEmpty()) {
            return column;
        }
        boolean isWhole = !stored.contains(source)
                && entries.stream()
                                .filter(other -> source.equals(other.source()))
                                .count()
                        == source.columns().size();
        String name = source.name().text();
        return (source.name().quoted() ? TypeName.quoted(name) : name) + "." + (isWhole ? "*" : column);
    }
}
