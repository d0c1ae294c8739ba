package io.partita.shell.trigger;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How far a trigger has come in one stream, as an item for each shard. A process claims the item before it reads the shard, after which
 * the writes of its predecessor fail with CONDITIONAL_CHECK_FAILED. The item of an expired shard stays while the stream lists a child,
 * because it shows that no changes were lost between the two. Safe for any number of threads.
 */
final class Checkpoints {
    /** The checkpoint of a shard that has been read to its end. */
    static final String END = "end";

    /** The checkpoint of a shard that is read from its oldest change again, because unread changes have expired. */
    private static final String OLDEST = "oldest";

    private static final String TRIGGER = "trigger";
    private static final String CHECKPOINT = "checkpoint";
    private static final String BEGUN = "begun";

    private final OwnedItem trigger;
    private final TriggerProgress progress;
    private final InstantSource clock;

    /**
     * The state of one shard.
     *
     * @param number of its last handled change, or {@link #END}; null if none was handled
     * @param begun when the trigger began to read it
     */
    record Checkpoint(@Nullable String number, Instant begun) {
        boolean isEnd() {
            return END.equals(number);
        }
    }

    Checkpoints(OwnedItem trigger, TriggerProgress progress, InstantSource clock) {
        this.trigger = trigger;
        this.progress = progress;
        this.clock = clock;
    }

    private OwnedItem item(String shard) {
        return trigger.below(progress.generation() + "/" + shard);
    }

    Checkpoint claim(String shard) {
        Path begun = Path.of(BEGUN);
        Item item = item(shard)
                .claim(
                        null,
                        ofTrigger(),
                        new Update.SetTo(begun, new Update.IfNotExists(begun, new Update.Constant(now()))));
        String own = OwnedItem.text(item, CHECKPOINT);
        String number = own == null ? progress.inherited().get(shard) : own;
        return new Checkpoint(OLDEST.equals(number) ? null : number, OwnedItem.time(item, BEGUN));
    }

    /** Marks a shard that is not to be read. It needs no claim before. */
    void skip(String shard) {
        Item unused = item(shard).claim(null, ofTrigger(), OwnedItem.set(CHECKPOINT, AttributeValue.of(END)));
    }

    void save(String shard, String checkpoint) {
        item(shard).write(OwnedItem.set(CHECKPOINT, AttributeValue.of(checkpoint)));
    }

    /** Notes that a loss in a shard has been reported. */
    void restart(String shard) {
        item(shard).write(OwnedItem.set(CHECKPOINT, AttributeValue.of(OLDEST)), OwnedItem.set(BEGUN, now()));
    }

    private AttributeValue now() {
        return AttributeValue.of(clock.millis());
    }

    private Update.Action ofTrigger() {
        return OwnedItem.set(TRIGGER, AttributeValue.of(trigger.id()));
    }

    /**
     * Deletes the checkpoints of all other shards, and those of earlier generations.
     *
     * @param keepLease fails if this process has been replaced, whose successor may have newer items
     */
    void retain(Set<String> shards, Runnable keepLease) {
        if (!shards.containsAll(progress.inherited().keySet())) {
            progress.retaining(shards).saveIn(trigger);
        }
        Set<String> kept = shards.stream().map(shard -> item(shard).id()).collect(Collectors.toSet());
        Item start = null;
        do {
            Page page = trigger.store()
                    .scan(new ScanRequest(OwnedItem.TABLE, null, 0, 1, ReadOptions.DEFAULT.startingAfter(start)));
            for (Item item : page.items()) {
                keepLease.run();
                String id = OwnedItem.text(item, SystemTable.TRIGGERS.partitionKey());
                if (trigger.id().equals(OwnedItem.text(item, TRIGGER)) && !kept.contains(id)) {
                    trigger.store()
                            .write(new WriteRequest.Delete(
                                    OwnedItem.TABLE, PrimaryKey.of(AttributeValue.of(id)), WriteOptions.DEFAULT));
                }
            }
            start = page.lastKey();
        } while (start != null);
    }
}
