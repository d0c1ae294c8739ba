package io.partita.engine.regions.definition;

import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ValueEncoding;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.routing.RoutedStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the local replica of each global table with the shared definition. What a client has changed here goes into
 * the definition, and what another region has changed goes into the table. For one thread.
 */
public final class DefinitionSync {
    private final RoutedStore store;
    private final GlobalTables records;
    private final LocalReplicas replicas;
    private final String here;

    public DefinitionSync(RoutedStore store, GlobalTables records, LocalReplicas replicas, String here) {
        this.store = store;
        this.records = records;
        this.replicas = replicas;
        this.here = here;
    }

    /** Does what is due for one table. A failure becomes the problem of its record, which the other regions show. */
    public void step(GlobalTable known) {
        String problem = "";
        try {
            if (replicas.follow(known.name(), known.id()) != null) {
                compare(known.name(), known.id());
            }
        } catch (StoreException failure) {
            problem = String.valueOf(failure.getMessage());
        }
        if (!problem.equals(known.problem())) {
            String text = problem;
            GlobalTable unused = records.change(known.name(), known.id(), now -> now.withProblem(text));
        }
    }

    /** The table is read after the record, so that it has every value that the record has seen. */
    private void compare(String name, String id) {
        GlobalTable global = records.change(name, id, now -> {
            Table table = settled(now);
            return table == null ? now : expecting(withLocalChanges(now, table, here), SharedParts.of(table));
        });
        // An index goes before the columns change, and comes afterwards. A part that fails keeps no other waiting.
        List<String> indexes =
                global.seen().keySet().stream().filter(SharedParts::isIndex).toList();
        List<Runnable> steps = new ArrayList<>();
        indexes.forEach(part -> steps.add(() -> give(global, part, null)));
        global.seen().keySet().stream()
                .sorted(Comparator.comparing(SharedParts::isIndex))
                .forEach(part -> steps.add(() -> give(global, part, SharedParts.value(global.shared(), part))));
        StoreException first = null;
        for (Runnable step : steps) {
            try {
                step.run();
            } catch (StoreException failure) {
                first = first == null ? failure : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** Gives a part of the table a value, unless it has the wanted one, or a client has changed it meanwhile. */
    private void give(GlobalTable global, String part, @Nullable AttributeValue value) {
        AttributeValue wanted = SharedParts.value(global.shared(), part);
        Table table = global.seen().get(part).size() > 1 ? settled(global) : null;
        AttributeValue actual = table == null ? null : SharedParts.of(table).get(part);
        if (table == null || !global.seen().get(part).contains(digest(actual)) || Objects.equals(actual, wanted)) {
            return;
        }
        for (TableUpdate update : SharedParts.updates(table, part, value)) {
            if (update instanceof TableUpdate.AddIndex add) {
                store.beginIndex(add);
            } else {
                store.updateTable(update);
            }
        }
        if (Objects.equals(value, wanted)) {
            GlobalTable unused =
                    records.change(global.name(), global.id(), now -> applied(now, global.shared(), List.of(part)));
        }
    }

    /** Null while a client rewrites the rows: only the result of that change is shared. */
    private @Nullable Table settled(GlobalTable global) {
        Table table = global.shared().members().containsKey(here) ? replicas.replica(global.name(), global.id()) : null;
        return table == null || table.definition().schema().isChanging() || table.schemaFault() != null ? null : table;
    }

    /** The record with what the table has that the record neither has seen nor wants. */
    static GlobalTable withLocalChanges(GlobalTable global, Table table, String here) {
        Map<String, AttributeValue> actual = SharedParts.of(table);
        SharedDefinition shared = global.shared();
        SortedMap<String, List<Long>> seen = new TreeMap<>(global.seen());
        for (String part : names(global, actual)) {
            AttributeValue value = actual.get(part);
            if (!Objects.equals(value, SharedParts.value(shared, part))
                    && !seen.getOrDefault(part, List.of(digest(null))).contains(digest(value))) {
                shared = SharedParts.with(shared, part, value, here);
            }
            if (Objects.equals(value, SharedParts.value(shared, part))) {
                seen.put(part, List.of(digest(value)));
            }
        }
        return global.with(shared, here).withSeen(seen);
    }

    /** The record that takes the wanted values, and the gap before each, for its own work and not for that of a client. */
    static GlobalTable expecting(GlobalTable global, Map<String, AttributeValue> actual) {
        SortedMap<String, List<Long>> seen = new TreeMap<>(global.seen());
        for (String part : names(global, actual)) {
            AttributeValue wanted = SharedParts.value(global.shared(), part);
            if (!Objects.equals(actual.get(part), wanted)) {
                seen.put(
                        part,
                        Stream.of(actual.get(part), null, wanted)
                                .map(DefinitionSync::digest)
                                .distinct()
                                .sorted()
                                .toList());
            }
        }
        return global.withSeen(seen);
    }

    /** The record after the table has got some parts of a definition. Any other value of them is then a local change. */
    static GlobalTable applied(GlobalTable global, SharedDefinition shared, List<String> parts) {
        SortedMap<String, List<Long>> seen = new TreeMap<>(global.seen());
        parts.forEach(part -> seen.put(part, List.of(digest(SharedParts.value(shared, part)))));
        return global.withSeen(seen);
    }

    private static List<String> names(GlobalTable global, Map<String, AttributeValue> actual) {
        return Stream.concat(global.shared().parts().keySet().stream(), actual.keySet().stream())
                .filter(SharedParts::canChange)
                .distinct()
                .toList();
    }

    private static long digest(@Nullable AttributeValue value) {
        ByteWriter writer = new ByteWriter(256);
        if (value != null) {
            ValueEncoding.write(writer, value);
        }
        return SharedDefinition.digest(writer);
    }
}
