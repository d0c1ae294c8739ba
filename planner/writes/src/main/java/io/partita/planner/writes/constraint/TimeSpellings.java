package io.partita.planner.writes.constraint;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.planner.catalog.table.MixedTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.StoredItems;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Chooses the spelling in which a row's {@link MixedTimes} are stored, so that keys agree with {@code =}. For one thread. */
final class TimeSpellings {

    private final CurrentItems items;
    private final Arguments arguments;
    private final Execution execution;
    private final boolean checksAtCommit;

    TimeSpellings(CurrentItems items, ReadContext context) {
        this.items = items;
        this.arguments = context.arguments();
        this.execution = context.execution();
        this.checksAtCommit = checksAtCommit(context);
    }

    /** Whether a commit checks the other spellings. At Amazon they are only read, because each check would take one of the 100 items. */
    static boolean checksAtCommit(ReadContext context) {
        return context.store().capabilities().transactions()
                && !context.execution()
                        .options()
                        .transactions()
                        .limit(context.store().capabilities())
                        .equals(TransactionLimit.AMAZON);
    }

    /**
     * Whether some writes are new rows whose keys meet no time of the other kind, in the store or among themselves. Where a commit
     * would not check that, they need no transaction.
     */
    static boolean areUnrivalled(SqlTable table, List<WriteRequest> requests, ItemStore store, ReadContext context) {
        UniqueKey key = UniqueKey.primary(table);
        // Outside UTC, the place of a packed key may hold another time with the same digits.
        boolean sharesPlaces = !key.times().columns().stream().allMatch(key.schema()::contains)
                && !context.arguments().timeZone().normalized().equals(ZoneOffset.UTC);
        Set<ItemId> places = new HashSet<>();
        List<ItemId> rivals = new ArrayList<>();
        for (WriteRequest request : requests) {
            if (!(request instanceof WriteRequest.Put put)) {
                return false;
            }
            ItemId own = key.place(put.item());
            List<ItemId> others = otherPlaces(table, put.item(), context.arguments());
            if (!places.add(own) || !others.stream().allMatch(places::add)) {
                return false;
            }
            rivals.addAll(others);
            if (sharesPlaces) {
                rivals.add(own);
            }
        }
        StoredItems stored = new StoredItems(store);
        try {
            stored.fetch(
                    table.name(), key.schema(), rivals.stream().map(ItemId::key).toList());
            return rivals.stream().allMatch(place -> stored.peek(place) == null);
        } catch (StoreException unread) {
            // The transaction meets the same failure, and finds the row that causes it.
            return false;
        } finally {
            context.execution().addCapacity(stored.takeConsumed());
        }
    }

    /** The other items that may hold the row with this key. */
    static List<ItemId> otherPlaces(SqlTable table, Item row, Arguments arguments) {
        if (table.hasSeveralKeys()) {
            return table.underOtherKeys(row, arguments).stream()
                    .map(other -> placeOf(table, other))
                    .toList();
        }
        return MixedTimes.areInKeyOf(table) ? UniqueKey.primary(table).otherPlaces(row, arguments) : List.of();
    }

    /** An updated row under its former key, if its new one differs only in the form of a time. */
    static Item underKeyOf(Item former, Item row, SqlTable table, Arguments arguments) {
        WriteKeys.require(table, row);
        return table.underOtherKeys(row, arguments).stream()
                .filter(other -> placeOf(table, other).equals(placeOf(table, former)))
                .findFirst()
                .orElse(row);
    }

    private static ItemId placeOf(SqlTable table, Item row) {
        return new ItemId(table.name(), KeyValues.of(table.definition().key(), row));
    }

    /** The row in the form that the application has given to its key. A row that is new keeps the first form. */
    private Item inStoredForm(SqlTable table, Item row) {
        KeyValidation.check(table.definition().key(), placeOf(table, row).key());
        List<Item> others = items.read(placeOf(table, row)) == null ? table.underOtherKeys(row, arguments) : List.of();
        for (Item other : others) {
            if (items.read(placeOf(table, other)) != null) {
                return table.rowRules().complete(other);
            }
        }
        if (checksAtCommit) {
            others.forEach(other -> items.dependIfRoom(placeOf(table, other), Set.of()));
        }
        return row;
    }

    /** Why a store refuses the check of the other spellings although it may take the rows; null for any other refusal. */
    static @Nullable String obstacle(StoreException refusal) {
        return refusal.code() == ErrorCode.ACCESS_DENIED
                ? "that needs the permissions GetItem, BatchGetItem and ConditionCheckItem"
                : null;
    }

    /** A new or moved row with the key of the stored row that it equals, or else with a free key. */
    Item withKey(SqlTable table, Item row) {
        if (table.hasSeveralKeys()) {
            return inStoredForm(table, row);
        } else if (!MixedTimes.areInKeyOf(table)) {
            return row;
        }
        UniqueKey key = UniqueKey.primary(table);
        KeyValidation.check(key.schema(), KeyValues.of(key.schema(), row));
        Item holder = key.holders(row, items::read, arguments).findFirst().orElse(null);
        if (holder == null) {
            Item placed = inFreePlace(key, key.times().spellings(row, arguments), occupant -> false);
            keepFree(key, placed);
            return placed;
        }
        Map<String, AttributeValue> attributes = new HashMap<>(row.attributes());
        key.times().columns().forEach(column -> attributes.put(column, holder.get(column)));
        return table.rowRules().complete(Item.of(attributes));
    }

    /** A row whose unique values are not in the places of other times. It keeps its primary key. */
    Item withUniqueValues(SqlTable table, Item row, Predicate<String> isWritten) {
        Item placed = row;
        for (UniqueKey key : UniqueKey.guarded(table).toList()) {
            if (!key.times().isEmpty() && key.parts().attributes().stream().anyMatch(isWritten)) {
                MixedTimes open = new MixedTimes(key.times().columns().stream()
                        .filter(column -> !table.primaryKey().contains(column))
                        .toList());
                placed = inFreePlace(
                        key,
                        open.spellings(placed, arguments),
                        occupant -> key.isSameRow(occupant, row) || key.times().areEqual(occupant, row, arguments));
            }
        }
        return placed;
    }

    private Item inFreePlace(UniqueKey key, List<Item> spellings, Predicate<Item> isHarmless) {
        for (int i = 0; i < spellings.size(); i++) {
            Item occupant = key.occupant(spellings.get(i), items::read);
            if (occupant == null || isHarmless.test(occupant)) {
                if (i > 0) {
                    execution.warn(new Warning(
                            Warning.OTHER_TYPE,
                            "a time is stored as the equal one of the other kind, because "
                                    + ConstraintErrors.sameDigits(key)));
                }
                return key.table().rowRules().complete(spellings.get(i));
            }
        }
        throw ConstraintErrors.noPlace(key);
    }

    /** Makes the commit fail if another client stores the value of a row in another spelling. That never makes a transaction too large. */
    void keepFree(UniqueKey key, Item row) {
        if (checksAtCommit) {
            Set<String> seen = key.constraint() == null ? Set.copyOf(key.times().columns()) : Guards.IDENTITY;
            key.otherPlaces(row, arguments).forEach(place -> items.dependIfRoom(place, seen));
        }
    }
}
