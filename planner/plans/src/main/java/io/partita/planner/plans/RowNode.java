package io.partita.planner.plans;

import io.partita.planner.catalog.system.CatalogView;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.path.Guesses;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.SubqueryFunction;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A tree that yields rows. Below {@link Project} a row is an item, or the {@link io.partita.planner.values.row.Tuple}
 * that a join, an aggregate or the like has made of items; a project makes the columns of the result of it.
 */
public sealed interface RowNode {

    /** The items of one table access that satisfy its filter and its remainder. */
    record Access(TableAccess access) implements RowNode {}

    /**
     * Sorts items in memory; what comes next needs at most {@code limit} of them.
     *
     * @param limit constant scalar: rows to keep, offset included; null for all
     * @param presorted by how many of the first terms the input is sorted already; only its runs of equal rows are sorted
     */
    record Sort(
            RowNode input, List<SortTerm> terms, @Nullable Scalar limit, int presorted) implements RowNode {
        public Sort {
            terms = List.copyOf(terms);
        }

        /** A sort of rows in any order. */
        public Sort(RowNode input, List<SortTerm> terms, @Nullable Scalar limit) {
            this(input, terms, limit, 0);
        }
    }

    /** NULL and MISSING stand together, before or behind the values; values of different types by the type's place. */
    record SortTerm(Scalar value, boolean ascending, boolean nullsFirst) {}

    /** Skips and cuts; both are constant scalars, null for none. Reading stops when enough rows were found. */
    record Limit(
            RowNode input,
            @Nullable Scalar offset,
            @Nullable Scalar limit) implements RowNode {}

    /** One column for each output. */
    record Project(RowNode input, List<Scalar> outputs) implements RowNode {
        public Project {
            outputs = List.copyOf(outputs);
        }
    }

    /**
     * All columns that the table is known to have, in the table's order, and behind them whatever else the first
     * page of items has; for {@code SELECT *}. An attribute that shows up only later adds a warning, once.
     */
    record AllAttributes(RowNode input, SqlTable table) implements RowNode {}

    /** One row with how many items there are; the engine counts where there is no remainder. */
    record Count(TableAccess access) implements RowNode {}

    /**
     * Distinct rows, in the order of their first appearance.
     *
     * @param share how many of them are expected for each row
     */
    record Distinct(RowNode input, double share) implements RowNode {}

    /** Constant rows: {@code SELECT 1}, VALUES. */
    record Constants(List<List<Scalar>> rows) implements RowNode {
        public Constants {
            rows = List.copyOf(rows);
        }
    }

    /** Tuples whose number nothing tells before they are read. */
    sealed interface Uncounted extends RowNode {
        /** How many are expected. */
        double rows();
    }

    /** A tuple for each record of a stream. */
    record Changes(ChangeSource source) implements Uncounted {
        @Override
        public double rows() {
            return Guesses.CHANGE_RECORDS;
        }
    }

    /**
     * A tuple for each table or column that the user may see.
     *
     * @param table a constant scalar that names the only table of interest, or null
     */
    record Catalog(CatalogView view, @Nullable Scalar table) implements Uncounted {
        @Override
        public double rows() {
            return Guesses.CATALOG_ROWS;
        }
    }

    /** The rows that a {@link Plan.Stage} has returned. */
    record StageRows(int number, String name, List<ColumnDescription> columns) implements Uncounted {
        @Override
        public double rows() {
            return Guesses.STAGE_ROWS;
        }
    }

    /**
     * The tuples of a common table, which is computed once as far as they are asked for. Within the step of a
     * {@link Recursion} they are those that the step before has found.
     *
     * @param number of the {@link Subquery} that computes it
     * @param rows how many are expected
     */
    record CommonUse(int number, String name, List<String> columns, double rows) implements RowNode {
        public CommonUse {
            columns = List.copyOf(columns);
        }
    }

    /**
     * The tuples of the seed, and then those that the step finds for the latest ones, until it finds none.
     *
     * @param latest by which the step reads them
     * @param all whether a tuple counts that was found before
     * @param steps how many are expected
     */
    record Recursion(CommonUse latest, boolean all, RowNode seed, RowNode step, double steps) implements RowNode {}

    /** For each row a tuple of these outputs. */
    record Compute(RowNode input, List<Scalar> outputs) implements RowNode {
        public Compute {
            outputs = List.copyOf(outputs);
        }
    }

    /**
     * The rows for which the predicate is true.
     *
     * @param ends whether it is true of no row after the first one that fails it
     * @param share of the rows that is expected to pass
     */
    record Qualify(RowNode input, Scalar predicate, boolean ends, double share) implements RowNode {
        public Qualify(RowNode input, Scalar predicate) {
            this(input, predicate, false, 1);
        }
    }

    /**
     * Tuples of both sides; of the left side alone for SEMI and ANTI. The right side is held in memory, by its keys;
     * without keys every pair is tried.
     *
     * @param leftWidth columns of the left tuples
     * @param rightWidth columns of the right tuples
     * @param condition beside the keys, over the left columns and behind them the right ones; or null
     * @param share how many tuples are expected for each left one
     * @param narrowsRight whether the left rows are so few that they are read first, and the scan of the right ones keeps only their partners
     */
    record HashJoin(
            JoinKind kind,
            RowNode left,
            RowNode right,
            int leftWidth,
            int rightWidth,
            List<JoinKey> keys,
            @Nullable Scalar condition,
            double share,
            boolean narrowsRight)
            implements RowNode {
        public HashJoin(
                JoinKind kind,
                RowNode left,
                RowNode right,
                int leftWidth,
                int rightWidth,
                List<JoinKey> keys,
                @Nullable Scalar condition) {
            this(kind, left, right, leftWidth, rightWidth, keys, condition, 1, false);
        }

        public HashJoin {
            keys = List.copyOf(keys);
        }
    }

    /**
     * A join whose right side is read by key, for a batch of left rows at a time. Below the right side are {@code IN}
     * conditions on slots below zero of {@link io.partita.planner.values.expression.Arguments}, which stand for the distinct
     * key values of the batch: slot -1 for those of the first lookup, and so on; inside the right side of another such
     * join they begin behind the slots of that one.
     *
     * @param kind INNER, LEFT, SEMI or ANTI
     * @param lookups over the left row, the values by which is looked up
     * @param right yields tuples, of the batch's keys alone
     * @param rightWidth columns of the right tuples
     * @param keys all equalities, over the left tuple and the right tuple
     * @param condition beside the keys, over the left columns and behind them the right ones; or null
     * @param keepsOrder whether the rows must come in the order of the left ones
     * @param hasBounds whether some of the values are bounds. Their ranges may overlap, so a batch has one key
     * @param share how many tuples are expected for each left one
     */
    record LookupJoin(
            JoinKind kind,
            RowNode left,
            int leftWidth,
            List<Scalar> lookups,
            RowNode right,
            int rightWidth,
            List<JoinKey> keys,
            @Nullable Scalar condition,
            boolean keepsOrder,
            boolean hasBounds,
            double share)
            implements RowNode {
        public LookupJoin {
            lookups = List.copyOf(lookups);
            keys = List.copyOf(keys);
        }
    }

    /**
     * One tuple for each group: its keys, and behind them the results of the calls. Without keys there is exactly one
     * group, even of no rows. NULL and MISSING are one key, and become NULL.
     *
     * @param sets GROUPING SETS: the places of the keys of each, the others are NULL in its groups; none for one set of
     *     all keys
     * @param runs functions of the keys by which the input is sorted, so that each run of equal rows is grouped by itself; or none
     * @param share how many groups of one set are expected for each row
     */
    record Aggregate(
            RowNode input,
            List<Scalar> keys,
            List<List<Integer>> sets,
            List<AggregateCall> calls,
            List<Scalar> runs,
            double share)
            implements RowNode {
        public Aggregate {
            keys = List.copyOf(keys);
            sets = List.copyOf(sets);
            calls = List.copyOf(calls);
        }

        /** Groups of one set of all keys. */
        public Aggregate(RowNode input, List<Scalar> keys, List<AggregateCall> calls) {
            this(input, keys, List.of(), calls, List.of(), 1);
        }
    }

    enum SetKind {
        UNION,
        INTERSECT,
        EXCEPT
    }

    /**
     * Tuples of one width from two or more inputs; NULL and MISSING are not distinct.
     *
     * @param all whether equal rows are kept as often as SQL has it
     */
    record SetOperation(SetKind kind, boolean all, List<RowNode> inputs) implements RowNode {
        public SetOperation {
            inputs = List.copyOf(inputs);
        }
    }

    /**
     * The rows of two or more inputs that are sorted alike, sorted.
     *
     * @param terms over the columns of the inputs
     */
    record Merge(List<RowNode> inputs, List<SortTerm> terms) implements RowNode {
        public Merge {
            inputs = List.copyOf(inputs);
            terms = List.copyOf(terms);
        }
    }

    /**
     * The rows of the input, or none, and the input is not opened, if one of the conditions is not true.
     *
     * @param conditions constant scalars
     */
    record OnlyIf(RowNode input, List<Scalar> conditions) implements RowNode {
        public OnlyIf {
            conditions = List.copyOf(conditions);
        }
    }

    /**
     * The input's tuples, each with the results of the calls behind its own columns. All calls share the partitioning
     * and the order.
     *
     * @param width columns of the input's tuples
     * @param isPresorted whether the input comes partition by partition, each in the order, so that a limit can end it
     */
    record Window(
            RowNode input,
            int width,
            List<Scalar> partition,
            List<SortTerm> order,
            List<WindowCall> calls,
            boolean isPresorted)
            implements RowNode {
        public Window {
            partition = List.copyOf(partition);
            order = List.copyOf(order);
            calls = List.copyOf(calls);
        }
    }

    /**
     * A tuple for each element of a list, set or map: the input's columns, the element, and its place.
     *
     * @param width columns of the input's tuples
     * @param outer whether a row without elements is kept, with NULL
     * @param share how many tuples are expected for each row
     */
    record Unnest(RowNode input, int width, Scalar collection, boolean outer, double share) implements RowNode {}

    /**
     * The rows of a query whose scalars have subqueries that are executed for each row; at the top of a plan.
     *
     * @param fallback why the planner gave up making joins of them, or null if it did not
     */
    record WithSubqueries(
            RowNode input,
            List<Subquery> subqueries,
            @Nullable String fallback) implements RowNode {
        public WithSubqueries {
            subqueries = List.copyOf(subqueries);
        }
    }

    /**
     * Items that a subquery needs whenever it is executed: they are held in memory from the first time on, and found by
     * values of the rows around it.
     *
     * @param keys over an item
     * @param values that they are equal to, of each {@link Scalar.Outer} alone
     * @param share of the items that is expected to have these values
     */
    record Held(RowNode input, List<Scalar> keys, List<Scalar> values, double share) implements RowNode {
        public Held {
            keys = List.copyOf(keys);
            values = List.copyOf(values);
        }
    }

    /**
     * A subquery that is executed for the rows of the query around it, or a common table that is computed once.
     *
     * @param number by which a {@link io.partita.planner.values.expression.SubqueryFunction} names it
     * @param outer what the values are called that it reads of the queries around it; they are its slots below zero
     */
    record Subquery(int number, SubqueryFunction.Form form, List<String> outer, RowNode query) {
        public Subquery {
            outer = List.copyOf(outer);
        }
    }
}
