package io.partita.faults.history;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Moves money between accounts of its own, one step after the other, and remembers the items after each step. A step writes the teller's head, alone or
 * in a transaction with two accounts. An account without money is deleted. For one thread.
 */
public final class Teller {
    public static final String TABLE = "bank";
    public static final TableDefinition DEFINITION = TableDefinition.of(
                    TABLE, new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.S), null))
            .withIndexes(List.of(new IndexDefinition(
                    "by-teller",
                    IndexDefinition.Scope.GLOBAL,
                    new KeySchema(new KeySchema.KeyAttribute("teller", AttributeType.S), null),
                    IndexProjection.ALL)));

    private static final int ACCOUNTS = 6;
    private static final int MONEY = 8;

    private final String name;
    private final RandomGenerator random;
    private final int[] balances = new int[ACCOUNTS];
    private final List<Booking> steps = new ArrayList<>();
    private List<WriteRequest> writes = List.of();

    /** A step has its commit time between two times in microseconds, both included. */
    private record Booking(long earliest, long latest, Set<Item> items) {}

    public Teller(String name, RandomGenerator random) {
        this.name = name;
        this.random = random;
        plan();
    }

    private Item item(String id, long number) {
        return Item.of(Map.of(
                "id",
                AttributeValue.of(name + "/" + id),
                "teller",
                AttributeValue.of(name),
                "n",
                AttributeValue.of(number)));
    }

    private PrimaryKey key(String id) {
        return PrimaryKey.of(AttributeValue.of(name + "/" + id));
    }

    private void plan() {
        Path n = Path.of("n");
        Condition isNext =
                steps.isEmpty() ? new Condition.NotExists(n) : Condition.equal(n, AttributeValue.of(steps.size()));
        writes = new ArrayList<>(
                List.of(new WriteRequest.Put(TABLE, item("head", steps.size() + 1L), WriteOptions.onlyIf(isNext))));
        int from = random.nextInt(ACCOUNTS);
        if (steps.isEmpty()) {
            change(from, MONEY);
        } else if (random.nextInt(4) > 0) {
            while (balances[from] == 0) {
                from = (from + 1) % ACCOUNTS;
            }
            int amount = 1 + random.nextInt(balances[from]);
            change(from, -amount);
            change((from + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS, amount);
        }
    }

    private void change(int account, int amount) {
        balances[account] += amount;
        writes.add(
                balances[account] == 0
                        ? new WriteRequest.Delete(TABLE, key("a" + account), WriteOptions.DEFAULT)
                        : new WriteRequest.Put(TABLE, item("a" + account, balances[account]), WriteOptions.DEFAULT));
    }

    /** What does the next step. It can be sent any number of times, and happens once. */
    public Consumer<ItemStore> request() {
        List<WriteRequest> sent = writes;
        return store -> {
            if (sent.size() == 1) {
                store.write(sent.get(0));
            } else {
                store.transactWrite(new TransactWriteRequest(sent, null));
            }
        };
    }

    /** The head if the next step has happened, or null. */
    public @Nullable Item headIfDone(ItemStore store) {
        Item head = store.get(new GetRequest(TABLE, key("head"), Projection.ALL, true))
                .item();
        return item("head", steps.size() + 1L).equals(head) ? head : null;
    }

    /** Notes when the step has happened, and plans the next one. */
    public void done(long earliest, long latest) {
        Set<Item> items = new HashSet<>(Set.of(item("head", steps.size() + 1L)));
        IntStream.range(0, ACCOUNTS)
                .filter(account -> balances[account] > 0)
                .forEach(account -> items.add(item("a" + account, balances[account])));
        steps.add(new Booking(earliest, latest, items));
        plan();
    }

    /** The latest times of its steps. */
    public LongStream times() {
        return steps.stream().mapToLong(Booking::latest);
    }

    /**
     * Checks the items of a table that was restored to a time, key by key.
     *
     * @throws AssertionError unless each teller has exactly the items of a step that may have been its last one then
     */
    public static void check(List<Teller> tellers, long time, List<Item> restored) {
        int own = 0;
        for (Teller teller : tellers) {
            Set<Item> items = restored.stream()
                    .filter(item -> AttributeValue.of(teller.name).equals(item.get("teller")))
                    .collect(Collectors.toSet());
            int least = (int)
                    teller.steps.stream().filter(step -> step.latest() <= time).count();
            int most = (int) teller.steps.stream()
                    .filter(step -> step.earliest() <= time)
                    .count();
            if (IntStream.rangeClosed(least, most).mapToObj(teller::after).noneMatch(items::equals)) {
                throw new AssertionError(
                        "The restore to " + time + " has " + items + " and not " + teller.after(least));
            }
            own += items.size();
        }
        if (own != restored.size()) {
            throw new AssertionError("The restore to " + time + " has items that were never written: " + restored);
        }
    }

    private Set<Item> after(int count) {
        return count == 0 ? Set.of() : steps.get(count - 1).items();
    }

    /** All items of a table or index. */
    public static List<Item> scan(ItemStore store, String table, @Nullable String index) {
        List<Item> items = new ArrayList<>();
        ReadOptions options = ReadOptions.DEFAULT.withConsistent(index == null);
        do {
            Page page = store.scan(new ScanRequest(table, index, 0, 1, options));
            items.addAll(page.items());
            options = options.startingAfter(page.lastKey());
        } while (options.startKey() != null);
        return items;
    }
}
