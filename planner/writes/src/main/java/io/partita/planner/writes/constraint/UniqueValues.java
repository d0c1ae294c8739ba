package io.partita.planner.writes.constraint;

import io.partita.engine.api.error.RefusalReason;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.WriteOptions;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the guards of unique constraints in step with the rows. */
final class UniqueValues {
    private final CurrentItems items;
    private final TimeSpellings spellings;
    private final Arguments arguments;
    private final Predicate<SqlTable> isStrict;
    private final long write;

    /** A unique value of a row. */
    private record WantedValue(UniqueKey key, Item row, ItemId guard) {
        QueryException violation() {
            return key.duplicate(row);
        }

        PrimaryKey rowKey() {
            return KeyValues.of(key.table().definition().key(), row);
        }
    }

    /** @param write differs from that of other transactions */
    UniqueValues(
            CurrentItems items,
            TimeSpellings spellings,
            Arguments arguments,
            Predicate<SqlTable> isStrict,
            long write) {
        this.isStrict = isStrict;
        this.items = items;
        this.spellings = spellings;
        this.arguments = arguments;
        this.write = write;
    }

    private static Stream<WantedValue> claims(UniqueKey key, @Nullable Item row) {
        return Stream.ofNullable(key.place(row)).map(guard -> new WantedValue(key, row, guard));
    }

    /** Reads the guards together that new rows of a table need. */
    void fetch(SqlTable table, List<Item> rows) {
        fetch(UniqueKey.guarded(table)
                .flatMap(key -> rows.stream().flatMap(row -> claims(key, row)))
                .toList());
    }

    private void fetch(List<WantedValue> claims) {
        items.lock(places(claims.stream()).map(UniqueValues::lock));
        if (claims.size() > 1) {
            places(claims.stream())
                    .collect(Collectors.groupingBy(ItemId::table, Collectors.mapping(ItemId::key, Collectors.toList())))
                    .forEach((table, keys) -> fetch(table, keys));
        }
    }

    private Stream<ItemId> places(Stream<WantedValue> claims) {
        return claims.flatMap(claim ->
                Stream.concat(Stream.of(claim.guard()), claim.key().otherPlaces(claim.row(), arguments).stream()));
    }

    private static Lock lock(ItemId id) {
        return id.lock(LockMode.FOR_NO_KEY_UPDATE);
    }

    private void fetch(String guards, List<PrimaryKey> keys) {
        try {
            items.fetch(guards, Guards.KEY, keys);
        } catch (StoreException refusal) {
            // The read of each single guard shows which one it is.
            if (refusal.refusalReason() != RefusalReason.FORBIDDEN_ROW) {
                throw refusal;
            }
        }
    }

    /** The row that has a value of a new one in one of some constraints, or null. */
    @Nullable
    Item holder(SqlTable table, Set<String> constraints, Item row) {
        List<UniqueKey> keys = UniqueKey.guarded(table)
                .filter(key -> constraints.contains(key.name()))
                .toList();
        return items.findLocked(
                reader -> keys.stream()
                        .flatMap(key -> key.holders(row, reader, arguments))
                        .findFirst()
                        .orElse(null),
                holder -> holder == null
                        ? places(keys.stream().flatMap(key -> claims(key, row)))
                                .map(UniqueValues::lock)
                                .toList()
                        : List.of(lock(new ItemId(
                                table.name(), KeyValues.of(table.definition().key(), holder)))));
    }

    /**
     * Frees the values that rows give up, and then takes the new ones. So rows may exchange their values.
     *
     * @throws QueryException DUPLICATE_KEY
     */
    void follow(List<RowChange> changes) {
        List<WantedValue> former = new ArrayList<>();
        List<WantedValue> claims = new ArrayList<>();
        for (RowChange change : changes) {
            UniqueKey.guarded(change.table())
                    .filter(unique -> change.affects(unique.parts().attributes()))
                    .forEach(unique -> {
                        claims(unique, change.before()).forEach(former::add);
                        ItemId guard = unique.place(change.after());
                        if (guard != null) {
                            claims.add(new WantedValue(unique, change.after(), guard));
                        } else if (change.after() != null && isStrict.test(change.table())) {
                            unique.parts().requireValues(change.after());
                        }
                    });
        }
        fetch(Stream.concat(former.stream(), claims.stream()).toList());
        List<WantedValue> shared = new ArrayList<>();
        former.forEach(value -> free(value, shared));
        claims.forEach(this::take);
        shared.forEach(this::handOver);
    }

    /**
     * A row that the protocol has written may share its value with the row that holds the guard.
     *
     * @param shared receives the value if other rows may have it too
     */
    private void free(WantedValue former, List<WantedValue> shared) {
        Item guard = items.read(former.guard());
        if (guard == null) {
            return;
        }
        items.depend(former.guard(), Guards.isShared(guard) ? Guards.IDENTITY : Guards.HOLDER);
        if (Guards.row(guard).equals(former.rowKey())) {
            items.write(Guards.delete(former.guard()));
            if (Guards.isShared(guard)) {
                shared.add(former);
            }
        } else if (Guards.isShared(guard)) {
            items.write(Guards.delete(Guards.link(former.guard(), former.rowKey())));
            items.write(Guards.share(former.guard(), write));
        }
    }

    /** Gives a guard to the next row that has its value. Each change of its links also changes the guard, on which the commit depends. */
    private void handOver(WantedValue former) {
        ItemId guard = former.guard();
        items.forEach(guard.table(), Guards.KEY, Guards.links(guard), link -> {
            if (items.read(guard) != null) {
                items.write(Guards.share(guard, write));
                return false;
            }
            PrimaryKey row = Guards.row(link);
            items.write(Guards.delete(Guards.link(guard, row)));
            if (guard.equals(former.key()
                    .place(items.read(new ItemId(former.key().table().name(), row))))) {
                items.write(Guards.put(guard, row, write, WriteOptions.DEFAULT));
            }
            return true;
        });
    }

    private void take(WantedValue claim) {
        UniqueKey key = claim.key();
        boolean refuses = isStrict.test(key.table());
        if (refuses && isHeldByAnother(claim)) {
            throw claim.violation();
        }
        Item occupant = refuses && key.times().isEmpty() ? null : key.occupant(claim.row(), items::read);
        boolean isTaken = occupant != null && !key.isSameRow(occupant, claim.row());
        if (isTaken && refuses) {
            throw ConstraintErrors.noPlace(key);
        }
        spellings.keepFree(key, claim.row());
        items.depend(claim.guard(), Guards.IDENTITY);
        if (isTaken) {
            items.write(
                    Guards.put(Guards.link(claim.guard(), claim.rowKey()), claim.rowKey(), 0, WriteOptions.DEFAULT));
            items.write(Guards.share(claim.guard(), write));
        } else {
            items.write(Guards.put(claim.guard(), claim.rowKey(), write, WriteOptions.DEFAULT));
            items.explain(claim.guard(), claim::violation);
        }
    }

    /** A user who may use only some rows learns that a value is taken, but not by which row. */
    private boolean isHeldByAnother(WantedValue claim) {
        try {
            return claim.key().isHeldByAnother(claim.row(), items::read, arguments);
        } catch (StoreException refusal) {
            if (refusal.refusalReason() != RefusalReason.FORBIDDEN_ROW) {
                throw refusal;
            }
            return true;
        }
    }
}
