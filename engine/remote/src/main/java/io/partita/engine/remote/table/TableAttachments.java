package io.partita.engine.remote.table;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.DestinationStatus;
import software.amazon.awssdk.services.dynamodb.model.PolicyNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.SSEStatus;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Finds the settings of a table at an endpoint that no definition of a table has. */
public final class TableAttachments {
    private TableAttachments() {}

    /** Lists them, or fails with ACCESS_DENIED if the caller may not ask for one. */
    public static List<String> of(Nodes nodes, String name) {
        TableDescription table = RemoteTableControl.describe(nodes, name);
        List<String> attachments = new ArrayList<>();
        table.vectorIndexes().stream()
                .filter(index -> !WireVectorIndexes.isKnown(index))
                .forEach(index ->
                        attachments.add("the vector index \"" + index.indexName() + "\", whose kind is unknown"));
        if (table.sseDescription() != null && table.sseDescription().status() != SSEStatus.DISABLED) {
            attachments.add("an encryption key of KMS");
        }
        if (table.tableArn() != null
                && holds(
                        nodes,
                        client -> client.getResourcePolicy(request -> request.resourceArn(table.tableArn()))
                                        .policy()
                                != null)) {
            attachments.add("a resource policy");
        }
        if (holds(
                nodes,
                client -> client
                        .describeKinesisStreamingDestination(request -> request.tableName(name))
                        .kinesisDataStreamDestinations()
                        .stream()
                        .anyMatch(destination -> destination.destinationStatus() != DestinationStatus.DISABLED))) {
            attachments.add("a Kinesis destination");
        }
        return attachments;
    }

    private static boolean holds(Nodes nodes, Predicate<DynamoDbClient> question) {
        try {
            return nodes.call(CallEffect.READ, question::test);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.NOT_SUPPORTED || failure.getCause() instanceof PolicyNotFoundException) {
                return false;
            }
            throw failure;
        }
    }
}
