package io.partita.planner.statements.inspect.namecheck;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.names.Misspellings;
import io.partita.planner.catalog.names.UnsampledName;
import io.partita.planner.values.implicit.ParsedText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The unsampled names of one execution that no item has had so far. Safe to share between threads. */
public final class MissingNames {
    /** Bounds the work for tables whose attribute names are data. */
    private static final int MOST_COMPARED = 10_000;

    private final List<UnsampledName> names;
    private final Set<String> compared = new HashSet<>();
    private final Consumer<UnsampledName> onFound;

    public MissingNames(List<UnsampledName> names, Consumer<UnsampledName> onFound) {
        this.names = new ArrayList<>(names);
        this.onFound = onFound;
    }

    public synchronized List<UnsampledName> list() {
        return List.copyOf(names);
    }

    /** The missing attributes of a table. */
    synchronized List<String> of(String table) {
        List<String> attributes = new ArrayList<>();
        for (UnsampledName name : names) {
            if (name.tables().contains(table)) {
                attributes.add(name.path().attribute());
            }
        }
        return attributes;
    }

    /** Whether a missing name of a table may stand for an attribute in another case. Only whole items show that. */
    synchronized boolean ignoresCase(String table) {
        return names.stream()
                .anyMatch(name -> name.ignoresCase() && name.tables().contains(table));
    }

    /**
     * Removes the names that an item has.
     *
     * @throws io.partita.planner.values.error.QueryException UNKNOWN_COLUMN if it has one only in another case
     */
    synchronized void observe(String table, Item item) {
        for (int i = names.size() - 1; i >= 0; i--) {
            UnsampledName name = names.get(i);
            if (!name.tables().contains(table)) {
                continue;
            }
            if (has(item.get(name.path().attribute()), name.path().steps())) {
                onFound.accept(names.remove(i));
            } else if (name.ignoresCase() && !name.isSlip()) {
                for (String attribute : item.attributes().keySet()) {
                    if (attribute.equalsIgnoreCase(name.name().text())) {
                        names.set(i, name.asSlipOf(attribute));
                        throw names.get(i).refusal();
                    }
                }
            }
        }
    }

    /** A subscript stands for all elements of a list. */
    private static boolean has(@Nullable AttributeValue value, List<Path.Step> steps) {
        if (value == null || steps.isEmpty()) {
            return value != null;
        }
        List<Path.Step> further = steps.subList(1, steps.size());
        if (steps.get(0) instanceof Path.Name member) {
            return ParsedText.read(value) instanceof AttributeValue.MapValue map
                    && has(map.entries().get(member.name()), further);
        }
        return value instanceof AttributeValue.ListValue list
                && list.elements().stream().anyMatch(element -> has(element, further));
    }

    /** Looks in a whole item for a rare attribute that a name is a slip of. */
    public synchronized void compare(String table, Item item) {
        for (String attribute : item.attributes().keySet()) {
            if (compared.size() < MOST_COMPARED && compared.add(attribute)) {
                names.replaceAll(name -> !name.isSlip()
                                && name.tables().contains(table)
                                && Misspellings.isSlip(name.name().text(), attribute)
                        ? name.asSlipOf(attribute)
                        : name);
            }
        }
    }
}
