package io.partita.planner.catalog;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.system.SystemTable;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.catalog.constraint.UserTypeEncoding;
import io.partita.planner.catalog.table.NameMatch;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.UserType;
import io.partita.planner.values.type.ValueJson;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The enums and domains of a store: one item of a system table for each. Safe to share between threads. */
public final class UserTypes {
    private static final SystemTable TABLE = SystemTable.TYPES;
    private static final String DEFINITION = "definition";
    private static final String STATEMENT = "unfinished";
    private static final String TARGET = "target";

    private final ItemStore store;
    private final Runnable onChange;
    private final AtomicLong generation = new AtomicLong();
    private final AtomicReference<@Nullable Map<String, UserType>> lastRead = new AtomicReference<>();

    /** @param onChange runs when a read finds other types than the read before, on which plans may rest */
    UserTypes(ItemStore store, Runnable onChange) {
        this.store = store;
        this.onChange = onChange;
    }

    /** All types by name, as the store has them now. A user who may not read them has none. */
    public Map<String, UserType> all() {
        long begun = generation.get();
        Map<String, UserType> types = new TreeMap<>();
        try {
            TABLE.readAll(store, "").stream().flatMap(UserTypes::decode).forEach(type -> types.put(type.name(), type));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw QueryException.of(failure);
            }
        }
        Map<String, UserType> before = lastRead.getAndSet(types);
        if (generation.get() != begun) {
            // A type has changed during the read, so the next caller reads again.
            lastRead.set(null);
        }
        if (before != null && !before.equals(types)) {
            onChange.run();
        }
        return Collections.unmodifiableMap(types);
    }

    /** The type of a name, or null. It is believed for as long as the description of a table. */
    public @Nullable UserType find(Identifier name) {
        Map<String, UserType> known = lastRead.get();
        UserType type = known == null ? null : known.get(stored(name));
        return type == null ? among(all(), name) : type;
    }

    /** The one among some types that a name means, or null. */
    public static @Nullable UserType among(Map<String, UserType> types, Identifier name) {
        String found = NameMatch.of(new Identifier(stored(name), name.quoted(), name.position()), types.keySet())
                .found();
        return found == null ? null : types.get(found);
    }

    /** The name that a new type gets: in small letters unless it is quoted. */
    public static String stored(Identifier name) {
        return name.quoted() ? name.text() : name.text().toLowerCase(Locale.ROOT);
    }

    /** Reads the types again if a statement has used one. */
    void refresh() {
        Map<String, UserType> known = lastRead.get();
        if (known != null && !known.isEmpty()) {
            all();
        }
    }

    void forget() {
        generation.incrementAndGet();
        lastRead.set(null);
    }

    /**
     * Creates, changes, renames or drops a type.
     *
     * @param before null for a new type
     * @param after null to drop it
     * @return false if another client has changed the type since it was read, or has taken the name
     */
    public boolean replace(@Nullable UserType before, @Nullable UserType after) {
        if (before == null) {
            return NamedItems.put(store, TABLE, item(after), false);
        } else if (after == null) {
            return NamedItems.delete(store, TABLE, before.name());
        }
        Condition unchanged = Condition.equal(Path.of(DEFINITION), item(before).get(DEFINITION));
        if (after.name().equals(before.name())) {
            return NamedItems.replace(store, TABLE, unchanged, item(after));
        }
        return store.capabilities().transactions()
                ? NamedItems.rename(store, TABLE, before.name(), unchanged, item(after))
                : replace(null, after) && replace(before, null);
    }

    /**
     * Requires that no other change of a type is unfinished. That change has reached only some tables, and could not be finished after this one.
     *
     * @return whether this very change is unfinished
     */
    public boolean requireNoOtherChange(UserType before, @Nullable UserType after) {
        Item marked = TABLE.readAll(store, "").stream()
                .filter(item -> item.get(TARGET) != null
                        && AttributeValue.of(before.name()).equals(item.get(TABLE.partitionKey())))
                .findFirst()
                .orElse(null);
        if (marked != null
                && (after == null || !marked.get(TARGET).equals(item(after).get(DEFINITION)))) {
            throw new QueryException(
                    QueryErrorCode.LOCK_NOT_AVAILABLE,
                    "a change of the type \"" + before.name()
                            + "\" is running or was interrupted; wait for it, or finish it with: "
                            + new StoredMap(marked.attributes()).text(STATEMENT));
        }
        return marked != null;
    }

    /** Notes a change as unfinished, until {@link #replace} ends it. Returns false if another client was first. */
    public boolean begin(UserType before, UserType after, String statement) {
        Map<String, AttributeValue> marked = new HashMap<>(item(before).attributes());
        marked.put(STATEMENT, AttributeValue.of(statement));
        marked.put(TARGET, item(after).get(DEFINITION));
        return NamedItems.replace(
                store,
                TABLE,
                new Condition.And(List.of(
                        Condition.equal(Path.of(DEFINITION), marked.get(DEFINITION)),
                        new Condition.NotExists(Path.of(TARGET)))),
                Item.of(marked));
    }

    /** The definition is JSON text, because not every endpoint compares documents in a condition. */
    private static Item item(UserType type) {
        return Item.of(Map.of(
                TABLE.partitionKey(),
                AttributeValue.of(type.name()),
                DEFINITION,
                AttributeValue.of(ValueJson.of(UserTypeEncoding.encode(type)))));
    }

    /** An item that is no definition is passed over. */
    private static Stream<UserType> decode(Item item) {
        try {
            return ValueJson.parse(new StoredMap(item.attributes()).text(DEFINITION))
                            instanceof AttributeValue.MapValue map
                    ? Stream.of(UserTypeEncoding.decode(new StoredMap(map.entries())))
                    : Stream.empty();
        } catch (IllegalArgumentException | StoreException | QueryException damaged) {
            return Stream.empty();
        }
    }
}
