package io.partita.engine.server.stream;

import static io.partita.engine.server.stream.StreamMembers.INVALID;
import static io.partita.engine.server.stream.StreamMembers.LIMIT;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.stream.RecordPage;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Call;
import io.partita.engine.server.call.Operation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;

/** Reads the next records of a shard. */
final class GetRecords implements Operation {
    private static final Member<String> ITERATOR = Member.of("ShardIterator", Shapes.TEXT)
            .notNull()
            .with(Constraint.minLength(1))
            .with(Constraint.maxLength(2048));
    private static final Structure REQUEST = Structure.of("GetRecordsInput", ITERATOR, LIMIT);

    private final ItemStore store;
    private final Resources resources;
    private final InstantSource clock;

    GetRecords(ItemStore store, Resources resources, InstantSource clock) {
        this.store = store;
        this.resources = resources;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "GetRecords";
    }

    @Override
    public Answer answer(Call call) throws IOException {
        Parameters request = StreamMembers.read(call, REQUEST);
        long limit = request.get(LIMIT, (long) Streams.MAX_RECORDS);
        if (limit > Streams.MAX_RECORDS) {
            throw ServiceException.validation(INVALID + "Limit should be less than or equal to " + Streams.MAX_RECORDS);
        }
        ShardIterator iterator = ShardIterator.parse(request.require(ITERATOR));
        StreamId stream = StreamMembers.authorized(call, this, iterator.arn(), resources, "Stream does not exist");
        call.permission().checkWholeTable(resources.table(stream.table()));
        Instant now = clock.instant();
        iterator.checkAge(now);
        RecordPage page = store.streams().read(stream, iterator.ofStore(), (int) limit);
        return json -> {
            json.writeStartObject();
            if (page.next() != null) {
                json.writeStringField(
                        "NextShardIterator",
                        new ShardIterator(iterator.arn(), iterator.view(), now, page.next()).text());
            }
            json.writeArrayFieldStart("Records");
            RecordWriter records = new RecordWriter(stream, iterator.view(), resources.region());
            for (StreamRecord record : page.records()) {
                records.write(json, record);
            }
            json.writeEndArray();
            json.writeEndObject();
        };
    }
}
