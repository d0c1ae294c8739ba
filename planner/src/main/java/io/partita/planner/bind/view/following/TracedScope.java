package io.partita.planner.bind.view.following;

import io.partita.parser.syntax.Identifier;
import io.partita.planner.bind.view.following.TracedColumn.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The sources of one SELECT. It looks names up in the order of the binder, in the state before or after a change. */
final class TracedScope {
    private final @Nullable TracedScope outer;
    private final List<Source> sources = new ArrayList<>();
    private final Set<String> merged = new HashSet<>();

    /** What stands in FROM under one name. A table may have more attributes than its columns. */
    record Source(Identifier name, List<TracedColumn> columns, boolean isTable) {
        boolean isNamed(Identifier other) {
            return other.quoted()
                    ? other.text().equals(name.text())
                    : other.text().equalsIgnoreCase(name.text());
        }
    }

    /**
     * What a path begins with.
     *
     * @param column null for the whole row, or if qualified, for an unknown attribute
     */
    record Meaning(Source source, @Nullable TracedColumn column, boolean isQualified) {}

    TracedScope(@Nullable TracedScope outer) {
        this.outer = outer;
    }

    @Nullable
    TracedScope outer() {
        return outer;
    }

    void add(Source source) {
        sources.add(source);
    }

    /** Notes a column of USING, whose bare name belongs to no single source. */
    void merge(String name) {
        merged.add(name);
    }

    List<TracedColumn> columns() {
        return sources.stream().flatMap(source -> source.columns().stream()).toList();
    }

    /** The columns of {@code *} or {@code qualifier.*}. */
    List<TracedColumn> star(Optional<Identifier> qualifier) {
        Set<String> seen = new HashSet<>();
        return sources.stream()
                .filter(source -> qualifier.map(source::isNamed).orElse(true))
                .flatMap(source -> source.columns().stream())
                .filter(column -> !merged.contains(column.text(State.BEFORE)) || seen.add(column.text(State.BEFORE)))
                .map(TracedColumn::selected)
                .toList();
    }

    /** The meanings of {@code root} or {@code root.step}: several if it is ambiguous, and none if no single source has it. */
    List<Meaning> resolve(Identifier root, @Nullable Identifier step, State state) {
        Source named = sources.stream()
                .filter(source -> source.isNamed(root))
                .findFirst()
                .orElse(null);
        if (named != null) {
            TracedColumn column = TracedColumn.find(named.columns(), step == null ? root : step, state)
                    .orElse(null);
            if (named.isTable() || (step != null && column != null)) {
                return List.of(new Meaning(named, column, step != null));
            }
        }
        if (merged.contains(root.text())) {
            return List.of();
        }
        List<Meaning> owners = owners(root, state, true);
        if (owners.isEmpty() && (step == null || !isQualifierAround(root))) {
            owners = owners(root, state, false);
        }
        if (owners.isEmpty() && named != null) {
            return List.of(new Meaning(named, null, step != null));
        }
        return owners.isEmpty() && outer != null ? outer.resolve(root, step, state) : owners;
    }

    private List<Meaning> owners(Identifier name, State state, boolean isDeclared) {
        return sources.stream()
                .flatMap(source -> TracedColumn.find(source.columns(), name, state)
                        .filter(column -> column.name(state).isDeclared() == isDeclared)
                        .map(column -> new Meaning(source, column, false))
                        .stream())
                .toList();
    }

    private boolean isQualifierAround(Identifier name) {
        return outer != null
                && (outer.sources.stream().anyMatch(source -> source.isNamed(name)) || outer.isQualifierAround(name));
    }
}
