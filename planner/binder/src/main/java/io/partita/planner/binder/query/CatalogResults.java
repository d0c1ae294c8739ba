package io.partita.planner.binder.query;

import io.partita.parser.syntax.Query;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.expression.RowText;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.system.CatalogFunction;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.type.CatalogForm;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.planner.values.type.ValueOrigin;
import java.util.ArrayList;
import java.util.List;

/** Turns the columns of a {@link CatalogForm}, and whole rows, into text, where the rows leave the statement. */
public final class CatalogResults {
    private CatalogResults() {}

    /** Binds a query whose rows go to the client. */
    public static BoundStatement bind(Query given, Binding binding) {
        Query written = RowText.inResult(given, List.of(), binding);
        BoundStatement first = new QueryBinder(binding).bind(written);
        Query query = RowText.inResult(written, columns(first), binding);
        BoundStatement bound = query.equals(written) ? first : new QueryBinder(binding).bind(query);
        if (columns(bound).stream().allMatch(column -> column.form().catalog() == null)) {
            return bound;
        }
        return new BoundStatement.Inserting(
                bound instanceof BoundStatement.Queried ? new RelationBinder(binding).statement(query) : bound,
                plan -> shown((Plan.Reading) plan, binding.catalog()));
    }

    private static List<ColumnDescription> columns(BoundStatement bound) {
        if (bound instanceof BoundStatement.Related related) {
            return related.query().columns();
        }
        return bound instanceof BoundStatement.Queried queried
                ? queried.query().columns()
                : ((Plan.Reading) ((BoundStatement.Planned) bound).plan()).columns();
    }

    private static Plan shown(Plan.Reading plan, SqlCatalog catalog) {
        List<Scalar> outputs = new ArrayList<>();
        for (ColumnDescription column : plan.revealed().columns()) {
            Scalar value = new Scalar.Column(outputs.size());
            CatalogForm form = column.form().catalog();
            outputs.add(form == null ? value : CatalogFunction.text(value, form, catalog));
        }
        RowNode root = plan.root() instanceof RowNode.WithSubqueries with
                ? new RowNode.WithSubqueries(
                        new RowNode.Compute(with.input(), outputs), with.subqueries(), with.fallback())
                : new RowNode.Compute(plan.root(), outputs);
        List<ColumnDescription> columns = plan.columns().stream()
                .map(column -> column.form().catalog() == null
                        ? column
                        : new ColumnDescription(column.label(), SqlType.STRING, null, null)
                                .withForm(ValueForm.shown(column.form().catalog()))
                                .withOrigin(
                                        column.form().catalog() == CatalogForm.VECTOR
                                                ? ValueOrigin.VECTOR_TEXT
                                                : ValueOrigin.UNKNOWN))
                .toList();
        return new Plan.Reading(root, columns, plan.hasOtherAttributes());
    }
}
