package io.partita.planner.bind.query;

import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.CommonTable;
import io.partita.parser.syntax.Query.QueryBody;
import io.partita.parser.syntax.Query.Select;
import io.partita.planner.bind.bound.BoundRelation;
import io.partita.planner.bind.bound.BoundStatement;
import io.partita.planner.bind.context.Binding;
import io.partita.planner.bind.context.BindingRefusals;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queries of every form, over any number of tables. A common table is bound anew wherever it is named. */
public final class RelationBinder {
    /** The most queries within queries, common tables that name others included. */
    private static final int MAX_DEPTH = 64;

    private static final int MAX_QUERIES = 1_000;

    private final Binding binding;
    private final Deque<VisibleTable> commonTables = new ArrayDeque<>();
    private @Nullable PathExpression correlation;
    private List<Hint> inherited = List.of();
    private int depth;
    private int count;

    private record VisibleTable(CommonTable table, Supplier<BoundRelation.Query> query) {}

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
        int before = commonTables.size();
        define(query);
        List<Hint> around = inherited;
        inherited = HintsOfTables.inherited(around, query);
        BoundRelation.Query bound = body(query, outer, isOpen);
        inherited = around;
        while (commonTables.size() > before) {
            commonTables.pop();
        }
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

    // ---- WITH ----

    private void define(Query query) {
        if (query.recursive()) {
            throw BindingRefusals.notYet(
                    "recursive common tables are", query.with().get(0).position());
        }
        for (CommonTable table : query.with()) {
            List<VisibleTable> visible = new ArrayList<>(commonTables);
            commonTables.push(new VisibleTable(table, () -> within(visible, table)));
        }
    }

    /** Binds a common table where only those before it are known. */
    private BoundRelation.Query within(List<VisibleTable> visible, CommonTable table) {
        List<VisibleTable> now = new ArrayList<>(commonTables);
        commonTables.clear();
        commonTables.addAll(visible);
        BoundRelation.Query bound = open(table.query(), null);
        commonTables.clear();
        commonTables.addAll(now);
        return bound.renamed(table.columns());
    }

    /** The common table of this name, if there is one. */
    Optional<BoundRelation.Query> common(Identifier name) {
        return commonTables.stream()
                .filter(each -> FromSource.matches(each.table().name(), name))
                .findFirst()
                .map(each -> each.query().get());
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
                : new QueryColumns(bound).ordered(binding, query.orderBy(), bounds);
    }

    private BoundRelation.Query body(QueryBody body, @Nullable RelationScope outer, boolean isOpen) {
        if (body instanceof Select select) {
            return bind(
                    new Query(
                            List.of(), false, select, List.of(), Optional.empty(), Optional.empty(), select.position()),
                    outer,
                    isOpen);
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
