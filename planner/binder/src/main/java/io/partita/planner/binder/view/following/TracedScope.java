package io.partita.planner.binder.view.following;

import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.view.following.TracedColumn.State;
import io.partita.planner.catalog.names.NameClash;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sources of one SELECT. It looks names up in the order of the binder, in the state before or after a change. */
final class TracedScope {
    private final @Nullable TracedScope outer;
    private final List<Source> sources = new ArrayList<>();
    private final Set<String> merged = new HashSet<>();
    private final StarList stars = new StarList();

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
        add(source, false);
    }

    /** Adds a source, which may be a table or view of the catalog. */
    void add(Source source, boolean isStored) {
        sources.add(source);
        stars.add(source, isStored);
    }

    StarList stars() {
        return stars;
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

    /** The meanings of a path: several if it is ambiguous or depends on an unknown type, and none if no single source has it. */
    List<Meaning> resolve(PathExpression path, State state, boolean jsonHasArrows) {
        Identifier root = path.root();
        Identifier step = firstStep(path);
        Source named = sources.stream()
                .filter(source -> source.isNamed(root))
                .findFirst()
                .filter(source -> !isRowHidden(source, path, state))
                .orElse(null);
        if (named != null) {
            TracedColumn column = TracedColumn.find(named.columns(), step == null ? root : step, state)
                    .orElse(null);
            if (named.isTable() || (step != null && column != null)) {
                return List.of(new Meaning(named, column, step != null));
            }
        }
        List<Meaning> owners = owners(root, state, true);
        Source around = named != null || outer == null || step == null
                ? null
                : outer.visible()
                        .filter(source -> source.isNamed(root))
                        .findFirst()
                        .orElse(null);
        if (around != null && !path.beginsWithArrow()) {
            boolean isInTable = TracedColumn.find(around.columns(), step, state).isPresent();
            List<@Nullable SqlType> types = owners.stream()
                    .map(owner -> owner.column().name(state).type())
                    .toList();
            if (types.stream().anyMatch(Objects::isNull)) {
                return Stream.concat(owners.stream(), outer.resolve(path, state, jsonHasArrows).stream())
                        .toList();
            } else if (types.stream().noneMatch(type -> NameClash.isMember(path, type, isInTable, jsonHasArrows))) {
                return outer.resolve(path, state, jsonHasArrows);
            }
        }
        if (merged.contains(root.text())) {
            return List.of();
        }
        if (owners.isEmpty() && around == null) {
            owners = owners(root, state, false);
        }
        if (owners.isEmpty() && named != null) {
            return List.of(new Meaning(named, null, step != null));
        }
        return owners.isEmpty() && outer != null ? outer.resolve(path, state, jsonHasArrows) : owners;
    }

    static @Nullable Identifier firstStep(PathExpression path) {
        return !path.steps().isEmpty() && path.steps().get(0) instanceof NameStep step ? step.name() : null;
    }

    /** Whether the name of a source means a column. A bare name that its own table has needs no further search. */
    private boolean isRowHidden(Source named, PathExpression path, State state) {
        if (firstStep(path) == null
                && TracedColumn.find(named.columns(), path.root(), state).isPresent()) {
            return merged.contains(path.root().text());
        }
        return visible()
                .flatMap(source -> TracedColumn.find(source.columns(), path.root(), state).stream())
                .map(column -> column.name(state))
                .anyMatch(name -> name.isDeclared()
                        && NameClash.hidesRow(path, Objects.requireNonNullElse(name.type(), SqlType.ANY)));
    }

    private List<Meaning> owners(Identifier name, State state, boolean isDeclared) {
        return sources.stream()
                .flatMap(source -> TracedColumn.find(source.columns(), name, state)
                        .filter(column -> column.name(state).isDeclared() == isDeclared)
                        .map(column -> new Meaning(source, column, false))
                        .stream())
                .toList();
    }

    private Stream<Source> visible() {
        return outer == null ? sources.stream() : Stream.concat(sources.stream(), outer.visible());
    }
}
