package io.partita.planner.binder.query;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Select;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.ScalarTypes;
import io.partita.planner.binder.syntax.ColumnLabels;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.ValueForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Queries that read no table: {@code SELECT 1}, VALUES. */
final class ConstantQueryBinder {
    private final Binding binding;
    private final ExpressionBinder expressions;

    ConstantQueryBinder(Binding binding) {
        this.binding = binding;
        this.expressions = new ExpressionBinder(binding, null, true);
    }

    BoundStatement select(Query query, Select select) {
        SelectListBinder list = new SelectListBinder(null, expressions);
        List<SelectListBinder.Item> items = select.value().isPresent()
                ? list.bind(List.of(new Query.Output(
                        select.value().get(),
                        Optional.empty(),
                        select.value().get().position())))
                : bindItems(list, select);
        List<Scalar> row = items.stream().map(SelectListBinder.Item::scalar).toList();
        List<List<Scalar>> rows = List.of(row);
        return planned(
                query, rows, items.stream().map(SelectListBinder.Item::column).toList());
    }

    private static List<SelectListBinder.Item> bindItems(SelectListBinder list, Select select) {
        if (list.isStar(select.items())) {
            throw new IllegalStateException("a star without a table is refused");
        }
        return list.bind(select.items());
    }

    BoundStatement values(Query query, Query.Values values) {
        BoundRelation.Query bound = relation(values);
        return planned(query, ((BoundRelation.Constants) bound.relation()).rows(), bound.columns());
    }

    private List<List<Scalar>> rows(Query.Values values) {
        List<List<Scalar>> rows = new ArrayList<>();
        int width = values.rows().get(0).elements().size();
        for (Expression.RowValue row : values.rows()) {
            if (row.elements().size() != width) {
                throw BindingRefusals.invalid(
                        "this row has " + row.elements().size() + " values, and the first one has " + width,
                        row.position());
            }
            rows.add(expressions.bindAll(row.elements()));
        }
        return rows;
    }

    BoundRelation.Query relation(Query.Values values) {
        List<List<Scalar>> rows = rows(values);
        ScalarTypes types = new ScalarTypes(null);
        List<ColumnDescription> columns = new ArrayList<>();
        for (int i = 0; i < rows.get(0).size(); i++) {
            List<CommonColumn.Branch> branches = new ArrayList<>();
            for (List<Scalar> row : rows) {
                branches.add(CommonColumn.Branch.of(
                        new ColumnDescription(
                                        ColumnLabels.ofValues(
                                                i + 1, binding.options().dialect()),
                                        types.of(row.get(i)),
                                        null,
                                        null)
                                .withForm(types.forms().of(row.get(i))),
                        row.get(i)));
            }
            columns.add(CommonColumn.of(branches, binding, values.position()));
            ValueForm first = CommonColumn.firstForm(branches);
            for (int row = 0; row < rows.size(); row++) {
                rows.get(row)
                        .set(
                                i,
                                CommonColumn.converted(
                                        rows.get(row).get(i), branches.get(row), first, columns.get(i), binding));
            }
        }
        return new BoundRelation.Query(new BoundRelation.Constants(rows, columns.size()), columns);
    }

    private BoundStatement planned(Query query, List<List<Scalar>> rows, List<ColumnDescription> columns) {

        RowCountBinder counts = new RowCountBinder(binding);
        Scalar offset = counts.bind(query.offset(), "OFFSET");
        Scalar limit = counts.bind(query.limit(), "LIMIT");
        RowNode constants = new RowNode.Constants(rows);
        RowNode root = offset == null && limit == null ? constants : new RowNode.Limit(constants, offset, limit);
        return new BoundStatement.Planned(new Plan.Reading(root, columns));
    }
}
