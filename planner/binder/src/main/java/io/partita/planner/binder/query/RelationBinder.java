package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.QueryBody;
import io.partita.parser.syntax.Query.Select;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queries of every form, over any number of tables.  */
public final class RelationBinder {
    /** The most queries within queries, common tables that name others included. */
    private static final int MAX_DEPTH = 64;

    private static final int MAX_QUERIES = 1_000;

    /** A bound query takes about as much heap as so many expressions. */
    private static final int QUERY_PARTS = 32;

    private final Binding binding;
    private final CommonTables commonTables = new CommonTables(this);
    private @Nullable PathExpression correlation;

    /** The first outer name in the SELECT that was bound last. */
    private @Nullable PathExpression lastCorrelation;

    private List<Hint> inherited = List.of();
    private int depth;
    private int count;

    public RelationBinder(Binding binding) {
        this.binding = binding;
    }

    /**
     * Binds a query.
     *
     * @param outer the scope of the SELECT whose names it may use, or null
     */
    BoundRelation.Query bind(Query query, @Nullable RelationScope outer) {
        return bind(query, outer, false);
    }

    /** The same for a query whose rows may have an {@link io.partita.planner.binder.bound.OpenStar}. */
    BoundRelation.Query open(Query query, @Nullable RelationScope outer) {
        return bind(query, outer, true);
    }

    private BoundRelation.Query bind(Query query, @Nullable RelationScope outer, boolean isOpen) {
        if (++depth > MAX_DEPTH) {
            throw BindingRefusals.invalid("queries are nested deeper than " + MAX_DEPTH, query.position());
        } else if (++count > MAX_QUERIES) {
            throw BindingRefusals.invalid(
                    "the statement has more than " + MAX_QUERIES + " queries, each use of a common table counted",
                    query.position());
        }

        binding.work().add(QUERY_PARTS);
        List<Hint> around = inherited;
        inherited = HintsOfTables.inherited(around, query);
        BoundRelation.Query bound = commonTables.with(query, outer, () -> body(query, outer, isOpen));
        inherited = around;
        depth--;
        return bound;
    }

    /** The hints of the queries around a SELECT, and then its own, which override them. */
    List<Hint> hintsOf(Select select) {
        return Stream.concat(inherited.stream(), select.hints().stream()).toList();
    }

    /** Takes note of a name in a subquery that means something of the query around it. */
    void note(@Nullable PathExpression outer) {
        lastCorrelation = outer;
        correlation = correlation == null ? outer : correlation;
    }

    /** A whole statement. */
    public BoundStatement.Related statement(Query query) {
        BoundRelation.Query bound = open(query, null);
        return new BoundStatement.Related(bound, correlation, false);
    }

    /** The value of an expression that is computed once, before the statement, and therefore reads no row of it. */
    public Scalar.Call computedFirst(
            Expression written, UnaryOperator<Expression> conversion, List<Query.CommonTable> with) {
        Position at = written.position();
        Select value = withoutFrom(List.of(new Query.Output(conversion.apply(written), Optional.empty(), at)), at);
        return binding.stages()
                .valueOf(
                        written,
                        () -> statement(
                                new Query(with, false, value, List.of(), Optional.empty(), Optional.empty(), at)));
    }

    void requireStage(Query.Effect effect) {
        RowNode.StageRows unused = binding.stages().rows(effect);
    }

    Binding binding() {
        return binding;
    }

    CommonTables commonTables() {
        return commonTables;
    }

    // ---- bodies ----

    private BoundRelation.Query body(Query query, @Nullable RelationScope outer, boolean isOpen) {
        if (query.body() instanceof Select select) {
            Select block = ExpandedAggregates.areIn(select) ? new ExpandedAggregates(binding).outer(select) : select;
            return new BlockBinder(binding, this, block, outer).bind(query, isOpen);
        }
        BoundRelation.Query bound = body(query.body(), outer, isOpen);
        BoundRelation.Bounds bounds = new RowCountBinder(this).bounds(query);

        return query.orderBy().isEmpty() && bounds.isNone()
                ? bound
                : new QueryColumns(bound).ordered(binding, query, bounds);
    }

    private BoundRelation.Query body(QueryBody body, @Nullable RelationScope outer, boolean isOpen) {
        if (body instanceof Select select) {
            return bind(Query.of(select), outer, isOpen);
        } else if (body instanceof Query.Nested nested) {
            return bind(nested.query(), outer, isOpen);
        } else if (body instanceof Query.Effect effect) {
            if (effect.statement() instanceof Statement.LockingQuery locking) {
                binding.stages()
                        .addLocking(
                                effect,
                                () -> new LockingQueryBinder(binding, locking, commonTables::has)
                                        .bindWithin(query -> uncorrelated(query, outer)));
            }
            return returned(effect);
        } else if (body instanceof Query.SetOperation operation) {
            return SetOperationBinder.bind(
                    binding, operation, body(operation.left(), outer, isOpen), body(operation.right(), outer, isOpen));
        }
        return values((Query.Values) body, outer);
    }

    private BoundStatement uncorrelated(Query query, @Nullable RelationScope outer) {
        BoundRelation.Query bound = bind(query, outer);
        if (lastCorrelation != null) {
            throw BindingRefusals.unsupported(
                    "a subquery that locks rows runs once, so it cannot read the query around it; join the tables within it",
                    lastCorrelation.position());
        }
        return new BoundStatement.Related(bound, correlation, false);
    }

    private BoundRelation.Query returned(Query.Effect effect) {
        RowNode.StageRows rows = binding.stages().rows(effect);
        if (rows.columns().isEmpty()) {
            throw BindingRefusals.invalid(
                    "the statement reads " + rows.name() + ", which returns no rows; add RETURNING", effect.position());
        }
        return new BoundRelation.Query(
                new BoundRelation.Planned(rows, rows.columns().size()), rows.columns());
    }

    /** Rows that read the query around them are no constants, so each becomes a SELECT. */
    private BoundRelation.Query values(Query.Values values, @Nullable RelationScope outer) {
        boolean readsOuter = outer != null
                && values.rows().stream()
                        .anyMatch(row -> Operands.anyMatch(
                                row,
                                each -> each instanceof PathExpression path
                                        && !path.root().text().equalsIgnoreCase("ARRAY")));
        return readsOuter
                ? body(union(values.rows()), outer, false)
                : new ConstantQueryBinder(binding).relation(values);
    }

    private QueryBody union(List<Expression.RowValue> rows) {
        Position at = rows.get(0).position();
        if (rows.size() > 1) {
            int half = rows.size() / 2;
            return new Query.SetOperation(
                    Query.SetOperator.UNION,
                    true,
                    union(rows.subList(0, half)),
                    union(rows.subList(half, rows.size())),
                    at);
        }
        List<Query.SelectItem> items = new ArrayList<>();
        for (Expression value : rows.get(0).elements()) {
            items.add(new Query.Output(
                    value,
                    Optional.of(new Identifier(
                            ColumnLabels.ofValues(
                                    items.size() + 1, binding.options().dialect()),
                            true,
                            at)),
                    value.position()));
        }
        return withoutFrom(items, at);
    }

    private static Select withoutFrom(List<Query.SelectItem> items, Position at) {
        return new Select(
                List.of(),
                false,
                items,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                at);
    }
}
