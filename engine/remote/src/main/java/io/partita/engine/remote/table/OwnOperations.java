package io.partita.engine.remote.table;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableDescription.SchemaStatus;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.VersionFence;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.client.WritePrecondition;
import io.partita.engine.remote.value.EngineValues;
import io.partita.engine.remote.value.WireValues;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;

/**
 * Requests that only a Partita server knows. Each has the body and the answer of a request of the protocol and another
 * {@code X-Amz-Target}, so that the SDK writes, signs and reads it.
 *
 * <ul>
 *   <li>{@code Partita_20261101.TruncateTable}: {@code {"TableName": "t"}}; answers as DescribeTable does.
 *   <li>{@code Partita_20261101.DetachMirror} and {@code Partita_20261101.ForceDetachMirror}: the same.
 *   <li>{@code Partita_20261101.RenameTable}: {@code {"SourceTableName": "t", "TargetTableName": "u"}}; answers as
 *       RestoreTableToPointInTime does, with the TableDescription of the table under its new name.
 *   <li>{@code Partita_20261101.DescribeSchema}: {@code {"TableName": "t"}}; answers as GetItem does, with the attributes
 *       {@code schema}, {@code version}, {@code tags}, {@code order} if a key is ordered, and {@code fault} if the record is damaged.
 *   <li>{@code Partita_20261101.AlterSchema}: as PutItem, with the attributes {@code schema}, {@code version} and {@code name}.
 *   <li>{@code Partita_20261101.ConvertItems}: the same with the attribute {@code conversion}.
 * </ul>
 */
final class OwnOperations {
    private OwnOperations() {}

    static void truncate(Nodes nodes, String table) {
        nodes.call(
                CallEffect.WRITE,
                client -> client.describeTable(
                        request -> request.tableName(table).overrideConfiguration(OtherTarget.own("TruncateTable"))));
    }

    static void detach(Nodes nodes, String table, boolean isForced) {
        nodes.call(
                CallEffect.WRITE,
                client -> client.describeTable(request -> request.tableName(table)
                        .overrideConfiguration(OtherTarget.own(isForced ? "ForceDetachMirror" : "DetachMirror"))));
    }

    static void rename(Nodes nodes, String table, String name) {
        nodes.call(
                CallEffect.WRITE,
                client -> client.restoreTableToPointInTime(request -> request.sourceTableName(table)
                        .targetTableName(name)
                        .overrideConfiguration(OtherTarget.own("RenameTable"))));
    }

    /** The schema record in the catalog of the server, or null if the catalog holds none. */
    static @Nullable TableDeclarations describeSchema(Nodes nodes, String table) {
        Item item;
        try {
            item = EngineValues.item(nodes.call(
                            CallEffect.READ,
                            client -> client.getItem(request ->
                                    request.tableName(table).overrideConfiguration(OtherTarget.own("DescribeSchema"))))
                    .item());
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.NOT_SUPPORTED) {
                return null;
            }
            throw failure;
        }
        Map<String, String> tags = new HashMap<>();
        if (item.get("tags") instanceof MapValue map) {
            map.entries().forEach((key, value) -> tags.put(key, value instanceof StringValue text ? text.value() : ""));
        }
        long version = item.get("version") instanceof NumberValue number
                ? number.value().longValue()
                : 0;
        String fault = item.get("fault") instanceof StringValue text ? text.value() : null;
        try {
            return new TableDeclarations(
                    SchemaEncoding.decode(item.get("schema")),
                    SchemaTags.others(tags),
                    new SchemaStatus(version, true, fault, fence(nodes, table, version)),
                    item.get("order") instanceof MapValue order ? order.entries() : Map.of());
        } catch (StoreException newer) {
            // Without the version, this driver cannot overwrite what it has not understood.
            return new TableDeclarations(
                    TableSchema.EMPTY,
                    SchemaTags.others(tags),
                    new SchemaStatus(0, false, newer.getMessage() + "; use a driver of the server's release"));
        }
    }

    static void alterSchema(Nodes nodes, TableUpdate.Alter alter) {
        Map<String, AttributeValue> item = new HashMap<>(Map.of(
                "schema",
                SchemaEncoding.encode(alter.schema()),
                "version",
                AttributeValue.of(alter.version()),
                "name",
                AttributeValue.of(alter.name())));
        if (alter.conversion() != null) {
            item.put("conversion", alter.conversion().encode());
        }
        nodes.call(
                CallEffect.WRITE,
                client -> client.putItem(request -> request.tableName(alter.table())
                        .item(WireValues.of(Item.of(item)))
                        .overrideConfiguration(
                                OtherTarget.own(alter.conversion() == null ? "AlterSchema" : "ConvertItems"))));
    }

    /** Asks for a document about a table or about the whole store, in the shape of GetItem. */
    static <T> T ask(Nodes nodes, String operation, @Nullable String table, Function<StoredMap, T> read) {
        return askWith(nodes, operation, request -> request.tableName(table), read);
    }

    static <T> T askWith(
            Nodes nodes, String operation, Consumer<GetItemRequest.Builder> parameters, Function<StoredMap, T> read) {
        Item item = EngineValues.item(nodes.call(
                        CallEffect.READ,
                        client -> client.getItem(request ->
                                request.applyMutation(parameters).overrideConfiguration(OtherTarget.own(operation))))
                .item());
        try {
            return read.apply(new StoredMap(item.attributes()));
        } catch (IllegalArgumentException | ArithmeticException malformed) {
            throw new StoreException(
                    ErrorCode.INTERNAL,
                    "The answer to " + operation + " cannot be read; use a driver of the server's release",
                    malformed);
        }
    }

    private static Fence fence(Nodes nodes, String table, long version) {
        return new VersionFence(table, version, OwnOperations::behind, () -> {
            TableDeclarations now = describeSchema(nodes, table);
            return now == null ? version : now.status().version();
        });
    }

    private static <T> T behind(String header, Supplier<T> calls) {
        return new WritePrecondition(header, () -> {}).apply(calls);
    }
}
