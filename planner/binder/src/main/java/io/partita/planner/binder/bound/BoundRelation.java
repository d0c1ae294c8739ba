package io.partita.planner.binder.bound;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SetKind;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rows of numbered columns, with all names resolved: what a query over any number of tables is made of. In the scalars
 * of a {@link Block} a {@link Scalar.Column} is the number of a {@link BoundField}; elsewhere it is a column of the
 * input, those of the left input before those of the right one.
 */
public sealed interface BoundRelation {

    int width();

    /**
     * A table, or an index in its place.
     *
     * @param index that is named in place of the table, or null
     * @param conjuncts over an item, which those of a view have to satisfy; empty for all items
     * @param outputs over an item, one a column
     */
    record Items(
            SqlTable table,
            @Nullable String index,
            List<Scalar> conjuncts,
            List<Scalar> outputs,
            BoundHints hints,
            Position position)
            implements BoundRelation {
        public Items {
            conjuncts = List.copyOf(conjuncts);
            outputs = List.copyOf(outputs);
        }

        /** Where the table is named makes no difference: an expression is the same in GROUP BY and in SELECT. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Items that
                    && table.equals(that.table)
                    && Objects.equals(index, that.index)
                    && conjuncts.equals(that.conjuncts)
                    && outputs.equals(that.outputs)
                    && hints.equals(that.hints);
        }

        @Override
        public int hashCode() {
            return Objects.hash(table, index, conjuncts, outputs);
        }

        public Items where(List<Scalar> newConjuncts) {
            return new Items(table, index, newConjuncts, outputs, hints, position);
        }

        @Override
        public int width() {
            return outputs.size();
        }
    }

    /** A leaf that needs no planning: the records of a stream, or the catalog. */
    record Planned(RowNode.Uncounted node, int width) implements BoundRelation {}

    /**
     * One use of a common table.
     *
     * @param query the same for all uses, but for inherited hints
     */
    record CommonUse(CommonIdentity table, List<String> columns, BoundRelation query) implements BoundRelation {
        public CommonUse {
            columns = List.copyOf(columns);
        }

        @Override
        public int width() {
            return query.width();
        }
    }

    /** What the step of a recursive common table has found last. */
    record Latest(CommonIdentity table, List<String> columns) implements BoundRelation {
        public Latest {
            columns = List.copyOf(columns);
        }

        @Override
        public int width() {
            return columns.size();
        }
    }

    /** The query of a recursive common table. */
    record Recursive(Latest latest, boolean all, BoundRelation seed, BoundRelation step) implements BoundRelation {
        @Override
        public int width() {
            return seed.width();
        }
    }

    /** Constant rows. */
    record Constants(List<List<Scalar>> rows, int width) implements BoundRelation {
        public Constants {
            rows = List.copyOf(rows);
        }
    }

    /**
     * A join.
     *
     * @param condition over fields of the block that the join stands in, or null for all pairs
     */
    record Joined(
            JoinKind kind,
            BoundRelation left,
            BoundRelation right,
            @Nullable Scalar condition) implements BoundRelation {
        @Override
        public int width() {
            return left.width() + right.width();
        }
    }

    /**
     * The elements of a collection beside the row that holds it.
     *
     * @param collection over fields of the block
     * @param outer whether a row without elements is kept
     * @param outputs the new columns, over the element and its place
     */
    record Unnested(BoundRelation input, Scalar collection, boolean outer, List<Scalar> outputs)
            implements BoundRelation {
        public static final Scalar ELEMENT = new Scalar.Column(0);
        public static final Scalar PLACE = new Scalar.Column(1);

        public Unnested {
            outputs = List.copyOf(outputs);
        }

        @Override
        public int width() {
            return input.width() + outputs.size();
        }
    }

    /**
     * A SELECT.
     *
     * @param fields what the columns in the scalars mean
     * @param grouping null if there is neither GROUP BY nor an aggregate
     * @param outputs the columns of its rows
     * @param order of the rows; the terms are fields or outputs
     */
    record Block(
            BoundRelation from,
            List<BoundField> fields,
            @Nullable Scalar where,
            @Nullable Grouping grouping,
            List<WindowGroup> windows,
            List<Scalar> outputs,
            boolean distinct,
            List<SortTerm> order,
            Bounds bounds)
            implements BoundRelation {
        public Block {
            fields = List.copyOf(fields);
            windows = List.copyOf(windows);
            outputs = List.copyOf(outputs);
            order = List.copyOf(order);
        }

        @Override
        public int width() {
            return outputs.size();
        }
    }

    /**
     * GROUP BY with its aggregates, and HAVING.
     *
     * @param sets the places of the keys of each grouping set; none for one set of all keys
     */
    record Grouping(
            List<Scalar> keys,
            List<List<Integer>> sets,
            List<AggregateCall> calls,
            @Nullable Scalar having) {
        public Grouping {
            keys = List.copyOf(keys);
            sets = List.copyOf(sets);
            calls = List.copyOf(calls);
        }
    }

    /** Window functions that share partitioning and order. */
    record WindowGroup(List<Scalar> partition, List<SortTerm> order, List<WindowCall> calls) {
        public WindowGroup {
            partition = List.copyOf(partition);
            order = List.copyOf(order);
            calls = List.copyOf(calls);
        }
    }

    /** OFFSET and LIMIT, constant scalars or null. */
    record Bounds(@Nullable Scalar offset, @Nullable Scalar limit) {
        public static final Bounds NONE = new Bounds(null, null);

        public boolean isNone() {
            return offset == null && limit == null;
        }
    }

    /** UNION, INTERSECT, EXCEPT. */
    record Combined(SetKind kind, boolean all, BoundRelation left, BoundRelation right) implements BoundRelation {
        @Override
        public int width() {
            return left.width();
        }
    }

    /**
     * ORDER BY and LIMIT over a query that is no SELECT of its own.
     *
     * @param order over the columns of the input
     */
    record Ordered(BoundRelation input, List<SortTerm> order, Bounds bounds) implements BoundRelation {
        public Ordered {
            order = List.copyOf(order);
        }

        @Override
        public int width() {
            return input.width();
        }
    }

    /**
     * A query with the columns of its result.
     *
     * @param star null unless the relation has a hidden column after these
     */
    record Query(
            BoundRelation relation,
            List<ColumnDescription> columns,
            @Nullable OpenStar star) {
        public Query(BoundRelation relation, List<ColumnDescription> columns) {
            this(relation, columns, null);
        }

        /** The same under the names that the statement gives its columns, if it does. */
        public Query renamed(List<Identifier> names, Binding binding) {
            return names.isEmpty()
                    ? this
                    : new Query(
                            relation,
                            BoundRelation.renamed(columns, names, binding),
                            star == null ? null : new OpenStar(star.tables(), Set.of()));
        }

        public Query {
            columns = List.copyOf(columns);
        }
    }

    /** The columns under the names that the statement gives them, if it does. */
    static List<ColumnDescription> renamed(List<ColumnDescription> columns, List<Identifier> names, Binding binding) {
        if (names.isEmpty()) {
            return columns;
        }
        if (names.size() > columns.size() || (names.size() < columns.size() && !binding.has(Meaning.COLUMN_LISTS))) {
            throw BindingRefusals.invalid(
                    "there are " + names.size() + " names for " + columns.size() + " columns",
                    names.get(0).position());
        }
        List<ColumnDescription> renamed = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            renamed.add(columns.get(i).as(names.get(i).text()));
        }
        renamed.addAll(columns.subList(names.size(), columns.size()));
        return renamed;
    }
}
