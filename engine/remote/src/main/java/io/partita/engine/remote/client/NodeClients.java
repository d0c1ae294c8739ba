package io.partita.engine.remote.client;

import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.endpoint.Cluster;
import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.session.InProcessEndpoint;
import io.partita.engine.remote.http.HttpPool;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.client.config.SdkAdvancedClientOption;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** Makes the clients of an endpoint. */
public final class NodeClients {
    /** Any will do where the endpoint is named by its address; Amazon's own examples have this one. */
    private static final Region ANY_REGION = Region.US_EAST_1;

    private static final int MAX_IDLE_SECONDS = 10;

    private final EndpointOptions options;
    private final Region region;
    private final SdkHttpClient http;
    private final HttpPool pool;
    private final AwsCredentialsProvider credentials;
    private final RequestSigner signer;

    private final LongSupplier nanoTime;
    private volatile @Nullable NodeDiscovery discovery;

    private NodeClients(StoreLocation.Endpoint location, Region region, SdkHttpClient http, LongSupplier nanoTime) {
        this.options = location.options();
        this.region = region;
        this.http = http;
        this.pool = HttpClients.pool(options, nanoTime);
        this.credentials = CredentialSources.of(options.credentials(), region, WatchedClient.forCredentials(http));
        this.signer = new RequestSigner(credentials, region.id(), InstantSource.system());

        this.nanoTime = nanoTime;
    }

    /**
     * The clients of an endpoint. Nothing is sent.
     *
     * @throws StoreException VALIDATION if there is no region, the trust store cannot be read, or the like
     */
    public static Nodes of(StoreLocation.Endpoint location, LongSupplier nanoTime) {
        Region region = region(location);
        SdkHttpClient http = HttpClients.of(location.options());
        try {
            NodeClients clients = new NodeClients(location, region, http, nanoTime);
            List<NodeClient> nodes = new ArrayList<>();
            location.addresses().forEach(address -> nodes.add(clients.node(address)));
            if (nodes.isEmpty()) {
                nodes.add(clients.node(null));
            }
            return clients.nodes(nodes);
        } catch (SdkClientException failure) {
            http.close();
            throw new StoreException(ErrorCode.VALIDATION, String.valueOf(failure.getMessage()), failure);
        } catch (StoreException failure) {
            http.close();
            throw failure;
        }
    }

    /** The client of an endpoint in this process. It opens no connection, and looks for no credentials. */
    public static Nodes of(InProcessEndpoint endpoint, LongSupplier nanoTime) {
        // The SDK needs an address, which only messages show.
        URI address = URI.create("http://localhost");
        StoreLocation.Endpoint location = new StoreLocation.Endpoint(
                List.of(address), EndpointOptions.DEFAULT.withCredentials(new Credentials.Anonymous()));
        NodeClients clients = new NodeClients(location, ANY_REGION, new InProcessClient(endpoint), nanoTime);
        return clients.nodes(List.of(clients.node(address)));
    }

    private Nodes nodes(List<NodeClient> named) {
        Cluster cluster = options.cluster();
        Neighbourhood neighbourhood = new Neighbourhood(cluster == null ? "" : cluster.zone(), named);
        if (cluster != null) {
            String scheme = Objects.requireNonNull(named.get(0).address()).getScheme();
            discovery = new NodeDiscovery(
                    cluster,
                    neighbourhood,
                    new Prober(HttpClients.probing(options, cluster.silence())),
                    address -> node(URI.create(scheme + "://" + address)),
                    timer(),
                    Executors.newCachedThreadPool(NodeClients::thread),
                    nanoTime);
        }
        return new Nodes(
                neighbourhood, discovery, this::disconnect, options.patience(), new AttemptWatch(timer()), nanoTime);
    }

    private void disconnect() {
        pool.close();
        http.close();
    }

    private static Thread thread(Runnable task) {
        Thread thread = new Thread(task, "partita-watch");
        thread.setDaemon(true);
        return thread;
    }

    /** Its thread starts when there is something to look after, ends when there is not, and keeps no process alive. */
    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(1, NodeClients::thread);
        threads.setKeepAliveTime(MAX_IDLE_SECONDS, TimeUnit.SECONDS);
        threads.allowCoreThreadTimeOut(true);
        threads.setRemoveOnCancelPolicy(true);
        return threads;
    }

    private void onRequest() {
        NodeDiscovery watching = discovery;
        if (watching != null) {
            watching.asked();
        }
    }

    private static Region region(StoreLocation.Endpoint location) {
        String named = location.options().region();
        if (named != null) {
            return Region.of(named);
        } else if (!location.addresses().isEmpty()) {
            return ANY_REGION;
        }
        try {
            DefaultAwsRegionProviderChain.Builder chain = DefaultAwsRegionProviderChain.builder();
            Credentials credentials = location.options().credentials();
            if ((credentials instanceof Credentials.WithCode coded ? coded.source() : credentials)
                    instanceof Credentials.Profile profile) {
                chain.profileName(profile.name());
            }
            return chain.build().getRegion();
        } catch (SdkClientException absent) {
            throw new StoreException(
                    ErrorCode.VALIDATION,
                    "there is no region for Amazon DynamoDB; name it in the URL (jdbc:partita:dynamodb://REGION) or in the"
                            + " property region, set AWS_REGION or the system property aws.region, or give a profile that"
                            + " has one",
                    absent);
        }
    }

    private NodeClient node(@Nullable URI address) {

        String name = address == null ? "Amazon DynamoDB in " + region.id() : address.toString();
        // A URI has no host if the name has an underscore. The SDK refuses such an address.
        boolean isDirect = address != null
                && address.getHost() != null
                && options.cluster() != null
                && !HttpClients.hasProxy(options, address);

        SdkHttpClient way = isDirect ? new PooledClient(pool, address) : http;
        URI streams = options.services().streams();
        URI search = options.services().search();
        return new NodeClient(
                name,
                address,
                client(DynamoDbClient.builder(), address, way),
                isDirect ? new DirectClient(pool, address, signer) : null,
                new LazyClient<>(() -> streams == null
                        ? client(DynamoDbStreamsClient.builder(), address, way)
                        : client(DynamoDbStreamsClient.builder(), streams, http)),
                search == null ? null : new LazyClient<>(() -> client(DynamoDbClient.builder(), search, http)),
                new NodeLiveness(nanoTime, this::onRequest));
    }

    /** Retries and time-outs are those of {@link Nodes}: the SDK knows neither tables nor what was sent. */
    private <C, B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>> C client(
            B builder, @Nullable URI address, SdkHttpClient way) {
        builder.httpClient(WatchedClient.forNodes(way))
                .region(region)
                .credentialsProvider(
                        way instanceof PooledClient ? PooledClient.unlessAnswered(credentials) : credentials)
                .overrideConfiguration(ClientOverrideConfiguration.builder()
                        .retryStrategy(AwsRetryStrategy.doNotRetry())
                        .addExecutionInterceptor(new OtherTarget())
                        .addExecutionInterceptor(new WritePrecondition.Header())
                        .putAdvancedOption(SdkAdvancedClientOption.USER_AGENT_SUFFIX, "partita")
                        .build());
        if (address != null) {
            builder.endpointOverride(address);
        }
        if (options.cluster() != null || way instanceof InProcessClient) {
            // The mode "auto", which the environment may set, asks the machine's metadata address for its region.
            builder.defaultsMode(DefaultsMode.LEGACY);
        }
        return builder.build();
    }
}
