package io.partita.planner.execute.inspect.namecheck;

import io.partita.engine.api.item.Item;
import io.partita.planner.model.names.Misspellings;
import io.partita.planner.model.names.UnsampledName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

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

    /** Removes the names that an item has. */
    synchronized void observe(String table, Item item) {
        for (int i = names.size() - 1; i >= 0; i--) {
            UnsampledName name = names.get(i);
            if (name.path().in(item) != null && name.tables().contains(table)) {
                onFound.accept(names.remove(i));
            }
        }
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
