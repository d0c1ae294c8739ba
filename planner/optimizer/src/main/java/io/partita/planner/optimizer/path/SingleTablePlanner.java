package io.partita.planner.optimizer.path;

import io.partita.planner.binder.bound.BoundQuery;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.optimizer.normal.NormalForm;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.path.AccessChoice;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.AttributePaths;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Plans a query that filters, sorts and cuts one table. Such a query has one shape, and only its access path is to be
 * chosen. So it needs no relational tree, and a program without joins or groups does not wait for Calcite to load.
 */
public final class SingleTablePlanner {
    private final BoundQuery query;
    private final ItemSource source;
    private final Estimator estimator;
    private final @Nullable Long taken;
    private final NormalForm normalForm;
    private final List<Scalar> conjuncts;

    private SingleTablePlanner(BoundQuery query, @Nullable Long taken, Estimator estimator) {
        this.taken = taken;
        this.query = query;
        this.source = new ItemSource(query.table(), query.index(), query.hints(), query.position());
        this.estimator = estimator;
        this.normalForm = new NormalForm(estimator);
        this.conjuncts = normalForm.conjuncts(query.conjuncts());
    }

    /**
     * The plan of a query.
     *
     * @param taken how many rows the caller takes at most, or null for all
     * @throws io.partita.planner.values.error.QueryException if an index that a hint asks for cannot serve
     */
    public static Plan.Reading plan(BoundQuery query, @Nullable Long taken, Estimator estimator) {
        return new Plan.Reading(new SingleTablePlanner(query, taken, estimator).rows(), query.columns());
    }

    private RowNode rows() {
        RowBounds bounds = new RowBounds(query.offset(), query.limit());
        if (query.output() instanceof BoundQuery.CountOfItems) {
            return bounds.cut(
                    new RowNode.Count(source.hints().access(choose(filtered().counted()))));
        } else if (query.output() instanceof BoundQuery.Columns columns) {
            List<Scalar> outputs = normalForm.values(columns.scalars());
            return columns.distinct()
                    ? bounds.cut(new RowNode.Distinct(
                            new RowNode.Project(
                                    items(outputs, RowBounds.NONE, itemsOfDistinct(outputs, bounds)), outputs),
                            estimator.shareOfDistinct(query.table(), conjuncts, outputs)))
                    : new RowNode.Project(items(outputs, bounds, bounds.read(taken)), outputs);
        }
        return new RowNode.AllAttributes(
                items(List.of(new Scalar.WholeItem()), bounds, bounds.read(taken)), query.table());
    }

    /** How many items hold the first distinct rows of an order. */
    private @Nullable Long itemsOfDistinct(List<Scalar> outputs, RowBounds bounds) {
        Long rows = bounds.read(taken);
        return rows == null || query.order().isEmpty()
                ? taken
                : estimator
                        .rowsOfValue(query.table(), conjuncts, outputs)
                        .map(each -> Math.round(each * rows))
                        .orElse(taken);
    }

    /** The items in the order of the query, with the attributes that the outputs read. */
    private RowNode items(List<Scalar> outputs, RowBounds bounds, @Nullable Long wanted) {
        Map<Scalar, SortTerm> firstTerms = new LinkedHashMap<>();
        query.order().stream().map(normalForm::term).forEach(term -> firstTerms.putIfAbsent(term.value(), term));
        List<SortTerm> terms = List.copyOf(firstTerms.values());
        List<Scalar> read = new ArrayList<>(outputs);
        read.addAll(firstTerms.keySet());
        PushedDown pushed = filtered()
                .withOutput(AttributePaths.of(read))
                .withOrder(terms, query.table(), estimator)
                .withRows(wanted);
        AttributePaths otherwise = AttributePaths.of(outputs)
                .plus(AttributePaths.of(firstTerms.keySet().stream().skip(1).toList()));
        AccessChoice choice = NearestPaths.choose(source, pushed, bounds.kept(), otherwise, choose(pushed));
        return bounds.sortAndCut(
                source.hints().items(choice, bounds.kept()),
                terms,
                choice.ordered() ? terms.size() : choice.presorted());
    }

    private PushedDown filtered() {
        return PushedDown.of(conjuncts);
    }

    private AccessChoice choose(PushedDown wanted) {
        return source.choose(wanted, estimator);
    }
}
