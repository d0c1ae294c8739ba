package io.partita.engine.remote.item;

import io.partita.engine.api.answer.EncodedPage;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Reduction;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.OrderEncoding;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.expression.ExpressionWriter;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.table.KnownKeys;
import io.partita.engine.remote.table.KnownKeys.Shape;
import io.partita.engine.remote.value.EngineValues;
import io.partita.engine.remote.value.RequestJson;
import io.partita.engine.remote.value.WireValues;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;
import software.amazon.awssdk.services.dynamodb.model.Select;

/** Query and Scan, a page for each call. Safe to share between threads. */
public final class RemotePageReads {
    private static final String READ_RANGE = "ReadRange";

    private final Nodes nodes;
    private final KnownKeys knownKeys;
    private final EndpointProbe probe;

    public RemotePageReads(Nodes nodes, KnownKeys knownKeys, EndpointProbe probe) {
        this.probe = probe;
        this.nodes = nodes;
        this.knownKeys = knownKeys;
    }

    public Page query(QueryRequest request) {
        return knownKeys.call(request.table(), shape -> query(request, shape));
    }

    private Page query(QueryRequest request, Shape shape) {
        if (ExpressionWriter.matchesNothing(request.key())) {
            return new Page(List.of(), 0, 0, null, Consumed.NOTHING);
        }
        ReadOptions options = request.options();
        software.amazon.awssdk.services.dynamodb.model.QueryRequest wire = wire(request, shape);
        Page answer = nodes.callForItems(
                CallEffect.READ, resource(request.table(), request.index()), "Query", wire, client -> {
                    QueryResponse response = client.query(wire);
                    return page(
                            response.items(),
                            response.count(),
                            response.scannedCount(),
                            response.lastEvaluatedKey(),
                            response.consumedCapacity());
                });
        return LongProjections.apply(options.projection(), answer);
    }

    private software.amazon.awssdk.services.dynamodb.model.QueryRequest wire(QueryRequest request, Shape shape) {
        KeySchema key = request.index() == null ? shape.key() : shape.index(request.index());
        ReadOptions options = request.options();
        ExpressionWriter expressions = new ExpressionWriter();
        return software.amazon.awssdk.services.dynamodb.model.QueryRequest.builder()
                .tableName(request.table())
                .indexName(request.index())
                .keyConditionExpression(expressions.keyCondition(key, request.key()))
                .filterExpression(expressions.filter(options.filter()))
                .projectionExpression(expressions.projection(projection(options)))
                .expressionAttributeNames(expressions.names())
                .expressionAttributeValues(expressions.values())
                .select(select(request.table(), request.index(), options))
                .consistentRead(options.consistent())
                .limit(limit(options))
                .scanIndexForward(request.ascending())
                .exclusiveStartKey(startKey(options))
                .returnConsumedCapacity(capacity(request.index()))
                .overrideConfiguration(target("Query", request.table(), request.index(), options))
                .build();
    }

    public Page scan(ScanRequest request) {

        ReadOptions options = request.options();
        software.amazon.awssdk.services.dynamodb.model.ScanRequest wire = wire(request);
        Page answer = nodes.callForItems(
                CallEffect.READ, resource(request.table(), request.index()), "Scan", wire, client -> {
                    ScanResponse response = client.scan(wire);
                    return page(
                            response.items(),
                            response.count(),
                            response.scannedCount(),
                            response.lastEvaluatedKey(),
                            response.consumedCapacity());
                });
        return LongProjections.apply(options.projection(), answer);
    }

    private software.amazon.awssdk.services.dynamodb.model.ScanRequest wire(ScanRequest request) {
        ReadOptions options = request.options();
        boolean whole = request.segment() == 0 && request.totalSegments() == 1;
        ExpressionWriter expressions = new ExpressionWriter();
        software.amazon.awssdk.services.dynamodb.model.ScanRequest.Builder wire =
                software.amazon.awssdk.services.dynamodb.model.ScanRequest.builder()
                        .tableName(request.table())
                        .indexName(request.index())
                        .segment(whole ? null : request.segment())
                        .totalSegments(whole ? null : request.totalSegments())
                        .filterExpression(expressions.filter(options.filter()))
                        .projectionExpression(expressions.projection(projection(options)))
                        .expressionAttributeNames(expressions.names())
                        .expressionAttributeValues(expressions.values())
                        .select(select(request.table(), request.index(), options))
                        .consistentRead(options.consistent())
                        .limit(limit(options))
                        .exclusiveStartKey(startKey(options))
                        .returnConsumedCapacity(capacity(request.index()));
        if (request.range() == null) {
            return wire.overrideConfiguration(target("Scan", request.table(), request.index(), options))
                    .build();
        }
        byte[] body = RequestJson.with(
                wire.build(), OrderEncoding.RANGE_MEMBER, Item.of(OrderEncoding.encode(request.range())));
        return wire.overrideConfiguration(OtherTarget.own(READ_RANGE, body).andThen(headers(options)))
                .build();
    }

    /** The pages of a transaction as JSON: of each an object whose only member is its Query or Scan. */
    List<byte[]> json(RangeReads reads) {
        return Stream.concat(
                        reads.queries().stream()
                                .filter(query -> !ExpressionWriter.matchesNothing(query.key()))
                                .map(query -> knownKeys.call(
                                        query.table(), shape -> RequestJson.of("Query", wire(query, shape)))),
                        reads.scans().stream()
                                .map(scan -> RequestJson.of(
                                        scan.range() == null ? "Scan" : READ_RANGE, OtherTarget.bodyOf(wire(scan)))))
                .toList();
    }

    /** Asks for encoded pages, in the snapshot and with the reduction of the options. */
    private Consumer<AwsRequestOverrideConfiguration.Builder> headers(ReadOptions options) {
        Consumer<AwsRequestOverrideConfiguration.Builder> plain = OtherTarget.in(options.snapshot())
                .andThen(call -> call.putHeader(EncodedPage.HEADER, EncodedPage.FORM));
        Reduction reduction = options.reduction();
        String offer = reduction == null || !probe.get().reductions() ? null : reduction.text();
        // A projection that is too long for the request is applied here, to stored items.
        if (offer != null && !ExpressionWriter.isTooLong(options.projection())) {
            plain = plain.andThen(call -> call.putHeader(Reduction.HEADER, offer));
        }
        return plain;
    }

    /** Partita's own Query and Scan read a global index consistently. */
    private AwsRequestOverrideConfiguration target(
            String operation, String table, @Nullable String index, ReadOptions options) {
        Consumer<AwsRequestOverrideConfiguration.Builder> plain = headers(options);
        if (index == null
                || !options.consistent()
                || !probe.get().consistentIndexes()
                || knownKeys.of(table).localIndexes().contains(index)) {
            return OtherTarget.built(plain);
        }
        return OtherTarget.built(OtherTarget.own(operation).andThen(plain));
    }

    /** Who only counts may not project. */
    private static Projection projection(ReadOptions options) {
        return options.countOnly() ? Projection.ALL : options.projection();
    }

    /** Without a projection, a local index fetches attributes from its table only if it is asked for all of them. */
    private @Nullable Select select(String table, @Nullable String index, ReadOptions options) {
        if (options.countOnly()) {
            return Select.COUNT;
        }
        return index != null
                        && ExpressionWriter.isTooLong(options.projection())
                        && knownKeys.of(table).localIndexes().contains(index)
                ? Select.ALL_ATTRIBUTES
                : null;
    }

    private static @Nullable Integer limit(ReadOptions options) {
        return options.limit() == 0 ? null : options.limit();
    }

    private static @Nullable Map<String, AttributeValue> startKey(ReadOptions options) {
        Item start = options.startKey();
        return start == null ? null : WireValues.of(start);
    }

    /** @param lastKey empty behind the last page, whether an endpoint sends it or not */
    private static Page page(
            List<Map<String, AttributeValue>> items,
            int count,
            int scannedCount,
            Map<String, AttributeValue> lastKey,
            @Nullable ConsumedCapacity capacity) {
        return new Page(
                EncodedPage.unwrap(EngineValues.items(items)),
                count,
                scannedCount,
                lastKey.isEmpty() ? null : EngineValues.item(lastKey),
                Units.read(capacity));
    }

    private static ReturnConsumedCapacity capacity(@Nullable String index) {
        return index == null ? ReturnConsumedCapacity.TOTAL : ReturnConsumedCapacity.INDEXES;
    }

    /** A global index has a capacity of its own. */
    private static String resource(String table, @Nullable String index) {
        return index == null ? table : table + "/" + index;
    }
}
