package io.partita.engine.server.policy;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a policy can allow or deny. Some are of operations that this server does not have: policies that name them are
 * good nevertheless.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/service-authorization/latest/reference/list_amazondynamodb.html">
 * Actions, resources, and condition keys for Amazon DynamoDB</a>.
 */
public enum Action {
    ASSOCIATE_TABLE_REPLICA("AssociateTableReplica"),
    BATCH_GET_ITEM(
            "BatchGetItem",
            ConditionKey.ATTRIBUTES,
            ConditionKey.LEADING_KEYS,
            ConditionKey.RETURN_CONSUMED_CAPACITY,
            ConditionKey.SELECT),
    BATCH_WRITE_ITEM(
            "BatchWriteItem",
            ConditionKey.ATTRIBUTES,
            ConditionKey.LEADING_KEYS,
            ConditionKey.RETURN_CONSUMED_CAPACITY),
    CONDITION_CHECK_ITEM(
            "ConditionCheckItem",
            ConditionKey.ATTRIBUTES,
            // Not in the reference, but the examples for transactions in the developer guide rely on it.
            ConditionKey.ENCLOSING_OPERATION,
            ConditionKey.LEADING_KEYS,
            ConditionKey.RETURN_CONSUMED_CAPACITY,
            ConditionKey.RETURN_VALUES),
    CREATE_BACKUP("CreateBackup"),
    CREATE_GLOBAL_TABLE("CreateGlobalTable"),
    CREATE_GLOBAL_TABLE_WITNESS("CreateGlobalTableWitness"),
    CREATE_TABLE("CreateTable"),
    CREATE_TABLE_REPLICA("CreateTableReplica"),
    DELETE_BACKUP("DeleteBackup"),
    DELETE_GLOBAL_TABLE_WITNESS("DeleteGlobalTableWitness"),
    DELETE_ITEM(
            "DeleteItem",
            ConditionKey.ATTRIBUTES,
            ConditionKey.ENCLOSING_OPERATION,
            ConditionKey.LEADING_KEYS,
            ConditionKey.RETURN_CONSUMED_CAPACITY,
            ConditionKey.RETURN_VALUES),
    DELETE_RESOURCE_POLICY("DeleteResourcePolicy"),
    DELETE_TABLE("DeleteTable"),
    DELETE_TABLE_REPLICA("DeleteTableReplica"),
    DESCRIBE_BACKUP("DescribeBackup"),
    DESCRIBE_CONTINUOUS_BACKUPS("DescribeContinuousBackups"),
    DESCRIBE_CONTRIBUTOR_INSIGHTS("DescribeContributorInsights"),
    DESCRIBE_ENDPOINTS("DescribeEndpoints"),
    DESCRIBE_EXPORT("DescribeExport"),
    DESCRIBE_GLOBAL_TABLE("DescribeGlobalTable"),
    DESCRIBE_GLOBAL_TABLE_SETTINGS("DescribeGlobalTableSettings"),
    DESCRIBE_IMPORT("DescribeImport"),
    DESCRIBE_KINESIS_STREAMING_DESTINATION("DescribeKinesisStreamingDestination"),
    DESCRIBE_LIMITS("DescribeLimits"),
    DESCRIBE_RESERVED_CAPACITY("DescribeReservedCapacity"),
    DESCRIBE_RESERVED_CAPACITY_OFFERINGS("DescribeReservedCapacityOfferings"),
    DESCRIBE_STREAM("DescribeStream"),
    DESCRIBE_TABLE("DescribeTable"),
    DESCRIBE_TABLE_REPLICA_AUTO_SCALING("DescribeTableReplicaAutoScaling"),
    DESCRIBE_TIME_TO_LIVE("DescribeTimeToLive"),
    DISABLE_KINESIS_STREAMING_DESTINATION("DisableKinesisStreamingDestination"),
    ENABLE_KINESIS_STREAMING_DESTINATION("EnableKinesisStreamingDestination"),
    /** Partita's own: cancels and ends the sessions of other users. */
    END_SESSIONS("EndSessions"),
    EXPORT_TABLE_TO_POINT_IN_TIME("ExportTableToPointInTime"),
    GET_ABAC_STATUS("GetAbacStatus"),
    GET_ITEM(
            "GetItem",
            ConditionKey.ATTRIBUTES,
            ConditionKey.ENCLOSING_OPERATION,
            ConditionKey.LEADING_KEYS,
            ConditionKey.RETURN_CONSUMED_CAPACITY,
            ConditionKey.SELECT),
    GET_RECORDS("GetRecords"),
    GET_RESOURCE_POLICY("GetResourcePolicy"),
    GET_SHARD_ITERATOR("GetShardIterator"),
    IMPORT_TABLE("ImportTable"),
    INJECT_ERROR("InjectError"),
    LIST_BACKUPS("ListBackups"),
    LIST_CONTRIBUTOR_INSIGHTS("ListContributorInsights"),
    LIST_EXPORTS("ListExports"),
    LIST_GLOBAL_TABLES("ListGlobalTables"),
    LIST_IMPORTS("ListImports"),
    LIST_STREAMS("ListStreams"),
    LIST_TABLES("ListTables"),
    LIST_TAGS_OF_RESOURCE("ListTagsOfResource"),
    /** Partita's own: shows the statements of other users. Its name keeps it out of the wildcards that readers have. */
    MONITOR_SESSIONS("MonitorSessions"),
    PARTIQL_DELETE(
            "PartiQLDelete",
            ConditionKey.ATTRIBUTES,
            ConditionKey.ENCLOSING_OPERATION,
            ConditionKey.LEADING_KEYS,
            ConditionKey.RETURN_VALUES),
    PARTIQL_INSERT(
            "PartiQLInsert", ConditionKey.ATTRIBUTES, ConditionKey.ENCLOSING_OPERATION, ConditionKey.LEADING_KEYS),
    PARTIQL_SELECT(
            "PartiQLSelect",
            ConditionKey.ATTRIBUTES,
            ConditionKey.ENCLOSING_OPERATION,
            ConditionKey.FULL_TABLE_SCAN,
            ConditionKey.LEADING_KEYS,
            ConditionKey.SELECT),
    PARTIQL_UPDATE(
            "PartiQLUpdate",
            ConditionKey.ATTRIBUTES,
            ConditionKey.ENCLOSING_OPERATION,
            ConditionKey.LEADING_KEYS,
            ConditionKey.RETURN_VALUES),
    PURCHASE_RESERVED_CAPACITY_OFFERINGS("PurchaseReservedCapacityOfferings"),
    PUT_ITEM(
            "PutItem",
            ConditionKey.ATTRIBUTES,
            ConditionKey.ENCLOSING_OPERATION,
            ConditionKey.LEADING_KEYS,
            ConditionKey.RETURN_CONSUMED_CAPACITY,
            ConditionKey.RETURN_VALUES),
    PUT_RESOURCE_POLICY("PutResourcePolicy"),
    QUERY(
            "Query",
            ConditionKey.ATTRIBUTES,
            ConditionKey.LEADING_KEYS,
            ConditionKey.RETURN_CONSUMED_CAPACITY,
            ConditionKey.RETURN_VALUES,
            ConditionKey.SELECT),
    READ_DATA_FOR_REPLICATION("ReadDataForReplication"),
    REPLICATE_SETTINGS("ReplicateSettings"),
    RESTORE_TABLE_FROM_AWS_BACKUP("RestoreTableFromAwsBackup"),
    RESTORE_TABLE_FROM_BACKUP("RestoreTableFromBackup"),
    RESTORE_TABLE_TO_POINT_IN_TIME("RestoreTableToPointInTime"),
    SCAN(
            "Scan",
            ConditionKey.ATTRIBUTES,
            ConditionKey.RETURN_CONSUMED_CAPACITY,
            ConditionKey.RETURN_VALUES,
            ConditionKey.SELECT),
    SEARCH_VECTORS("SearchVectors", ConditionKey.RETURN_CONSUMED_CAPACITY),
    START_AWS_BACKUP_JOB("StartAwsBackupJob"),
    TAG_RESOURCE("TagResource"),
    UNTAG_RESOURCE("UntagResource"),
    UPDATE_ABAC_STATUS("UpdateAbacStatus"),
    UPDATE_CONTINUOUS_BACKUPS("UpdateContinuousBackups"),
    UPDATE_CONTRIBUTOR_INSIGHTS("UpdateContributorInsights"),
    UPDATE_GLOBAL_TABLE("UpdateGlobalTable"),
    UPDATE_GLOBAL_TABLE_SETTINGS("UpdateGlobalTableSettings"),
    UPDATE_GLOBAL_TABLE_VERSION("UpdateGlobalTableVersion"),
    UPDATE_ITEM(
            "UpdateItem",
            ConditionKey.ATTRIBUTES,
            ConditionKey.ENCLOSING_OPERATION,
            ConditionKey.LEADING_KEYS,
            ConditionKey.RETURN_CONSUMED_CAPACITY,
            ConditionKey.RETURN_VALUES),
    UPDATE_KINESIS_STREAMING_DESTINATION("UpdateKinesisStreamingDestination"),
    UPDATE_TABLE("UpdateTable"),
    UPDATE_TABLE_REPLICA_AUTO_SCALING("UpdateTableReplicaAutoScaling"),
    UPDATE_TIME_TO_LIVE("UpdateTimeToLive"),
    WRITE_DATA_FOR_REPLICATION("WriteDataForReplication");

    private static final Map<String, Action> BY_TEXT =
            Stream.of(values()).collect(Collectors.toMap(action -> folded(action.text), Function.identity()));
    private static final Map<String, Action> BY_OPERATION =
            Stream.of(values()).collect(Collectors.toMap(action -> action.operation, Function.identity()));

    private final String operation;
    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // it is a Set.of
    private final Set<ConditionKey> keys;

    Action(String operation, ConditionKey... keys) {
        this.operation = operation;
        this.text = "dynamodb:" + operation;
        this.keys = Set.of(keys);
    }

    /** What a condition can look at in requests for this action; beside these, what every request has. */
    public Set<ConditionKey> keys() {
        return keys;
    }

    /** Whether requests for this action can have a value of a key. */
    boolean has(ConditionKey key) {
        // An INSERT has no RETURNING, but it can ask for the item that is in its way.
        return key.isGlobal() || keys.contains(key) || (this == PARTIQL_INSERT && key == ConditionKey.RETURN_VALUES);
    }

    /** Whether it reads or writes items. */
    boolean isAboutItems() {
        return !keys.isEmpty();
    }

    /** Whether it reads an index if a request names one. */
    boolean readsIndexes() {
        return this == QUERY || this == SEARCH_VECTORS || this == SCAN || this == PARTIQL_SELECT;
    }

    /** Whether its resource is known to be a table itself, never an index, stream or backup. */
    boolean isOnWholeTables() {
        return isAboutItems() ? !readsIndexes() : operation.endsWith("Table");
    }

    /** As policies and messages write it: {@code dynamodb:GetItem}. */
    public String text() {
        return text;
    }

    /** The action of a name with its prefix, in any case, or null if there is none. */
    public static @Nullable Action find(String text) {
        return BY_TEXT.get(folded(text));
    }

    /**
     * The action of an operation.
     *
     * @param operation without prefix, as the protocol writes it: {@code GetItem}
     * @throws IllegalArgumentException if no policy knows it
     */
    public static Action of(String operation) {
        Action action = BY_OPERATION.get(operation);
        if (action == null) {
            throw new IllegalArgumentException("there is no action " + operation);
        }
        return action;
    }

    static String folded(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** The name of the operation, without that of the service. */
    public String operation() {
        return operation;
    }

    @Override
    public String toString() {
        return text;
    }
}
