package io.partita.planner.writes.transaction;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Requests for the table of {@link io.partita.planner.catalog.testing.Bench}, over few keys, so that they meet. */
final class RandomRequests {
    private static final String TABLE = "items";
    private static final Path N = Path.of("n");

    private final Random random;

    RandomRequests(Random random) {
        this.random = random;
    }

    private AttributeValue letter(int letters) {
        return AttributeValue.of(String.valueOf((char) ('a' + random.nextInt(letters))));
    }

    private AttributeValue number() {
        return AttributeValue.of(random.nextInt(8));
    }

    PrimaryKey key() {
        return new PrimaryKey(letter(3), number());
    }

    Item item() {
        PrimaryKey key = key();
        Map<String, AttributeValue> attributes = new HashMap<>();
        attributes.put("p", key.partition());
        attributes.put("s", key.sort());
        attributes.put("n", number());
        attributes.put("l", letter(4));
        if (random.nextBoolean()) {
            attributes.put("g", letter(2));
        }
        return Item.of(attributes);
    }

    WriteRequest write() {
        return switch (random.nextInt(4)) {
            case 0 -> new WriteRequest.Put(TABLE, item(), options(false));
            case 1 -> new WriteRequest.Delete(TABLE, key(), options(false));
            default -> new WriteRequest.UpdateItem(TABLE, key(), update(), options(true));
        };
    }

    private WriteOptions options(boolean isUpdate) {
        ReturnValues[] values = ReturnValues.values();
        ReturnValues returned = random.nextInt(3) > 0
                ? ReturnValues.NONE
                : isUpdate ? values[random.nextInt(values.length)] : ReturnValues.ALL_OLD;
        return new WriteOptions(condition(), returned, random.nextInt(4) == 0);
    }

    private @Nullable Condition condition() {
        return switch (random.nextInt(6)) {
            case 0 -> new Condition.Exists(Path.of("p"));
            case 1 -> new Condition.NotExists(Path.of("p"));
            case 2 -> new Condition.Comparison(Condition.Comparator.GREATER, N, Operand.of(number()));
            case 3 -> new Condition.Comparison(Condition.Comparator.NOT_EQUAL, Path.of("l"), Operand.of(letter(4)));
            default -> null;
        };
    }

    private Update update() {
        List<Update.Action> actions = new ArrayList<>();
        if (random.nextBoolean()) {
            Update.Value old = new Update.IfNotExists(N, new Update.Constant(AttributeValue.of(0)));
            actions.add(new Update.SetTo(N, new Update.Plus(old, new Update.Constant(number()))));
        }
        if (random.nextInt(3) == 0) {
            actions.add(new Update.SetTo(Path.of("l"), new Update.Constant(letter(4))));
        }
        switch (random.nextInt(4)) {
            case 0 -> actions.add(new Update.SetTo(Path.of("g"), new Update.Constant(letter(2))));
            case 1 -> actions.add(new Update.Remove(Path.of("g")));
            default -> {}
        }
        return new Update(actions.isEmpty() ? List.of(new Update.Remove(Path.of("x"))) : actions);
    }

    /** A change that another client makes: it adds no attribute to an item that is there. */
    WriteRequest foreignWrite() {
        Path p = Path.of("p");
        return switch (random.nextInt(3)) {
            case 0 -> new WriteRequest.Put(TABLE, item(), WriteOptions.onlyIf(new Condition.NotExists(p)));
            case 1 -> new WriteRequest.Delete(TABLE, key(), WriteOptions.DEFAULT);
            default ->
                new WriteRequest.UpdateItem(
                        TABLE,
                        key(),
                        new Update(List.of(new Update.SetTo(N, new Update.Constant(number())))),
                        WriteOptions.onlyIf(new Condition.Exists(N)));
        };
    }

    GetRequest get() {
        return new GetRequest(TABLE, key(), projection(), true);
    }

    BatchGetRequest batchGet() {
        Set<PrimaryKey> keys = new LinkedHashSet<>();
        for (int i = 0; i < 5; i++) {
            keys.add(key());
        }
        return new BatchGetRequest(TABLE, List.copyOf(keys), projection(), true);
    }

    private Projection projection() {
        return switch (random.nextInt(3)) {
            case 0 -> Projection.of(List.of(N));
            case 1 -> Projection.of(List.of(Path.of("s"), Path.of("l")));
            default -> Projection.ALL;
        };
    }

    private ReadOptions options() {
        Condition filter = random.nextInt(3) == 0
                ? new Condition.Comparison(Condition.Comparator.GREATER, N, Operand.of(number()))
                : null;
        return new ReadOptions(filter, projection(), random.nextInt(5) == 0, false, random.nextInt(5), null);
    }

    /** Of an index that holds nothing else. */
    private ReadOptions keysOnly() {
        return options().withFilter(null).withProjection(Projection.ALL);
    }

    ScanRequest scan() {
        String[] indexes = {"by_l", "by_g", "keys_g"};
        String index = random.nextBoolean() ? null : indexes[random.nextInt(indexes.length)];
        ReadOptions options = "keys_g".equals(index) ? keysOnly() : options();
        return new ScanRequest(TABLE, index, 0, 1, options);
    }

    QueryRequest query() {
        boolean ascending = random.nextBoolean();
        KeyCondition.SortCondition range = random.nextBoolean()
                ? null
                : new KeyCondition.Compare(
                        random.nextBoolean() ? Condition.Comparator.GREATER_OR_EQUAL : Condition.Comparator.LESS,
                        number());
        return switch (random.nextInt(4)) {
            case 0 -> new QueryRequest(TABLE, "by_l", KeyCondition.of(letter(3)), ascending, options());
            case 1 -> new QueryRequest(TABLE, "by_g", new KeyCondition(letter(2), range), ascending, options());
            case 2 -> new QueryRequest(TABLE, "keys_g", new KeyCondition(letter(2), range), ascending, keysOnly());
            default -> new QueryRequest(TABLE, null, new KeyCondition(letter(3), range), ascending, options());
        };
    }
}
