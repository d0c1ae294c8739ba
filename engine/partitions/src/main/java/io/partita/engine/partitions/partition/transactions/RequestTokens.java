package io.partita.engine.partitions.partition.transactions;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The requests that may come again, by their tokens, each for ten minutes of the ledger's time after its end.
 *
 * <pre>
 * time, length and bytes of the digest, state
 * 0x00 not decided   time and random part of its transaction
 * 0x01 committed     number of items, size of each
 * 0x02 claimed       replica set, number of the claim
 * </pre>
 */
final class RequestTokens {
    private static final int ROOM = 128;
    private static final int UNDECIDED = 0;
    private static final int COMMITTED = 1;
    private static final int CLAIMED = 2;

    private final StagedWrites writes;

    RequestTokens(StagedWrites writes) {
        this.writes = writes;
    }

    /** How far a request has come. */
    sealed interface State {}

    /** In a two-phase commit, which may have been cancelled since. */
    record Undecided(TransactionId transaction) implements State {}

    record Committed(List<Integer> sizes) implements State {}

    record Claim(int replicaSetId, long number) implements State {}

    /** A request as it was found. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Entry(int period, long millis, byte[] digest, State state) {}

    /** Advances the ledger's time, and removes the periods whose tokens have all expired. */
    void advance(long millis) {
        LedgerState before = LedgerState.read(writes);
        if (millis > before.millis()) {
            LedgerState now = before.at(millis);
            if (now.period() > Math.max(1, before.period()) && before.hasTokens()) {
                KeyRange expired = SystemKeys.requestsBefore(now.period() - 1);
                writes.batch().deleteRange(expired.from(), expired.to());
            }
            now.stage(writes);
        }
    }

    /** The last request with this token, or null if there is none or it has expired. */
    @Nullable
    Entry find(String token) {
        LedgerState now = LedgerState.read(writes);
        Entry entry = find(now.period(), token);
        if (entry == null && now.earlierTokens() > 0) {
            entry = find(now.period() - 1, token);
        }
        return entry == null || now.millis() - entry.millis() > LedgerState.MEMORY ? null : entry;
    }

    private @Nullable Entry find(int period, String token) {
        byte[] value = writes.get(SystemKeys.request(period, token));
        if (value == null) {
            return null;
        }
        ByteReader reader = new ByteReader(value, 0, value.length, "A request of the ledger");
        return new Entry(period, reader.readSignedLong(), reader.readBytes(), readState(reader));
    }

    private static State readState(ByteReader reader) {
        return switch (reader.readByte()) {
            case UNDECIDED -> new Undecided(TransactionId.read(reader));
            case COMMITTED -> new Committed(readSizes(reader));
            case CLAIMED -> new Claim(reader.readSignedInt(), reader.readSignedLong());
            default -> throw reader.corrupt("its state is unknown");
        };
    }

    private static List<Integer> readSizes(ByteReader reader) {
        List<Integer> sizes = new ArrayList<>();
        for (int i = reader.readCount(); i > 0; i--) {
            sizes.add(reader.readVariableInt());
        }
        return sizes;
    }

    /**
     * Stages an {@link Entry} of the current time.
     *
     * @param begun the entry that the same transaction wrote when it began, or null
     */
    void stage(RepeatableRequest request, State state, @Nullable Entry begun) {
        LedgerState now = LedgerState.read(writes);
        ByteWriter writer = new ByteWriter(ROOM);
        writer.writeSigned(now.millis());
        writer.writeBytes(request.digest());
        if (state instanceof Undecided undecided) {
            writer.writeByte(UNDECIDED);
            undecided.transaction().write(writer);
        } else if (state instanceof Committed committed) {
            writer.writeByte(COMMITTED);
            writer.writeVariable(committed.sizes().size());
            committed.sizes().forEach(writer::writeVariable);
        } else if (state instanceof Claim claim) {
            writer.writeByte(CLAIMED);
            writer.writeSigned(claim.replicaSetId());
            writer.writeSigned(claim.number());
        }
        writes.batch().put(SystemKeys.request(now.period(), request.token()), writer.toByteArray());
        if (begun == null || begun.period() < now.period()) {
            now.plusToken().stage(writes);
        }
    }

    void remove(String token, Entry entry) {
        writes.batch().delete(SystemKeys.request(entry.period(), token));
    }
}
