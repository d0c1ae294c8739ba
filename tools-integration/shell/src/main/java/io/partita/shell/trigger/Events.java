package io.partita.shell.trigger;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.stream.ChangeHandler;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.stream.RecordWriter;
import io.partita.shell.json.JsonValues;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes as the JSON that AWS Lambda gives to a function, and the answer of such a function. */
public final class Events {
    /** The most bytes of an answer that are read. */
    static final int MAX_ANSWER_BYTES = 1 << 20;

    private static final JsonFactory JSON = new JsonFactory();

    private final RecordWriter records;
    private final String arn;

    /** The ARN has the account of a Partita server. */
    Events(StreamDescription stream, String region) {
        this.records = new RecordWriter(stream.id(), stream.view(), region);
        this.arn = new Resources(region, ServerOptions.ACCOUNT).stream(stream.id());
    }

    /** Writes members of an object. */
    interface Members {
        void write(JsonGenerator json) throws IOException;
    }

    /** {@code {"Records": [...]}} in one line. */
    byte[] of(List<StreamRecord> changes) {
        return of(json -> {}, changes);
    }

    /** The same with other members before the records. */
    byte[] of(Members others, List<StreamRecord> changes) {
        return line(json -> {
            json.writeStartObject();
            others.write(json);
            json.writeArrayFieldStart("Records");
            for (StreamRecord change : changes) {
                records.writeEvent(json, change, arn);
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    /** One record as maps, lists and plain values. */
    @Nullable
    Object tree(StreamRecord change) {
        return JsonValues.parse(
                new String(line(json -> records.writeEvent(json, change, arn)), StandardCharsets.UTF_8));
    }

    private static byte[] line(Members content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            content.write(json);
            json.writeRaw('\n');
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    /**
     * Reads {@code {"batchItemFailures": [{"itemIdentifier": "..."}]}}. No answer, and no list, mean success.
     *
     * @throws ChangeHandler.FailedAt with the lowest number of the list
     * @throws IOException if the answer is something else
     */
    static void checkAnswer(byte[] answer) throws ChangeHandler.FailedAt, IOException {
        String text = new String(answer, StandardCharsets.UTF_8).strip();
        Object failures;
        try {
            failures = !text.isEmpty() && JsonValues.parse(text) instanceof Map<?, ?> members
                    ? members.get("batchItemFailures")
                    : null;
        } catch (IllegalArgumentException malformed) {
            throw new IOException("the answer is no JSON: " + malformed.getMessage(), malformed);
        }
        List<String> numbers = new ArrayList<>();
        for (Object failure : failures instanceof List<?> list
                ? list
                : Stream.ofNullable(failures).toList()) {
            if (!(failure instanceof Map<?, ?> members
                    && members.get("itemIdentifier") instanceof String number
                    && number.matches("[0-9]{1,40}"))) {
                throw new IOException("an entry of batchItemFailures has no sequence number as its itemIdentifier");
            }
            numbers.add(number);
        }
        if (!numbers.isEmpty()) {
            throw new ChangeHandler.FailedAt(Collections.min(numbers, Comparator.comparing(BigInteger::new)), null);
        }
    }
}
