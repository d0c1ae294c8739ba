package io.partita.engine.remote.client;

import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.api.endpoint.Transport;
import io.partita.engine.remote.http.Dialling;
import io.partita.engine.remote.http.HttpPool;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.function.LongSupplier;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;

/** The HTTP clients that all nodes of an endpoint share. */
final class HttpClients {
    private static final int PROBES = 128;

    private HttpClients() {}

    static SdkHttpClient of(EndpointOptions options) {
        Transport transport = options.transport();
        Apache5HttpClient.Builder builder = Apache5HttpClient.builder()
                .maxConnections(transport.maxConnections())
                .connectionTimeout(options.patience().connect())
                .connectionAcquisitionTimeout(options.patience().request())
                .socketTimeout(options.patience().request())
                .tcpKeepAlive(true);
        if (transport.proxy() != null) {
            builder.proxyConfiguration(proxy(transport.proxy()));
        }
        Trust.of(transport.tls()).ifPresent(builder::tlsSocketStrategy);
        return builder.build();
    }

    /** The connections to Partita's own servers. */
    static HttpPool pool(EndpointOptions options, LongSupplier nanoTime) {
        Transport.Tls tls = options.transport().tls();
        return new HttpPool(
                options.transport().maxConnections(),
                new Dialling(options.patience().connect(), Trust.context(tls), tls.verifyHostname()),
                nanoTime);
    }

    /** Whether the options, the system properties or the environment name a proxy for an address. */
    static boolean hasProxy(EndpointOptions options, URI address) {
        ProxyConfiguration ambient = ProxyConfiguration.builder().build();
        return options.transport().proxy() != null
                || (ambient.host() != null
                        && ambient.nonProxyHosts().stream()
                                .noneMatch(address.getHost().toLowerCase(Locale.ROOT)::matches));
    }

    /** What asks whether nodes live, and waits no longer for each step of it than they may be silent. */
    static SdkHttpClient probing(EndpointOptions options, Duration silence) {
        Apache5HttpClient.Builder builder = Apache5HttpClient.builder()
                .maxConnections(PROBES)
                .connectionTimeout(silence)
                .connectionAcquisitionTimeout(silence)
                .socketTimeout(silence)
                .useIdleConnectionReaper(false);
        Transport transport = options.transport();
        if (transport.proxy() != null) {
            builder.proxyConfiguration(proxy(transport.proxy()));
        }
        Trust.of(transport.tls()).ifPresent(builder::tlsSocketStrategy);
        return builder.build();
    }

    /** An address with a user has the form {@code http://user:password@host:port}. */
    private static ProxyConfiguration proxy(URI address) {
        ProxyConfiguration.Builder proxy = ProxyConfiguration.builder()
                .endpoint(URI.create(address.getScheme() + "://" + address.getHost() + ":" + address.getPort()));
        String user = address.getUserInfo();
        if (user != null) {
            int colon = user.indexOf(':');
            proxy.username(colon < 0 ? user : user.substring(0, colon));
            proxy.password(colon < 0 ? "" : user.substring(colon + 1));
        }
        return proxy.build();
    }
}
