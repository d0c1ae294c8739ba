package io.partita.engine.server.stream;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.server.wire.ItemJsonWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Writes the records of a stream as GetRecords has them. */
public record RecordWriter(StreamId stream, StreamView view, String region) {
    public void write(JsonGenerator json, StreamRecord record) throws IOException {
        json.writeStartObject();
        writeChange(json, record);
        if (record.isExpiry()) {
            writeIdentity(json, "PrincipalId", "Type");
        }
        json.writeEndObject();
    }

    /** As AWS Lambda gives it to a function: with the stream, and with other names in the identity. */
    public void writeEvent(JsonGenerator json, StreamRecord record, String arn) throws IOException {
        json.writeStartObject();
        writeChange(json, record);
        json.writeStringField("eventSourceARN", arn);
        if (record.isExpiry()) {
            writeIdentity(json, "principalId", "type");
        }
        json.writeEndObject();
    }

    private void writeChange(JsonGenerator json, StreamRecord record) throws IOException {
        json.writeStringField("awsRegion", region);
        json.writeObjectFieldStart("dynamodb");
        json.writeNumberField("ApproximateCreationDateTime", record.time().getEpochSecond());
        ItemJsonWriter.writeMember(json, "Keys", record.keys());
        ItemJsonWriter.writeMember(json, "NewImage", record.newImage());
        ItemJsonWriter.writeMember(json, "OldImage", record.oldImage());
        json.writeStringField("SequenceNumber", record.sequenceNumber());
        json.writeNumberField("SizeBytes", record.sizeBytes());
        json.writeStringField("StreamViewType", view.name());
        json.writeEndObject();
        String source = stream.table() + '/' + stream.label() + '/' + record.sequenceNumber();
        json.writeStringField(
                "eventID",
                UUID.nameUUIDFromBytes(source.getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .replace("-", ""));
        json.writeStringField("eventName", record.kind().name());
        json.writeStringField("eventSource", "aws:dynamodb");
        json.writeStringField("eventVersion", "1.1");
    }

    private static void writeIdentity(JsonGenerator json, String principal, String type) throws IOException {
        json.writeObjectFieldStart("userIdentity");
        json.writeStringField(principal, "dynamodb.amazonaws.com");
        json.writeStringField(type, "Service");
        json.writeEndObject();
    }
}
