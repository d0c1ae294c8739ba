package io.partita.engine.server.protocol;

import org.jspecify.annotations.Nullable;

/**
 * Where a process answers clients.
 *
 * @param zone what fails together with it, without spaces
 * @param address {@code host:port}, or null if it does not say
 * @param cluster the id of its cluster, or empty if it does not know that yet
 */
public record RouterAddress(String zone, @Nullable String address, String cluster) {

    /** Its line in the answer to {@code GET /routers}. */
    String line() {
        return zone + " " + (address == null ? "-" : address) + "\n";
    }
}
