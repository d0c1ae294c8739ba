package io.partita.shell.cluster;

import io.partita.engine.cluster.operations.ClusterConsole;
import io.partita.engine.server.identity.CredentialsFile;
import io.partita.shell.options.KeyOption;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How a command reaches a cluster, and the key that admits it if the cluster has users and no certificates. */
final class ClusterAccessOptions {
    @Mixin
    private ClusterContactOptions contact = new ClusterContactOptions();

    @Option(
            names = "--credentials",
            paramLabel = "DIR",
            description = "The credentials directory of a node, if the cluster has users and no certificates.")
    private @Nullable Path credentials;

    @Mixin
    private KeyOption key = new KeyOption();

    ClusterConsole connect() throws IOException {
        return contact.contact()
                .connect(
                        credentials == null
                                ? key.source()
                                : CredentialsFile.in(credentials, key.source(), new SecureRandom())
                                        .key());
    }
}
