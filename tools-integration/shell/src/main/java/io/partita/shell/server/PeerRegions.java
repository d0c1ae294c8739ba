package io.partita.shell.server;

import io.partita.engine.api.ItemStore;
import io.partita.engine.regions.message.Peer;
import io.partita.engine.regions.message.Peers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The other regions with which a server or a node can share global tables. */
final class PeerRegions {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_-]{0,63}");

    @Option(
            names = "--peer-region",
            paramLabel = "NAME=URL",
            description =
                    "Another region for global tables, such as eu=https://eu.example.com:8000. Repeat it for each."
                            + " The URL may have the properties of the driver, such as ?profile=eu&trustStore=ca.pem.")
    private List<String> written = new ArrayList<>();

    /** Fails with IllegalArgumentException, which says what is wrong. */
    void check(String here) {
        Map<String, EndpointAddress> unused = addresses(here);
    }

    /** A file of settings names an option once, so one value may have several regions with spaces between them. */
    private Map<String, EndpointAddress> addresses(String here) {
        Map<String, EndpointAddress> addresses = new TreeMap<>();
        for (String peer : written.stream()
                .flatMap(value -> Stream.of(value.strip().split("\\s+", -1)))
                .toList()) {
            String name = peer.substring(0, Math.max(0, peer.indexOf('=')));
            if (!NAME.matcher(name).matches() || !NAME.matcher(here).matches()) {
                throw new IllegalArgumentException(
                        "write NAME=URL; the name of a region has up to 64 letters, digits, hyphens and underscores");
            } else if (name.equals(here)) {
                throw new IllegalArgumentException(
                        name + " is the name of this region; give each region its own --region");
            } else if (addresses.put(
                            name,
                            new EndpointAddress(
                                    peer.substring(name.length() + 1),
                                    Map.of("retries", "1", "requestTimeout", "30", "region", name)))
                    != null) {
                throw new IllegalArgumentException("the region " + name + " appears twice");
            }
        }
        return addresses;
    }

    /** @param closer gets what has to be closed */
    Peers open(String here, Consumer<ItemStore> closer) {
        Map<String, Peer> peers = new TreeMap<>();
        addresses(here).forEach((name, address) -> {
            ItemStore store = address.open();
            closer.accept(store);
            peers.put(name, store.regions()::exchange);
        });
        return new Peers(here, peers);
    }
}
