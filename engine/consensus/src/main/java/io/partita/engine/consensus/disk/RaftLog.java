package io.partita.engine.consensus.disk;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A group's log in an ordered store. It syncs what is appended and checks what it reads. It refuses to open when
 * synced entries are missing: JRaft's own storage would continue without them, and so break promises that this member
 * has made to the others.
 *
 * <p>JRaft makes changes from one thread at a time, and reads from any. When the store fails, the log reports the
 * failure to the listener and answers JRaft that nothing was read or written. JRaft then stops the member.
 */
final class RaftLog implements LogStorage {
    private final OrderedStore store;
    private final LogEntryCodecFactory codec;
    private final Consumer<StoreException> onFailure;
    private final LatestEntries latest = new LatestEntries();
    private volatile long first = 1;
    private volatile long last;

    RaftLog(OrderedStore store, LogEntryCodecFactory codec, Consumer<StoreException> onFailure) {
        this.store = store;
        this.codec = codec;
        this.onFailure = onFailure;
    }

    @Override
    public boolean init(LogStorageOptions options) {
        return attempt(false, () -> {
            load(options.getConfigurationManager());
            return true;
        });
    }

    private void load(ConfigurationManager memberships) {
        byte[] firstRow = store.get(LogRows.FIRST);
        first = firstRow == null ? 1 : ByteBuffer.wrap(firstRow).getLong();
        try (OrderedStore.Entries rows = store.range(LogRows.entry(0), LogRows.entry(Long.MAX_VALUE), true)) {
            last = rows.next() ? ByteBuffer.wrap(rows.key(), 1, Long.BYTES).getLong() : 0;
        }
        try (OrderedStore.Entries rows =
                store.range(LogRows.membership(first), LogRows.membership(Long.MAX_VALUE), false)) {
            while (rows.next()) {
                memberships.add(membership(decode(rows.value())));
            }
        }
    }

    private static ConfigurationEntry membership(LogEntry entry) {
        ConfigurationEntry membership = new ConfigurationEntry();
        membership.setId(new LogId(entry.getId().getIndex(), entry.getId().getTerm()));
        membership.setConf(new Configuration(entry.getPeers(), entry.getLearners()));
        if (entry.getOldPeers() != null) {
            membership.setOldConf(new Configuration(entry.getOldPeers(), entry.getOldLearners()));
        }
        return membership;
    }

    private LogEntry decode(byte[] bytes) {
        LogEntry entry = codec.decoder().decode(bytes);
        if (entry == null) {
            throw GroupFailures.damagedLog("an entry cannot be decoded");
        }
        return entry;
    }

    @Override
    public void shutdown() {
        // The owner of the store closes it.
    }

    @Override
    public long getFirstLogIndex() {
        return first;
    }

    @Override
    public long getLastLogIndex() {
        return last;
    }

    @Override
    public @Nullable LogEntry getEntry(long index) {
        if (index < first || index > last) {
            return null;
        }
        LogEntry kept = latest.find(index);
        if (kept != null) {
            return kept;
        }
        return this.<@Nullable LogEntry>attempt(null, () -> {
            byte[] bytes = store.get(LogRows.entry(index));
            if (bytes == null) {
                throw GroupFailures.damagedLog("entry " + index + " is missing");
            }
            return decode(bytes);
        });
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        if (entries.isEmpty()) {
            return 0;
        }
        return attempt(0, () -> {
            WriteBatch batch = new WriteBatch();
            entries.forEach(entry -> put(entry, batch));
            store.commit(batch);
            last = entries.get(entries.size() - 1).getId().getIndex();
            return entries.size();
        });
    }

    private void put(LogEntry entry, WriteBatch batch) {
        byte[] bytes = codec.encoder().encode(entry);
        long index = entry.getId().getIndex();
        batch.put(LogRows.entry(index), bytes);
        latest.add(entry);
        if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
            batch.put(LogRows.membership(index), bytes);
        }
    }

    /**
     * Without a sync. A crash may bring these entries back; loading the snapshot that contains them cuts them off
     * again.
     */
    @Override
    public boolean truncatePrefix(long firstKept) {
        return attempt(false, () -> {
            WriteBatch batch = new WriteBatch();
            batch.put(LogRows.FIRST, LogRows.number(firstKept));
            remove(0, firstKept, batch);
            store.commitLazily(batch);
            first = firstKept;
            last = last < firstKept ? 0 : last;
            return true;
        });
    }

    @Override
    public boolean truncateSuffix(long lastKept) {
        return attempt(false, () -> {
            WriteBatch batch = new WriteBatch();
            remove(lastKept + 1, Long.MAX_VALUE, batch);
            store.commit(batch);
            last = lastKept < first ? 0 : lastKept;
            return true;
        });
    }

    @Override
    public boolean reset(long next) {
        return attempt(false, () -> {
            LogEntry entry = getEntry(next);
            WriteBatch batch = new WriteBatch();
            remove(0, Long.MAX_VALUE, batch);
            batch.put(LogRows.FIRST, LogRows.number(next));
            put(entry == null ? nothing(next) : entry, batch);
            store.commit(batch);
            first = next;
            last = next;
            return true;
        });
    }

    private static LogEntry nothing(long index) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
        entry.setId(new LogId(index, 0));
        return entry;
    }

    private static void remove(long from, long to, WriteBatch batch) {
        batch.deleteRange(LogRows.entry(from), LogRows.entry(to));
        batch.deleteRange(LogRows.membership(from), LogRows.membership(to));
    }

    private <T extends @Nullable Object> T attempt(T otherwise, Supplier<T> action) {
        try {
            return action.get();
        } catch (StoreException e) {
            onFailure.accept(e);
            return otherwise;
        }
    }
}
