package io.partita.planner.binder.view.following;

import io.partita.parser.syntax.Identifier;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.TableColumns;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A column of a table or query, before and after a change.
 *
 * @param before null if the change adds it
 * @param after null if the change drops it
 * @param isMoved whether the change puts the columns in another order at this place
 */
record TracedColumn(@Nullable Name before, @Nullable Name after, boolean isMoved) {
    /**
     * A declared name takes precedence over one that only a sample shows.
     *
     * @param type null for a column that a query lists, whose type only the binder knows
     */
    record Name(String text, boolean isDeclared, @Nullable SqlType type) {
        static Name of(Column column) {
            return new Name(column.name(), column.origin() != Column.Origin.SAMPLED, column.type());
        }
    }

    enum State {
        BEFORE,
        AFTER
    }

    static TracedColumn fixed(Name name) {
        return new TracedColumn(name, name, false);
    }

    static TracedColumn fixed(String label) {
        return fixed(new Name(label, true, null));
    }

    /**
     * The columns of the table that changes, in their former order, and then the added ones.
     *
     * @param sampled its present columns, with the undeclared attributes
     */
    static List<TracedColumn> of(Plan.ChangingTable change, List<Column> sampled) {
        Map<String, SqlType> types = new LinkedHashMap<>();
        TableColumns.of(change.after()).forEach(column -> types.put(column.name(), column.type()));
        List<String> unmatched = new ArrayList<>(types.keySet());
        List<TracedColumn> columns = new ArrayList<>();
        for (Column column : sampled) {
            String name = nameAfter(change, column.name());
            columns.add(new TracedColumn(
                    Name.of(column),
                    name == null
                            ? null
                            : new Name(name, types.containsKey(name), types.getOrDefault(name, column.type())),
                    unmatched.indexOf(name) > 0));
            unmatched.remove(name);
        }
        unmatched.forEach(name -> columns.add(new TracedColumn(null, new Name(name, true, types.get(name)), false)));
        return columns;
    }

    private static @Nullable String nameAfter(Plan.ChangingTable change, String name) {
        boolean isGone =
                change.rows().removed().contains(name) || change.keptColumns().containsValue(name);
        return change.keptColumns().getOrDefault(name, isGone ? null : name);
    }

    /** The column that a name means: the exact one or, without quotes, the first in another case. */
    static Optional<TracedColumn> find(List<TracedColumn> columns, Identifier name, State state) {
        return columns.stream()
                .filter(column -> name.text().equals(column.text(state)))
                .findFirst()
                .or(() -> columns.stream()
                        .filter(column -> !name.quoted() && name.text().equalsIgnoreCase(column.text(state)))
                        .findFirst());
    }

    static List<String> labels(List<TracedColumn> columns, State state) {
        return columns.stream()
                .map(column -> column.text(state))
                .filter(Objects::nonNull)
                .toList();
    }

    @Nullable
    Name name(State state) {
        return state == State.BEFORE ? before : after;
    }

    @Nullable
    String text(State state) {
        Name name = name(state);
        return name == null ? null : name.text();
    }

    boolean isAdded() {
        return before == null;
    }

    boolean isDropped() {
        return after == null;
    }

    boolean isRenamed() {
        return before != null && after != null && !before.text().equals(after.text());
    }

    boolean keepsName() {
        return !isAdded() && !isDropped() && !isRenamed();
    }

    /** The column as a query passes it on with {@code *}. */
    TracedColumn selected() {
        return new TracedColumn(
                before == null ? null : new Name(before.text(), true, before.type()),
                after == null ? null : new Name(after.text(), true, after.type()),
                isMoved);
    }
}
