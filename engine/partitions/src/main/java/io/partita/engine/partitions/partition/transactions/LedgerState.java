package io.partita.engine.partitions.partition.transactions;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import io.partita.engine.storage.OrderedStore;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The time and the size of the ledger. Tokens are stored by the period of that time in which they were written, so that
 * one deletion of a range removes all that have expired.
 *
 * @param millis the ledger's own time, which never goes back; only its differences have a meaning
 * @param transactions how many are open
 * @param tokens how many were written in the current period
 * @param earlierTokens how many were written in the period before
 */
public record LedgerState(long millis, int transactions, int tokens, int earlierTokens) {
    /** The most that a cluster advances the time at once. A token may seem so much older than it is. */
    public static final Duration LONGEST_STEP = Duration.ofSeconds(10);

    /** For how many milliseconds the ledger knows a token; also the length of a period. */
    static final long MEMORY = Duration.ofMinutes(10).plus(LONGEST_STEP).toMillis();

    private static final byte[] ROW = SystemKeys.ledger();
    private static final int ROOM = 32;

    /** The state as it is committed. */
    public static LedgerState read(OrderedStore store) {
        return decode(store.get(ROW));
    }

    static LedgerState read(StagedWrites writes) {
        return decode(writes.get(ROW));
    }

    private static LedgerState decode(byte @Nullable [] row) {
        if (row == null) {
            return new LedgerState(0, 0, 0, 0);
        }
        ByteReader reader = new ByteReader(row, 0, row.length, "The state of the ledger");
        return new LedgerState(
                reader.readSignedLong(), reader.readVariableInt(), reader.readVariableInt(), reader.readVariableInt());
    }

    void stage(StagedWrites writes) {
        ByteWriter writer = new ByteWriter(ROOM);
        writer.writeSigned(millis);
        writer.writeVariable(transactions);
        writer.writeVariable(tokens);
        writer.writeVariable(earlierTokens);
        writes.batch().put(ROW, writer.toByteArray());
    }

    public boolean hasTokens() {
        return tokens > 0 || earlierTokens > 0;
    }

    int period() {
        return (int) (millis / MEMORY);
    }

    /** The state at a later time. */
    LedgerState at(long later) {
        long periods = later / MEMORY - period();
        return periods == 0
                ? new LedgerState(later, transactions, tokens, earlierTokens)
                : new LedgerState(later, transactions, 0, periods == 1 ? tokens : 0);
    }

    LedgerState plusTransactions(int count) {
        return new LedgerState(millis, transactions + count, tokens, earlierTokens);
    }

    LedgerState plusToken() {
        return new LedgerState(millis, transactions, tokens + 1, earlierTokens);
    }
}
