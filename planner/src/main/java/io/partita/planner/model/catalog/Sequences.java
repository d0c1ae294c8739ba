package io.partita.planner.model.catalog;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The sequences of a store: one item each in an ordinary table, so that they work over any endpoint. Nothing is cached
 * and nothing is part of a transaction. So no number is given out twice, and a statement that fails leaves a gap.
 *
 * <p>Safe to share between threads. All methods report failures as {@link QueryException}.
 */
public final class Sequences {
    static final String TABLE = "partita_sequences";

    private static final String NAME = "name";
    private static final String START = "start";
    private static final String INCREMENT = "increment";
    private static final String TAKEN = "taken";

    private static final TableDefinition DEFINITION = new TableDefinition(
            TABLE, new KeySchema(new KeyAttribute(NAME, AttributeType.S), null), List.of(), List.of(), Map.of());

    private final ItemStore store;

    /** The sequences of a store that is no transaction. */
    public Sequences(ItemStore store) {
        this.store = store;
    }

    /** All sequences, by name. */
    public List<Sequence> all() {
        return ask(() -> SystemTables.read(store, TABLE)).stream()
                .map(Sequences::sequence)
                .sorted(Comparator.comparing(Sequence::name))
                .toList();
    }

    /** Creates a sequence; false if its name is taken. */
    public boolean create(Sequence sequence) {
        Item item = Item.of(Map.of(
                NAME,
                AttributeValue.of(sequence.name()),
                START,
                AttributeValue.of(sequence.start()),
                INCREMENT,
                AttributeValue.of(sequence.increment()),
                TAKEN,
                AttributeValue.of(sequence.taken())));
        return ask(() -> SystemTables.put(store, DEFINITION, item, false));
    }

    /** Drops a sequence; false if there is none of this name. */
    public boolean drop(String name) {
        return ask(() -> SystemTables.delete(store, DEFINITION, name.toLowerCase(Locale.ROOT)));
    }

    /** Sets the number that a sequence gives out next. */
    public void restart(String name, long start) {
        update(name, set(START, start), set(TAKEN, 0));
    }

    /** Takes numbers with one write, and returns the sequence as it was before. */
    public Sequence take(String name, int count, Consumer<Consumed> cost) {
        WriteResponse response = update(name, new Update.Add(Path.of(TAKEN), AttributeValue.of(count)));
        cost.accept(response.consumed());
        return sequence(Objects.requireNonNull(response.attributes()));
    }

    private static Update.Action set(String attribute, long value) {
        return new Update.SetTo(Path.of(attribute), new Update.Constant(AttributeValue.of(value)));
    }

    private WriteResponse update(String name, Update.Action... actions) {
        PrimaryKey key = PrimaryKey.of(AttributeValue.of(name.toLowerCase(Locale.ROOT)));
        WriteOptions options = SystemTables.ifPresent(DEFINITION).returning(ReturnValues.ALL_OLD);
        try {
            return store.write(new WriteRequest.UpdateItem(TABLE, key, new Update(List.of(actions)), options));
        } catch (StoreException failure) {
            if (SystemTables.isAbsent(failure)) {
                throw new QueryException(
                        QueryErrorCode.UNKNOWN_TABLE,
                        "there is no sequence \"" + name + "\"; CREATE SEQUENCE " + DefinitionText.name(name)
                                + " START WITH .. creates it");
            }
            throw QueryException.of(failure);
        }
    }

    private static Sequence sequence(Item item) {
        if (item.get(NAME) instanceof AttributeValue.StringValue name
                && item.get(START) instanceof NumberValue start
                && item.get(INCREMENT) instanceof NumberValue increment
                && item.get(TAKEN) instanceof NumberValue taken) {
            return new Sequence(
                    name.value(),
                    start.value().longValue(),
                    increment.value().longValue(),
                    taken.value().longValue());
        }
        throw new QueryException(
                QueryErrorCode.INVALID_DEFINITION,
                "an item of " + TABLE
                        + " lacks a number in start, increment or taken; delete it, and create the sequence again");
    }

    private static <T> T ask(Supplier<T> request) {
        try {
            return request.get();
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }
}
