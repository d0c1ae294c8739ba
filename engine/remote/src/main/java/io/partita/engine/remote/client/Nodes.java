package io.partita.engine.remote.client;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.endpoint.Cluster;
import io.partita.engine.api.endpoint.Patience;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.pace.GrowingPause;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.session.SessionLink;
import io.partita.engine.api.table.DatabaseHome;
import io.partita.engine.remote.error.FailedAttempt;
import io.partita.engine.remote.http.NodeChoice;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/**
 * The nodes of one endpoint. A call goes to the first that is not known to be gone; where it cannot be reached, to the next. Safe
 * to share between threads.
 */
public final class Nodes implements AutoCloseable {
    /** How long others are asked before one that lives but has said that it cannot do what it is asked to. */
    private static final Duration AVOIDANCE = Duration.ofSeconds(10);

    private static final GrowingPause PAUSE = GrowingPause.ofMillis(25, 1_600);

    /** With three retries the pauses outlast the second in which an endpoint renews the capacity of a table. */
    private static final GrowingPause THROTTLED_PAUSE = GrowingPause.ofMillis(300, 19_200);

    /** A call does not move on to a node that was found silent so shortly before. */
    private static final Duration RECENT_SILENCE = Duration.ofSeconds(3);

    /** The first contact waits this many silence timeouts for nodes that are still loading classes, or are busy. */
    private static final int FIRST_CONTACT_SILENCES = 10;

    /** A node that refuses later than this has made attempts of its own. */
    private static final Duration PROMPT_REFUSAL = Duration.ofSeconds(1);

    private final Neighbourhood neighbourhood;
    private final @Nullable NodeDiscovery discovery;
    private final Runnable disconnect;
    private final Patience patience;
    private final AttemptWatch attempts;
    private final RetryBudgets budgets;
    private final KnownHomes homes;
    private final LongSupplier nanoTime;
    private final HeardChanges catalogChanges = new HeardChanges();
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * @param discovery looks after the nodes of a cluster, or null if this is none; it is closed with this
     * @param disconnect closes the connections that the clients of all nodes share
     * @param attempts is closed with this
     */
    Nodes(
            Neighbourhood neighbourhood,
            @Nullable NodeDiscovery discovery,
            Runnable disconnect,
            Patience patience,
            AttemptWatch attempts,
            LongSupplier nanoTime) {
        this.neighbourhood = neighbourhood;
        this.discovery = discovery;
        this.disconnect = disconnect;
        this.patience = patience;
        this.attempts = attempts;
        this.homes = new KnownHomes(neighbourhood, nanoTime);
        this.budgets = new RetryBudgets(nanoTime);
        this.nanoTime = nanoTime;
    }

    /** The name of the preferred node, as a person would name it. */
    public String name() {
        return first(neighbourhood.order(), Set.of()).name();
    }

    /** Makes a call about tables themselves, as {@link #call(Effect, String, Function)} does. */
    public <T> T call(CallEffect effect, Function<DynamoDbClient, T> call) {
        return call(effect, "", call);
    }

    /**
     * What the call answers.
     *
     * @param resource whose retry budget it uses: a table, or what {@link #resource} makes of several
     * @throws StoreException what the call fails with; UNKNOWN_OUTCOME if a write was sent and the endpoint itself has
     *     not answered it; UNAVAILABLE if no node was reached, this is closed, or the {@link CallLimit} ends the call
     */
    public <T> T call(CallEffect effect, String resource, Function<DynamoDbClient, T> call) {
        return Bills.of(new RetriedCall(new RetryBudgets.Scope(resource, effect), Duration.ZERO)
                .make(node -> call.apply(node.client())));
    }

    /**
     * Makes a call that a Partita server answers in the compact form, and fails as any other call does.
     *
     * @param bySdk makes the same request through the SDK
     */
    public Page callForItems(
            CallEffect effect,
            String resource,
            String operation,
            DynamoDbRequest request,
            Function<DynamoDbClient, Page> bySdk) {
        Page answer = new RetriedCall(new RetryBudgets.Scope(resource, effect), Duration.ZERO).make(node -> {
            Page compact = node.direct() == null || WritePrecondition.current().header() != null
                    ? null
                    : node.direct().call(operation, request, Objects.requireNonNull(Attempt.current()));
            return compact == null ? bySdk.apply(node.client()) : compact;
        });
        return Bills.of(answer);
    }

    /** A number that rises whenever an answer names another version of the catalog, or 0. */
    public long catalogVersion() {
        return catalogChanges.count();
    }

    /** Whether the nodes are those of Partita, with no proxy before them. */
    public boolean areDirect() {
        return neighbourhood.all().stream().anyMatch(node -> node.direct() != null);
    }

    /** Opens a session, as {@link io.partita.engine.api.session.SessionDialler} says. There is none behind a proxy. */
    public @Nullable SessionLink dial(String protocol, String tablePrefix) {
        Function<NodeClient, @Nullable SessionLink> opening =
                node -> handshake(node, protocol, tablePrefix, () -> isPreferred(node, tablePrefix));
        NodeClient leader = homes.leaderOf(tablePrefix);
        if (leader != null && takesSessions(leader)) {
            SessionLink link = atOnce(leader, opening);
            if (link != null) {
                homes.accepted(leader);
                return link;
            }
            homes.refused(leader);
        }
        return new RetriedCall(new RetryBudgets.Scope("", CallEffect.READ), Duration.ZERO).make(opening);
    }

    /** Works as {@link io.partita.engine.api.session.SessionDialler#prefer} says. */
    public void prefer(String tablePrefix, DatabaseHome home) {
        homes.learn(tablePrefix, home);
    }

    private boolean takesSessions(NodeClient leader) {
        return leader.liveness().isWanted(AVOIDANCE.toNanos()) && !homes.hasRefused(leader);
    }

    /** A leader that has no room for more sessions keeps those that it has. */
    private boolean isPreferred(NodeClient node, String tablePrefix) {
        NodeClient leader = homes.leaderOf(tablePrefix);
        if (leader != null
                && leader.liveness().equals(node.liveness())
                && leader.liveness().isWanted(AVOIDANCE.toNanos())) {
            return true;
        }
        return (leader == null || !takesSessions(leader)) && isFirst(node);
    }

    /** Makes one attempt at one node, and returns null if that fails. */
    private @Nullable SessionLink atOnce(NodeClient node, Function<NodeClient, @Nullable SessionLink> opening) {
        try {
            return new RetriedCall(node).make(opening);
        } catch (StoreException unreachable) {
            CallLimit.current().check();
            return null;
        }
    }

    private @Nullable SessionLink handshake(
            NodeClient node, String protocol, String tablePrefix, BooleanSupplier isPreferred) {
        return node.direct() == null
                ? null
                : new SessionHandshake(node.direct(), protocol)
                        .make(
                                tablePrefix,
                                Objects.requireNonNull(Attempt.current()),
                                new NodeChoice(
                                        node.liveness()::avoid,
                                        isPreferred,
                                        neighbourhood.all().size() == 1));
    }

    /** If no node is wanted, one is as good as another. */
    private boolean isFirst(NodeClient node) {
        NodeClient first = first(neighbourhood.order(), Set.of());
        return first.liveness().equals(node.liveness()) || !first.liveness().isWanted(AVOIDANCE.toNanos());
    }

    /** Makes a call to the service of streams, all of which only read. */
    public <T> T callStreams(Function<DynamoDbStreamsClient, T> call) {
        // No table has this name.
        return callService(
                "/streams", "streamsEndpoint", node -> call.apply(node.streams().get()));
    }

    /** Makes a vector search in a table. */
    public <T> T callSearch(String table, Function<DynamoDbClient, T> call) {
        return Bills.of(callService(
                table,
                "searchEndpoint",
                node -> call.apply(
                        node.search() == null ? node.client() : node.search().get())));
    }

    /** @param property gives the service an address of its own */
    private <T> T callService(String resource, String property, Function<NodeClient, T> call) {
        try {
            return new RetriedCall(new RetryBudgets.Scope(resource, CallEffect.READ), Duration.ZERO).make(call);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED || discovery != null) {
                throw failure;
            }
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED,
                    failure.getMessage() + "; if this service has an address of its own, give it in the property "
                            + property,
                    failure);
        }
    }

    /** Makes a read of the first contact. If nodes are silent and no other answers, it asks again and waits longer. */
    public <T> T firstContact(Function<DynamoDbClient, T> call) {
        Duration grace = discovery == null ? Duration.ZERO : discovery.silence().multipliedBy(FIRST_CONTACT_SILENCES);
        return new RetriedCall(new RetryBudgets.Scope("", CallEffect.READ), grace)
                .make(node -> call.apply(node.client()));
    }

    /** The resource of a request on several tables. */
    public static String resource(Stream<String> tables) {
        return tables.distinct().sorted().collect(Collectors.joining(","));
    }

    /** Slows the writes of a table down, because the endpoint has throttled a part of a request. */
    public void slowDown(String table) {
        budgets.throttled(new RetryBudgets.Scope(table, CallEffect.WRITE), nanoTime.getAsLong());
    }

    /** The attempts of one call: rounds over the nodes, with pauses between them. */
    private final class RetriedCall {
        private final RetryBudgets.Scope scope;
        private final long begin = nanoTime.getAsLong();
        private final List<NodeClient> nodes;
        private final Set<NodeClient> tried = new HashSet<>();
        private final Duration grace;
        private int round = 1;
        private boolean metSilence;
        private boolean inGrace;

        /** A node's own word on why the cluster cannot answer; it says more than that the next node is gone. */
        private @Nullable StoreException refusal;

        /** @param grace the length of one extra round that tolerates silence, or zero for no such round */
        RetriedCall(RetryBudgets.Scope scope, Duration grace) {
            this.scope = scope;
            this.grace = grace;
            this.nodes = neighbourhood.order();
        }

        /** A single attempt to read at one node. */
        RetriedCall(NodeClient node) {
            this.scope = new RetryBudgets.Scope("", CallEffect.READ);
            this.grace = Duration.ZERO;
            this.nodes = List.of(node);
            this.round = patience.attempts();
        }

        <T> T make(Function<NodeClient, T> call) {
            while (true) {
                awaitTurn();
                if (scope.effect() == CallEffect.WRITE) {
                    WritePrecondition.current().check().run();
                }
                NodeClient node = first(nodes, tried);
                // A read leaves time for the other nodes.
                int shares = scope.effect() == CallEffect.READ
                        ? neighbourhood.named().size()
                        : 1;
                Attempt attempt = new Attempt(
                        node,
                        scope.effect(),
                        Math.min(nanosLeft(), patience.request().toNanos() / shares),
                        inGrace ? grace.toNanos() / shares : graceOfOnlyNode());
                try {
                    T answer = attempts.make(attempt, call);
                    catalogChanges.heard(node.name(), attempt.catalogVersion());
                    node.liveness().beat();
                    budgets.succeeded(scope);
                    return answer;
                } catch (RuntimeException failure) {
                    // The HTTP client throws unchecked exceptions of the JDK when its connection is closed under it.
                    goOnAfter(attempt.failed(failure), node, attempt.begin());
                }
            }
        }

        private long graceOfOnlyNode() {
            return discovery != null
                            && grace.isZero()
                            && neighbourhood.all().size() == 1
                            && !nodes.get(0).liveness().isSuspect()
                    ? Cluster.silenceOfOnlyNode(discovery.silence())
                            .minus(discovery.silence())
                            .toNanos()
                    : 0;
        }

        private long nanosLeft() {
            return patience.request().toNanos() - (nanoTime.getAsLong() - begin);
        }

        private void awaitTurn() {
            for (long wait = budgets.takeTurn(scope); wait > 0; wait = budgets.takeTurn(scope)) {
                if (wait >= nanosLeft()) {
                    throw new StoreException(
                            ErrorCode.THROTTLED,
                            name()
                                    + " throttles requests like this one, and its turn did not come within requestTimeout;"
                                    + " send fewer at a time, or raise the capacity of the table");
                }
                Pauses.pause(wait);
            }
            checkOpen();
            CallLimit.current().check();
        }

        /** Returns when the next attempt is due, or throws the failure of the call. */
        private void goOnAfter(FailedAttempt failed, NodeClient node, long sentAt) {
            boolean writes = scope.effect() == CallEffect.WRITE;
            StoreException failure = failed.asFailure(writes);
            FailedAttempt.Kind kind = failed.kind();
            if (failed.isOwnAnswer()) {
                node.liveness().beat();
            }
            note(kind, node, failure, sentAt);
            if (kind == FailedAttempt.Kind.FINAL || (writes && failure.code().outcome() == ErrorCode.Outcome.UNKNOWN)) {
                throw failure;
            }
            checkOpen();
            tried.add(node);
            metSilence |= kind == FailedAttempt.Kind.SILENT;
            // The watch probes nodes in parallel, so several silent ones cost one wait.
            nodes.stream()
                    .filter(other -> !inGrace && other.liveness().wasGivenUpSince(begin - RECENT_SILENCE.toNanos()))
                    .forEach(tried::add);
            boolean isThrottled = kind == FailedAttempt.Kind.THROTTLED;
            if (!isThrottled && tried.size() < nodes.size() && nanosLeft() > 0) {
                return;
            }
            if (!isThrottled && mayBeginGrace()) {
                inGrace = true;
                tried.clear();
                return;
            }
            long longest = (isThrottled ? THROTTLED_PAUSE : PAUSE).after(round).toNanos();
            if (round >= patience.attempts() || longest >= nanosLeft() || !(isThrottled || mayRetry(kind))) {
                throw refusal == null || isThrottled ? failure : refusal;
            }
            Pauses.pause(ThreadLocalRandom.current().nextLong(longest / 2, longest));
            round++;
            tried.clear();
        }

        private boolean mayBeginGrace() {
            return metSilence && !inGrace && !grace.isZero() && refusal == null && nanosLeft() > 0;
        }

        private boolean mayRetry(FailedAttempt.Kind kind) {
            return kind != FailedAttempt.Kind.SILENT
                    && !inGrace
                    && (refusal == null || nanoTime.getAsLong() - begin < PROMPT_REFUSAL.toNanos())
                    && budgets.takeRetry(scope);
        }

        /** Spares later calls the same failure. */
        private void note(FailedAttempt.Kind kind, NodeClient node, StoreException failure, long sentAt) {
            switch (kind) {
                case BROKEN, SILENT -> node.liveness().suspect();
                case FAULTY -> node.liveness().avoid();
                case UNAVAILABLE -> {
                    node.liveness().avoid();
                    refusal = failure;
                }
                case THROTTLED -> {
                    // A node that holds a write back for its indexes before it refuses sets the pace itself.
                    if (nanoTime.getAsLong() - sentAt < PROMPT_REFUSAL.toNanos()) {
                        budgets.throttled(scope, sentAt);
                    }
                }
                // A false condition, for instance, has passed the throttling.
                case FINAL -> {
                    if (failure.code().fault() == ErrorCode.Fault.CALLER) {
                        budgets.succeeded(scope);
                    }
                }
            }
        }
    }

    /** The first that is wanted and was not tried, else the first that was not tried. */
    private static NodeClient first(List<NodeClient> nodes, Set<NodeClient> tried) {
        NodeClient otherwise = null;
        for (NodeClient node : nodes) {
            if (!tried.contains(node)) {
                if (node.liveness().isWanted(AVOIDANCE.toNanos())) {
                    return node;
                }
                otherwise = otherwise == null ? node : otherwise;
            }
        }
        if (otherwise == null) {
            throw new IllegalStateException("all nodes were tried");
        }
        return otherwise;
    }

    private void checkOpen() {
        if (closed.get()) {
            throw new StoreException(ErrorCode.UNAVAILABLE, "The store is closed");
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            if (discovery != null) {
                discovery.close();
            }
            neighbourhood.all().forEach(NodeClient::close);
            attempts.close();
            disconnect.run();
        }
    }
}
