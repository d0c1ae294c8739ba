package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.catalog.system.CatalogFunction;
import io.partita.planner.optimizer.algebra.node.ComputedRel;
import io.partita.planner.optimizer.algebra.node.ConstantsRel;
import io.partita.planner.optimizer.algebra.node.ItemsRel;
import io.partita.planner.optimizer.algebra.node.PlannedRel;
import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.optimizer.algebra.node.RowCounts;
import io.partita.planner.optimizer.algebra.node.SortTranslation;
import io.partita.planner.optimizer.algebra.node.StandardOperators;
import io.partita.planner.optimizer.algebra.node.UnnestRel;
import io.partita.planner.optimizer.algebra.node.WindowRel;
import io.partita.planner.optimizer.path.RowBounds;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SetKind;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.path.Guesses;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SubqueryFunction;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Intersect;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/** Turns the tree of a query over any number of tables into our own nodes. */
public final class RelationConversion {
    private final LeafAccess leaves;
    private final JoinConversion joins;
    private final UnionConversion unions;
    private final GroupConversion groups;

    /**
     * A conversion.
     *
     * @param subtrees that joins may look up
     */
    public RelationConversion(LeafAccess leaves, LookedUpSubtrees subtrees) {
        this.leaves = leaves;
        this.joins = new JoinConversion(leaves, subtrees);
        this.unions = new UnionConversion(leaves, this::visit);
        this.groups = new GroupConversion(leaves);
    }

    /** A plan, with the rows and the read units that are expected of it. */
    public record Converted(RowNode node, double rows, double units) {}

    /** The plan for a caller that takes at most so many rows; null for all. */
    public Converted convert(RelNode root, @Nullable Long taken) {
        ConvertedRelation.Rows rows = leaves.some(visit(root, taken), taken);
        return new Converted(new RowNode.Project(rows.node(), rows.fields()), rows.rows(), rows.units());
    }

    ConvertedRelation.Rows rows(RelNode root) {
        return leaves.rows(visit(root));
    }

    ConvertedRelation visit(RelNode node) {
        return visit(node, null);
    }

    private ConvertedRelation visit(RelNode node, @Nullable Long taken) {
        if (node instanceof ItemsRel items) {
            return new ConvertedRelation.Leaf(items, List.of(new Scalar.WholeItem()));
        } else if (node instanceof Project project) {
            ConvertedRelation input = visit(project.getInput(), taken);
            if (input.fields().stream().anyMatch(Scalar::isLarge)) {
                input = leaves.rows(input).tuples();
            }
            return input.withFields(RexTranslation.toScalars(project.getProjects(), input.fields()));
        } else if (node instanceof Filter filter) {
            return filter(filter);
        } else if (node instanceof Join join) {
            return join(join);
        } else if (node instanceof Aggregate aggregate) {
            return grouped(aggregate);
        } else if (node instanceof Sort sort) {
            return sort(sort, taken);
        } else if (node instanceof SetOp operation) {
            return combined(operation);
        }
        return special(node);
    }

    private ConvertedRelation special(RelNode node) {
        if (node instanceof WindowRel window) {
            return WindowConversion.convert(window, rows(window.getInput()), false);
        } else if (node instanceof UnnestRel unnest) {
            return unnested(rows(unnest.getInput()), unnest);
        } else if (node instanceof ConstantsRel constants) {
            int width = constants.getRowType().getFieldCount();
            return new ConvertedRelation.Rows(
                    new RowNode.Constants(constants.rows()),
                    ConvertedRelation.columns(width),
                    constants.rows().size(),
                    0);
        } else if (node instanceof PlannedRel planned) {
            return new ConvertedRelation.Rows(
                    planned.node(),
                    ConvertedRelation.columns(planned.getRowType().getFieldCount()),
                    planned.rows(),
                    0);
        } else if (node instanceof ComputedRel computed) {
            return leaves.rows(visit(computed.getInput())).tuples();
        } else if (node instanceof Values values) {
            return values(values);
        }
        throw new QueryException(
                QueryErrorCode.NOT_SUPPORTED_YET, "the planner has no operator for " + node.getRelTypeName());
    }

    static ConvertedRelation.Rows unnested(ConvertedRelation.Rows rows, UnnestRel unnest) {
        ConvertedRelation.Rows input = rows.tuples();
        Scalar collection = RexTranslation.toScalar(unnest.collection(), input.fields());
        int width = input.fields().size();
        double elements = Guesses.elements(collection);
        return new ConvertedRelation.Rows(
                new RowNode.Unnest(input.node(), width, collection, unnest.isOuter(), elements),
                ConvertedRelation.columns(width + 2),
                input.rows() * elements,
                input.units());
    }

    /** EXISTS becomes a group without values, which the first row of a join decides. */
    private ConvertedRelation grouped(Aggregate aggregate) {
        ConvertedRelation input = visit(aggregate.getInput());
        if (input instanceof ConvertedRelation.Rows all
                && GroupConversion.needsAnyRow(aggregate, all)
                && !leaves.estimator().isPlain()) {
            ConvertedRelation.Rows first = new OrderedJoins(this, leaves, joins, 1L)
                    .choose(aggregate.getInput(), List.of(), all)
                    .rows();
            input = new ConvertedRelation.Rows(RowBounds.ONE.cut(first.node()), first.fields(), 1, first.units());
        }
        return groups.convert(aggregate, input, List.of());
    }

    private static ConvertedRelation.Rows values(Values values) {
        List<List<Scalar>> rows = new ArrayList<>();
        for (List<RexLiteral> tuple : values.getTuples()) {
            rows.add(tuple.stream().map(StandardOperators::toScalar).toList());
        }
        int width = values.getRowType().getFieldCount();
        return new ConvertedRelation.Rows(
                new RowNode.Constants(rows), ConvertedRelation.columns(width), rows.size(), 0);
    }

    private ConvertedRelation filter(Filter filter) {
        ConvertedRelation part = visit(filter.getInput());
        if (part instanceof ConvertedRelation.Leaf leaf) {
            return leaf.where(RexTranslation.toScalar(filter.getCondition(), leaf.fields()));
        }
        ConvertedRelation.Rows rows = leaves.rows(part);
        return qualified(filter.getInput() instanceof WindowRel window ? upToRank(window, filter, rows) : rows, filter);
    }

    /** A bound on the numbers of rows ends their read as a limit does. */
    private ConvertedRelation.Rows upToRank(WindowRel window, Filter filter, ConvertedRelation.Rows all) {
        Scalar.Call end = WindowConversion.end(window, RexTranslation.toScalar(filter.getCondition(), all.fields()))
                .orElse(null);
        if (end == null) {
            return all;
        }
        Long limit = new RowBounds(null, end.operands().get(1)).read();
        ConvertedRelation.Rows first = new OrderedJoins(this, leaves, joins, limit)
                .choose(window, List.of(), all)
                .rows();
        return first.node() instanceof RowNode.Window numbered && numbered.isPresorted()
                ? new ConvertedRelation.Rows(
                        new RowNode.Qualify(numbered, end, true, 1), first.fields(), first.rows(), first.units())
                : all;
    }

    ConvertedRelation.Rows qualified(ConvertedRelation.Rows input, Filter filter) {
        double share = new PartnerShares(leaves).keptBy(filter).orElse(Guesses.QUALIFYING_SHARE);
        Scalar predicate = RexTranslation.toScalar(filter.getCondition(), input.fields());
        return new ConvertedRelation.Rows(
                new RowNode.Qualify(narrowed(input.node(), predicate), predicate, false, share),
                input.fields(),
                Math.max(1, input.rows() * share),
                input.units());
    }

    /** The catalog describes only the table that a condition names. */
    private static RowNode narrowed(RowNode node, Scalar predicate) {
        if (node instanceof RowNode.Catalog catalog && predicate instanceof Scalar.Call call) {
            if (call.function() == ScalarFunctions.AND) {
                return call.operands().stream()
                        .map(conjunct -> narrowed(node, conjunct))
                        .filter(each -> !each.equals(node))
                        .findFirst()
                        .orElse(node);
            } else if (call.function() == ScalarFunctions.EQUAL
                    && call.operands().get(0) instanceof Scalar.Column column
                    && catalog.view().isKey(column.index())
                    && CatalogFunction.isStable(call.operands().get(1))) {
                return new RowNode.Catalog(catalog.view(), call.operands().get(1));
            }
        }
        return node;
    }

    // ---- joins ----

    private ConvertedRelation.Rows join(Join join) {
        if (join.getJoinType() == JoinRelType.INNER) {
            List<RelNode> inputs = new ArrayList<>();
            List<RexNode> conjuncts = new ArrayList<>();
            gather(join, inputs, conjuncts, 0);
            List<ConvertedRelation> parts = new ArrayList<>();
            inputs.forEach(input -> parts.add(side(input)));
            return new JoinOrder(ImpliedValues.among(parts, conjuncts, leaves, this), conjuncts, joins, leaves).best();
        }
        JoinKind kind = JoinKind.valueOf(join.getJoinType().name());
        return joins.convert(kind, side(join.getLeft()), side(join.getRight()), JoinCondition.of(join, leaves));
    }

    ConvertedRelation side(RelNode node) {
        ConvertedRelation part = visit(node);
        return part instanceof ConvertedRelation.Rows rows ? new ConvertedRelation.Subtree(node, rows) : part;
    }

    /** What inner joins on top of each other join, and by which conditions, whose columns count over all inputs. */
    static void gather(RelNode node, List<RelNode> inputs, List<RexNode> conjuncts, int first) {
        if (node instanceof Join join && join.getJoinType() == JoinRelType.INNER) {
            gather(join.getLeft(), inputs, conjuncts, first);
            int leftWidth = join.getLeft().getRowType().getFieldCount();
            gather(join.getRight(), inputs, conjuncts, first + leftWidth);
            for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
                conjuncts.add(RexUtil.shift(conjunct, first));
            }
        } else {
            inputs.add(node);
        }
    }

    // ---- order ----

    private ConvertedRelation.Rows sort(Sort sort, @Nullable Long taken) {
        ConvertedRelation.Rows united = united(sort);
        if (united != null) {
            return united;
        }
        ConvertedRelation part = visit(sort.getInput());

        RowBounds bounds = RowCounts.of(sort);
        Long read = bounds.read(taken);
        LeafAccess.Ordered ordered = part instanceof ConvertedRelation.Leaf leaf
                ? leaves.ordered(leaf, SortTranslation.terms(sort, part.fields()), read, bounds.kept())
                : new OrderedJoins(this, leaves, joins, read)
                        .choose(
                                sort.getInput(),
                                SortTranslation.terms(
                                        sort,
                                        ConvertedRelation.columns(part.fields().size())),
                                leaves.rows(part));
        ConvertedRelation.Rows input = ordered.rows();
        RowNode node =
                bounds.sortAndCut(input.node(), SortTranslation.terms(sort, input.fields()), ordered.presorted());
        double rows = read == null ? input.rows() : Math.min(input.rows(), read);
        return new ConvertedRelation.Rows(node, input.fields(), rows, input.units());
    }

    /** A UNION ALL in the order of some of its columns; null if it is something else. */
    private ConvertedRelation.@Nullable Rows united(Sort sort) {
        List<RelFieldCollation> collations = sort.getCollation().getFieldCollations();
        List<Project> projects = new ArrayList<>();
        RelNode below = sort.getInput();
        while (below instanceof Project project) {
            projects.add(0, project);
            below = project.getInput();
        }
        if (collations.isEmpty() || !(below instanceof Union union) || !union.all) {
            return null;
        }
        List<Scalar> fields = ConvertedRelation.columns(union.getRowType().getFieldCount());
        for (Project project : projects) {
            if (fields.stream().anyMatch(Scalar::isLarge)) {
                return null;
            }
            fields = RexTranslation.toScalars(project.getProjects(), fields);
        }
        List<SortTerm> terms = SortTranslation.terms(sort, fields);
        if (terms.stream().anyMatch(term -> term.value().isVolatile() || SubqueryFunction.isIn(term.value()))) {
            return null;
        }
        RowBounds bounds = RowCounts.of(sort);
        Long read = bounds.read();
        ConvertedRelation.Rows rows = unions.ordered(union, new UnionConversion.Wanted(terms, bounds.kept(), read));
        RowNode node = bounds.cut(rows.node());
        return new ConvertedRelation.Rows(
                node, fields, read == null ? rows.rows() : Math.min(rows.rows(), read), rows.units());
    }

    // ---- set operations ----

    private ConvertedRelation.Rows combined(SetOp operation) {
        if (operation instanceof Union union) {
            return unions.convert(union);
        }
        List<RowNode> inputs = new ArrayList<>();
        double rows = 0;
        double units = 0;
        for (RelNode each : operation.getInputs()) {
            ConvertedRelation.Rows input = leaves.rows(visit(each)).tuples();
            inputs.add(input.node());
            rows += input.rows();
            units += input.units();
        }
        SetKind kind = operation instanceof Intersect ? SetKind.INTERSECT : SetKind.EXCEPT;
        int width = operation.getRowType().getFieldCount();
        return new ConvertedRelation.Rows(
                new RowNode.SetOperation(kind, operation.all, inputs), ConvertedRelation.columns(width), rows, units);
    }
}
