package io.partita.engine.partitions.lock;

import io.partita.engine.api.lock.Lock;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.metadata.TokenHomes;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says which replica sets keep a lock. That of a row lies with the row. A strong lock of a table lies at all homes of tokens, so a weak one
 * may lie at any of them: it goes where its owner locks a row anyway.
 *
 * @param catalog null in a single engine. The hash of a row or an owner chooses its home then
 */
public record LockHomes(TokenHomes ofTokens, @Nullable Catalog catalog) {

    boolean isSingle() {
        return catalog == null && ofTokens.current().size() == 1;
    }

    /** All that may have a lock. */
    List<Integer> all() {
        return catalog == null
                        || ofTokens.current().containsAll(catalog.localities().hosts())
                ? ofTokens.current()
                : Stream.concat(ofTokens.current().stream(), catalog.localities().hosts().stream())
                        .distinct()
                        .toList();
    }

    /** Whether only the owner's answers show where a lock lies. */
    boolean isAnywhere(Lock lock) {
        return catalog != null && lock.key() == null && lock.mode().isWeak();
    }

    /** @param next the lock that the owner takes after this one, or null */
    List<Integer> of(Lock lock, @Nullable Lock next, String owner) {
        if (lock.key() != null) {
            return List.of(ofRow(lock));
        } else if (!lock.mode().isWeak()) {
            return ofTokens.current();
        }
        Table table = catalog == null ? null : catalog.table(lock.table());
        int near = table == null
                ? -1
                : next != null && next.key() != null
                        ? ofRow(next)
                        : table.locality().home();
        return List.of(ofTokens.current().contains(near) ? near : ofTokens.of(owner));
    }

    private int ofRow(Lock row) {
        Table table = catalog == null ? null : catalog.table(row.table());
        if (table != null && table.isGatheredIn(table.locality().home())) {
            return table.locality().home();
        }
        Partition partition = table == null ? null : RowPlaces.partition(catalog, row);
        return partition == null ? LockRouter.homeOf(row, ofTokens) : partition.replicaSetId();
    }

    /** The storage key of a lock's row if the lock lies with that row, or else null. */
    public byte @Nullable [] rowOf(Lock lock) {
        return catalog == null ? null : RowPlaces.storageKey(catalog, lock);
    }
}
