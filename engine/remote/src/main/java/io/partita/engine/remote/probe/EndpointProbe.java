package io.partita.engine.remote.probe;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.OldestPeer;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.error.ServiceErrors;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.Get;
import software.amazon.awssdk.services.dynamodb.model.ListTablesResponse;
import software.amazon.awssdk.services.dynamodb.model.TransactGetItem;

/** Asks an endpoint once, when somebody wants to know first. Safe to share between threads. */
public final class EndpointProbe implements Supplier<Capabilities> {
    /** Nobody has a table of this name; it is only read. */
    private static final String NO_TABLE = "partita.no.such.table";

    private static final String NO_ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/" + NO_TABLE;

    private static final int BAD_GATEWAY = 502;

    private final Nodes nodes;
    private volatile @Nullable Findings known;

    private volatile boolean hasIndexedGuards;

    private record Findings(Product product, Capabilities capabilities) {}

    public EndpointProbe(Nodes nodes) {
        this.nodes = nodes;
    }

    /**
     * What the endpoint can do.
     *
     * @throws StoreException if it does not answer, or does not know who asks
     */
    @Override
    public Capabilities get() {
        return findings().capabilities();
    }

    /**
     * Whether a failure of a condition comes with the item if that was asked for.
     *
     * @throws StoreException as {@link #get}
     */
    public boolean showsItemsOfFailures() {
        return findings().product().showsItemsOfFailures();
    }

    /**
     * Whether it is a server of ours, which knows more than the protocol has.
     *
     * @throws StoreException as {@link #get}
     */
    public boolean isPartita() {
        return findings().product() == Product.PARTITA;
    }

    /** Whether it is a single server whose indexes answer for guards and links. It fails as {@link #get} does. */
    public boolean hasIndexedGuards() {
        return isPartita() && hasIndexedGuards;
    }

    private Findings findings() {
        Findings findings = known;
        if (findings == null) {
            // Two threads may both ask; they get the same answers.
            findings = ask();
            known = findings;
        }
        return findings;
    }

    private Findings ask() {
        Greeting greeting = greet();
        Product product = greeting.product();
        Capabilities capabilities = new Capabilities(
                product.words(),
                product != Product.ALTERNATOR,
                // Amazon limits requests for tags, so none is spent on what is known.
                product == Product.AMAZON || product == Product.PARTITA || keepsTags(greeting.table()),
                product == Product.AMAZON || hasTransactions(),
                product == Product.PARTITA,
                false,
                BatchWriteRequest.MAX_WRITES);
        return new Findings(
                product,
                product == Product.PARTITA
                        ? extended(capabilities)
                        : capabilities.withSpacedExpiryChanges(product == Product.AMAZON));
    }

    /** @throws StoreException NOT_SUPPORTED if the server is older than the {@link OldestPeer} */
    private Capabilities extended(Capabilities plain) {
        Map<String, String> answer = new HashMap<>();
        byte[] nothing = "{}".getBytes(StandardCharsets.UTF_8);
        ErrorCode refusal = refusal(() -> nodes.firstContact(
                        client -> client.listTagsOfResource(request -> request.resourceArn(NO_ARN)
                                .overrideConfiguration(OtherTarget.own("DescribeExtensions", nothing))))
                .tags()
                .forEach(tag -> answer.put(tag.key(), tag.value())));
        if (refusal != null && refusal != ErrorCode.NOT_SUPPORTED) {
            throw new StoreException(refusal, nodes.name() + " did not report what it can do; connect again");
        }
        try {
            // Only a cache node before another product has the level 0. Older releases report none.
            int level = Integer.parseInt(answer.getOrDefault("FeatureLevel", "1"));
            if (level > 0 && level < OldestPeer.FEATURE_LEVEL) {
                throw new StoreException(
                        ErrorCode.NOT_SUPPORTED,
                        nodes.name() + " runs a release before " + OldestPeer.RELEASE
                                + ", or its cluster still has such a node; upgrade the server or all nodes to "
                                + OldestPeer.RELEASE + " first, and connect again");
            }
            hasIndexedGuards = Boolean.parseBoolean(answer.get("IndexedGuards"));
            Capabilities spaced =
                    plain.withSpacedExpiryChanges(Boolean.parseBoolean(answer.get("SpacedExpiryChanges")));
            return level == 0
                    ? spaced
                    : spaced.withEngine(
                            new TransactionLimit(
                                    Integer.parseInt(answer.get("TransactionItems")),
                                    Long.parseLong(answer.get("TransactionBytes"))),
                            Snapshot.Support.valueOf(answer.getOrDefault("Snapshots", "")),
                            level);
        } catch (IllegalArgumentException malformed) {
            throw new StoreException(
                    ErrorCode.INTERNAL,
                    "The answer to DescribeExtensions cannot be read; use a driver of the server's release",
                    malformed);
        }
    }

    /**
     * Who answers.
     *
     * @param table one of its tables, or null if there is none, or none that the caller may list
     */
    private record Greeting(Product product, @Nullable String table) {}

    private Greeting greet() {
        try {
            ListTablesResponse tables = nodes.firstContact(client -> client.listTables(request -> request.limit(1)));
            return new Greeting(
                    product(tables.sdkHttpResponse()),
                    tables.tableNames().isEmpty() ? null : tables.tableNames().get(0));
        } catch (StoreException refused) {
            // Who may use a table need not be allowed to list all of them.
            if (refused.getCause() instanceof AwsServiceException answer && ServiceErrors.isDeniedByPolicy(refused)) {
                return new Greeting(product(answer.awsErrorDetails().sdkHttpResponse()), null);
            }
            throw refused;
        }
    }

    private static Product product(SdkHttpResponse response) {
        return Product.of(response.firstMatchingHeader("Server").orElse(""));
    }

    private boolean keepsTags(@Nullable String table) {
        String arn = table == null ? null : arn(table);
        // Of a table that is not there, an endpoint with tags says so, or that it is not ours to see.
        return refusal(() -> nodes.firstContact(client ->
                        client.listTagsOfResource(request -> request.resourceArn(arn == null ? NO_ARN : arn))))
                != ErrorCode.NOT_SUPPORTED;
    }

    private @Nullable String arn(String table) {
        try {
            return nodes.firstContact(client -> client.describeTable(request -> request.tableName(table)))
                    .table()
                    .tableArn();
        } catch (StoreException notOurs) {
            // Dropped meanwhile, or not for the caller to see.
            return null;
        }
    }

    private boolean hasTransactions() {
        TransactGetItem read = TransactGetItem.builder()
                .get(Get.builder()
                        .tableName(NO_TABLE)
                        .key(Map.of("k", AttributeValue.fromS("k")))
                        .build())
                .build();
        return refusal(() ->
                        nodes.firstContact(client -> client.transactGetItems(request -> request.transactItems(read))))
                != ErrorCode.NOT_SUPPORTED;
    }

    /** The code with which the endpoint refuses, or null if it does not. */
    private static @Nullable ErrorCode refusal(Runnable call) {
        try {
            call.run();
            return null;
        } catch (StoreException refused) {
            // Endpoints have many ways to refuse what they do not know; only these statuses say that none was reached.
            boolean isAnswer =
                    refused.getCause() instanceof AwsServiceException answer && answer.statusCode() < BAD_GATEWAY;
            if (refused.code() == ErrorCode.UNAVAILABLE && !isAnswer) {
                throw refused;
            }
            return refused.code();
        }
    }
}
