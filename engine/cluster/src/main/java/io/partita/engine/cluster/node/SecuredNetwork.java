package io.partita.engine.cluster.node;

import io.partita.engine.consensus.transport.TransportSecurity;
import io.partita.engine.messaging.MessagingOptions;
import io.partita.engine.messaging.MutualTls;
import io.partita.engine.messaging.certificate.ClusterCertificates;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Has this process speak to the others over mutual TLS. Consensus reads its key anew for each connection, so the file that is
 * made of the operator's stays in the data directory; its password is known to this process alone and does not outlive it.
 */
public final class SecuredNetwork {
    private static final int PASSWORD_BYTES = 24;

    private SecuredNetwork() {}

    static NodeOptions secure(NodeOptions options, Path file) {
        return options.withMessaging(
                secure(options.messaging(), options.network().certificates(), file));
    }

    /** Secures consensus, and returns the options that secure messages. Without certificates it does nothing. */
    public static MessagingOptions secure(
            MessagingOptions messaging, @Nullable ClusterCertificates certificates, Path file) {
        if (certificates == null) {
            return messaging;
        }
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        String password = HexFormat.of().formatHex(random);
        certificates.writeKeyStore(file, password, Instant.now());
        new TransportSecurity(file, password).apply();
        return messaging.withTls(MutualTls.load(file, password));
    }
}
