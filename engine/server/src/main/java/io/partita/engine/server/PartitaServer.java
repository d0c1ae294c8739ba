package io.partita.engine.server;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.activity.ActivitySource;
import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.gate.Gate;
import io.partita.engine.api.objects.Buckets;
import io.partita.engine.api.scope.TemporarySweep;
import io.partita.engine.api.session.SessionHost;
import io.partita.engine.api.session.SessionService;
import io.partita.engine.server.access.DescribeChildren;
import io.partita.engine.server.access.ResourceAuthentication;
import io.partita.engine.server.backup.BackupOperations;
import io.partita.engine.server.call.MissingOperation;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.gate.GatedStore;
import io.partita.engine.server.http.HttpListener;
import io.partita.engine.server.http.HttpService;
import io.partita.engine.server.item.ItemOperations;
import io.partita.engine.server.item.extension.Uploads;
import io.partita.engine.server.protocol.Authentication;
import io.partita.engine.server.protocol.CrossOriginService;
import io.partita.engine.server.protocol.Endpoint;
import io.partita.engine.server.scaling.ScalingOperations;
import io.partita.engine.server.session.SessionEntrance;
import io.partita.engine.server.session.SurveySessions;
import io.partita.engine.server.statement.StatementOperations;
import io.partita.engine.server.stream.StreamOperations;
import io.partita.engine.server.table.DescribeDatabase;
import io.partita.engine.server.table.DescribeRights;
import io.partita.engine.server.table.DescribeStatistics;
import io.partita.engine.server.table.DescribeViews;
import io.partita.engine.server.table.TableOperations;
import io.partita.engine.server.table.TableStates;
import io.partita.engine.server.transfer.TransferOperations;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A store behind the DynamoDB protocol. Requests are answered from {@link #open} to {@link #close}; the store is the
 * caller's, who closes it after this.
 */
public final class PartitaServer implements AutoCloseable {
    private static final String VERSION = "DynamoDB_20120810";

    private static final String STREAMS_VERSION = "DynamoDBStreams_20120810";

    /** What the protocol does not know, and our own client asks for. */
    private static final String OWN_VERSION = "Partita_20261101";

    private final HttpListener listener;
    private final TableStates states;
    private final @Nullable SessionEntrance sessions;

    private PartitaServer(HttpListener listener, TableStates states, @Nullable SessionEntrance sessions) {
        this.sessions = sessions;
        this.listener = listener;
        this.states = states;
    }

    /**
     * Begins to answer.
     *
     * @throws IOException if the address cannot be had
     */
    public static PartitaServer open(ItemStore served, ServerOptions options) throws IOException {
        ItemStore store = GatedStore.of(served, InstantSource.system());
        Resources resources = new Resources(options.region(), options.account());
        ScheduledExecutorService background = background();
        TableStates states = new TableStates(store, background, options.delays());
        Uploads uploads = new Uploads(Runtime.getRuntime().maxMemory() / 2, (delay, task) -> {
            Future<?> unused = background.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        });
        SessionService service = SessionEntrance.startService(options.sessions());
        ActivitySource activity = store.shareActivity(service == null ? ActivitySource.NONE : service.registry());
        Map<String, List<Operation>> operations =
                operations(store, states, resources, uploads, options.buckets(), activity);
        Authentication authentication = new ResourceAuthentication(options.authentication(), store, resources);
        Function<Authentication, HttpService> endpoints =
                callers -> new Endpoint(operations, callers, store, options.observer(), resources, options.routers());
        SessionEntrance sessions = service == null
                ? null
                : new SessionEntrance(
                        service,
                        new SessionEntrance.Endpoints(authentication, endpoints, options.observer()),
                        new SessionEntrance.Tables(store, states, resources));
        try {
            HttpListener listener = HttpListener.open(
                    options.address(),
                    new CrossOriginService(endpoints.apply(authentication), options.origins()),
                    options.limits(),
                    options.certificates(),
                    sessions);
            TemporarySweep sweep = new TemporarySweep(store, UUID.randomUUID().toString());
            repeat(background, TemporarySweep.PAUSE, sweep::step);
            if (store instanceof GatedStore gated) {
                repeat(background, Gate.RECOVERY_PAUSE, gated::recover);
            }
            return new PartitaServer(listener, states, sessions);
        } catch (IOException | RuntimeException failure) {
            states.close();
            throw failure;
        }
    }

    private static void repeat(ScheduledExecutorService background, Duration pause, Runnable step) {
        new BackgroundLoop(
                        background,
                        () -> {
                            step.run();
                            return pause;
                        },
                        failure -> pause)
                .wakeAfter(pause);
    }

    /** All that a caller can ask for, by the version of the protocol that knows it. */
    static Map<String, List<Operation>> operations(
            ItemStore store,
            TableStates states,
            Resources resources,
            Uploads uploads,
            Buckets buckets,
            ActivitySource activity) {
        List<Operation> operations =
                new ArrayList<>(TableOperations.of(store, states, resources, InstantSource.system()));
        operations.addAll(ItemOperations.of(store, states, resources));
        operations.addAll(StatementOperations.of(store, states, resources));
        operations.addAll(BackupOperations.of(store, states, resources, InstantSource.system()));
        operations.addAll(TransferOperations.of(
                store, states, resources, buckets, InstantSource.system(), new SecureRandom()::nextLong));
        List<Operation> own = new ArrayList<>(TableOperations.own(store, states, resources, InstantSource.system()));
        own.addAll(ItemOperations.own(store, states, resources, uploads));
        own.addAll(BackupOperations.own(store, resources));
        own.addAll(ScalingOperations.own(store, resources));
        own.add(new DescribeRights(store, resources));
        own.add(new DescribeViews(store, resources));
        own.add(new DescribeChildren(store, resources));
        own.add(new DescribeDatabase(store));
        own.add(new DescribeStatistics(store, resources));
        own.add(new SurveySessions(store, resources, activity));
        operations.addAll(MissingOperation.ofDynamoDb());
        return Map.of(
                VERSION,
                operations,
                STREAMS_VERSION,
                StreamOperations.of(store, resources, InstantSource.system()),
                Endpoint.SCALING_VERSION,
                ScalingOperations.of(store, resources, InstantSource.system()),
                OWN_VERSION,
                own);
    }

    private static ScheduledExecutorService background() {
        return Executors.newScheduledThreadPool(3, task -> {
            Thread thread = new Thread(task, "partita-tables");
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Its sessions and users, or null if it has no sessions. */
    public @Nullable SessionHost sessions() {
        return sessions;
    }

    /** Where it listens. */
    public InetSocketAddress address() {
        return listener.address();
    }

    /** Whether it takes new requests: until it is closed, which may take a while. */
    public boolean isListening() {
        return listener.isListening();
    }

    /** How many clients are connected. */
    public int connections() {
        return listener.connections();
    }

    /** Takes no new requests and answers those that it has. A second call does nothing. */
    @Override
    public void close() {
        listener.close();
        if (sessions != null) {
            sessions.close();
        }
        states.close();
    }
}
