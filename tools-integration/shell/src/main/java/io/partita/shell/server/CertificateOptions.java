package io.partita.shell.server;

import io.partita.engine.server.http.Certificates;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The certificate of a server that answers over TLS. */
final class CertificateOptions {
    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description = "The certificate (PEM) for TLS, followed by those that signed it.")
    private @Nullable Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "The private key (PEM) of that certificate.")
    private @Nullable Path privateKey;

    @Option(
            names = "--tls-proxy",
            description = "A proxy or tunnel encrypts the connections of clients, so a --host that other machines reach"
                    + " needs no --tls-cert.")
    private boolean hasProxy;

    /** What is wrong with these options for a listener at an address, or null. */
    @Nullable
    String fault(InetAddress host) {
        if ((certificate == null) != (privateKey == null)) {
            return "give both --tls-cert and --tls-key, or neither";
        }
        return host.isLoopbackAddress() || areGiven() || hasProxy
                ? null
                : "others on the network could read rows and secrets, so this --host needs --tls-cert and --tls-key;"
                        + " if a proxy or tunnel encrypts the connections, give --tls-proxy";
    }

    boolean areGiven() {
        return certificate != null;
    }

    /** Null if the server answers over plain HTTP. */
    @Nullable
    Certificates open() throws IOException {
        return certificate == null || privateKey == null ? null : Certificates.of(certificate, privateKey);
    }
}
