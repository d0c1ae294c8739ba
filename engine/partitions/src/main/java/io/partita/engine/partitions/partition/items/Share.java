package io.partita.engine.partitions.partition.items;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.ShareState;
import io.partita.engine.partitions.command.TransactionCommand.SharePlan;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRanges;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one replica set has of a transaction.
 *
 * @param received how many pieces have been prepared
 * @param time of the last piece; the commit time once the share is COMMITTED
 * @param guards the ranges that the transaction has read
 * @param request whose token this set is the home of, or null
 * @param storageKeys the locked items of the last piece that is not finished
 * @param earlierPieces how many other pieces are not finished; their keys are in rows of their own
 */
public record Share(
        TransactionId id,
        SharePlan plan,
        ShareState state,
        int received,
        long time,
        KeyRanges guards,
        @Nullable RepeatableRequest request,
        List<byte[]> storageKeys,
        int earlierPieces) {

    private static final int ROOM = 128;

    /** A share before its first piece. */
    public static Share empty(TransactionId id, SharePlan plan) {
        return new Share(id, plan, ShareState.PREPARING, 0, 0, KeyRanges.NONE, null, List.of(), 0);
    }

    /** Whether it has items to unlock. */
    public boolean hasItems() {
        return !storageKeys.isEmpty() || earlierPieces > 0;
    }

    /** Whether it is committed at or before a time, or can still be without another piece. */
    public boolean mayCommitBy(long latest) {
        return state == ShareState.COMMITTED ? time <= latest : state == ShareState.PREPARED && time < latest;
    }

    /** With its outcome. The time of the set has passed the commit time by then, so the guards have served. */
    public Share decided(ShareState outcome, long commitTime) {
        return new Share(id, plan, outcome, received, commitTime, KeyRanges.NONE, null, storageKeys, earlierPieces);
    }

    public Share withItems(List<byte[]> keys, int pieces) {
        return new Share(id, plan, state, received, time, guards, request, keys, pieces);
    }

    byte[] encode() {
        ByteWriter writer = new ByteWriter(ROOM);
        id.write(writer);
        plan.write(writer);
        state.write(writer);
        writer.writeVariable(received);
        writer.writeVariable(time);
        guards.write(writer);
        RepeatableRequest.writeOptional(writer, request);
        writer.writeList(storageKeys);
        writer.writeVariable(earlierPieces);
        return writer.toByteArray();
    }

    static Share decode(byte[] row) {
        ByteReader reader = new ByteReader(row, 0, row.length, "The share of a transaction");
        Share share = new Share(
                TransactionId.read(reader),
                SharePlan.read(reader),
                ShareState.read(reader),
                reader.readVariableInt(),
                reader.readVariableLong(),
                KeyRanges.read(reader),
                RepeatableRequest.readOptional(reader),
                reader.readList(),
                reader.readVariableInt());
        reader.checkEnd();
        return share;
    }
}
