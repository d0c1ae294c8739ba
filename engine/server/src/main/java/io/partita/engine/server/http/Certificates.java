package io.partita.engine.server.http;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.partita.engine.api.file.PemFiles;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLSocket;

/**
 * The certificate of a listener, from two PEM files. New connections have the files as they are: when one has changed
 * they are read again, and if they can't be used, or have expired, that is logged, and what was there before goes on. Safe
 * for any number of threads.
 */
public final class Certificates {
    private static final Logger LOG = System.getLogger(Certificates.class.getName());
    private static final long HANDSHAKE_MILLIS = 10_000;
    private static final long LOOK_NANOS = 1_000_000_000;

    private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");
    private static final Duration SOON = Duration.ofDays(21);

    /** Those of TLS 1.3, and of 1.2 those whose recordings stay secret when the key of the certificate is lost. */
    private static final List<String> CIPHERS = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    private final Path chain;
    private final Path key;
    private final LongSupplier nanoTime;
    private final InstantSource clock;
    private volatile Loaded loaded;
    private volatile long lookedAt;
    private String trouble = "";
    private Instant nextWarning = Instant.MIN;

    /** What was read, until when it is good, and of when the files were. */
    private record Loaded(SslContext context, Instant expires, List<FileTime> modified) {}

    private Certificates(Path chain, Path key, LongSupplier nanoTime, InstantSource clock) throws IOException {
        this.chain = chain;
        this.key = key;
        this.nanoTime = nanoTime;
        this.clock = clock;
        this.lookedAt = nanoTime.getAsLong();
        this.loaded = load(modified());
        warnOfExpiry();
    }

    /**
     * Reads the files.
     *
     * @param chain the certificate and those that sign it, PEM
     * @param key the private key, PKCS #8 in PEM, without passphrase
     * @throws IOException if they cannot be read or used; the message says which and why
     */
    public static Certificates of(Path chain, Path key) throws IOException {
        return of(chain, key, System::nanoTime, InstantSource.system());
    }

    /** The files are looked at once in a second of this time. */
    static Certificates of(Path chain, Path key, LongSupplier nanoTime, InstantSource clock) throws IOException {
        try {
            return new Certificates(chain, key, nanoTime, clock);
        } catch (IOException unusable) {
            throw new IOException(
                    "cannot use the certificate " + chain + " with the key " + key + ": " + PemFiles.reason(unusable),
                    unusable);
        }
    }

    private Loaded load(List<FileTime> modified) throws IOException {
        PemFiles files = PemFiles.read(chain, key);
        SslContext context = SslContextBuilder.forServer(files.key(), files.chain())
                .sslProvider(SslProvider.JDK)
                .protocols(PROTOCOLS)
                .ciphers(CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                .build();
        return new Loaded(context, files.chain().get(0).getNotAfter().toInstant(), modified);
    }

    private boolean isExpired(Loaded certificate) {
        return certificate.expires().isBefore(clock.instant());
    }

    /** For each new certificate, and then once a day: clients refuse an expired one. */
    private void warnOfExpiry() {
        nextWarning = clock.instant().plus(Duration.ofDays(1));
        if (isExpired(loaded)) {
            LOG.log(
                    Level.WARNING,
                    "The certificate {0} expired on {1}: clients refuse it. Renew it",
                    chain,
                    loaded.expires());
        } else if (loaded.expires().isBefore(clock.instant().plus(SOON))) {
            LOG.log(Level.WARNING, "The certificate {0} expires on {1}. Renew it before", chain, loaded.expires());
        }
    }

    private List<FileTime> modified() throws IOException {
        return List.of(Files.getLastModifiedTime(chain), Files.getLastModifiedTime(key));
    }

    /** What encrypts one connection. */
    ChannelHandler handler(ByteBufAllocator allocator) {
        SslHandler handler = current().newHandler(allocator);
        handler.setHandshakeTimeoutMillis(HANDSHAKE_MILLIS);
        return handler;
    }

    /** Lays TLS over an accepted socket. The first read or write makes the handshake. */
    public SSLSocket secure(Socket accepted) throws IOException {
        JdkSslContext context = current();
        SSLSocket socket = (SSLSocket) context.context().getSocketFactory().createSocket(accepted, null, true);
        socket.setEnabledProtocols(PROTOCOLS.toArray(String[]::new));
        socket.setEnabledCipherSuites(context.cipherSuites().toArray(String[]::new));
        return socket;
    }

    private JdkSslContext current() {
        long now = nanoTime.getAsLong();
        if (now - lookedAt > LOOK_NANOS) {
            lookedAt = now;
            reload();
        }
        return (JdkSslContext) loaded.context();
    }

    private synchronized void reload() {
        if (clock.instant().isAfter(nextWarning)) {
            warnOfExpiry();
        }
        try {
            List<FileTime> modified = modified();
            if (!modified.equals(loaded.modified())) {
                Loaded renewed = load(modified);
                if (isExpired(renewed) && !isExpired(loaded)) {
                    report(chain + " expired on " + renewed.expires());
                    return;
                }
                loaded = renewed;
                LOG.log(Level.INFO, "The server read the changed certificate {0}", chain);
                warnOfExpiry();
            }
            trouble = "";
        } catch (IOException unusable) {
            // Half written, perhaps: a connection a second from now looks again, and this one has what was good before.
            report(PemFiles.reason(unusable));
        }
    }

    /** Once for as long as it is the same. */
    private void report(String text) {
        if (!text.equals(trouble)) {
            trouble = text;
            LOG.log(Level.WARNING, "The server keeps the previous certificate: {0}", text);
        }
    }
}
