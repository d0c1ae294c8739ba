package io.partita.engine.remote.item;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalTexts;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.table.KnownKeys;
import io.partita.engine.remote.table.KnownKeys.Shape;
import io.partita.engine.remote.table.RecentSchemas;
import io.partita.engine.remote.value.EngineValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.ItemResponse;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.ReturnItemCollectionMetrics;
import software.amazon.awssdk.services.dynamodb.model.TransactGetItem;
import software.amazon.awssdk.services.dynamodb.model.TransactGetItemsRequest;
import software.amazon.awssdk.services.dynamodb.model.TransactGetItemsResponse;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItemsRequest;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItemsResponse;

/** TransactWriteItems and TransactGetItems. Safe to share between threads. */
public final class RemoteTransactions {
    private final Nodes nodes;
    private final KnownKeys knownKeys;
    private final RecentSchemas schemas;
    private final EndpointProbe probe;
    private final RemotePageReads pages;

    public RemoteTransactions(
            Nodes nodes, KnownKeys knownKeys, EndpointProbe probe, RemotePageReads pages, RecentSchemas schemas) {
        this.pages = pages;
        this.nodes = nodes;
        this.knownKeys = knownKeys;
        this.schemas = schemas;
        this.probe = probe;
    }

    /**
     * Writes several items. A request with a token is only ever sent in the same words, because the endpoint compares them.
     *
     * @throws StoreException UNKNOWN_OUTCOME if no answer came, with a token not to a second request either
     */
    public TransactWriteResponse write(TransactWriteRequest request) {
        if (request.reads() != null) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, RefusalTexts.NO_RANGE_CHECKS);
        } else if (request.publication() != null) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, "Only a commit at a Partita server publishes forks");
        }
        TransactWriteItemsResponse response = schemas.send(
                request.writes(),
                () -> write(request, tables -> {
                    TransactWriteItemsRequest wire = wire(request);
                    return () -> nodes.call(CallEffect.WRITE, tables, client -> client.transactWriteItems(wire));
                }));
        return new TransactWriteResponse(responses(request.writes(), response.consumedCapacity()));
    }

    /** Writes several items: with TransactWriteItems where they fit, and otherwise in parts. */
    public Consumed commit(TransactWriteRequest request) {
        if (CommitParts.fitsOneRequest(request)
                || probe.get().transactionLimit().equals(TransactionLimit.AMAZON)) {
            return write(request).consumed();
        }
        probe.get().transactionLimit().check(request.writes().size(), 0);
        try {
            return write(request, tables -> new CommitParts(nodes, knownKeys, pages, request, tables)::send);
        } finally {
            request.published().forEach(knownKeys::forget);
        }
    }

    /** Settles a commit at a Partita server. To ask again does no harm, so the request moves on to other nodes as a read does. */
    public boolean settle(RequestToken token) {
        try {
            nodes.call(
                    CallEffect.READ,
                    client -> client.transactWriteItems(request -> request.clientRequestToken(token.text())
                            .overrideConfiguration(OtherTarget.own("SettleCommit"))));
            return true;
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED) {
                return false;
            }
            throw failure;
        }
    }

    /** @param sender prepares the request for the tables that it names, and returns what sends it once */
    private <T> T write(TransactWriteRequest request, Function<String, Supplier<T>> sender) {
        boolean hasToken = request.token() != null;
        Stream<String> keyed = request.writes().stream()
                .filter(write -> !(write instanceof WriteRequest.Put))
                .map(WriteRequest::table);
        return supported(() -> withShapes(keyed, !hasToken, () -> {
            Supplier<T> send =
                    sender.apply(Nodes.resource(request.writes().stream().map(WriteRequest::table)));
            return hasToken ? sendUntilKnown(send) : send.get();
        }));
    }

    private TransactWriteItemsRequest wire(TransactWriteRequest request) {
        RequestToken token = request.token();
        return TransactWriteItemsRequest.builder()
                .transactItems(request.writes().stream()
                        .map(write -> WireTransactions.write(schemas.forEndpoint(write), knownKeys))
                        .toList())
                .clientRequestToken(token == null ? null : token.text())
                .returnConsumedCapacity(ReturnConsumedCapacity.INDEXES)
                // Of the variants that a request may have, the protocol lets no more than one be told from none.
                .returnItemCollectionMetrics(
                        token == null || token.variant().isEmpty() ? null : ReturnItemCollectionMetrics.SIZE)
                .build();
    }

    /**
     * Sends the request once more if nobody knows what has become of it. If that succeeds, it was done once, whichever of the two
     * did it. If it is refused, the first may still be on its way, so that nothing is known.
     */
    private static <T> T sendUntilKnown(Supplier<T> send) {
        try {
            return send.get();
        } catch (StoreException unknown) {
            if (unknown.code().outcome() == ErrorCode.Outcome.NOT_DONE) {
                throw unknown;
            }
            try {
                return send.get();
            } catch (StoreException second) {
                unknown.addSuppressed(second);
                throw unknown;
            }
        }
    }

    /** The endpoint tells the capacity by table, so the first write in a table has it all. */
    private static List<WriteResponse> responses(List<WriteRequest> writes, List<ConsumedCapacity> capacities) {
        Map<String, Consumed> byTable = new HashMap<>();
        capacities.forEach(capacity -> byTable.put(capacity.tableName(), Units.transacted(capacity)));
        List<WriteResponse> responses = new ArrayList<>(writes.size());
        for (WriteRequest write : writes) {
            Consumed consumed = byTable.remove(write.table());
            responses.add(new WriteResponse(null, consumed == null ? Consumed.NOTHING : consumed));
        }
        return responses;
    }

    /** Reads several items as they were at one moment. */
    public List<GetResponse> get(TransactGetRequest request) {
        List<GetRequest> reads = request.reads();
        return supported(() -> withShapes(reads.stream().map(GetRequest::table), true, () -> get(reads)));
    }

    /** The key is read as well, because an item without the attributes that are wanted looks like one that is not there. */
    private List<GetResponse> get(List<GetRequest> reads) {
        List<TransactGetItem> items = new ArrayList<>(reads.size());
        List<KeyedProjection> projections = new ArrayList<>(reads.size());
        for (GetRequest read : reads) {
            if (read.snapshot() != null) {
                throw StoreException.validation(RefusalTexts.SNAPSHOT_IN_TRANSACT_GET);
            }
            Shape shape = knownKeys.of(read.table());
            KeyedProjection projection = KeyedProjection.of(read.projection(), shape.key());
            projections.add(projection);
            items.add(WireTransactions.get(read, shape, projection.sent()));
        }
        TransactGetItemsRequest wire = TransactGetItemsRequest.builder()
                .transactItems(items)
                .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)
                .build();
        TransactGetItemsResponse response = nodes.call(
                CallEffect.READ,
                Nodes.resource(reads.stream().map(GetRequest::table)),
                client -> client.transactGetItems(wire));
        Map<String, Consumed> byTable = new HashMap<>();
        response.consumedCapacity().forEach(capacity -> byTable.put(capacity.tableName(), Units.read(capacity)));
        List<GetResponse> responses = new ArrayList<>(reads.size());
        for (int i = 0; i < reads.size(); i++) {
            ItemResponse item = response.responses().get(i);
            Consumed consumed = byTable.remove(reads.get(i).table());
            responses.add(new GetResponse(
                    item.hasItem() ? projections.get(i).withoutAdded(EngineValues.item(item.item())) : null,
                    consumed == null ? Consumed.NOTHING : consumed));
        }
        return responses;
    }

    /**
     * Makes a call that names the keys of tables. If it is refused and a table turns out to have other keys by now, the next call
     * knows them.
     *
     * @param repeats whether that is made at once
     */
    private <T> T withShapes(Stream<String> tables, boolean repeats, Supplier<T> call) {
        List<Shape> known = tables.distinct().map(knownKeys::of).toList();
        try {
            return call.get();
        } catch (StoreException refused) {
            boolean mayBeOutdated = switch (refused.code()) {
                case VALIDATION, RESOURCE_NOT_FOUND -> true;
                case TRANSACTION_CANCELED ->
                    refused.reasons().stream().anyMatch(reason -> reason.code().equals("ValidationError"));
                default -> false;
            };
            // All are looked at, so that all are known.
            boolean isOutdated = mayBeOutdated
                    && known.stream()
                                    .filter(shape -> !knownKeys.isCurrent(shape))
                                    .count()
                            > 0;
            if (!isOutdated || !repeats) {
                throw refused;
            }
            return call.get();
        }
    }

    private <T> T supported(Supplier<T> call) {
        try {
            return call.get();
        } catch (StoreException refused) {
            throw refused.code() == ErrorCode.NOT_SUPPORTED
                    ? new StoreException(
                            ErrorCode.NOT_SUPPORTED,
                            probe.get().endpoint() + " has no transactions of several items",
                            refused)
                    : refused;
        }
    }
}
