package io.partita.engine.storage.rocks;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** RocksDB's classes and native code, the one library that the driver shares with its application. */
public final class RocksLibrary {
    private static final int OLDEST_RELEASE = 11;
    private static final String NEEDED =
            "A database on disk needs org.rocksdb:rocksdbjni " + OLDEST_RELEASE + " or newer";

    private static boolean isUnpacked;

    private RocksLibrary() {}

    /**
     * To be called before any other class of this package is loaded.
     *
     * @throws StoreException UNAVAILABLE if the library is missing, too old, or not for this machine
     */
    public static void load() {
        int major;
        try {
            unpack();
            RocksDB.loadLibrary();
            major = RocksDB.rocksdbVersion().getMajor();
        } catch (NoClassDefFoundError missing) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    NEEDED + ". Add it to the class path, or use the driver's jar that ends in -all",
                    missing);
        } catch (NoSuchMethodError withoutVersion) {
            major = 0;
        } catch (RuntimeException | LinkageError e) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    "The native library of RocksDB cannot be loaded on " + System.getProperty("os.name") + " "
                            + System.getProperty("os.arch") + ": " + e.getMessage()
                            + ". It is unpacked to java.io.tmpdir, which must allow libraries to be run.",
                    e);
        }
        if (major < OLDEST_RELEASE) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    NEEDED + ", but an older one comes first on the class path: "
                            + RocksDB.class.getResource("RocksDB.class")
                            + ". Replace it, or connect to a server (jdbc:partita://HOST:PORT), which needs none");
        }
    }

    /** Deletes the unpacked file as soon as it is loaded. RocksDB would wait for an orderly exit, so each killed process would leave one. */
    private static synchronized void unpack() {
        if (isUnpacked || System.getenv("ROCKSDB_SHAREDLIB_DIR") != null) {
            return;
        }
        NativeLibraryLoader loader = NativeLibraryLoader.getInstance();
        isUnpacked = true;
        try {
            Path directory = Files.createTempDirectory("partita-native");
            directory.toFile().deleteOnExit();
            loader.loadLibrary(directory.toString());
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
            Files.delete(directory);
        } catch (IOException failure) {
            // Windows keeps a loaded file. Any other cause fails RocksDB's own attempt too, which reports it.
        }
    }
}
