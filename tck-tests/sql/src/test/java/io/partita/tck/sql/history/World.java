package io.partita.tck.sql.history;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.api.endpoint.Patience;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.RemoteItemStoreProvider;
import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.Behaviour;
import io.partita.engine.remote.doctored.DoctoredEndpoint;
import io.partita.engine.remote.doctored.RestoresWithoutTags;
import io.partita.engine.remote.doctored.SlowDeletion;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** An endpoint and its clients. Time passes only when a client waits, so a lease of a minute expires at once. */
final class World implements AutoCloseable {
    enum Kind {
        SERVER,
        AMAZON,
        AMAZON_WITHOUT_TAGS
    }

    private final Kind kind;
    private final AtomicLong nanos = new AtomicLong();
    private final List<Client> clients = new ArrayList<>();
    private final Map<String, ItemStore> lockOwners = new ConcurrentHashMap<>();
    private final Closeable endpoint;
    private final ItemStore store;
    private final String address;
    private volatile Behaviour gateway = (request, service) -> service.apply(request);

    World(Kind kind) {
        this.kind = kind;
        if (kind == Kind.SERVER) {
            DoctoredEndpoint server = new DoctoredEndpoint();
            // Any client may send KeepSnapshots in the background, so it is no step of a statement.
            server.doctor(request ->
                    request.is("KeepSnapshots") ? server.forward(request) : gateway.answer(request, server::forward));
            endpoint = server::close;
            store = server.store();
            address = server.listen();
        } else {
            AmazonImitation amazon = new AmazonImitation(table -> true, false);
            amazon.with(new RestoresWithoutTags(amazon.store()))
                    .with(new SlowDeletion(3))
                    .with(denying(
                            kind == Kind.AMAZON_WITHOUT_TAGS ? "ListTagsOfResource|TagResource|UntagResource" : ""))
                    .with((request, service) -> gateway.answer(request, service));
            endpoint = amazon::close;
            store = amazon.store();
            address = amazon.address();
        }
    }

    /** @param operations a pattern of their names */
    static Behaviour denying(String operations) {
        return (request, service) -> request.operation().matches(operations)
                ? Answer.error(400, "AccessDeniedException")
                : service.apply(request);
    }

    /** A client as in a process of its own, whose date is off by so much. */
    Client client(Duration skew) {
        ItemStore remote = RemoteItemStoreProvider.open(
                new StoreLocation.Endpoint(
                        List.of(URI.create("http://" + address)),
                        EndpointOptions.DEFAULT
                                .withCredentials(new Credentials.Anonymous())
                                .withPatience(new Patience(Duration.ofMinutes(5), Duration.ofMinutes(5), 2))),
                looks -> pass(Duration.ofMillis(10)),
                nanos::get);
        Instant start = Instant.parse("2030-01-01T00:00:00Z").plus(skew);
        // Each pause takes longer than it was asked to, which spares the polls of a whole lease.
        int slowness = kind == Kind.SERVER ? 100 : 500;
        Client client = new Client(
                kind == Kind.SERVER ? new OutlastingLocks(remote) : new OneAtATime(remote),
                () -> start.plusNanos(nanos.get()),
                pause -> pass(pause.toMillis() < 100 ? pause.multipliedBy(slowness) : pause));
        clients.add(client);
        return client;
    }

    /** The virtual time since the start. */
    Duration age() {
        return Duration.ofNanos(nanos.get());
    }

    /** The tables as a program without SQL reaches them. */
    ItemStore store() {
        return store;
    }

    void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    /** Does something while the requests of statements go through a gateway. */
    <T> T behind(Behaviour other, Supplier<T> work) {
        Behaviour before = gateway;
        gateway = other;
        try {
            return work.get();
        } finally {
            gateway = before;
        }
    }

    /** The names of all tables, also of those that SQL hides. */
    List<String> tables() {
        return store.listTables();
    }

    /** The server counts the leases of locks in real time. A client waits only for one that is paused, so its wait ends those leases at once. */
    private final class OutlastingLocks extends ForwardingStore {
        OutlastingLocks(ItemStore server) {
            super(server);
        }

        @Override
        public LockAnswer lock(LockRequest request) {
            lockOwners.putIfAbsent(request.owner(), this);
            if (request.step() == LockRequest.Step.AWAIT) {
                lockOwners.forEach((owner, client) -> {
                    if (!client.equals(this)) {
                        store.lock(new LockRequest(LockRequest.Step.END, owner, List.of(), List.of()));
                    }
                });
            }
            return super.lock(request);
        }
    }

    /** Sends one request at a time, so that a paused request pauses the whole client. */
    private static final class OneAtATime extends ForwardingStore {
        OneAtATime(ItemStore store) {
            super(store);
        }

        @Override
        public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
            return writes.stream()
                    .map(write -> super.writeEach(List.of(write)).get(0))
                    .toList();
        }
    }

    @Override
    public void close() throws IOException {
        clients.forEach(Client::close);
        endpoint.close();
    }
}
