package io.partita.shell.trigger;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * How far a trigger has come, as one item of the table {@code partita_triggers}. The item is also a lease, so that one process at a time
 * runs the trigger. A write fails with CONDITIONAL_CHECK_FAILED after another process has taken over. Safe for any number of threads.
 */
final class Checkpoints {
    /** How long others wait for a process that has died. */
    static final Duration LEASE = Duration.ofSeconds(15);

    /** The checkpoint of a shard that has been read to its end. */
    static final String END = "end";

    private static final String TABLE = SystemTable.TRIGGERS.tableName();
    private static final String OWNER = "owner";
    private static final String EXPIRES = "expires";
    private static final String LABEL = "stream";
    private static final String SINCE = "since";
    private static final String SHARDS = "shards";

    private final ItemStore store;
    private final PrimaryKey key;
    private final InstantSource clock;
    private final AttributeValue owner = AttributeValue.of(UUID.randomUUID().toString());

    Checkpoints(ItemStore store, String table, String name, InstantSource clock) {
        this.store = store;
        this.key = PrimaryKey.of(AttributeValue.of(table + "/" + name));
        this.clock = clock;
    }

    /**
     * What is stored of a trigger.
     *
     * @param label of the stream that it reads; null before its first run
     * @param since the time from which it reads shards that have no checkpoint; 1970 for all their changes
     * @param shards the number of the last handled change of each, or {@link #END}
     */
    record Progress(@Nullable String label, Instant since, Map<String, String> shards) {}

    /** Takes the lease. Returns null while another process has it. */
    @Nullable
    Progress take() {
        Condition isFree = new Condition.Or(List.of(
                new Condition.NotExists(Path.of(OWNER)),
                Condition.equal(Path.of(OWNER), owner),
                new Condition.Comparison(
                        Condition.Comparator.LESS, Path.of(EXPIRES), Operand.of(AttributeValue.of(clock.millis())))));
        try {
            Item item = SystemTable.TRIGGERS
                    .write(
                            store,
                            new WriteRequest.UpdateItem(
                                    TABLE,
                                    key,
                                    new Update(List.of(set(Path.of(OWNER), owner), renewal())),
                                    new WriteOptions(isFree, ReturnValues.ALL_NEW, false)))
                    .attributes();
            return progress(Objects.requireNonNull(item));
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED) {
                return null;
            }
            throw failure;
        }
    }

    private static Progress progress(Item item) {
        Map<String, String> shards = new HashMap<>();
        if (item.get(SHARDS) instanceof MapValue all) {
            all.entries()
                    .forEach(
                            (shard, value) -> shards.put(shard, value instanceof StringValue text ? text.value() : ""));
        }
        return new Progress(
                item.get(LABEL) instanceof StringValue label ? label.value() : null,
                Instant.ofEpochMilli(
                        item.get(SINCE) instanceof NumberValue since
                                ? since.value().longValue()
                                : 0),
                shards);
    }

    /** Replaces all checkpoints. */
    void save(Progress progress) {
        Map<String, AttributeValue> shards = new HashMap<>();
        progress.shards().forEach((shard, number) -> shards.put(shard, AttributeValue.of(number)));
        write(
                set(Path.of(LABEL), AttributeValue.of(Objects.requireNonNull(progress.label()))),
                set(Path.of(SINCE), AttributeValue.of(progress.since().toEpochMilli())),
                set(Path.of(SHARDS), AttributeValue.of(shards)));
    }

    void save(String shard, String checkpoint) {
        write(set(ofShard(shard), AttributeValue.of(checkpoint)));
    }

    /** Removes the checkpoint of a shard that the stream no longer lists. */
    void forget(String shard) {
        write(new Update.Remove(ofShard(shard)));
    }

    private static Path ofShard(String shard) {
        return new Path(SHARDS, List.of(new Path.Name(shard)));
    }

    void renew() {
        write(renewal());
    }

    /** Lets another process begin at once. */
    void release() {
        write(new Update.Remove(Path.of(OWNER)));
    }

    private Update.Action renewal() {
        return set(Path.of(EXPIRES), AttributeValue.of(clock.millis() + LEASE.toMillis()));
    }

    private static Update.Action set(Path path, AttributeValue value) {
        return new Update.SetTo(path, new Update.Constant(value));
    }

    private void write(Update.Action... actions) {
        store.write(new WriteRequest.UpdateItem(
                TABLE, key, new Update(List.of(actions)), WriteOptions.onlyIf(Condition.equal(Path.of(OWNER), owner))));
    }
}
