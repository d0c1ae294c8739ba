package io.partita.planner.binder.view.following;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.view.ViewBinder;
import io.partita.planner.binder.view.WrittenRules;
import io.partita.planner.binder.view.following.TracedColumn.State;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The views of a database as they must be after one change of a table. For one thread. */
public final class FollowingViews {
    /** Null if no table changes, and the stars of the views are listed instead. */
    private final Plan.@Nullable ChangingTable change;

    private final SqlCatalog catalog;
    private final @Nullable String lost;
    private final Map<String, Rewritten> rewritten = new HashMap<>();
    private final Map<String, List<TracedColumn>> tables = new HashMap<>();

    private record Rewritten(ViewSketch sketch, List<TracedColumn> columns) {}

    public FollowingViews(Plan.ChangingTable change, SqlCatalog catalog) {
        this(change, catalog, null);
    }

    /** Follows the loss of one column of the table, and no other part of the change. */
    public FollowingViews(Plan.@Nullable ChangingTable change, SqlCatalog catalog, @Nullable String lost) {
        this.lost = lost;
        this.change = change;
        this.catalog = catalog;
    }

    /** Returns the view after the change, which equals the given one if it needs nothing. */
    public View follow(View view, Consumer<Execution.Warning> warnings) {
        Rewritten result = rewrite(view);
        consequences(result)
                .forEach(text -> warnings.accept(new Execution.Warning(
                        Execution.Warning.VIEW_AFFECTED, "the view \"" + view.name() + "\" " + text)));

        return view.rewritten(
                result.sketch().edits.apply(),
                view.tables().stream()
                        .map(table -> table.equals(change.before().name())
                                ? change.after().name()
                                : table)
                        .sorted()
                        .toList(),
                view.fault() == null ? result.sketch().fault : view.fault());
    }

    /** The query of a view, with the present columns of its tables and views in the place of its stars. */
    public static String withoutStars(View view, SqlCatalog catalog) {
        FollowingViews views = new FollowingViews(null, catalog, null);
        return parse(view)
                .map(query -> views.sketch(view, query, false).sketch().edits.apply())
                .orElse(view.query());
    }

    /** Whether a view could no longer be read. */
    public boolean breaks(View view) {
        return rewrite(view).sketch().fault != null;
    }

    private static Stream<String> consequences(Rewritten result) {
        if (result.sketch().fault != null) {
            return Stream.of(
                    "can no longer be read: " + result.sketch().fault + "; replace it with CREATE OR REPLACE VIEW");
        }
        return Stream.concat(
                result.sketch().undeclared.stream().map(name -> "now reads " + name + " as an undeclared attribute"),
                result.columns().stream()
                        .filter(column -> column.isDropped() || column.isRenamed())
                        .map(column -> "selects *, so its column "
                                + column.before().text()
                                + (column.isDropped()
                                        ? " is gone"
                                        : " is now called " + column.after().text())));
    }

    private Rewritten rewrite(View view) {
        if (!rewritten.containsKey(view.name())) {
            // A view that reads itself, or has no query, cannot be read and stays as it is.
            rewritten.put(view.name(), new Rewritten(new ViewSketch(view, changedName(), false), List.of()));
            parse(view).ifPresent(query -> {
                Rewritten inPlace = sketch(view, query, false);
                rewritten.put(view.name(), inPlace.sketch().needsPinning ? sketch(view, query, true) : inPlace);
            });
        }
        return rewritten.get(view.name());
    }

    private static Optional<Query> parse(View view) {
        try {
            return Optional.of(ViewBinder.parse(view));
        } catch (QueryException malformed) {
            return Optional.empty();
        }
    }

    private Rewritten sketch(View view, Query query, boolean isPinned) {
        ViewSketch sketch = new ViewSketch(view, changedName(), isPinned);
        List<TracedColumn> columns =
                sketch.named(new QueryRewriter(this, sketch, List.of()).rewrite(query, null), view.columns().stream());
        List<String> labels = TracedColumn.labels(columns, State.AFTER);
        sketch.needsPinning |= Set.copyOf(labels).size() < labels.size();
        if (sketch.readsChanges) {
            sketch.members.stream()
                    .flatMap(member ->
                            TracedColumn.find(columns(change.before(), sketch), member, State.BEFORE).stream())
                    .filter(column -> !column.keepsName())
                    .forEach(sketch::lose);
        }
        WrittenRules rules = WrittenRules.of(view);
        if (rules != null && !listsStars() && view.tables().contains(changedName())) {
            rules.names()
                    .flatMap(name -> TracedColumn.find(columns(change.before(), sketch), name, State.BEFORE).stream())
                    .filter(column -> !column.keepsName())
                    .forEach(sketch::lose);
        }
        return new Rewritten(sketch, columns);
    }

    /** The table or view that a name means, or null if it is gone or the user may not describe it. */
    @Nullable
    Named find(Identifier name) {
        try {
            return catalog.named(name);
        } catch (QueryException failure) {
            if (failure.getCause() instanceof StoreException cause && cause.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            return null;
        }
    }

    boolean isChanged(@Nullable Named named) {
        return named instanceof SqlTable && named.name().equals(changedName());
    }

    private String changedName() {
        return listsStars() ? "" : change.before().name();
    }

    boolean listsStars() {
        return change == null;
    }

    /** Null unless this is the table, and the change renames it. */
    @Nullable
    String newName(@Nullable Named named) {
        return lost == null
                        && isChanged(named)
                        && !named.name().equals(change.after().name())
                ? change.after().name()
                : null;
    }

    List<TracedColumn> columns(@Nullable Named named, ViewSketch reader) {
        if (named instanceof View view) {
            Rewritten read = rewrite(view);
            reader.readsChanges |= read.sketch().readsChanges;
            return read.columns();
        }
        return named instanceof SqlTable table ? tables.computeIfAbsent(table.name(), name -> trace(table)) : List.of();
    }

    private List<TracedColumn> trace(SqlTable table) {
        if (listsStars()) {
            return table.columns().stream()
                    .map(TracedColumn.Name::of)
                    .map(TracedColumn::fixed)
                    .toList();
        }
        return lost == null && isChanged(table)
                ? TracedColumn.of(change, catalog.withSample(change.before()).columns())
                : catalog.withSample(catalog.fresh(table)).columns().stream()
                        .map(TracedColumn.Name::of)
                        .map(name -> new TracedColumn(
                                name, isChanged(table) && name.text().equals(lost) ? null : name, false))
                        .toList();
    }
}
