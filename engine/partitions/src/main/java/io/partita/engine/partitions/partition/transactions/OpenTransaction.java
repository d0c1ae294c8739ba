package io.partita.engine.partitions.partition.transactions;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.storage.OrderedStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A transaction in the ledger: it has begun, and is neither cancelled nor known to be finished.
 *
 * @param storageKeys of its items, once it is committed
 */
public record OpenTransaction(TransactionId id, boolean committed, List<byte[]> storageKeys) {
    public OpenTransaction {
        storageKeys = List.copyOf(storageKeys);
    }

    /** The first ones, in the order of their ids. */
    public static List<OpenTransaction> read(OrderedStore store, int most) {
        List<OpenTransaction> transactions = new ArrayList<>();
        KeyRange all = SystemKeys.transactions();
        try (OrderedStore.Entries rows = store.range(all.from(), all.to(), false)) {
            while (transactions.size() < most && rows.next()) {
                ByteBuffer key = ByteBuffer.wrap(rows.key(), all.from().length, 2 * Long.BYTES);
                transactions.add(decode(new TransactionId(key.getLong(), key.getLong()), rows.value()));
            }
        }
        return transactions;
    }

    byte[] encode() {
        ByteWriter writer = new ByteWriter(0);
        writer.writeByte(committed ? 1 : 0);
        writer.writeList(storageKeys);
        return writer.toByteArray();
    }

    static OpenTransaction decode(TransactionId id, byte[] row) {
        ByteReader reader = new ByteReader(row, 0, row.length, "A transaction of the ledger");
        OpenTransaction transaction = new OpenTransaction(id, reader.readFlag(), reader.readList());
        reader.checkEnd();
        return transaction;
    }
}
