package io.partita.planner.optimize.algebra.conversion;

import io.partita.planner.bind.bound.BoundQuery;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.optimize.algebra.node.AccessRel;
import io.partita.planner.optimize.algebra.node.RexTranslation;
import io.partita.planner.optimize.algebra.node.SortTranslation;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;

/** Turns the tree of a query over one table, once its path is chosen, into our own nodes. */
public final class SingleTableConversion {
    /**
     * A converted subtree.
     *
     * @param fields what its columns are in terms of the item; empty once the rows are columns
     */
    private record Converted(RowNode node, List<Scalar> fields) {
        boolean yieldsItems() {
            return !fields.isEmpty();
        }
    }

    private final BoundQuery query;

    public SingleTableConversion(BoundQuery query) {
        this.query = query;
    }

    public RowNode convert(RelNode root) {
        Converted converted = visit(root);
        if (!converted.yieldsItems()) {
            return converted.node();
        }
        return query.output() instanceof BoundQuery.AllAttributes
                ? new RowNode.AllAttributes(converted.node(), query.table())
                : new RowNode.Project(converted.node(), converted.fields());
    }

    private Converted visit(RelNode node) {
        if (node instanceof AccessRel access) {
            return new Converted(
                    new RowNode.Access(query.hints().access(access.choice())), List.of(new Scalar.WholeItem()));
        } else if (node instanceof Project project) {
            return project(project);
        } else if (node instanceof Sort sort) {
            return sort(sort);
        } else if (node instanceof Aggregate aggregate) {
            return aggregate(aggregate);
        }
        throw new IllegalStateException("no node of a plan: " + node);
    }

    private Converted project(Project project) {
        Converted input = visit(project.getInput());
        return new Converted(input.node(), RexTranslation.toScalars(project.getProjects(), input.fields()));
    }

    private Converted sort(Sort sort) {
        Converted input = visit(sort.getInput());
        RowNode node = SortTranslation.node(sort, input.node(), SortTranslation.terms(sort, input.fields()));
        return new Converted(node, input.fields());
    }

    private Converted aggregate(Aggregate aggregate) {
        if (aggregate.getGroupSet().isEmpty() && aggregate.getInput() instanceof AccessRel access) {
            return new Converted(new RowNode.Count(query.hints().access(access.choice())), List.of());
        }
        Converted input = visit(aggregate.getInput());
        return new Converted(new RowNode.Distinct(new RowNode.Project(input.node(), input.fields())), List.of());
    }
}
