package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.optimizer.algebra.node.ItemsRel;
import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.plans.ChangeSource;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;

/** A converted subtree: what yields its rows, and its columns in terms of them. */
sealed interface ConvertedRelation {

    /** The columns, as scalars over the rows that the part yields. */
    List<Scalar> fields();

    ConvertedRelation withFields(List<Scalar> newFields);

    /**
     * A table whose path is not chosen yet, because that depends on what is above it; its rows are items.
     *
     * @param subqueries conditions with subqueries, which are executed for the items that are read
     * @param implied comparisons that the conditions on joined tables imply
     */
    record Leaf(ItemsRel items, List<Scalar> fields, List<Scalar> subqueries, List<Scalar.Call> implied)
            implements ConvertedRelation {
        Leaf(ItemsRel items, List<Scalar> fields) {
            this(items, fields, List.of(), List.of());
        }

        Leaf implying(Scalar.Call comparison) {
            return new Leaf(
                    items,
                    fields,
                    subqueries,
                    Stream.concat(implied.stream(), Stream.of(comparison)).toList());
        }

        /** Whether the joined tables imply one value of a field. */
        boolean isFixed(Scalar field) {
            return implied.stream()
                    .anyMatch(each -> each.function() == ScalarFunctions.EQUAL
                            && each.operands().get(0).equals(field));
        }

        /** The same for a lookup that gives these fields their values itself. */
        Leaf withoutImplied(List<Scalar> given) {
            return new Leaf(
                    items,
                    fields,
                    subqueries,
                    implied.stream()
                            .filter(each -> !given.contains(each.operands().get(0)))
                            .toList());
        }

        @Override
        public Leaf withFields(List<Scalar> newFields) {
            return new Leaf(items, newFields, subqueries, implied);
        }

        Leaf where(Scalar subquery) {
            List<Scalar> more = new ArrayList<>(subqueries);
            more.add(subquery);
            return new Leaf(items, fields, more, implied);
        }
    }

    /**
     * What a join reads on one side, which may also be read by the values of some of its columns.
     *
     * @param rows all of them
     */
    record Subtree(RelNode node, Rows rows) implements ConvertedRelation {
        @Override
        public List<Scalar> fields() {
            return rows.fields();
        }

        @Override
        public Rows withFields(List<Scalar> newFields) {
            return rows.withFields(newFields);
        }
    }

    /**
     * Rows.
     *
     * @param rows how many are expected
     * @param units read units that they are expected to cost
     */
    record Rows(RowNode node, List<Scalar> fields, double rows, double units) implements ConvertedRelation {
        @Override
        public Rows withFields(List<Scalar> newFields) {
            return new Rows(node, newFields, rows, units);
        }

        /** The same as tuples of exactly the columns. */
        Rows tuples() {
            boolean areColumns = yieldsTuples();
            for (int i = 0; i < fields.size() && areColumns; i++) {
                areColumns = fields.get(i) instanceof Scalar.Column column && column.index() == i;
            }
            return areColumns && width() == fields.size()
                    ? this
                    : new Rows(new RowNode.Compute(node, fields), columns(fields.size()), rows, units);
        }

        private boolean yieldsTuples() {
            return width() >= 0;
        }

        /** Columns of the tuples that the node yields, or -1 if it yields items. */
        private int width() {
            return width(node);
        }

        private static int width(RowNode node) {
            if (node instanceof RowNode.Compute compute) {
                return compute.outputs().size();
            } else if (node instanceof RowNode.HashJoin join) {
                return switch (join.kind()) {
                    case SEMI, ANTI -> join.leftWidth();
                    default -> join.leftWidth() + join.rightWidth();
                };
            } else if (node instanceof RowNode.LookupJoin join) {
                return switch (join.kind()) {
                    case SEMI, ANTI -> join.leftWidth();
                    default -> join.leftWidth() + join.rightWidth();
                };
            } else if (node instanceof RowNode.Aggregate aggregate) {
                return aggregate.keys().size() + aggregate.calls().size();
            } else if (node instanceof RowNode.SetOperation operation) {
                return width(operation.inputs().get(0));
            } else if (node instanceof RowNode.Merge merge) {
                return width(merge.inputs().get(0));
            } else if (node instanceof RowNode.OnlyIf onlyIf) {
                return width(onlyIf.input());
            } else if (node instanceof RowNode.Window window) {
                return window.width() + window.calls().size();
            } else if (node instanceof RowNode.Unnest unnest) {
                return unnest.width() + 2;
            } else if (node instanceof RowNode.Constants constants) {
                return constants.rows().isEmpty() ? -1 : constants.rows().get(0).size();
            } else if (node instanceof RowNode.Changes) {
                return ChangeSource.COLUMNS.size();
            } else if (node instanceof RowNode.Catalog catalog) {
                return catalog.view().descriptions().size();
            } else if (node instanceof RowNode.StageRows stage) {
                return stage.columns().size();
            } else if (node instanceof RowNode.CommonUse common) {
                return common.columns().size();
            } else if (node instanceof RowNode.Qualify qualify) {
                return width(qualify.input());
            } else if (node instanceof RowNode.Sort sort) {
                return width(sort.input());
            } else if (node instanceof RowNode.Limit limit) {
                return width(limit.input());
            }
            return -1;
        }
    }

    /** So many columns of a tuple. */
    static List<Scalar> columns(int width) {
        return RexTranslation.columns(width);
    }
}
