package io.partita.engine.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.Pending;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.cluster.discovery.ClusterClient;
import io.partita.engine.cluster.environment.NodeEnvironment;
import io.partita.engine.cluster.environment.NodeNetwork;
import io.partita.engine.consensus.Consensus;
import io.partita.engine.consensus.ConsensusGroup;
import io.partita.engine.messaging.MessageHandler;
import io.partita.engine.partitions.command.MetadataCommand.RaiseFeatureLevel;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.FeatureLevel;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes, of which some report the feature level of a release that is too old, or raise their cluster only to that level. */
@Tag("cluster")
@Timeout(180)
class OlderNodesTest {
    private static final int TOO_OLD = FeatureLevel.OLDEST_PEER - 1;
    private static final String CURE = "Upgrade all nodes to 0.6.0 first, or stop all nodes";

    @TempDir
    private Path directory;

    private final OpenedParts opened = new OpenedParts();
    private final HostAndPort founder = address();
    private final Set<String> reportingTooOld = ConcurrentHashMap.newKeySet();
    private volatile boolean holdsLevelBack;

    @AfterEach
    void stop() {
        opened.close();
    }

    @Test
    void aNewClusterHasTheCurrentLevelAndRefusesAnOlderNodeByName() throws Exception {
        NodeProcess first = start("a", founder);
        Eventually.holds(() -> assertThat(first.obstacle()).isNull());
        Eventually.holds(() -> assertThat(first.state().featureLevel()).isEqualTo(FeatureLevel.OLDEST_PEER));

        reportingTooOld.add("b");
        assertThat(refusalOf(start("b", address())))
                .hasMessageContainingAll("Node b runs a release before 0.6.0", CURE);
        assertThat(first.state().nodes()).extracting(ClusterNode::id).containsExactly("a");
    }

    @Test
    void anOlderClusterServesClientsOnlyWhenAllItsNodesAreNew() throws Exception {
        holdsLevelBack = true;
        HostAndPort other = address();
        NodeProcess first = start("a", founder);
        NodeProcess second = start("b", other);
        Eventually.holds(() -> assertThat(second.obstacle()).isEqualTo(ServedCatalog.OBSTACLE));
        TableDefinition notes = TableDefinition.of("notes", Samples.PK);
        assertThatThrownBy(() -> first.store().createTable(notes))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE))
                .hasMessageContaining(ServedCatalog.OBSTACLE);

        reportingTooOld.add("b");
        assertThat(refusalOf(first)).hasMessageContainingAll("Node b runs a release before 0.6.0", CURE);
        assertThat(first.state().featureLevel()).isEqualTo(TOO_OLD);

        opened.close();
        reportingTooOld.clear();
        holdsLevelBack = false;
        NodeProcess restarted = start("a", founder);
        Eventually.holds(() -> assertThat(restarted.obstacle()).isEqualTo(ServedCatalog.OBSTACLE));
        start("b", other);
        Eventually.holds(() -> assertThat(restarted.obstacle()).isNull());
        Eventually.holds(() -> assertThat(restarted.state().featureLevel()).isEqualTo(FeatureLevel.OLDEST_PEER));
        restarted.store().createTable(notes);
        assertThat(restarted.store().listTables()).containsExactly("notes");
    }

    private static HostAndPort address() {
        return new HostAndPort("127.0.0.1", FreePorts.consecutive(2));
    }

    private static StoreException refusalOf(NodeProcess node) throws Exception {
        CompletableFuture<StoreException> refusal = new CompletableFuture<>();
        node.refusal().onEnd(() -> refusal.complete(node.refusal().get()));
        return refusal.get();
    }

    private NodeProcess start(String name, HostAndPort address) {
        NodeIdentity identity = new NodeIdentity("test", name, "zone-" + name, address);
        NodeOptions options = NodeOptions.of("test");
        NodeEnvironment real = SystemEnvironment.open(identity, directory.resolve(name), options, opened);
        NodeNetwork network = changing(
                NodeNetwork.class,
                real.network(),
                argument -> argument instanceof MessageHandler handler ? reporting(name, handler) : argument,
                result -> result);
        Consensus consensus = changing(
                Consensus.class,
                real.consensus(),
                argument -> argument,
                result -> result instanceof ConsensusGroup group
                        ? changing(ConsensusGroup.class, group, this::heldBack, same -> same)
                        : result);
        NodeEnvironment environment = new NodeEnvironment(
                network, consensus, real.clock(), real.scheduler(), real.disk(), real.random(), real.processorLoad());
        return opened.add(NodeProcess.start(identity, environment, List.of(founder), options));
    }

    private Object heldBack(Object argument) {
        return holdsLevelBack
                        && argument instanceof List<?> commands
                        && !commands.isEmpty()
                        && commands.get(0) instanceof RaiseFeatureLevel
                ? List.of(new RaiseFeatureLevel(TOO_OLD))
                : argument;
    }

    /** The last byte of the answer is the level. */
    private MessageHandler reporting(String name, MessageHandler handler) {
        byte[] question = questionForLevel();
        return request -> handler.handle(request).map(answer -> {
            if (reportingTooOld.contains(name) && Arrays.equals(request, question)) {
                answer[answer.length - 1] = TOO_OLD;
            }
            return answer;
        });
    }

    private byte[] questionForLevel() {
        AtomicReference<byte[]> question = new AtomicReference<>();
        Pending<Integer> unused = new ClusterClient(
                        (to, request, time) -> {
                            question.set(request);
                            return Pending.refused();
                        },
                        "",
                        Duration.ZERO)
                .supportedLevel(founder);
        return question.get();
    }

    /** A part whose methods get other arguments, or return other results. */
    private static <T> T changing(
            Class<T> type, T part, UnaryOperator<Object> ofArgument, UnaryOperator<Object> ofResult) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    try {
                        return ofResult.apply(method.invoke(
                                part,
                                arguments == null
                                        ? null
                                        : Arrays.stream(arguments)
                                                .map(ofArgument)
                                                .toArray()));
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                }));
    }
}
