package io.partita.shell.server;

import io.partita.engine.server.http.Certificates;
import java.io.IOException;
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

    /** Whether one of the two is missing. */
    boolean areHalf() {
        return (certificate == null) != (privateKey == null);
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
