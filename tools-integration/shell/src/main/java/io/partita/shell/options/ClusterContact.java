package io.partita.shell.options;

import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.operations.ClusterConsole;
import io.partita.engine.messaging.ClusterSecret;
import io.partita.engine.messaging.MessagingOptions;
import io.partita.engine.messaging.MutualTls;
import io.partita.engine.messaging.certificate.ClusterCertificates;
import io.partita.engine.server.identity.KeySource;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How a command reaches a cluster. A folder of credentials keeps it as a file of properties. */
public record ClusterContact(
        List<HostAndPort> nodes, String cluster, @Nullable ClusterCertificates certificates) {
    private static final int PASSWORD_BYTES = 24;

    /** What goes wrong with a connection is said by the command, once. Kept here, because loggers are not kept by anybody else. */
    private static final Logger CONNECTIONS = Logger.getLogger(MessagingOptions.class.getPackageName());

    public static ClusterContact read(Path file) throws IOException {
        try (Reader text = Files.newBufferedReader(file)) {
            Properties values = new Properties();
            values.load(text);
            Function<String, Path> paths = name -> Path.of(values.getProperty("cluster-" + name, ""));
            return new ClusterContact(
                    Stream.of(values.getProperty("at", "").split(",", -1))
                            .map(String::strip)
                            .map(HostAndPort::parse)
                            .toList(),
                    values.getProperty("cluster", "partita").strip(),
                    values.containsKey("cluster-key")
                            ? new ClusterCertificates(
                                    paths.apply("certificate"), paths.apply("key"), paths.apply("authority"))
                            : null);
        } catch (IllegalArgumentException malformed) {
            throw new IOException(
                    file + " names no cluster: " + malformed.getMessage()
                            + "; write it again with partita cluster keep-users",
                    malformed);
        }
    }

    public String text() throws IOException {
        Properties values = new Properties();
        values.setProperty("at", nodes.stream().map(HostAndPort::toString).collect(Collectors.joining(",")));
        values.setProperty("cluster", cluster);
        if (certificates != null) {
            values.setProperty(
                    "cluster-certificate",
                    certificates.certificate().toAbsolutePath().toString());
            values.setProperty(
                    "cluster-key", certificates.key().toAbsolutePath().toString());
            values.setProperty(
                    "cluster-authority",
                    certificates.authority().toAbsolutePath().toString());
        }
        StringWriter text = new StringWriter();
        values.store(text, " The commands partita user and partita policy change the credentials in this cluster.");
        return text.toString();
    }

    /**
     * Returns a console, which the caller closes.
     *
     * @param key of the credentials, or null if the command has none
     * @throws io.partita.engine.api.error.StoreException VALIDATION if the certificates cannot be used */
    public ClusterConsole connect(@Nullable KeySource key) throws IOException {
        CONNECTIONS.setLevel(Level.OFF);
        MessagingOptions options = MessagingOptions.of(cluster);
        if (key != null) {
            byte[] secret = key.clusterSecret();
            options = options.withSecret(ClusterSecret.of(() -> secret, new SecureRandom()));
        }
        return ClusterConsole.of(
                nodes, certificates == null ? options : options.withTls(load(certificates)), System::nanoTime);
    }

    /** The key lies in a file of this user for a moment. */
    private static MutualTls load(ClusterCertificates certificates) throws IOException {
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        String password = HexFormat.of().formatHex(random);
        Path directory = Files.createTempDirectory("partita");
        Path file = directory.resolve("transport.p12");
        try {
            certificates.writeKeyStore(file, password, Instant.now());
            return MutualTls.load(file, password);
        } finally {
            Files.deleteIfExists(file);
            Files.delete(directory);
        }
    }
}
