package io.partita.planner.bind.query;

import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.QueryBody;
import io.partita.parser.syntax.Query.Select;
import io.partita.planner.bind.bound.BoundRelation;
import io.partita.planner.bind.bound.BoundStatement;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.context.BindingRefusals;
import java.util.List;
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

    /** The same for a query whose rows may have an {@link io.partita.planner.bind.bound.OpenStar}. */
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
        BoundRelation.Query bound = commonTables.with(query, () -> body(query, outer, isOpen));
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
        correlation = correlation == null ? outer : correlation;
    }

    /** A whole statement. */
    public BoundStatement.Related statement(Query query) {
        BoundRelation.Query bound = open(query, null);
        return new BoundStatement.Related(bound, correlation, false);
    }

    CommonTables commonTables() {
        return commonTables;
    }

    // ---- bodies ----

    private BoundRelation.Query body(Query query, @Nullable RelationScope outer, boolean isOpen) {
        if (query.body() instanceof Select select) {
            return new BlockBinder(binding, this, select, outer).bind(query, isOpen);
        }
        BoundRelation.Query bound = body(query.body(), outer, isOpen);
        BoundRelation.Bounds bounds = new RowCountBinder(binding).bounds(query);

        return query.orderBy().isEmpty() && bounds.isNone()
                ? bound
                : new QueryColumns(bound).ordered(binding, query, bounds);
    }

    private BoundRelation.Query body(QueryBody body, @Nullable RelationScope outer, boolean isOpen) {
        if (body instanceof Select select) {
            return bind(Query.of(select), outer, isOpen);
        } else if (body instanceof Query.Nested nested) {
            return bind(nested.query(), outer, isOpen);
        } else if (body instanceof Query.SetOperation operation) {
            return SetOperationBinder.bind(
                    operation, body(operation.left(), outer, isOpen), body(operation.right(), outer, isOpen));
        }
        return values((Query.Values) body);
    }

    private BoundRelation.Query values(Query.Values values) {
        return new ConstantQueryBinder(binding).relation(values);
    }
}
