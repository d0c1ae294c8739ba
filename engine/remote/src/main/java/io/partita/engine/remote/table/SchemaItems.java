package io.partita.engine.remote.table;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.value.EngineValues;
import io.partita.engine.remote.value.WireValues;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/**
 * The schema records in the system table: one item for each table, under its name and its id. So a new table never gets
 * the record of an earlier one of its name. Safe to share between threads.
 */
final class SchemaItems {

    private static final String NAME = "name";
    private static final String ID = "id";
    private static final String SCHEMA = "schema";
    private static final String REVISION = "revision";

    /** With the default pauses, about a minute. */
    private static final int LOOKS_FOR_THE_TABLE = 38;

    private final Nodes nodes;
    private final Backoff backoff;
    private final String systemTable;

    /** The names of the tables whose records this client has read. */
    private final Set<String> recorded = ConcurrentHashMap.newKeySet();

    /**
     * The record of a table.
     *
     * @param revision grows with each change, and is what the conditional write compares
     */
    record Revision(TableSchema schema, long revision) {}

    SchemaItems(Nodes nodes, Backoff backoff, String systemTable) {
        this.systemTable = systemTable;
        this.nodes = nodes;
        this.backoff = backoff;
    }

    String systemTable() {
        return systemTable;
    }

    /** Tells a table from others that have had its name. Some endpoints have no ids. */
    static String identity(TableDescription table) {
        return table.tableId() == null ? String.valueOf(table.creationDateTime()) : table.tableId();
    }

    private static Map<String, AttributeValue> key(TableDescription table) {
        return Map.of(NAME, AttributeValue.fromS(table.tableName()), ID, AttributeValue.fromS(identity(table)));
    }

    /**
     * The record of a table, read consistently, or null if it has none.
     *
     * @throws StoreException CORRUPTION if it is damaged, ACCESS_DENIED if it is forbidden
     */
    @Nullable
    Revision read(TableDescription table) {
        Map<String, AttributeValue> item;
        try {
            item = nodes.call(
                            CallEffect.READ,
                            systemTable,
                            client -> client.getItem(request -> request.tableName(systemTable)
                                    .key(key(table))
                                    .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)
                                    .consistentRead(true)))
                    .item();
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return null;
            }
            throw failure.code() == ErrorCode.VALIDATION
                    ? new StoreException(
                            ErrorCode.CORRUPTION,
                            "the table " + systemTable + " has another key than (name, id); drop it",
                            failure)
                    : failure;
        }
        if (item.isEmpty()) {
            return null;
        }
        recorded.add(table.tableName());
        return decode(table, item);
    }

    private Revision decode(TableDescription table, Map<String, AttributeValue> item) {
        AttributeValue revision = item.get(REVISION);
        AttributeValue schema = item.get(SCHEMA);
        try {
            if (revision == null || revision.n() == null || !revision.n().matches("[1-9][0-9]{0,9}")) {
                throw new StoreException(ErrorCode.CORRUPTION, "the schema record has no revision");
            }
            return new Revision(
                    SchemaEncoding.decode(schema == null ? null : EngineValues.of(schema)),
                    Long.parseLong(revision.n()));
        } catch (StoreException damaged) {
            throw new StoreException(
                    ErrorCode.CORRUPTION,
                    damaged.getMessage() + "; use the release that wrote it, or go back to the tags with DELETE FROM "
                            + systemTable + " WHERE name = '" + table.tableName() + "'",
                    damaged);
        }
    }

    /**
     * Writes a record, and creates the system table with the first one.
     *
     * @param before the record that the table must still have, or null for none
     * @return false if the table has another record by now
     */
    boolean replace(TableDescription table, @Nullable Revision before, TableSchema schema, long revision) {
        Map<String, AttributeValue> item = new HashMap<>(key(table));
        item.put(SCHEMA, WireValues.of(SchemaEncoding.encode(schema)));
        item.put(REVISION, number(revision));
        PutItemRequest request = PutItemRequest.builder()
                .tableName(systemTable)
                .item(item)
                .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)
                .conditionExpression(before == null ? "attribute_not_exists(#r)" : "#r = :r")
                .expressionAttributeNames(Map.of("#r", REVISION))
                .expressionAttributeValues(before == null ? null : Map.of(":r", number(before.revision())))
                .build();
        for (int looks = 1; ; looks++) {
            try {
                nodes.call(CallEffect.WRITE, systemTable, client -> client.putItem(request));
                return true;
            } catch (StoreException failure) {
                if (failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED) {
                    return false;
                } else if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND || looks == LOOKS_FOR_THE_TABLE) {
                    throw failure;
                }
            }
            if (looks == 1) {
                SystemTable.SCHEMAS.create(this::createTable);
            }
            backoff.pause(looks);
        }
    }

    private void createTable(TableDefinition table) {
        nodes.call(
                CallEffect.WRITE,
                client -> client.createTable(
                        TableRequests.create(TableDefinition.of(systemTable, table.key()), Map.of())));
    }

    /** Removes the record of a table that is gone, if this client has read it. DROP TABLE does so first. */
    void discard(TableDescription table) {
        if (!recorded.remove(table.tableName())) {
            return;
        }
        try {
            // Deleting twice does no harm, so it is repeated as a read is.
            nodes.call(
                    CallEffect.READ,
                    systemTable,
                    client -> client.deleteItem(request -> request.tableName(systemTable)
                            .key(key(table))
                            .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)));
        } catch (StoreException absentOrDenied) {
            // A record that stays does no harm, because no other table gets its id.
        }
    }

    private static AttributeValue number(long value) {
        return AttributeValue.fromN(Long.toString(value));
    }
}
