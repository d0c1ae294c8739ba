package io.partita.engine.partitions.catalog;

import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.storage.WriteBatch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The forks of a catalog, and what they mean for its tables. Immutable. */
public final class Forks {
    private final Map<String, List<Table>> byDraft = new TreeMap<>();
    private final Map<Integer, Stack> stacks = new HashMap<>();
    private final Set<Integer> sources = new HashSet<>();
    private final Set<String> closedNames = new HashSet<>();
    private final Set<Integer> belowForks = new HashSet<>();

    /**
     * How a keyspace is read.
     *
     * @param layers the ids of keyspaces, newest first
     * @param own the position of the keyspace itself, which takes the writes
     * @param isClosed whether it must not be read, because the verdict of a commit may be out
     */
    public record Stack(List<Integer> layers, int own, boolean isClosed) {
        /** Whether older layers show through, so that a delete needs a tombstone. */
        public boolean hasBelow() {
            return own < layers.size() - 1;
        }
    }

    Forks(List<Table> tables) {
        for (Table table : tables) {
            if (!table.draft().isEmpty()) {
                add(table, table.forkState());
            }
        }
        closeLowerLayers(tables);
        // A table that has been published takes writes again, though its forks stay until they are folded.
        byDraft.keySet().stream()
                .filter(draft -> !isPublished(draft))
                .forEach(draft -> of(draft).forEach(this::addWaiting));
    }

    private void add(Table table, ForkState state) {
        byDraft.computeIfAbsent(table.draft(), first -> new ArrayList<>()).add(table);
        boolean isClosed = state.isClosed() && !table.isFork();
        for (Keyspace keyspace : table.keyspaces()) {
            List<Integer> layers = state.of(keyspace.id());
            if (isClosed || layers.size() > 1) {
                stacks.put(keyspace.id(), new Stack(layers, layers.indexOf(keyspace.id()), isClosed));
            }
        }
    }

    /** A published table may take the ids of an earlier fork. Until a replica set has that table, its copy of the fork lacks the later layers, and must not answer. */
    private void closeLowerLayers(List<Table> tables) {
        Set<Integer> lower = new HashSet<>();
        for (Table table : tables) {
            ForkState state = table.forkState();
            if (table.isFork() && (state.isClosed() || state.commitTime() != 0)) {
                state.layers().values().forEach(layers -> lower.addAll(layers.subList(1, layers.size())));
            }
        }
        if (!lower.isEmpty()) {
            tables.stream()
                    .filter(table -> !table.isFork())
                    .flatMap(table -> table.keyspaces().stream())
                    .forEach(keyspace -> lower.remove(keyspace.id()));
            lower.forEach(id -> stacks.put(id, new Stack(List.of(id), 0, true)));
        }
    }

    private void addWaiting(Table table) {
        sources.add(table.forkState().source());
        if (table.isFork()) {
            for (Keyspace keyspace : table.keyspaces()) {
                List<Integer> layers = table.forkState().of(keyspace.id());
                belowForks.addAll(layers.subList(layers.indexOf(keyspace.id()) + 1, layers.size()));
            }
        }
        if (table.forkState().isClosed()) {
            closedNames.add(table.forkState().future());
        }
    }

    public Set<String> drafts() {
        return Collections.unmodifiableSet(byDraft.keySet());
    }

    /** The forks of a draft, and the tables that it has closed or is folding into. */
    public List<Table> of(String draft) {
        return Collections.unmodifiableList(byDraft.getOrDefault(draft, List.of()));
    }

    /** The tables and forks that wait for the verdict of a draft. */
    public List<Table> closed(String draft) {
        return of(draft).stream().filter(table -> table.forkState().isClosed()).toList();
    }

    /** A version that is higher for each closing of a draft's tables, and 0 while they are open. */
    public long closedAt(String draft) {
        return closed(draft).stream().mapToLong(Table::version).min().orElse(0);
    }

    /** Whether the commit of a draft has begun. */
    public boolean isCommitting(String draft) {
        return of(draft).stream()
                .anyMatch(table -> !table.isFork() || table.forkState().isClosed());
    }

    /** Whether the forks of a draft have taken the places of their tables. */
    public boolean isPublished(String draft) {
        return of(draft).stream().anyMatch(Table::takesInCommit);
    }

    public boolean hasStacks() {
        return !stacks.isEmpty();
    }

    /** Returns null if a key is read as it is stored. */
    public @Nullable Stack stackOf(byte[] storageKey) {
        return hasStacks() && isOfKeyspace(storageKey) ? stacks.get(Keyspace.idOf(storageKey)) : null;
    }

    private static boolean isOfKeyspace(byte[] storageKey) {
        return storageKey.length > Integer.BYTES
                && storageKey[0] >= Space.ITEMS.code()
                && storageKey[0] <= Space.COLLECTIONS.code();
    }

    /** Whether one of some changes shows through a fork that is not published yet. */
    public boolean showThrough(List<WriteBatch.Change> changes) {
        return !belowForks.isEmpty()
                && changes.stream()
                        .anyMatch(change ->
                                isOfKeyspace(change.key()) && belowForks.contains(Keyspace.idOf(change.key())));
    }

    /** Whether a key belongs to a table that waits for a verdict. */
    public boolean isClosed(byte[] storageKey) {
        Stack stack = stackOf(storageKey);
        return stack != null && stack.isClosed;
    }

    public boolean isClosed(Keyspace keyspace) {
        Stack stack = hasStacks() ? stacks.get(keyspace.id()) : null;
        return stack != null && stack.isClosed;
    }

    /** Whether the sizes of a key's partition say how many entries a reader finds there. */
    public boolean isCounted(byte[] storageKey) {
        Stack stack = stackOf(storageKey);
        return stack == null || !(stack.isClosed || stack.hasBelow());
    }

    /** Whether a table takes no writes, because a fork or a commit relies on its rows. */
    public boolean isFrozen(Table table) {
        return !byDraft.isEmpty()
                && (sources.contains(table.id()) || table.forkState().isClosed());
    }

    /** Whether the partitions of a table have to stay as they are, because those of a layer lie beside them. */
    public boolean isPinned(Table table) {
        return isFrozen(table)
                || table.forkState().isFolding()
                || !table.forkState().layers().isEmpty();
    }

    /** Whether the partitions of a table stay in their replica sets. Only a set that has a fork knows that its source is frozen. */
    public boolean forbidMoves(Table table) {
        return isPinned(table) || table.forkState().source() != 0;
    }

    /** Whether sweeps leave a table alone. */
    public boolean concern(Table table) {
        return table.isFork() || isPinned(table);
    }

    /** The present and future names of the tables that wait for a verdict. */
    public Set<String> closedNames() {
        return Collections.unmodifiableSet(closedNames);
    }
}
