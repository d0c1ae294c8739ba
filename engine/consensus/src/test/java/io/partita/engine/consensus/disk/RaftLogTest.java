package io.partita.engine.consensus.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import io.partita.engine.storage.open.OrderedStores;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The entries that a log keeps on the heap are those of its store. */
class RaftLogTest {
    private final RaftLog log = new RaftLog(OrderedStores.inMemory(), LogEntryV2CodecFactory.getInstance(), failure -> {
        throw failure;
    });

    private LogEntry append(long index, long term, EntryType type) {
        LogEntry entry = new LogEntry(type);
        entry.setId(new LogId(index, term));
        entry.setData(ByteBuffer.wrap(new byte[] {(byte) index, (byte) term}));
        entry.setChecksum(entry.checksum());
        assertThat(log.appendEntry(entry)).isTrue();
        return entry;
    }

    @Test
    void eachReaderGetsTheWholeEntryWithItsChecksum() {
        List<LogEntry> entries = LongStream.rangeClosed(1, 10)
                .mapToObj(index -> append(index, 1, EntryType.ENTRY_TYPE_DATA))
                .toList();

        for (LogEntry entry : entries) {
            log.getEntry(entry.getId().getIndex()).getData().position(1);
            LogEntry read = log.getEntry(entry.getId().getIndex());
            assertThat(read.getData()).isEqualTo(entry.getData());
            assertThat(read.getChecksum()).isEqualTo(read.checksum()).isEqualTo(entry.getChecksum());
        }
    }

    @Test
    void entriesThatALaterLeaderHasReplacedAreGone() {
        LongStream.rangeClosed(1, 4).forEach(index -> append(index, 1, EntryType.ENTRY_TYPE_DATA));
        log.truncateSuffix(1);
        append(2, 2, EntryType.ENTRY_TYPE_NO_OP);
        append(3, 2, EntryType.ENTRY_TYPE_DATA);

        assertThat(LongStream.rangeClosed(1, 3)
                        .mapToObj(index -> log.getEntry(index).getId().getTerm()))
                .containsExactly(1L, 2L, 2L);
        assertThat(log.getEntry(4)).isNull();

        log.reset(4);
        assertThat(log.getEntry(4).getType()).isEqualTo(EntryType.ENTRY_TYPE_NO_OP);
    }
}
