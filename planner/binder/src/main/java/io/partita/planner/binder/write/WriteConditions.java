package io.partita.planner.binder.write;

import io.partita.engine.api.table.KeySchema;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Output;
import io.partita.parser.syntax.Query.SelectItem;
import io.partita.parser.syntax.Relation;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.query.RelationBinder;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.Guard;
import io.partita.planner.plans.WritePlan.Returned;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The WHERE of an UPDATE or DELETE: what is known of it without its subqueries, and the query that finds the items. */
final class WriteConditions {
    private final Binding binding;
    private final WriteTarget target;
    private final SqlTable table;
    private final WriteScope scope;
    private final Optional<Expression> where;
    private final List<Scalar> plain = new ArrayList<>();
    private final List<Expression> withSubqueries = new ArrayList<>();

    private WriteConditions(Binding binding, WriteTarget target, WriteScope scope, Optional<Expression> where) {
        this.binding = binding;
        this.target = target;
        this.table = target.table();
        this.plain.addAll(target.conjuncts());
        this.scope = scope;
        this.where = where;
    }

    /** Binds a WHERE; conjuncts that have subqueries are for the query only. */
    static WriteConditions of(
            Binding binding,
            WriteTarget target,
            WriteScope scope,
            ExpressionBinder expressions,
            Optional<Expression> where) {
        WriteConditions conditions = new WriteConditions(binding, target, scope, where);
        if (scope.written().others().isPresent()) {
            where.ifPresent(conditions.withSubqueries::add);
        } else {
            where.ifPresent(all -> conditions.bind(all, expressions));
        }
        return conditions;
    }

    private void bind(Expression all, ExpressionBinder expressions) {
        int before = scope.subqueries().size();
        List<Expression> conjuncts = all instanceof Expression.And and ? and.operands() : List.of(all);
        for (Expression conjunct : conjuncts) {
            Scalar bound = expressions.condition(conjunct);
            if (scope.subqueries().size() == before) {
                plain.add(bound);
            } else {
                withSubqueries.add(conjunct);
                scope.keep(before);
            }
        }
    }

    /** Whether the items are found by a query, because the statement has subqueries or other tables. */
    boolean needQuery() {
        return !withSubqueries.isEmpty()
                || !scope.subqueries().isEmpty()
                || scope.written().others().isPresent();
    }

    /** What is known without subqueries. */
    WritePredicate predicate() {
        Optional<Scalar> all = plain.isEmpty()
                ? Optional.empty()
                : Optional.of(plain.size() == 1 ? plain.get(0) : new Scalar.Call(ScalarFunctions.AND, plain));
        return WritePredicate.of(table, all);
    }

    /**
     * The write of the items that the query finds.
     *
     * @param assignments null for a delete
     */
    BoundStatement found(@Nullable List<Assignment> assignments, @Nullable Returned returned) {
        Set<String> rechecked = rechecked();
        Guard plainGuard = predicate().guard(assignments == null ? List.of() : assignments);
        Guard guard = new Guard(
                plainGuard.conjuncts(),
                plainGuard.condition(),
                Stream.concat(plainGuard.unchanged().stream(), rechecked.stream())
                        .distinct()
                        .toList());
        List<String> stored = Stream.concat(
                        table.definition().key().attributes().stream().map(KeySchema.KeyAttribute::name),
                        guard.unchanged().stream())
                .toList();
        List<String> attributes = new ArrayList<>(stored);
        List<SelectItem> items = new ArrayList<>();
        attributes.forEach(attribute -> items.add(scope.written().attribute(target.nameOf(attribute))));
        List<Expression> subqueries = scope.subqueries();
        for (int i = 0; i < subqueries.size(); i++) {
            attributes.add(WriteScope.name(i));
            items.add(new Output(
                    subqueries.get(i), Optional.empty(), subqueries.get(i).position()));
        }
        Relation.TableReference own = scope.written().reference();
        Query query = scope.written().query(own, items, where);
        binding.views().reads().expose(own, stored.stream().distinct().toList());
        binding.views().reads().allowFewerRows(query);
        return new BoundStatement.Inserting(
                new RelationBinder(binding).statement(query).readingOnce(),
                plan -> new Plan.Writing(new WritePlan.EachFound(
                        table,
                        (Plan.Reading) plan,
                        attributes,
                        rechecked,
                        assignments,
                        guard,
                        scope.written().others().isPresent(),
                        returned)));
    }

    /** The attributes that the parts with subqueries read of the table, under any alias: a subquery may read the written row. */
    private Set<String> rechecked() {
        if (withSubqueries.isEmpty() && scope.subqueries().isEmpty()) {
            return Set.of();
        }
        List<SelectItem> parts = Stream.concat(withSubqueries.stream(), scope.subqueries().stream())
                .<SelectItem>map(part -> new Output(part, Optional.empty(), part.position()))
                .toList();
        Set<String> used = binding.names()
                .usedBy(
                        () -> new RelationBinder(binding)
                                .statement(scope.written().query(parts, Optional.empty())),
                        table);
        used.removeIf(table.description().definition().key()::contains);
        used.removeIf(target::hides);
        return used;
    }
}
