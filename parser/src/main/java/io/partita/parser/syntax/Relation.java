package io.partita.parser.syntax;

import java.util.List;
import java.util.Optional;

/** What stands in FROM. */
public sealed interface Relation extends Node {

    /** {@code table}, {@code "table"."index"}, with an optional alias. */
    record TableReference(Identifier table, Optional<Identifier> index, Optional<Identifier> alias, Position position)
            implements Relation {}

    /** {@code [LATERAL] (SELECT …) AS x (a, b)}. A lateral one sees the tables before it. */
    record Derived(
            Query query, Optional<Identifier> alias, List<Identifier> columns, boolean lateral, Position position)
            implements Relation {
        public Derived(Query query, Optional<Identifier> alias, List<Identifier> columns, Position position) {
            this(query, alias, columns, false, position);
        }

        public Derived {
            columns = List.copyOf(columns);
        }
    }

    /** {@code t.items AS x AT i}: the parts of a value, beside the row that holds it. */
    record Unnested(
            Ranging ranging, Expression source, Optional<Identifier> alias, Optional<Identifier> at, Position position)
            implements Relation {}

    /** The word before a value in FROM. It decides what a value that is no list yields. */
    enum Ranging {
        BARE,
        UNNEST,
        UNPIVOT
    }

    /** {@code GENERATE_SERIES(1, 3) WITH ORDINALITY AS x (a, n)}, and UNNEST in the same form. */
    record TableFunction(
            Expression.FunctionCall call,
            boolean ordinality,
            Optional<Identifier> alias,
            List<Identifier> columns,
            Position position)
            implements Relation {
        public TableFunction {
            columns = List.copyOf(columns);
        }
    }

    /**
     * {@code input PIVOT (SUM(x) FOR column IN ('a', 'b' AS c) GROUP BY k) AS alias}.
     *
     * @param keys empty for all columns that the rest does not name
     */
    record Pivot(
            Relation input,
            List<Query.Output> aggregates,
            Expression column,
            List<Query.Output> cases,
            List<Expression> keys,
            Optional<Identifier> alias,
            Position position)
            implements Relation {
        public Pivot {
            aggregates = List.copyOf(aggregates);
            cases = List.copyOf(cases);
            keys = List.copyOf(keys);
        }
    }

    /** {@code input UNPIVOT INCLUDE NULLS (value FOR name IN (a, b AS c)) AS alias}. */
    record Unpivot(
            Relation input,
            boolean includesNulls,
            Identifier value,
            Identifier name,
            List<Query.Output> columns,
            Optional<Identifier> alias,
            Position position)
            implements Relation {
        public Unpivot {
            columns = List.copyOf(columns);
        }
    }

    /** {@code CHANGES(table) SINCE time FOLLOW AS x}: the records of the table's stream. */
    record Changes(
            Identifier table,
            Optional<Expression> since,
            boolean follows,
            Optional<Identifier> alias,
            Position position)
            implements Relation {}

    /** A join; {@code a, b} in FROM is a CROSS join. */
    record Join(JoinKind kind, Relation left, Relation right, Optional<JoinCondition> condition, Position position)
            implements Relation {}

    enum JoinKind {
        INNER,
        LEFT,
        RIGHT,
        FULL,
        CROSS
    }

    sealed interface JoinCondition {}

    record On(Expression condition) implements JoinCondition {}

    record Using(List<Identifier> columns) implements JoinCondition {
        public Using {
            columns = List.copyOf(columns);
        }
    }

    /** NATURAL. */
    record Natural() implements JoinCondition {}
}
