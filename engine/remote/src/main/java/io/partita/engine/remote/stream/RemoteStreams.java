package io.partita.engine.remote.stream;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.stream.RecordPage;
import io.partita.engine.api.stream.SequenceNumber;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.value.EngineValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.DescribeStreamRequest;
import software.amazon.awssdk.services.dynamodb.model.GetRecordsResponse;
import software.amazon.awssdk.services.dynamodb.model.GetShardIteratorRequest;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.ListStreamsResponse;
import software.amazon.awssdk.services.dynamodb.model.ShardIteratorType;
import software.amazon.awssdk.services.dynamodb.model.StreamStatus;

/** Reads streams with the four operations of the protocol. Safe to share between threads. */
public final class RemoteStreams implements Streams {
    private static final int MOST_ARNS = 10_000;

    private final Nodes nodes;
    private final EndpointProbe probe;
    private final Map<StreamId, String> arns = new ConcurrentHashMap<>();

    public RemoteStreams(Nodes nodes, EndpointProbe probe) {
        this.nodes = nodes;
        this.probe = probe;
    }

    @Override
    public List<StreamId> list(@Nullable String table) {
        if (arns.size() > MOST_ARNS) {
            arns.clear();
        }
        List<StreamId> streams = new ArrayList<>();
        String last = null;
        do {
            String after = last;
            ListStreamsResponse page = nodes.callStreams(client ->
                    client.listStreams(request -> request.tableName(table).exclusiveStartStreamArn(after)));
            page.streams().forEach(stream -> {
                StreamId id = new StreamId(stream.tableName(), stream.streamLabel());
                arns.put(id, stream.streamArn());
                streams.add(id);
            });
            last = page.lastEvaluatedStreamArn();
        } while (last != null);
        streams.sort(Comparator.comparing(StreamId::table).thenComparing(StreamId::label));
        return streams;
    }

    private String arn(StreamId stream) {
        if (!arns.containsKey(stream)) {
            List<StreamId> unused = list(stream.table());
        }
        String arn = arns.get(stream);
        if (arn == null) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND, "Requested resource not found: Stream does not exist");
        }
        return arn;
    }

    @Override
    public StreamDescription describe(StreamId stream) {
        DescribeStreamRequest.Builder next = DescribeStreamRequest.builder().streamArn(arn(stream));
        List<StreamDescription.Shard> shards = new ArrayList<>();
        while (true) {
            DescribeStreamRequest request = next.build();
            var page =
                    nodes.callStreams(client -> client.describeStream(request)).streamDescription();
            page.shards()
                    .forEach(shard -> shards.add(new StreamDescription.Shard(
                            shard.shardId(),
                            shard.parentShardId(),
                            shard.sequenceNumberRange().startingSequenceNumber(),
                            shard.sequenceNumberRange().endingSequenceNumber())));
            if (page.lastEvaluatedShardId() == null) {
                return new StreamDescription(
                        stream,
                        page.streamStatus() != StreamStatus.DISABLED,
                        StreamView.valueOf(page.streamViewTypeAsString()),
                        Objects.requireNonNullElse(page.creationRequestDateTime(), StreamId.created(stream.label())),
                        page.keySchema().stream()
                                .map(KeySchemaElement::attributeName)
                                .toList(),
                        shards);
            }
            next.exclusiveStartShardId(page.lastEvaluatedShardId());
        }
    }

    @Override
    public String iterator(StreamId stream, String shardId, ShardPosition from) {
        GetShardIteratorRequest.Builder request =
                GetShardIteratorRequest.builder().streamArn(arn(stream)).shardId(shardId);
        if (from instanceof ShardPosition.Numbered numbered) {
            request.sequenceNumber(numbered.sequenceNumber())
                    .shardIteratorType(
                            numbered.isIncluded()
                                    ? ShardIteratorType.AT_SEQUENCE_NUMBER
                                    : ShardIteratorType.AFTER_SEQUENCE_NUMBER);
        } else if (from instanceof ShardPosition.Timed timed) {
            request.shardIteratorType(ShardIteratorType.AT_TIMESTAMP).timestamp(timed.time());
        } else {
            request.shardIteratorType(((ShardPosition.End) from).name());
        }
        return nodes.callStreams(client -> client.getShardIterator(request.build()))
                .shardIterator();
    }

    @Override
    public RecordPage read(StreamId stream, String iterator, int limit) {
        GetRecordsResponse page = nodes.callStreams(client ->
                client.getRecords(request -> request.shardIterator(iterator).limit(limit)));
        boolean isPartita = probe.isPartita();
        return new RecordPage(
                page.records().stream().map(record -> record(record, isPartita)).toList(), page.nextShardIterator());
    }

    /** The protocol rounds times down to seconds, but Partita's sequence numbers have them. */
    private static StreamRecord record(software.amazon.awssdk.services.dynamodb.model.Record wire, boolean isPartita) {
        var change = wire.dynamodb();
        SequenceNumber own = isPartita ? SequenceNumber.parse(change.sequenceNumber()) : null;
        return new StreamRecord(
                StreamRecord.Kind.valueOf(wire.eventNameAsString()),
                change.sequenceNumber(),
                own == null ? change.approximateCreationDateTime() : own.time(),
                EngineValues.item(change.keys()),
                change.hasOldImage() ? EngineValues.item(change.oldImage()) : null,
                change.hasNewImage() ? EngineValues.item(change.newImage()) : null,
                wire.userIdentity() != null
                        && "Service".equals(wire.userIdentity().type()));
    }

    @Override
    public boolean isExact() {
        return probe.isPartita();
    }
}
