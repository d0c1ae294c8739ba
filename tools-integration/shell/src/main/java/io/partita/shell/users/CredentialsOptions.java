package io.partita.shell.users;

import io.partita.engine.server.identity.CredentialsFile;
import io.partita.shell.options.KeyOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where the credentials are; the same options for every command that needs them. */
public final class CredentialsOptions {
    @ArgGroup(multiplicity = "1")
    private FileChoice place = new FileChoice();

    @Mixin
    private KeyOption key = new KeyOption();

    /** One of the two. */
    private static final class FileChoice {
        @Option(
                names = "--data",
                paramLabel = "DIR",
                description = "The data directory of the server; the users are in its folder credentials.")
        private @Nullable Path data;

        @Option(
                names = "--credentials",
                paramLabel = "DIR",
                description = "The directory of users and access keys, if it is elsewhere.")
        private @Nullable Path folder;
    }

    /** The credentials, which need not be there yet. */
    public CredentialsFile file() {
        return CredentialsFile.in(folder(), key.source(), new SecureRandom());
    }

    private Path folder() {
        if (place.folder != null) {
            return place.folder;
        } else if (place.data == null) {
            throw new IllegalStateException("neither --data nor --credentials is given");
        }
        return place.data.resolve(CredentialsFile.FOLDER);
    }
}
