package io.partita.shell.options;

import io.partita.jdbc.open.StoreTarget;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reports that a command has created a database, because a mistyped path would otherwise look like lost data. */
public final class CreationNotice {
    private final @Nullable Path created;

    /**
     * Looks at the directory, before the command opens it.
     *
     * @param directory null if the database is not in a directory
     */
    public CreationNotice(@Nullable Path directory) {
        this.created = directory == null || hasDatabase(directory) ? null : directory;
    }

    public static boolean hasDatabase(Path directory) {
        return new StoreTarget.Directory(directory).hasDatabase();
    }

    /** Passes on the notice if the database, which is now open, is new. */
    public void report(Consumer<String> reader) {
        if (created != null) {
            reader.accept(
                    "created a new database in " + created.toAbsolutePath().normalize());
        }
    }
}
