package io.partita.shell.server;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.messaging.certificate.ClusterCertificates;
import io.partita.shell.options.ClusterCertificateOptions;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What protects the ports at which a node accepts other nodes. */
final class PeerTlsOptions {
    @Mixin
    private ClusterCertificateOptions certificates = new ClusterCertificateOptions();

    @Option(
            names = "--cluster-tls-proxy",
            description =
                    "A proxy or tunnel encrypts the connections between nodes and keeps others out, so a --listen that"
                            + " other machines reach needs no certificate.")
    private boolean hasProxy;

    @Nullable
    ClusterCertificates certificates() {
        return certificates.certificates();
    }

    /** What is wrong with these options for a node that listens at an address, or null. */
    @Nullable
    String fault(@Nullable HostAndPort listen) {
        if (certificates.areIncomplete()) {
            return "give all three of --cluster-certificate, --cluster-key and --cluster-authority, or none";
        } else if (listen == null || hasProxy || certificates() != null) {
            return null;
        }
        InetSocketAddress address = new InetSocketAddress(listen.host(), listen.port());
        return address.isUnresolved() || address.getAddress().isLoopbackAddress()
                ? null
                : "others on the network could read and change rows, so this --listen needs --cluster-certificate,"
                        + " --cluster-key and --cluster-authority; if a proxy or tunnel protects it, give"
                        + " --cluster-tls-proxy";
    }
}
