package io.partita.planner.execute.constraint;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.execute.read.KeyValues;
import io.partita.planner.execute.transaction.CurrentItems;
import io.partita.planner.execute.transaction.ItemId;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.constraint.KeyParts;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.error.QueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the guards of unique constraints in step with the rows. */
final class UniqueValues {
    private final CurrentItems items;
    private final long write;

    /** A value that a row comes to have. */
    private record WantedValue(SqlTable table, TableConstraint constraint, KeyParts key, Item row, ItemId guard) {
        QueryException violation() {
            return ConstraintErrors.duplicate(table, constraint.name(), key, row);
        }
    }

    /** @param write differs from that of other transactions */
    UniqueValues(CurrentItems items, long write) {
        this.items = items;
        this.write = write;
    }

    private static Stream<TableConstraint.Unique> guarded(SqlTable table) {
        return table.rules().all(TableConstraint.Unique.class).stream()
                .filter(unique -> unique.id() != TableConstraint.NO_GUARDS);
    }

    private static Stream<WantedValue> claims(SqlTable table, TableConstraint constraint, @Nullable Item row) {
        KeyParts key = table.rowRules().uniques().get(constraint.name());
        List<@Nullable AttributeValue> values = key.known(row);
        return values == null
                ? Stream.empty()
                : Stream.of(new WantedValue(
                        table, constraint, key, row, Guards.of(table).guard(constraint, values)));
    }

    /** The guards that a row has. */
    static List<ItemId> guards(SqlTable table, Item row) {
        return guarded(table)
                .flatMap(unique -> claims(table, unique, row))
                .map(WantedValue::guard)
                .toList();
    }

    /** Reads the guards together that new rows of a table need. */
    void fetch(SqlTable table, List<Item> rows) {
        fetch(rows.stream()
                .flatMap(row -> guarded(table).flatMap(unique -> claims(table, unique, row)))
                .toList());
    }

    private void fetch(List<WantedValue> claims) {
        if (claims.size() > 1) {
            claims.stream()
                    .map(WantedValue::guard)
                    .collect(Collectors.groupingBy(ItemId::table, Collectors.mapping(ItemId::key, Collectors.toList())))
                    .forEach((table, keys) -> items.fetch(table, Guards.KEY, keys));
        }
    }

    /** The row that has a value of a new one in one of some constraints, or null. */
    @Nullable
    Item holder(SqlTable table, Set<String> constraints, Item row) {
        return guarded(table)
                .filter(unique -> constraints.contains(unique.name()))
                .flatMap(unique -> claims(table, unique, row))
                .map(this::holder)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private @Nullable Item holder(WantedValue claim) {
        Item guard = items.read(claim.guard());
        Item named = guard == null ? null : items.read(new ItemId(claim.table().name(), Guards.row(guard)));
        return named != null
                        && claim.key().known(claim.row()).equals(claim.key().known(named))
                ? named
                : null;
    }

    /**
     * Frees the values that rows give up, and then takes the new ones. So rows may exchange their values.
     *
     * @throws QueryException DUPLICATE_KEY
     */
    void follow(List<RowChange> changes) {
        List<WantedValue> claims = new ArrayList<>();
        for (RowChange change : changes) {
            SqlTable table = change.table();
            guarded(table)
                    .filter(unique -> change.affects(
                            table.rowRules().uniques().get(unique.name()).attributes()))
                    .forEach(unique -> {
                        claims(table, unique, change.before()).forEach(old -> items.write(Guards.delete(old.guard())));
                        claims(table, unique, change.after()).forEach(claims::add);
                    });
        }
        fetch(claims);
        claims.forEach(this::take);
    }

    private void take(WantedValue claim) {
        KeySchema schema = claim.table().definition().key();
        PrimaryKey row = KeyValues.of(schema, claim.row());
        Item holder = holder(claim);
        if (holder != null && !KeyValues.of(schema, holder).equals(row)) {
            throw claim.violation();
        }
        items.depend(claim.guard(), Guards.IDENTITY);
        items.write(Guards.put(claim.guard(), row, write, WriteOptions.DEFAULT));
        items.explain(claim.guard(), claim::violation);
    }
}
