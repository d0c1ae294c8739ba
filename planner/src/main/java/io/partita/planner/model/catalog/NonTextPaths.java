package io.partita.planner.model.catalog;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The paths at which some items have a value that is neither text nor NULL, as a tree. Immutable. */
final class NonTextPaths {
    /** Lists may be long, and maps may have data as their names. */
    private static final int MOST_BRANCHES = 256;

    private final Map<Path.Step, NonTextPaths> branches = new HashMap<>();

    private NonTextPaths() {}

    static NonTextPaths of(List<Item> items) {
        NonTextPaths root = new NonTextPaths();
        items.forEach(item -> root.addAll(item.attributes()));
        return root;
    }

    private void addAll(Map<String, AttributeValue> entries) {
        entries.forEach((name, value) -> add(new Path.Name(name), value));
    }

    private void add(Path.Step step, AttributeValue value) {
        boolean fits = branches.size() < MOST_BRANCHES || branches.containsKey(step);
        if (!fits || value.type() == AttributeType.S || value.type() == AttributeType.NULL) {
            return;
        }
        NonTextPaths branch = branches.computeIfAbsent(step, absent -> new NonTextPaths());
        if (value instanceof AttributeValue.MapValue map) {
            branch.addAll(map.entries());
        } else if (value instanceof AttributeValue.ListValue list) {
            for (int i = 0; i < list.elements().size(); i++) {
                branch.add(new Path.Index(i), list.elements().get(i));
            }
        }
    }

    boolean contains(Path path) {
        NonTextPaths branch = branches.get(new Path.Name(path.attribute()));
        for (Path.Step step : path.steps()) {
            branch = branch == null ? null : branch.branches.get(step);
        }
        return branch != null;
    }
}
