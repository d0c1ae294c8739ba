package io.partita.engine.server.call;

import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import java.util.List;
import java.util.stream.Stream;

/** An operation of the service that this server lacks. Its refusal names it, because tools print nothing but the message. */
public record MissingOperation(String name, String feature) implements Operation {

    /** Those of DynamoDB itself. */
    public static List<Operation> ofDynamoDb() {
        return Stream.of(
                        of(
                                "legacy global tables, and no auto scaling of replicas; use UpdateTable with ReplicaUpdates",
                                "CreateGlobalTable",
                                "DescribeGlobalTable",
                                "DescribeGlobalTableSettings",
                                "ListGlobalTables",
                                "UpdateGlobalTable",
                                "UpdateGlobalTableSettings",
                                "DescribeTableReplicaAutoScaling",
                                "UpdateTableReplicaAutoScaling"),
                        of(
                                "Kinesis destinations; read the table's stream",
                                "DescribeKinesisStreamingDestination",
                                "DisableKinesisStreamingDestination",
                                "EnableKinesisStreamingDestination",
                                "UpdateKinesisStreamingDestination"),
                        of(
                                "Contributor Insights; use SHOW HOT KEYS",
                                "DescribeContributorInsights",
                                "ListContributorInsights",
                                "UpdateContributorInsights"),
                        of(
                                "bulk operations; use BatchWriteItem or ImportTable",
                                "StartBulkPutItems",
                                "CancelBulkOperation",
                                "DescribeBulkOperation",
                                "ListBulkOperations"))
                .flatMap(List::stream)
                .toList();
    }

    /** The operations of a feature that the server lacks; its words may end with a cure. */
    public static List<Operation> of(String feature, String... names) {
        return Stream.of(names)
                .<Operation>map(name -> new MissingOperation(name, feature))
                .toList();
    }

    @Override
    public Answer answer(Call call) {
        throw new ServiceException(
                ErrorType.UNKNOWN_OPERATION, name + " is not supported by this endpoint, which has no " + feature);
    }
}
