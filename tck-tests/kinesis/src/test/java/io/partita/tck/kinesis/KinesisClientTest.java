package io.partita.tck.kinesis;

import static org.assertj.core.api.Assertions.assertThat;

import com.amazonaws.services.dynamodbv2.streamsadapter.AmazonDynamoDBStreamsAdapterClient;
import com.amazonaws.services.dynamodbv2.streamsadapter.StreamsSchedulerFactory;
import com.amazonaws.services.dynamodbv2.streamsadapter.model.DynamoDBStreamsProcessRecordsInput;
import com.amazonaws.services.dynamodbv2.streamsadapter.polling.DynamoDBStreamsPollingConfig;
import com.amazonaws.services.dynamodbv2.streamsadapter.processor.DynamoDBStreamsShardRecordProcessor;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.cluster.node.NodeProcess;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.tck.cluster.LocalNodes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.cloudwatch.CloudWatchAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;
import software.amazon.kinesis.common.ConfigsBuilder;
import software.amazon.kinesis.common.InitialPositionInStream;
import software.amazon.kinesis.common.InitialPositionInStreamExtended;
import software.amazon.kinesis.coordinator.Scheduler;
import software.amazon.kinesis.exceptions.InvalidStateException;
import software.amazon.kinesis.exceptions.ShutdownException;
import software.amazon.kinesis.leases.LeaseManagementConfig;
import software.amazon.kinesis.lifecycle.events.InitializationInput;
import software.amazon.kinesis.lifecycle.events.LeaseLostInput;
import software.amazon.kinesis.lifecycle.events.ShardEndedInput;
import software.amazon.kinesis.lifecycle.events.ShutdownRequestedInput;
import software.amazon.kinesis.metrics.NullMetricsFactory;

/** The Kinesis Client Library, unmodified, keeps its leases in a cluster and reads a stream of that cluster. */
final class KinesisClientTest {
    private static final String TABLE = "counters";
    private static final int KEYS = 20;
    private static final int PATIENCE_MINUTES = 4;

    private final Map<String, List<Integer>> seen = new ConcurrentHashMap<>();
    private final CountDownLatch begun = new CountDownLatch(1);

    /** The first shard, its two children, and the two children of one of those. */
    private final CountDownLatch ended = new CountDownLatch(5);

    @Test
    void itReadsToTheEndThroughSplits(@TempDir Path directory) throws Exception {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (LocalNodes cluster = LocalNodes.start(directory, LocalNodes.STEADY.withPartitionsPerTable(1));
                PartitaServer server =
                        PartitaServer.open(cluster.node(0).store(), ServerOptions.of(anyPort, Authentication.NONE))) {
            NodeProcess node = cluster.node(0);
            ItemStore store = node.store();
            store.createTable(
                    TableDefinition.of(TABLE, new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.S), null)));
            store.updateTable(new TableUpdate.SwitchStream(TABLE, StreamView.NEW_IMAGE));
            write(store, 0);
            split(node);
            write(store, 1);

            Scheduler worker =
                    worker(URI.create("http://127.0.0.1:" + server.address().getPort()));
            new Thread(worker, "kinesis-worker").start();
            try {
                assertThat(begun.await(PATIENCE_MINUTES, TimeUnit.MINUTES)).isTrue();
                write(store, 2);
                split(node);
                write(store, 3);
                store.updateTable(new TableUpdate.SwitchStream(TABLE, null));
                assertThat(ended.await(PATIENCE_MINUTES, TimeUnit.MINUTES))
                        .as("%s of %s", ended, seen)
                        .isTrue();
            } finally {
                worker.shutdown();
            }
        }
        assertThat(seen).hasSize(KEYS);
        // A lost lease may repeat records.
        seen.values().forEach(counts -> assertThat(counts.stream().distinct()).containsExactly(0, 1, 2, 3));
    }

    private static void write(ItemStore store, int count) {
        IntStream.range(0, KEYS)
                .mapToObj(key -> Item.of(Map.of("id", AttributeValue.of("k" + key), "count", AttributeValue.of(count))))
                .forEach(item -> store.write(new WriteRequest.Put(TABLE, item, WriteOptions.DEFAULT)));
    }

    private static void split(NodeProcess node) {
        Table table = node.catalog().table(TABLE);
        Partition partition = table.partitions().partitions().get(0);
        long middle = partition.range().first()
                + ((partition.range().last() - partition.range().first()) >>> 1);
        node.changeCatalog(new CatalogCommand.SplitPartition(table.id(), partition.id(), middle, table.version()));
    }

    private static <B extends AwsClientBuilder<B, C>, C> C client(B builder, URI server) {
        return builder.endpointOverride(server)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("any", "any")))
                .build();
    }

    private Scheduler worker(URI server) {
        DynamoDbStreamsClient streams =
                client(DynamoDbStreamsClient.builder().httpClientBuilder(Apache5HttpClient.builder()), server);
        AmazonDynamoDBStreamsAdapterClient adapter = new AmazonDynamoDBStreamsAdapterClient(streams, Region.US_EAST_1);
        ConfigsBuilder configs = new ConfigsBuilder(
                StreamsSchedulerFactory.createSingleStreamTracker(
                        streams.listStreams().streams().get(0).streamArn(),
                        InitialPositionInStreamExtended.newInitialPosition(InitialPositionInStream.TRIM_HORIZON)),
                "reader",
                adapter,
                client(DynamoDbAsyncClient.builder(), server),
                client(CloudWatchAsyncClient.builder(), server),
                "worker",
                Processor::new);
        LeaseManagementConfig leases =
                configs.leaseManagementConfig().failoverTimeMillis(3_000).shardSyncIntervalMillis(2_000);
        // Otherwise the library asks the metadata service of EC2 what it runs on.
        leases.workerUtilizationAwareAssignmentConfig().disableWorkerMetrics(true);
        return StreamsSchedulerFactory.createScheduler(
                configs.checkpointConfig(),
                configs.coordinatorConfig().parentShardPollIntervalMillis(500),
                leases,
                configs.lifecycleConfig(),
                configs.metricsConfig().metricsFactory(new NullMetricsFactory()),
                configs.processorConfig(),
                configs.retrievalConfig().retrievalSpecificConfig(new DynamoDBStreamsPollingConfig(adapter)),
                adapter);
    }

    private final class Processor implements DynamoDBStreamsShardRecordProcessor {
        @Override
        public void processRecords(DynamoDBStreamsProcessRecordsInput input) {
            input.records().stream()
                    .map(record -> record.getRecord().dynamodb().newImage())
                    .forEach(item -> seen.computeIfAbsent(item.get("id").s(), id -> new CopyOnWriteArrayList<>())
                            .add(Integer.valueOf(item.get("count").n())));
            begun.countDown();
        }

        @Override
        public void shardEnded(ShardEndedInput input) {
            try {
                input.checkpointer().checkpoint();
                ended.countDown();
            } catch (InvalidStateException | ShutdownException lost) {
                throw new IllegalStateException(lost);
            }
        }

        @Override
        public void initialize(InitializationInput input) {}

        @Override
        public void leaseLost(LeaseLostInput input) {}

        @Override
        public void shutdownRequested(ShutdownRequestedInput input) {}
    }
}
