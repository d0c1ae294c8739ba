package io.partita.engine.server.stream;

import static io.partita.engine.server.stream.StreamMembers.INVALID;
import static io.partita.engine.server.stream.StreamMembers.LIMIT;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import io.partita.engine.server.wire.TableNames;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;

/** Names the streams of one table or of all, a page at a time. */
final class ListStreams implements Operation {
    private static final Member<String> TABLE_NAME = Member.of("TableName", TableNames.SHAPE);
    private static final Member<String> START = StreamMembers.arn("ExclusiveStartStreamArn");
    private static final Structure REQUEST = Structure.of("ListStreamsInput", TABLE_NAME, LIMIT, START);
    private static final Comparator<StreamId> ORDER =
            Comparator.comparing(StreamId::table).thenComparing(StreamId::label);

    private final ItemStore store;
    private final Resources resources;

    ListStreams(ItemStore store, Resources resources) {
        this.store = store;
        this.resources = resources;
    }

    @Override
    public String name() {
        return "ListStreams";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = StreamMembers.read(call, REQUEST);
        String table = request.get(TABLE_NAME);
        if (table != null && (table.length() < (call.isOfDriver() ? 1 : 3) || table.length() > 255)) {
            throw ServiceException.validation(
                    "TableName must be at least 3 characters long and at most 255 characters long");
        }
        int limit = StreamMembers.listed(request, "maximum allowed size");
        String arn = request.get(START);
        StreamId start = arn == null
                ? null
                : StreamMembers.stream(arn, INVALID + "ExclusiveStartStreamArn provided is invalid: " + arn);
        call.permission().require(name(), resources.stream(new StreamId(table == null ? "*" : table, "*")));
        List<StreamId> rest = store.streams().list(table).stream()
                .filter(stream -> start == null || ORDER.compare(stream, start) > 0)
                .toList();
        return json -> {
            json.writeStartObject();
            if (rest.size() > limit) {
                json.writeStringField("LastEvaluatedStreamArn", resources.stream(rest.get(limit - 1)));
            }
            json.writeArrayFieldStart("Streams");
            for (StreamId stream : rest.subList(0, Math.min(limit, rest.size()))) {
                json.writeStartObject();
                json.writeStringField("StreamArn", resources.stream(stream));
                json.writeStringField("StreamLabel", stream.label());
                json.writeStringField("TableName", stream.table());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        };
    }
}
