package io.partita.planner.execute.constraint;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOptions;
import io.partita.planner.execute.read.KeyValues;
import io.partita.planner.execute.transaction.CurrentItems;
import io.partita.planner.execute.transaction.ItemId;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the guards of unique constraints in step with the rows. */
final class UniqueValues {
    private final CurrentItems items;
    private final TimeSpellings spellings;
    private final Arguments arguments;
    private final long write;

    /** A unique value of a row. */
    private record WantedValue(UniqueKey key, Item row, ItemId guard) {
        QueryException violation() {
            return key.duplicate(row);
        }
    }

    /** @param write differs from that of other transactions */
    UniqueValues(CurrentItems items, TimeSpellings spellings, Arguments arguments, long write) {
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
        if (claims.size() > 1) {
            claims.stream()
                    .flatMap(claim -> Stream.concat(
                            Stream.of(claim.guard()), claim.key().otherPlaces(claim.row(), arguments).stream()))
                    .collect(Collectors.groupingBy(ItemId::table, Collectors.mapping(ItemId::key, Collectors.toList())))
                    .forEach((table, keys) -> items.fetch(table, Guards.KEY, keys));
        }
    }

    /** The row that has a value of a new one in one of some constraints, or null. */
    @Nullable
    Item holder(SqlTable table, Set<String> constraints, Item row) {
        return UniqueKey.guarded(table)
                .filter(key -> constraints.contains(key.name()))
                .flatMap(key -> key.holders(row, items::read, arguments))
                .findFirst()
                .orElse(null);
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
                        claims(unique, change.after()).forEach(claims::add);
                    });
        }
        fetch(Stream.concat(former.stream(), claims.stream()).toList());
        former.forEach(this::free);
        claims.forEach(this::take);
    }

    /**
     * A row that the protocol has written may share its value with the row that holds the guard. The commit need not depend on this read: no
     * other row can take a guard while its row has the value.
     */
    private void free(WantedValue former) {
        Item guard = items.read(former.guard());
        if (guard != null
                && Guards.row(guard)
                        .equals(KeyValues.of(former.key().table().definition().key(), former.row()))) {
            items.write(Guards.delete(former.guard()));
        }
    }

    private void take(WantedValue claim) {
        UniqueKey key = claim.key();
        if (key.isHeldByAnother(claim.row(), items::read, arguments)) {
            throw claim.violation();
        }
        Item occupant = key.times().isEmpty() ? null : key.occupant(claim.row(), items::read);
        if (occupant != null && !key.isSameRow(occupant, claim.row())) {
            throw ConstraintErrors.noPlace(key);
        }
        PrimaryKey row = KeyValues.of(key.table().definition().key(), claim.row());
        spellings.keepFree(key, claim.row());
        items.depend(claim.guard(), Guards.IDENTITY);
        items.write(Guards.put(claim.guard(), row, write, WriteOptions.DEFAULT));
        items.explain(claim.guard(), claim::violation);
    }
}
