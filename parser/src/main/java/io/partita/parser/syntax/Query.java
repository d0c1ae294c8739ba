package io.partita.parser.syntax;

import java.util.List;
import java.util.Optional;

/**
 * A whole query: {@code [WITH …] body [ORDER BY …] [LIMIT …] [OFFSET …]}.
 *
 * @param limit a literal or parameter, also as FETCH FIRST n ROWS ONLY
 * @param withTies whether the rows that are sorted as the last one is pass the limit
 */
public record Query(
        List<CommonTable> with,
        boolean recursive,
        QueryBody body,
        List<SortItem> orderBy,
        Optional<Expression> limit,
        Optional<Expression> offset,
        boolean withTies,
        Position position)
        implements Node {
    /** A query without WITH TIES. */
    public Query(
            List<CommonTable> with,
            boolean recursive,
            QueryBody body,
            List<SortItem> orderBy,
            Optional<Expression> limit,
            Optional<Expression> offset,
            Position position) {
        this(with, recursive, body, orderBy, limit, offset, false, position);
    }

    /** A query that is nothing but its body. */
    public static Query of(QueryBody body) {
        return new Query(List.of(), false, body, List.of(), Optional.empty(), Optional.empty(), body.position());
    }

    /** The same clauses around another body. */
    public Query with(QueryBody other) {
        return new Query(with, recursive, other, orderBy, limit, offset, withTies, position);
    }

    public Query {
        with = List.copyOf(with);
        orderBy = List.copyOf(orderBy);
    }

    /** {@code name (columns) AS [[NOT] MATERIALIZED] (query)}. */
    public record CommonTable(
            Identifier name,
            List<Identifier> columns,
            Query query,
            Optional<Boolean> materialized,
            List<Trace> traces,
            Position position)
            implements Node {
        public CommonTable(
                Identifier name,
                List<Identifier> columns,
                Query query,
                Optional<Boolean> materialized,
                Position position) {
            this(name, columns, query, materialized, List.of(), position);
        }

        public CommonTable(Identifier name, List<Identifier> columns, Query query, Position position) {
            this(name, columns, query, Optional.empty(), position);
        }

        public CommonTable {
            columns = List.copyOf(columns);
        }
    }

    /**
     * {@code SEARCH DEPTH FIRST BY keys SET column}, or {@code CYCLE keys SET mark TO yes DEFAULT no USING column}.
     *
     * @param mark only of CYCLE
     * @param marks the values of the mark with and without a cycle; empty for TRUE and FALSE
     */
    public record Trace(
            TraceKind kind,
            List<Identifier> keys,
            Identifier column,
            Optional<Identifier> mark,
            List<Expression> marks,
            Position position)
            implements Node {}

    public enum TraceKind {
        DEPTH,
        BREADTH,
        CYCLE
    }

    /** What a query is made of. */
    public sealed interface QueryBody extends Node {}

    /**
     * SELECT.
     *
     * @param value the expression of SELECT VALUE; the items are empty then
     * @param from absent for a query without a table, such as {@code SELECT 1}
     */
    public record Select(
            List<Hint> hints,
            boolean distinct,
            List<Expression> distinctOn,
            List<SelectItem> items,
            Optional<Expression> value,
            Optional<Relation> from,
            Optional<Expression> where,
            List<GroupItem> groupBy,
            Optional<Expression> having,
            List<NamedWindow> windows,
            Optional<Expression> qualify,
            Position position)
            implements QueryBody {
        /** A SELECT without DISTINCT ON and QUALIFY. */
        public Select(
                List<Hint> hints,
                boolean distinct,
                List<SelectItem> items,
                Optional<Expression> value,
                Optional<Relation> from,
                Optional<Expression> where,
                List<GroupItem> groupBy,
                Optional<Expression> having,
                List<NamedWindow> windows,
                Position position) {
            this(
                    hints,
                    distinct,
                    List.of(),
                    items,
                    value,
                    from,
                    where,
                    groupBy,
                    having,
                    windows,
                    Optional.empty(),
                    position);
        }

        /** A SELECT of items, FROM and WHERE alone. */
        public static Select of(List<SelectItem> items, Relation from, Optional<Expression> where) {
            return new Select(
                    List.of(),
                    false,
                    items,
                    Optional.empty(),
                    Optional.of(from),
                    where,
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    from.position());
        }

        public Select {
            distinctOn = List.copyOf(distinctOn);
            hints = List.copyOf(hints);
            items = List.copyOf(items);
            groupBy = List.copyOf(groupBy);
            windows = List.copyOf(windows);
        }
    }

    /** What stands between the commas of GROUP BY. */
    public sealed interface GroupItem extends Node {}

    /** A key, or several in parentheses. In GROUPING SETS it may have none: all rows are one group. */
    public record GroupKeys(List<Expression> keys, Position position) implements GroupItem {
        public GroupKeys {
            keys = List.copyOf(keys);
        }
    }

    /** {@code GROUP BY key AS name}. */
    public record NamedKey(Expression key, Identifier name, Position position) implements GroupItem {}

    /** {@code GROUP AS name} after the keys: the name stands for the list of the rows of a group. */
    public record GroupAs(Identifier name, Position position) implements GroupItem {}

    /** {@code GROUP BY ALL}: the items of the SELECT that have no aggregate. */
    public record AllKeys(Position position) implements GroupItem {}

    /**
     * {@code ROLLUP (a, (b, c))} or {@code CUBE (a, b)}.
     *
     * @param elements a RowValue is several keys at once
     */
    public record Rollup(boolean cube, List<Expression> elements, Position position) implements GroupItem {
        public Rollup {
            elements = List.copyOf(elements);
        }
    }

    /**
     * {@code GROUPING SETS ((a), (b, c), ())}.
     *
     * @param sets keys and rollups
     */
    public record GroupingSets(List<GroupItem> sets, Position position) implements GroupItem {
        public GroupingSets {
            sets = List.copyOf(sets);
        }
    }

    /** {@code WINDOW name AS (…)}. */
    public record NamedWindow(Identifier name, Expression.Window window, Position position) implements Node {}

    /** {@code left UNION ALL right}. */
    public record SetOperation(SetOperator operator, boolean all, QueryBody left, QueryBody right, Position position)
            implements QueryBody {}

    public enum SetOperator {
        UNION,
        INTERSECT,
        EXCEPT
    }

    /** A query in parentheses, with its own WITH, ORDER BY or LIMIT. */
    public record Nested(Query query, Position position) implements QueryBody {}

    /** A statement in the place of a query, such as a write within WITH. It runs once, and its rows are those that it returns. */
    public record Effect(Statement statement, Position position) implements QueryBody {
        /** False for a query that locks its rows. */
        public boolean writes() {
            return !(statement instanceof Statement.LockingQuery);
        }
    }

    /** {@code VALUES (1, 2), (3, 4)}. */
    public record Values(List<Expression.RowValue> rows, Position position) implements QueryBody {
        public Values {
            rows = List.copyOf(rows);
        }
    }

    public sealed interface SelectItem extends Node {}

    /** {@code *} or {@code t.*}. */
    public record AllColumns(Optional<Identifier> qualifier, Position position) implements SelectItem {}

    /** {@code expression [AS alias]}. */
    public record Output(Expression expression, Optional<Identifier> alias, Position position) implements SelectItem {}
}
