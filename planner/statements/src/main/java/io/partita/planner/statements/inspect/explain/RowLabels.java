package io.partita.planner.statements.inspect.explain;

import io.partita.planner.plans.ChangeSource;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarNames;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.limit.PlanningWork;
import io.partita.planner.values.type.ColumnDescription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the columns of the rows of a plan may be called, because a plan only knows their numbers: an attribute by its
 * path, with the table if there are several, and what is computed by its own text.
 */
final class RowLabels {
    private static final int MAX_LENGTH = 60;

    private final Arguments arguments;
    private final IdentityHashMap<TableAccess, String> tables = new IdentityHashMap<>();

    RowLabels(Arguments arguments, RowNode root) {
        this.arguments = arguments;
        List<TableAccess> accesses = new ArrayList<>();
        collect(root, accesses);
        name(accesses);
    }

    private static void collect(RowNode node, List<TableAccess> accesses) {
        RowTree.inputs(node).forEach(input -> collect(input, accesses));
        TableAccess access = access(node);
        if (access != null && table(access.path()) != null) {
            accesses.add(access);
        }
    }

    /** A table that is read several times goes by its aliases. A name that still repeats is numbered from its second use on. */
    private void name(List<TableAccess> accesses) {
        Map<String, Integer> reads = new HashMap<>();
        accesses.forEach(access -> reads.merge(table(access.path()), 1, Integer::sum));
        Map<String, Integer> uses = new HashMap<>();
        for (TableAccess access : accesses) {
            String table = table(access.path());
            String alias = access.hints().alias();
            String name = alias != null && reads.getOrDefault(table, 0) > 1 ? alias : table;
            int use = uses.merge(name, 1, Integer::sum);
            tables.put(access, use == 1 ? name : name + "#" + use);
        }
    }

    private static @Nullable TableAccess access(RowNode node) {
        if (node instanceof RowNode.Access access) {
            return access.access();
        }
        return node instanceof RowNode.Count count ? count.access() : null;
    }

    private static @Nullable String table(AccessPath path) {
        return path.targets().stream()
                .map(target -> target.table().name())
                .findFirst()
                .orElse(null);
    }

    /** How the scalars over the rows of a node are written. */
    ScalarNames names(RowNode node) {
        if (node instanceof RowNode.Access access) {
            return items(access.access());
        } else if (node instanceof RowNode.Sort
                || node instanceof RowNode.Limit
                || node instanceof RowNode.Qualify
                || node instanceof RowNode.OnlyIf
                || node instanceof RowNode.Held
                || node instanceof RowNode.WithSubqueries) {
            return names(RowTree.inputs(node).get(0));
        }
        return columns(labels(node));
    }

    /** How the scalars over the items of an access are written. */
    ScalarNames items(TableAccess access) {
        return new ScalarNames(tables.size() > 1 ? tables.get(access) : null, List.of(), List.of());
    }

    /** How the scalars over both sides of a join are written. */
    ScalarNames pairs(RowNode left, List<String> right) {
        List<String> labels = new ArrayList<>(names(left).columns());
        labels.addAll(right);
        return columns(labels);
    }

    static ScalarNames columns(List<String> labels) {
        return new ScalarNames(null, labels, List.of());
    }

    private List<String> labels(RowNode node) {
        PlanningWork.checkRunning();
        if (node instanceof RowNode.Compute compute) {
            return texts(compute.outputs(), names(compute.input()));
        } else if (node instanceof RowNode.Project project) {
            return texts(project.outputs(), names(project.input()));
        } else if (node instanceof RowNode.HashJoin join) {
            return isExistence(join.kind())
                    ? names(join.left()).columns()
                    : pairs(join.left(), names(join.right()).columns()).columns();
        } else if (node instanceof RowNode.LookupJoin join) {
            return isExistence(join.kind())
                    ? names(join.left()).columns()
                    : pairs(join.left(), names(join.right()).columns()).columns();
        } else if (node instanceof RowNode.Aggregate aggregate) {
            ScalarNames input = names(aggregate.input());
            CallText calls = new CallText(arguments, input);
            List<String> labels = new ArrayList<>(texts(aggregate.keys(), input));
            aggregate.calls().forEach(call -> labels.add(cut(calls.of(call))));
            return labels;
        } else if (node instanceof RowNode.Window window) {
            ScalarNames input = names(window.input());
            CallText calls = new CallText(arguments, input);
            List<String> labels = new ArrayList<>(input.columns());
            window.calls().forEach(call -> labels.add(cut(calls.of(call))));
            return labels;
        } else if (node instanceof RowNode.Changes) {
            return ChangeSource.COLUMNS.stream().map(ColumnDescription::label).toList();
        } else if (node instanceof RowNode.Catalog catalog) {
            return catalog.view().descriptions().stream()
                    .map(ColumnDescription::label)
                    .toList();
        } else if (node instanceof RowNode.StageRows stage) {
            return stage.columns().stream()
                    .map(column -> stage.name() + "." + column.label())
                    .toList();
        } else if (node instanceof RowNode.CommonUse common) {
            return common.columns().stream()
                    .map(column -> common.name() + "." + column)
                    .toList();
        } else if (node instanceof RowNode.Unnest unnest) {
            ScalarNames input = names(unnest.input());
            String collection = cut(ScalarText.of(unnest.collection(), arguments, input));
            List<String> labels = new ArrayList<>(input.columns());
            labels.add(collection + "[*]");
            labels.add("place in " + collection);
            return labels;
        }
        List<RowNode> inputs = RowTree.inputs(node);
        return inputs.isEmpty() ? List.of() : names(inputs.get(0)).columns();
    }

    private static boolean isExistence(JoinKind kind) {
        return kind == JoinKind.SEMI || kind == JoinKind.ANTI;
    }

    private List<String> texts(List<Scalar> scalars, ScalarNames names) {
        return scalars.stream()
                .map(scalar -> cut(ScalarText.of(scalar, arguments, names)))
                .toList();
    }

    private static String cut(String label) {
        return label.length() <= MAX_LENGTH ? label : label.substring(0, MAX_LENGTH) + "…";
    }
}
