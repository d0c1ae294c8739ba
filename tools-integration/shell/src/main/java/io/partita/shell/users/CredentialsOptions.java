package io.partita.shell.users;

import io.partita.engine.cluster.operations.ClusterConsole;
import io.partita.engine.server.identity.CredentialsFile;
import io.partita.engine.server.identity.Identities;
import io.partita.jdbc.error.Printable;
import io.partita.shell.options.ClusterContact;
import io.partita.shell.options.KeyOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Where the credentials are; the same options for every command that needs them. */
public final class CredentialsOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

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

    public ClusterUsers in(ClusterConsole console) {
        return new ClusterUsers(file(), console, this::report);
    }

    private void report(String text) {
        PrintWriter errors = command.commandLine().getErr();
        errors.println(Printable.line(text));
        errors.flush();
    }

    Identities read() throws IOException {
        if (!Files.exists(file().cluster())) {
            return file().read();
        }
        try (ClusterConsole console = ClusterContact.read(file().cluster()).connect(file().key())) {
            return in(console).read();
        }
    }

    /** Changes the credentials, and reports it if that creates them. */
    Identities change(UnaryOperator<Identities> change) throws IOException {
        CredentialsFile file = file();
        if (Files.exists(file.cluster())) {
            try (ClusterConsole console = ClusterContact.read(file.cluster()).connect(file.key())) {
                return in(console).change(change);
            }
        } else if (file.exists()) {
            return file.change(change);
        }
        Path named =
                (place.data == null ? folder() : place.data).toAbsolutePath().normalize();
        String where = Files.exists(named) ? "" : "the new directory ";
        Identities changed = file.change(change);
        report("partita: created credentials in " + where + named
                + "; a server that uses them will not create the user admin");
        return changed;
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
