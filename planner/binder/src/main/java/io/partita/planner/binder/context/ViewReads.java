package io.partita.planner.binder.context;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Relation.TableReference;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How one statement reads its views. A write that depends on the absence of a row must not miss one, so its reads count as such unless they are
 * known to be harmless: a missed row then only means that less is written. For one thread.
 */
public final class ViewReads {
    private final Set<TableReference> harmless = Collections.newSetFromMap(new IdentityHashMap<>());
    private final IdentityHashMap<TableReference, List<String>> exposed = new IdentityHashMap<>();
    private Predicate<Expression> combinesRows = expression -> true;
    private boolean isOfWrite;

    /**
     * Notes that the statement writes.
     *
     * @param isAggregate tests for the call of an aggregate or a window function
     */
    public void beginWrite(Predicate<Expression> isAggregate) {
        combinesRows = isAggregate;
        isOfWrite = true;
    }

    public boolean isOfWrite() {
        return isOfWrite;
    }

    public boolean isOfAbsence(TableReference reference) {
        return isOfWrite && !harmless.contains(reference);
    }

    /** The name of the column in which the query of a write reads an attribute of its own view. */
    public static String storedName(String attribute) {
        return attribute + " (as stored)";
    }

    /** Gives the view that a write names further columns, with attributes of its items. */
    public void expose(TableReference reference, List<String> attributes) {
        exposed.put(reference, attributes);
    }

    public List<String> exposed(TableReference reference) {
        return exposed.getOrDefault(reference, List.of());
    }

    /** Takes a query of which a write can bear to miss rows, and finds the reads in it for which that holds too. */
    public void allowFewerRows(Query query) {
        if (isOfWrite && query.limit().isEmpty() && query.offset().isEmpty()) {
            allow(query.body());
        }
    }

    private void allow(Query.QueryBody body) {
        if (body instanceof Query.Nested nested) {
            allowFewerRows(nested.query());
        } else if (body instanceof Query.SetOperation both) {
            allow(both.left());
            if (both.operator() != Query.SetOperator.EXCEPT) {
                allow(both.right());
            }
        } else if (body instanceof Query.Select select && keepsRowsApart(select)) {
            select.from().ifPresent(this::allow);
            select.where().ifPresent(this::allow);
        }
    }

    private void allow(Relation relation) {
        if (relation instanceof TableReference reference) {
            harmless.add(reference);
        } else if (relation instanceof Relation.Derived derived) {
            allowFewerRows(derived.query());
        } else if (relation instanceof Relation.Join join) {
            boolean isInner = join.kind() == Relation.JoinKind.INNER || join.kind() == Relation.JoinKind.CROSS;
            if (isInner || join.kind() == Relation.JoinKind.LEFT) {
                allow(join.left());
            }
            if (isInner || join.kind() == Relation.JoinKind.RIGHT) {
                allow(join.right());
            }
        }
    }

    private void allow(Expression condition) {
        if (condition instanceof Expression.And || condition instanceof Expression.Or) {
            Operands.of(condition).forEach(this::allow);
        } else if (condition instanceof Expression.Exists exists) {
            allowFewerRows(exists.query());
        } else if (condition instanceof Expression.InQuery in && !in.negated()) {
            allowFewerRows(in.query());
        }
    }

    private boolean keepsRowsApart(Query.Select select) {
        Stream<Expression> outputs = select.items().stream()
                .flatMap(item -> item instanceof Query.Output output ? Stream.of(output.expression()) : Stream.empty());
        return select.groupBy().isEmpty()
                && select.having().isEmpty()
                && select.qualify().isEmpty()
                && select.distinctOn().isEmpty()
                && Stream.concat(outputs, select.value().stream())
                        .noneMatch(output -> Operands.anyMatch(output, combinesRows));
    }
}
