package io.partita.engine.server.protocol;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.answer.CompactAnswer;
import io.partita.engine.api.error.Throttling;
import io.partita.engine.api.request.Page;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.CancellationReason;
import io.partita.engine.server.error.ErrorType;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.http.HttpReply;
import io.partita.engine.server.wire.ItemJsonWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Answers and failures as they are sent. */
final class Replies {
    static final String CONTENT_TYPE = "application/x-amz-json-1.0";

    private static final String ID_HEADER = "x-amzn-RequestId";

    /** Carries the code of a failure, so that a client of ours knows what the service has no word for. */
    private static final String CODE_HEADER = "x-partita-error";

    private Replies() {}

    /** An answer that comes from no operation. It has a request id like any other. */
    static HttpReply text(int status, String contentType, String text) {
        return HttpReply.text(status, contentType, text).withHeaders(List.of(Map.entry(ID_HEADER, RequestId.next())));
    }

    static HttpReply compact(String requestId, Page answer) {
        return new HttpReply(
                200,
                CompactAnswer.MEDIA_TYPE,
                List.of(Map.entry(ID_HEADER, requestId)),
                stream -> stream.write(CompactAnswer.encode(answer)));
    }

    static HttpReply of(String requestId, String contentType, Answer answer) {
        return new HttpReply(200, contentType, List.of(Map.entry(ID_HEADER, requestId)), stream -> {
            try (JsonGenerator json = JsonFormat.generator(stream)) {
                answer.write(json);
            }
        });
    }

    static HttpReply of(String requestId, String contentType, ServiceException failure, Resources resources) {
        return new HttpReply(
                failure.type().status(),
                contentType,
                List.of(
                        Map.entry(ID_HEADER, requestId),
                        Map.entry(CODE_HEADER, failure.code().name())),
                stream -> {
                    try (JsonGenerator json = JsonFormat.generator(stream)) {
                        write(json, failure, resources);
                    }
                });
    }

    private static void write(JsonGenerator json, ServiceException failure, Resources resources) throws IOException {
        json.writeStartObject();
        json.writeStringField("__type", failure.type().qualifiedName());
        if (failure.text() != null) {
            json.writeStringField(textField(failure.type()), failure.text());
        }
        ItemJsonWriter.writeMember(json, "Item", failure.item());
        if (!failure.reasons().isEmpty()) {
            writeReasons(json, failure.reasons());
        } else if (failure.throttling() != null) {
            write(json, failure.type(), failure.throttling(), resources);
        }
        json.writeEndObject();
    }

    /** The service spells the member in two ways, and leaves it out for a hot key that is read on demand. */
    private static void write(JsonGenerator json, ErrorType type, Throttling throttling, Resources resources)
            throws IOException {
        if (type != ErrorType.THROTTLING || throttling.isWrite() || throttling.cause() != Throttling.Cause.KEY_RANGE) {
            json.writeArrayFieldStart(type == ErrorType.THROTTLING ? "throttlingReasons" : "ThrottlingReasons");
            json.writeStartObject();
            json.writeStringField("reason", throttling.reason());
            json.writeStringField("resource", resources.of(throttling.table(), throttling.index()));
            json.writeEndObject();
            json.writeEndArray();
        }
    }

    private static void writeReasons(JsonGenerator json, List<CancellationReason> reasons) throws IOException {
        json.writeArrayFieldStart("CancellationReasons");
        for (CancellationReason reason : reasons) {
            json.writeStartObject();
            json.writeStringField("Code", reason.code());
            if (reason.message() != null) {
                json.writeStringField("Message", reason.message());
            }
            ItemJsonWriter.writeMember(json, "Item", reason.item());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** The service spells it in two ways. */
    private static String textField(ErrorType type) {
        return type == ErrorType.SERIALIZATION
                        || type == ErrorType.ACCESS_DENIED
                        || type == ErrorType.TRANSACTION_CANCELED
                ? "Message"
                : "message";
    }
}
