package io.partita.planner.catalog;

import com.google.common.collect.Maps;
import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.system.SystemTable;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.NameLength;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The sequences of a store: one item each in an ordinary table, so that they work over any endpoint. Nothing is cached
 * and nothing is part of a transaction. So no number is given out twice, and a statement that fails leaves a gap.
 *
 * <p>Safe to share between threads. All methods report failures as {@link QueryException}.
 */
public final class Sequences {
    private static final String TABLE = SystemTable.SEQUENCES.tableName();

    private static final int MOST_ATTEMPTS = 3;
    private static final String NAME = SystemTable.SEQUENCES.partitionKey();
    private static final String START = "start";
    private static final String INCREMENT = "increment";
    private static final String TAKEN = "taken";
    private static final String FIRST = "first";
    private static final String MIN = "min";
    private static final String MAX = "max";
    private static final String CYCLES = "cycles";
    private static final String SPELLING = "spelling";

    private final ItemStore store;
    private final Predicate<String> isListed;

    /** The sequences of a store that is no transaction. */
    public Sequences(ItemStore store) {
        this(store, name -> true);
    }

    Sequences(ItemStore store, Predicate<String> isListed) {
        this.isListed = isListed;
        this.store = store;
    }

    /** The name of the sequence of an identity column in the region with a range. */
    public static String nameInRange(String sequence, long range) {
        return range <= 0 ? sequence : sequence + "@" + range;
    }

    /** All sequences, by name. */
    public List<Sequence> all() {
        return ask(() -> SystemTable.SEQUENCES.readAll(store, "")).stream()
                .map(Sequences::sequence)
                .filter(sequence -> isListed.test(sequence.name()))
                .sorted(Comparator.comparing(Sequence::name))
                .toList();
    }

    /** The sequence of a name, or null. */
    public @Nullable Sequence find(String name) {
        try {
            Item item = store.get(new GetRequest(TABLE, key(name), Projection.ALL, true))
                    .item();
            return item == null ? null : sequence(item);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return null;
            }
            throw QueryException.of(failure);
        }
    }

    /** Creates a sequence; false if its name is taken. */
    public boolean create(Sequence sequence) {
        return ask(() -> NamedItems.put(store, SystemTable.SEQUENCES, item(sequence), false));
    }

    public static Item item(Sequence sequence) {
        Map<String, AttributeValue> item = new HashMap<>(attributes(sequence));
        item.put(NAME, AttributeValue.of(sequence.name()));
        if (sequence.spelling() != null) {
            item.put(SPELLING, AttributeValue.of(sequence.spelling()));
        }
        return Item.of(item);
    }

    /** Creates the sequence of a column, and returns its name. A renamed table keeps its sequence, so the wanted name can be taken. */
    public String createUnderFreeName(Sequence wanted) {
        Sequence sequence = wanted;
        for (int suffix = 1; !createIfFree(sequence); suffix++) {
            sequence = wanted.named(Objects.requireNonNullElse(wanted.spelling(), wanted.name()) + suffix);
        }
        return sequence.name();
    }

    private boolean createIfFree(Sequence sequence) {
        try {
            return create(sequence);
        } catch (QueryException failure) {
            if (!String.valueOf(failure.getMessage()).contains(RefusalTexts.ITEM_OF_OTHER_TABLE)) {
                throw failure;
            }
            return false;
        }
    }

    private static Map<String, AttributeValue> attributes(Sequence sequence) {
        Sequence.Limits limits = sequence.limits();
        return Map.of(
                START,
                AttributeValue.of(sequence.start()),
                INCREMENT,
                AttributeValue.of(sequence.increment()),
                TAKEN,
                AttributeValue.of(sequence.taken()),
                FIRST,
                AttributeValue.of(limits.first()),
                MIN,
                AttributeValue.of(limits.min()),
                MAX,
                AttributeValue.of(limits.max()),
                CYCLES,
                AttributeValue.of(limits.cycles()));
    }

    /** Drops a sequence; false if there is none of this name. */
    public boolean drop(String name) {
        return ask(() -> NamedItems.delete(store, SystemTable.SEQUENCES, name.toLowerCase(Locale.ROOT)));
    }

    /** Replaces a sequence by what follows from it. It repeats that if another client takes numbers meanwhile. */
    public void change(String name, UnaryOperator<Sequence> change) {
        change(name, change, attribute -> true);
    }

    /** Sets the position of a sequence, which belongs to no transaction. */
    public void set(String name, long number, boolean isTaken) {
        change(name, sequence -> sequence.at(number, isTaken), Sequences::isOfPosition);
    }

    private static boolean isOfPosition(String attribute) {
        return attribute.equals(START) || attribute.equals(TAKEN);
    }

    /** Whether an update of an item only takes numbers or sets the position. */
    public static boolean movesOnly(Update update) {
        return update.actions().stream()
                .allMatch(action -> isOfPosition(action.path().attribute()));
    }

    /** The condition that the item of a sequence is defined as it was read, and has given out at most so many numbers. */
    public static Condition stillDefined(Sequence read, long mostTaken) {
        return new Condition.And(List.of(
                Condition.equal(Path.of(START), AttributeValue.of(read.start())),
                Condition.equal(Path.of(INCREMENT), AttributeValue.of(read.increment())),
                new Condition.Comparison(
                        Condition.Comparator.LESS_OR_EQUAL,
                        Path.of(TAKEN),
                        new Operand.Constant(AttributeValue.of(mostTaken)))));
    }

    private void change(String name, UnaryOperator<Sequence> change, Predicate<String> isWritten) {
        while (true) {
            Sequence now = take(name, 0, cost -> {});
            List<Update.Action> actions = new ArrayList<>();
            new TreeMap<>(Maps.filterKeys(attributes(change.apply(now)), isWritten::test))
                    .forEach((attribute, value) ->
                            actions.add(new Update.SetTo(Path.of(attribute), new Update.Constant(value))));
            if (updateIfStill(now, actions)) {
                return;
            }
        }
    }

    /** Gives a sequence another name in one transaction, so that no number is given out under both. */
    public void rename(String name, String newName) {
        while (true) {
            Sequence now = take(name, 0, cost -> {});
            if (now.name().equalsIgnoreCase(newName) && !now.shown().equals(newName)) {
                if (updateIfStill(
                        now,
                        List.of(new Update.SetTo(
                                Path.of(SPELLING), new Update.Constant(AttributeValue.of(newName)))))) {
                    return;
                }
                continue;
            } else if (find(newName) != null) {
                throw new QueryException(
                        QueryErrorCode.DUPLICATE_TABLE, "there is a sequence \"" + newName + "\" already");
            }
            if (ask(() -> NamedItems.rename(
                    store, SystemTable.SEQUENCES, now.name(), unchanged(now), item(now.named(newName))))) {
                return;
            }
            CallLimit.current().check();
        }
    }

    /** The first 63 bytes of a name, unless a sequence of the dialect sql has all of it. */
    public String orCut(String name) {
        return NameLength.of(name) > NameLength.LIMIT && find(name) == null
                ? NameLength.cut(name, NameLength.LIMIT)
                : name;
    }

    private static Condition unchanged(Sequence read) {
        return new Condition.And(List.of(
                Condition.equal(Path.of(START), AttributeValue.of(read.start())),
                Condition.equal(Path.of(TAKEN), AttributeValue.of(read.taken()))));
    }

    private boolean updateIfStill(Sequence read, List<Update.Action> actions) {
        try {
            store.write(new WriteRequest.UpdateItem(
                    TABLE, key(read.name()), new Update(actions), WriteOptions.onlyIf(unchanged(read))));
            return true;
        } catch (StoreException failure) {
            if (NamedItems.isAbsent(failure)) {
                return false;
            }
            throw QueryException.of(failure);
        }
    }

    /** Makes a sequence go on after a number, unless it does so already. */
    public void pass(String name, long number) {
        Sequence now = find(name);
        long missing = now == null
                ? 0
                : now.numbers(now.start(), number)
                                .min(BigInteger.valueOf(Long.MAX_VALUE))
                                .longValue()
                        - now.taken();
        if (missing > 0) {
            take(name, missing, cost -> {});
        }
    }

    /** Takes numbers with one write, and returns the sequence as it was before. The write is repeated if its outcome is unknown, which can only leave a gap. */
    public Sequence take(String name, long count, Consumer<Consumed> cost) {
        Update add = new Update(List.of(new Update.Add(Path.of(TAKEN), AttributeValue.of(count))));
        WriteRequest request = new WriteRequest.UpdateItem(
                TABLE,
                key(name),
                add,
                NamedItems.ifPresent(SystemTable.SEQUENCES).returning(ReturnValues.ALL_OLD));
        for (int attempt = 1; ; attempt++) {
            try {
                WriteResponse response = store.write(request);
                cost.accept(response.consumed());
                return sequence(Objects.requireNonNull(response.attributes()));
            } catch (StoreException failure) {
                if (NamedItems.isAbsent(failure)) {
                    throw new QueryException(
                            QueryErrorCode.UNKNOWN_TABLE,
                            "there is no sequence \"" + name + "\"; CREATE SEQUENCE " + DefinitionText.name(name)
                                    + " START WITH .. creates it. If its renaming was interrupted, run that again instead");
                } else if (failure.code().outcome() != ErrorCode.Outcome.UNKNOWN) {
                    throw QueryException.of(failure);
                } else if (attempt == MOST_ATTEMPTS || CallLimit.current().reasonOfThisThread() != null) {
                    throw QueryException.of(new StoreException(
                            ErrorCode.UNAVAILABLE,
                            "the sequence \"" + name + "\" gave no number: " + failure.getMessage(),
                            CallLimit.current().reasonOfThisThread()));
                }
            }
        }
    }

    private static PrimaryKey key(String name) {
        return PrimaryKey.of(AttributeValue.of(name.toLowerCase(Locale.ROOT)));
    }

    /** The sequence of an item. Drivers before 0.3.0 store no limits. */
    public static Sequence sequence(Item item) {
        StoredMap map = new StoredMap(item.attributes());
        try {
            Sequence plain = new Sequence(map.text(NAME), map.number(START), map.number(INCREMENT), map.number(TAKEN));
            return !map.has(FIRST)
                    ? plain
                    : new Sequence(
                            plain.name(),
                            plain.start(),
                            plain.increment(),
                            plain.taken(),
                            new Sequence.Limits(map.number(FIRST), map.number(MIN), map.number(MAX), map.flag(CYCLES)),
                            map.has(SPELLING) ? map.text(SPELLING) : null);
        } catch (IllegalArgumentException | ArithmeticException damaged) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_DEFINITION,
                    "an item of " + TABLE
                            + " lacks a number in start, increment or taken; delete it, and create the sequence again",
                    damaged);
        }
    }

    private static <T> T ask(Supplier<T> request) {
        try {
            return request.get();
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }
}
