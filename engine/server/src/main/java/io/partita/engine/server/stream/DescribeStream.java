package io.partita.engine.server.stream;

import static io.partita.engine.server.stream.StreamMembers.LIMIT;
import static io.partita.engine.server.stream.StreamMembers.STREAM_ARN;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamDescription.Shard;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.KeySchemaWriter;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;

/** Describes a stream with a page of its shards. */
final class DescribeStream implements Operation {
    private static final Member<String> START = StreamMembers.shardId("ExclusiveStartShardId");
    private static final Member<String> FILTER_TYPE =
            Member.of("Type", Shapes.TEXT).notNull().with(Constraint.oneOf("CHILD_SHARDS"));
    private static final Member<String> PARENT =
            StreamMembers.shardId("ShardId").notNull();
    private static final Member<Parameters> FILTER =
            Member.of("ShardFilter", Structure.of("ShardFilter", FILTER_TYPE, PARENT));
    private static final Structure REQUEST = Structure.of("DescribeStreamInput", STREAM_ARN, LIMIT, START, FILTER);

    private final ItemStore store;
    private final Resources resources;

    DescribeStream(ItemStore store, Resources resources) {
        this.store = store;
        this.resources = resources;
    }

    @Override
    public String name() {
        return "DescribeStream";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = StreamMembers.read(call, REQUEST);
        int limit = StreamMembers.listed(request, "maximum");
        String absence = "Stream: " + request.require(STREAM_ARN) + " not found";
        StreamDescription stream = describe(
                StreamMembers.authorized(call, this, request.require(STREAM_ARN), resources, absence), absence);
        Parameters filter = request.get(FILTER);
        String start = request.get(START, "");
        List<Shard> rest = stream.shards().stream()
                .filter(shard -> shard.id().compareTo(start) > 0)
                .filter(shard -> filter == null || filter.require(PARENT).equals(shard.parentId()))
                .toList();
        return json -> {
            json.writeStartObject();
            json.writeObjectFieldStart("StreamDescription");
            write(json, stream);
            if (rest.size() > limit) {
                json.writeStringField(
                        "LastEvaluatedShardId", rest.get(limit - 1).id());
            }
            json.writeArrayFieldStart("Shards");
            for (Shard shard : rest.subList(0, Math.min(limit, rest.size()))) {
                write(json, shard);
            }
            json.writeEndArray();
            json.writeEndObject();
            json.writeEndObject();
        };
    }

    private StreamDescription describe(StreamId stream, String absence) {
        try {
            return store.streams().describe(stream);
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.RESOURCE_NOT_FOUND ? StreamMembers.notFound(absence) : failure;
        }
    }

    private void write(JsonGenerator json, StreamDescription stream) throws IOException {
        json.writeNumberField("CreationRequestDateTime", stream.created().toEpochMilli() / 1000.0);
        KeySchemaWriter.write(json, stream.key());
        json.writeStringField("StreamArn", resources.stream(stream.id()));
        json.writeStringField("StreamLabel", stream.id().label());
        json.writeStringField("StreamStatus", stream.isEnabled() ? "ENABLED" : "DISABLED");
        json.writeStringField("StreamViewType", stream.view().name());
        json.writeStringField("TableName", stream.id().table());
    }

    private static void write(JsonGenerator json, Shard shard) throws IOException {
        json.writeStartObject();
        if (shard.parentId() != null) {
            json.writeStringField("ParentShardId", shard.parentId());
        }
        json.writeObjectFieldStart("SequenceNumberRange");
        if (!shard.isOpen()) {
            json.writeStringField("EndingSequenceNumber", shard.lastNumber());
        }
        json.writeStringField("StartingSequenceNumber", shard.firstNumber());
        json.writeEndObject();
        json.writeStringField("ShardId", shard.id());
        json.writeEndObject();
    }
}
