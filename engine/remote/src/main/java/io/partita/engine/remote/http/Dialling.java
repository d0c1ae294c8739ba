package io.partita.engine.remote.http;

import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * How connections are made.
 *
 * @param timeout for connecting to one address of a host, and for each step of the TLS handshake
 * @param tls is asked only for an address with the scheme https
 */
public record Dialling(Duration timeout, Supplier<SSLContext> tls, boolean verifiesHostname) {}
