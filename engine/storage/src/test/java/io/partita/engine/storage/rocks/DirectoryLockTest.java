package io.partita.engine.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.open.OrderedStores;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An attempt that is refused leaves the store to its holder. */
@Tag("ci")
class DirectoryLockTest {
    @TempDir
    private Path directory;

    @Test
    void anotherClassLoaderDoesNotEndTheLock() throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        try (OrderedStore store = OrderedStores.at(directory);
                URLClassLoader other =
                        new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            RocksStoreTest.fill(store, 0, 10);
            assertThatThrownBy(() -> other.loadClass(OrderedStores.class.getName())
                            .getMethod("at", Path.class)
                            .invoke(null, directory))
                    .cause()
                    .hasMessageContaining("is in use by this process");
            // Without RocksDB's lock, so that ours has to hold.
            Files.delete(directory.resolve("data/LOCK"));
            assertThat(StoreProcess.attempt(directory)).isEqualTo("LOCKED");
        }
    }

    @Test
    void theLockOfAnOlderDriverInThisProcessStays() throws Exception {
        OrderedStores.at(directory).close();
        try (FileChannel older = FileChannel.open(directory.resolve("LOCK"), StandardOpenOption.WRITE)) {
            older.lock();
            assertThatThrownBy(() -> OrderedStores.at(directory)).hasMessageContaining("is in use by this process");
            assertThat(StoreProcess.attempt(directory)).isEqualTo("LOCKED");
        }
        OrderedStores.at(directory).close();
    }

    @Test
    void aLiveLogIsNotRepairedEvenWithoutTheLockFile() throws Exception {
        try (OrderedStore store = OrderedStores.at(directory);
                Stream<Path> files = Files.list(directory.resolve("data"))) {
            RocksStoreTest.fill(store, 0, 10);
            Path log = files.filter(file -> file.toString().endsWith(".log"))
                    .findFirst()
                    .orElseThrow();
            Files.write(log, new byte[100], StandardOpenOption.APPEND);
            long size = Files.size(log);
            Files.delete(directory.resolve("LOCK"));
            assertThat(StoreProcess.attempt(directory)).isEqualTo("LOCKED");
            assertThat(log).hasSize(size);
        }
    }

    @Test
    void aReaderKeepsWritersOut() throws Exception {
        try (OrderedStore store = OrderedStores.at(directory)) {
            RocksStoreTest.fill(store, 0, 10);
        }
        try (OrderedStore copy = OrderedStores.workingCopyOf(directory, StoreBudget.DEFAULT)) {
            assertThat(StoreProcess.attempt(directory)).isEqualTo("LOCKED");
            RocksStoreTest.checkFilled(copy, 0, 10);
        }
    }
}
