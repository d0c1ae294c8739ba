package io.partita.engine.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class BulkPeriodsTest {
    @Test
    void compactionsWaitFromTheFirstMegabytesOfALoadUntilALookFindsNone(@TempDir Path directory)
            throws RocksDBException {
        RocksLibrary.load();
        try (Options options = new Options().setCreateIfMissing(true);
                RocksDB database = RocksDB.open(options, directory.toString())) {
            BulkPeriods periods = new BulkPeriods(database);
            assertThat(periods.written(1 << 20)).isTrue();
            assertThat(periods.isOverdue()).isFalse();
            assertThat(periods.written(3 << 20)).isTrue();
            assertThat(periods.isOverdue()).isTrue();
            assertThat(periods.isOverdue()).as("after the first caller").isFalse();
            periods.begin();
            assertThat(database.getOptions().level0FileNumCompactionTrigger()).isEqualTo(24);
            assertThat(periods.look()).isTrue();
            assertThat(periods.look()).isFalse();
            assertThat(database.getOptions().level0FileNumCompactionTrigger()).isEqualTo(4);
        }
    }
}
