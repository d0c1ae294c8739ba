package io.partita.engine.api.contract;

import static io.partita.engine.api.contract.Samples.PK;
import static io.partita.engine.api.contract.Samples.PK_SK;
import static io.partita.engine.api.contract.Samples.item;
import static io.partita.engine.api.contract.Samples.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.StreamRecord.Kind;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.StreamView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The changes of tables as streams, and items that expire. */
interface StreamContract extends StoreUnderTest {
    /** False for an implementation of the protocol that has neither streams nor expiry. */
    default boolean hasStreams() {
        return true;
    }

    private StreamId switchOn(String table, StreamView view) {
        assumeTrue(hasStreams(), "the store has no streams");
        store().updateTable(new TableUpdate.SwitchStream(table, view));
        List<StreamId> all = store().streams().list(table);
        return all.get(all.size() - 1);
    }

    private List<ShardCursor> cursors(StreamId stream, ShardPosition from) {
        return store().streams().describe(stream).shards().stream()
                .map(shard -> new ShardCursor(store().streams(), stream, shard, from))
                .toList();
    }

    private static List<StreamRecord> rest(List<ShardCursor> cursors) {
        List<StreamRecord> all = new ArrayList<>();
        for (ShardCursor cursor : cursors) {
            for (List<StreamRecord> page = cursor.read(2); !page.isEmpty(); page = cursor.read(2)) {
                assertThat(page).hasSizeLessThanOrEqualTo(2);
                all.addAll(page);
            }
        }
        return all;
    }

    private List<StreamRecord> records(StreamId stream) {
        return rest(cursors(stream, ShardPosition.End.TRIM_HORIZON));
    }

    @Test
    default void eachViewOfAStreamHasItsImages() {
        String table = table(PK_SK);
        Item first = item("pk", "a", "sk", 1, "n", 1);
        Item second = item("pk", "a", "sk", 1, "n", 2);
        for (StreamView view : StreamView.values()) {
            StreamId stream = switchOn(table, view);
            put(table, first, second);
            delete(table, key("a", 1));
            store().updateTable(new TableUpdate.SwitchStream(table, null));

            boolean hasOld = view.hasOldImage();
            boolean hasNew = view.hasNewImage();
            assertThat(records(stream))
                    .allMatch(record -> record.keys().equals(item("pk", "a", "sk", 1)) && !record.isExpiry())
                    .extracting(StreamRecord::kind, StreamRecord::oldImage, StreamRecord::newImage)
                    .containsExactly(
                            tuple(Kind.INSERT, null, hasNew ? first : null),
                            tuple(Kind.MODIFY, hasOld ? first : null, hasNew ? second : null),
                            tuple(Kind.REMOVE, hasOld ? second : null, null));
        }
        assertThat(store().streams().list(table)).hasSize(4);
    }

    @Test
    default void aWriteThatChangesNothingLeavesNoRecord() {
        String table = table(PK);
        put(table, item("pk", "a", "n", 1));
        StreamId stream = switchOn(table, StreamView.KEYS_ONLY);

        put(table, item("pk", "a", "n", 1));
        delete(table, key("absent"));
        WriteOptions ifNew = WriteOptions.onlyIf(new Condition.NotExists(Path.of("pk")));
        refused(
                ErrorCode.CONDITIONAL_CHECK_FAILED,
                "",
                () -> store().write(new WriteRequest.Put(table, item("pk", "a"), ifNew)));

        assertThat(records(stream)).isEmpty();
    }

    @Test
    default void aTransactionLeavesARecordForEachItemThatItChanges() {
        String table = table(PK);
        put(table, item("pk", "same"));
        StreamId stream = switchOn(table, StreamView.NEW_IMAGE);
        List<WriteRequest> writes = new ArrayList<>();
        for (String key : List.of("same", "a", "b", "c")) {
            writes.add(new WriteRequest.Put(table, item("pk", key), WriteOptions.DEFAULT));
        }

        store().transactWrite(new TransactWriteRequest(writes, null));

        eventually(() -> assertThat(records(stream))
                .extracting(StreamRecord::newImage)
                .containsExactlyInAnyOrder(item("pk", "a"), item("pk", "b"), item("pk", "c")));
    }

    @Test
    default void aShardIsReadFromAnyPosition() {
        String table = table(PK);
        StreamId stream = switchOn(table, StreamView.NEW_IMAGE);
        put(table, item("pk", "a", "n", 1), item("pk", "a", "n", 2));
        List<ShardCursor> latest = cursors(stream, ShardPosition.End.LATEST);
        put(table, item("pk", "a", "n", 3));
        List<StreamRecord> all = records(stream);
        StreamDescription.Shard shard = cursors(stream, ShardPosition.End.TRIM_HORIZON).stream()
                .filter(cursor -> !cursor.read(1).isEmpty())
                .findFirst()
                .orElseThrow()
                .shard();
        String second = all.get(1).sequenceNumber();

        assertThat(all).hasSize(3);
        assertThat(rest(latest)).isEqualTo(all.subList(2, 3));
        assertThat(new ShardCursor(store().streams(), stream, shard, new ShardPosition.Numbered(second, true)).read(5))
                .isEqualTo(all.subList(1, 3));
        assertThat(new ShardCursor(store().streams(), stream, shard, new ShardPosition.Numbered(second, false)).read(5))
                .isEqualTo(all.subList(2, 3));
        assertThat(rest(cursors(
                        stream, new ShardPosition.Timed(all.get(0).time().minusSeconds(5)))))
                .isEqualTo(all);
        invalid(
                "Invalid SequenceNumber",
                () -> store().streams().iterator(stream, shard.id(), new ShardPosition.Numbered("9".repeat(25), true)));
    }

    @Test
    default void aStreamOutlivesItsTable() {
        String table = table(PK);
        StreamId stream = switchOn(table, StreamView.KEYS_ONLY);
        put(table, item("pk", "a"));
        store().deleteTable(table);

        assertThat(store().streams().describe(stream).isEnabled()).isFalse();
        assertThat(records(stream)).extracting(StreamRecord::keys).containsExactly(item("pk", "a"));
        eventually(() -> {
            List<ShardCursor> cursors = cursors(stream, ShardPosition.End.TRIM_HORIZON);
            assertThat(rest(cursors)).hasSize(1);
            assertThat(cursors).allMatch(ShardCursor::isEnded);
        });
    }

    @Test
    default void aSwitchThatChangesNothingIsRefused() {
        String table = table(PK);
        StreamId stream = switchOn(table, StreamView.KEYS_ONLY);
        invalid(
                "already has an enabled stream",
                () -> store().updateTable(new TableUpdate.SwitchStream(table, StreamView.NEW_IMAGE)));
        invalid("already disabled", () -> store().updateTable(new TableUpdate.SwitchTimeToLive(table, "until", false)));
        store().updateTable(new TableUpdate.SwitchTimeToLive(table, "until", true));
        invalid(
                "different AttributeName",
                () -> store().updateTable(new TableUpdate.SwitchTimeToLive(table, "other", true)));

        assertThat(store().timeToLive(table).attribute()).isEqualTo("until");
        assertThat(store().streams().describe(stream).view()).isEqualTo(StreamView.KEYS_ONLY);
        refused(
                ErrorCode.RESOURCE_NOT_FOUND,
                "",
                () -> store().streams().describe(new StreamId(table, "2020-01-01T00:00:00.000")));
    }

    @Test
    default void expiredItemsLeaveTheTableAndItsIndexes() {
        String table = table(PK, Samples.global("global", "g", "n", IndexProjection.ALL));
        long past = Instant.now().minus(Duration.ofHours(1)).getEpochSecond();
        Item expired = item("pk", "expired", "g", "g", "n", 0, "until", past);
        Item[] staying = {
            item("pk", "later", "g", "g", "n", 1, "until", past + 86_400),
            item("pk", "text", "g", "g", "n", 2, "until", String.valueOf(past)),
            item("pk", "small", "g", "g", "n", 3, "until", 60),
            item("pk", "none", "g", "g", "n", 4)
        };
        put(table, staying);
        put(table, expired);
        StreamId stream = switchOn(table, StreamView.OLD_IMAGE);

        store().updateTable(new TableUpdate.SwitchTimeToLive(table, "until", true));

        eventually(() -> assertThat(queryAll(table, "global", "g")).containsExactly(staying));
        assertThat(scanAll(table, null)).containsExactlyInAnyOrder(staying);
        assertThat(records(stream))
                .extracting(StreamRecord::kind, StreamRecord::oldImage, StreamRecord::isExpiry)
                .containsExactly(tuple(Kind.REMOVE, expired, true));
    }
}
