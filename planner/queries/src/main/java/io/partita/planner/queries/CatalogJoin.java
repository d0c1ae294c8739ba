package io.partita.planner.queries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.JoinKey;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.operator.joins.HashJoin;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A join that gives the key of a view of the catalog. Its other side is read first. If that has few keys, the view describes only their tables.
 *
 * @param view within one side of the join
 * @param key over the rows of the other side
 */
record CatalogJoin(RowNode.HashJoin join, boolean narrowsLeft, RowNode.Catalog view, Scalar key) {
    private static final int MOST_ROWS = 1_000;
    private static final int MOST_KEYS = 16;

    /** Opens a side of the join, with the keys that a view in it is to be read for; null for all. */
    interface Sides {
        Cursor<Row> open(RowNode side, @Nullable Set<AttributeValue> keys);
    }

    /** Returns null for any other join. */
    static @Nullable CatalogJoin of(RowNode.HashJoin join) {
        JoinKind kind = join.kind();
        CatalogJoin right = kind == JoinKind.RIGHT || kind == JoinKind.FULL ? null : of(join, false);
        return right == null && (kind == JoinKind.INNER || kind == JoinKind.SEMI || kind == JoinKind.RIGHT)
                ? of(join, true)
                : right;
    }

    private static @Nullable CatalogJoin of(RowNode.HashJoin join, boolean isLeft) {
        for (JoinKey key : join.keys()) {
            RowNode.Catalog view = key.nullsMatch()
                    ? null
                    : keyedBy(isLeft ? join.left() : join.right(), isLeft ? key.left() : key.right());
            if (view != null && uses(isLeft ? join.left() : join.right(), view) == 1) {
                return new CatalogJoin(join, isLeft, view, isLeft ? key.right() : key.left());
            }
        }
        return null;
    }

    /** The view whose key column a value is, if the rows of a node with other keys are not needed for those with the wanted ones. */
    private static RowNode.@Nullable Catalog keyedBy(RowNode node, Scalar value) {
        if (!(value instanceof Scalar.Column column)) {
            return null;
        } else if (node instanceof RowNode.Catalog catalog) {
            return catalog.table() == null && catalog.view().isKey(column.index()) ? catalog : null;
        } else if (node instanceof RowNode.Qualify qualify && !qualify.ends()) {
            return keyedBy(qualify.input(), value);
        } else if (node instanceof RowNode.Compute compute) {
            return keyedBy(compute.input(), compute.outputs().get(column.index()));
        } else if (node instanceof RowNode.Project project) {
            return keyedBy(project.input(), project.outputs().get(column.index()));
        } else if (node instanceof RowNode.HashJoin inner && inner.kind() != JoinKind.FULL) {
            // A row that an outer join pads has NULL as its key, and so finds no partner above.
            return column.index() < inner.leftWidth()
                    ? keyedBy(inner.left(), value)
                    : keyedBy(inner.right(), new Scalar.Column(column.index() - inner.leftWidth()));
        }
        return null;
    }

    /** How often a view may occur in a node. The uses of one common table share their nodes, and only one of them is to be narrowed. */
    private static int uses(RowNode node, RowNode.Catalog view) {
        if (node instanceof RowNode.Catalog || node instanceof RowNode.Constants || node instanceof RowNode.Access) {
            return node.equals(view) ? 1 : 0;
        } else if (node instanceof RowNode.Qualify qualify) {
            return uses(qualify.input(), view);
        } else if (node instanceof RowNode.Compute compute) {
            return uses(compute.input(), view);
        } else if (node instanceof RowNode.Project project) {
            return uses(project.input(), view);
        }
        return node instanceof RowNode.HashJoin inner ? uses(inner.left(), view) + uses(inner.right(), view) : 2;
    }

    Cursor<Row> open(Sides sides, ReadContext context) {
        ReadAhead other = new ReadAhead(sides.open(narrowsLeft ? join.right() : join.left(), null));
        try {
            Set<AttributeValue> keys = other.keys(row -> key.evaluate(row, context.arguments()));
            Supplier<Cursor<Row>> given = () -> other;
            Supplier<Cursor<Row>> narrowed = () -> sides.open(narrowsLeft ? join.left() : join.right(), keys);
            return new Joined(
                    HashJoin.open(join, narrowsLeft ? narrowed : given, narrowsLeft ? given : narrowed, context),
                    other);
        } catch (RuntimeException failure) {
            other.close();
            throw failure;
        }
    }

    /** Rows that are looked at before the join takes them. */
    private static final class ReadAhead implements Cursor<Row> {
        private final Deque<Row> read = new ArrayDeque<>();
        private @Nullable Cursor<Row> rest;

        ReadAhead(Cursor<Row> rows) {
            this.rest = rows;
        }

        /** Reads all rows, and returns their keys. It stops and returns null if there are too many. */
        @Nullable
        Set<AttributeValue> keys(Function<Row, @Nullable AttributeValue> keyOf) {
            Set<AttributeValue> keys = new LinkedHashSet<>();
            for (Row row = rest.next(); row != null; row = rest.next()) {
                read.add(row);
                Optional.ofNullable(keyOf.apply(row)).filter(Truth::isKnown).ifPresent(keys::add);
                if (read.size() > MOST_ROWS || keys.size() > MOST_KEYS) {
                    return null;
                }
            }
            close();
            return keys;
        }

        @Override
        public @Nullable Row next() {
            return rest == null || !read.isEmpty() ? read.poll() : rest.next();
        }

        @Override
        public void close() {
            if (rest != null) {
                rest.close();
                rest = null;
            }
        }
    }

    /** A join that finds one side empty never opens the other, and so would not close it. */
    private record Joined(Cursor<Row> rows, ReadAhead other) implements Cursor<Row> {
        @Override
        public @Nullable Row next() {
            return rows.next();
        }

        @Override
        public void close() {
            try (other) {
                rows.close();
            }
        }
    }
}
