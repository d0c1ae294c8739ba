package io.partita.workbench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What pages have open, by the names that they have given it. A closed page says nothing, so the entry that was used longest ago makes room. Safe for any number of threads. */
final class KeptOpen<T extends AutoCloseable> {

    private static final System.Logger LOG = System.getLogger(KeptOpen.class.getName());
    private static final int MOST = 64;

    private final Map<String, T> entries = new LinkedHashMap<>(MOST, 0.75f, true);

    synchronized @Nullable T find(String name) {
        return entries.get(name);
    }

    /** @throws IllegalArgumentException if it is not open */
    T get(String name) {
        T entry = find(name);
        if (entry == null) {
            throw new IllegalArgumentException(
                    "the workbench has closed this result or session, because too many were open; run it again, or reload the page");
        }
        return entry;
    }

    void put(String name, T entry) {
        T replaced;
        synchronized (this) {
            replaced = entries.put(name, entry);
            if (entries.size() > MOST) {
                replaced = entries.remove(entries.keySet().iterator().next());
            }
        }
        dispose(replaced);
    }

    void close(String name) {
        T entry;
        synchronized (this) {
            entry = entries.remove(name);
        }
        dispose(entry);
    }

    void closeAll() {
        names().forEach(this::close);
    }

    private synchronized List<String> names() {
        return List.copyOf(entries.keySet());
    }

    private static void dispose(@Nullable AutoCloseable entry) {
        try {
            if (entry != null) {
                entry.close();
            }
        } catch (Exception failure) {
            LOG.log(System.Logger.Level.DEBUG, "A connection of the workbench did not close", failure);
        }
    }
}
