package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Operands;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.bound.BoundField;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.scope.KeyType;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.binder.syntax.PathSteps;
import io.partita.planner.binder.table.ViewOutputs;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The columns of a bound query as the input of another step: a projection or a sort. */
final class QueryColumns implements Scope {
    private final BoundRelation.Query query;

    QueryColumns(BoundRelation.Query query) {
        this.query = query;
    }

    /** Each column of the relation, the hidden one included. */
    List<Scalar> all() {
        return IntStream.range(0, query.relation().width())
                .<Scalar>mapToObj(Scalar.Column::new)
                .toList();
    }

    BoundRelation projected(List<Scalar> outputs) {
        return outputs.equals(all()) ? query.relation() : block(outputs, List.of(), BoundRelation.Bounds.NONE);
    }

    /** The query with an ORDER BY of its columns, or of expressions of them, and with bounds. */
    BoundRelation.Query ordered(Binding binding, Query clauses, BoundRelation.Bounds bounds) {
        clauses.orderBy().forEach(term -> checkDots(term.expression(), binding));
        List<SelectListBinder.Item> outputs = IntStream.range(0, query.columns().size())
                .mapToObj(i -> new SelectListBinder.Item(
                        new Scalar.Column(i), query.columns().get(i), Optional.empty()))
                .toList();
        List<SortTerm> order = new ExpressionBinder(binding, this)
                .comparison()
                .terms(
                        new OrderBinder(binding.fixed(), this, name -> true, outputs, query.columns())
                                .bind(clauses.orderBy()),
                        false);
        if (clauses.withTies()) {
            PickedRows picked = new PickedRows(all(), order, List.of(), null);
            return new BoundRelation.Query(
                    picked.of(block(picked.columns(), List.of(), BoundRelation.Bounds.NONE), false, clauses, bounds),
                    query.columns(),
                    query.star());
        }
        boolean isOfColumns = order.stream().allMatch(term -> term.value() instanceof Scalar.Column);
        return new BoundRelation.Query(
                isOfColumns ? new BoundRelation.Ordered(query.relation(), order, bounds) : block(all(), order, bounds),
                query.columns(),
                query.star());
    }

    /** The tables of the query are out of sight here, also those that have the name of a column. */
    private void checkDots(Expression term, Binding binding) {
        if (term instanceof PathExpression path) {
            ViewOutputs.find(query.columns(), path.root())
                    .ifPresent(place ->
                            binding.names().checkDot(query.columns().get(place), path, binding.catalog()::table));
        }
        Operands.of(term).forEach(operand -> checkDots(operand, binding));
    }

    private BoundRelation block(List<Scalar> outputs, List<SortTerm> order, BoundRelation.Bounds bounds) {
        List<BoundField> fields = IntStream.range(0, query.relation().width())
                .<BoundField>mapToObj(BoundField.Input::new)
                .toList();
        return new BoundRelation.Block(query.relation(), fields, null, null, List.of(), outputs, false, order, bounds);
    }

    @Override
    public Scalar resolve(PathExpression path) {
        Scalar column = new Scalar.Column(ViewOutputs.find(query.columns(), path.root())
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.UNKNOWN_COLUMN,
                        "there is no column " + path.root().text() + " in the result",
                        path.position())));
        return path.steps().isEmpty() ? column : PathSteps.stepInto(column, path.steps());
    }

    @Override
    public ValueForm form(Scalar leaf) {
        return leaf instanceof Scalar.Column column
                ? query.columns().get(column.index()).form()
                : ValueForm.NONE;
    }

    @Override
    public SqlType type(Scalar leaf) {
        return leaf instanceof Scalar.Column column
                ? query.columns().get(column.index()).certainType()
                : SqlType.ANY;
    }

    @Override
    public @Nullable KeyType keyType(Scalar scalar) {
        return null;
    }

    @Override
    public @Nullable String table(Scalar scalar) {
        return null;
    }

    @Override
    public @Nullable String attribute(Scalar scalar) {
        return null;
    }

    @Override
    public boolean knows(Identifier name) {
        return ViewOutputs.find(query.columns(), name).isPresent();
    }

    @Override
    public boolean hasOnlySqlTables() {
        return query.columns().stream().allMatch(ColumnDescription::isOfSqlTables);
    }
}
