package io.partita.engine.api.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;

/**
 * Closes each new file of a directory to other accounts, for a library that creates its files as the umask says. Java cannot set the umask. Until
 * this has seen a file, the mode of the directory protects it.
 */
public final class NewFileWatch implements AutoCloseable {
    private static final Logger LOG = System.getLogger(NewFileWatch.class.getName());

    private final Path directory;
    private final Thread thread = new Thread(this::watch, "partita-file-modes");

    private NewFileWatch(Path directory) {
        this.directory = directory;
    }

    public static NewFileWatch start(Path directory) {
        NewFileWatch watch = new NewFileWatch(directory);
        watch.thread.setDaemon(true);
        watch.thread.start();
        return watch;
    }

    private void watch() {
        try (WatchService service = directory.getFileSystem().newWatchService()) {
            WatchKey key = directory.register(service, StandardWatchEventKinds.ENTRY_CREATE);
            while (key.reset()) {
                OwnerAccess.closeFiles(directory);
                List<WatchEvent<?>> unused = service.take().pollEvents();
            }
        } catch (IOException | UncheckedIOException unwatched) {
            LOG.log(Level.DEBUG, "new files of {0} keep their mode while it is open: {1}", directory, unwatched);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            OwnerAccess.closeFiles(directory);
        } catch (IOException | UncheckedIOException gone) {
            LOG.log(Level.DEBUG, "the last files of {0} keep their mode: {1}", directory, gone);
        }
    }
}
