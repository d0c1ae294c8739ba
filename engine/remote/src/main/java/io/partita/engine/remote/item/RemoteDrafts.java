package io.partita.engine.remote.item;

import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.remote.client.CallEffect;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.table.KnownKeys;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.protocols.jsoncore.JsonWriter;
import software.amazon.awssdk.services.dynamodb.model.Tag;

/** Takes the steps of drafts at a Partita server: {@code Partita_20261101.StepDraft}. */
public record RemoteDrafts(Nodes nodes, EndpointProbe probe, KnownKeys knownKeys) {

    public DraftAnswer answer(DraftRequest request) {
        if (!probe.isPartita()) {
            throw new StoreException(ErrorCode.NOT_SUPPORTED, probe.get().endpoint() + " has no forks of tables");

        } else if (request.step() == DraftRequest.Step.MERGE || request.step() == DraftRequest.Step.END) {
            knownKeys.forgetForks(request.draft());
        }
        JsonWriter json = JsonWriter.create().writeStartObject();
        write(
                json,
                "Step",
                (request.step() == DraftRequest.Step.BEGIN_IN_PROCESS ? DraftRequest.Step.BEGIN : request.step())
                        .name());
        write(json, "Draft", request.draft());
        write(json, "Source", request.source());
        write(json, "Fork", request.fork());
        byte[] body = json.writeEndObject().getBytes();
        // Each step may be repeated, as a read may.
        Map<String, String> answer = nodes
                .call(
                        CallEffect.READ,
                        client -> client.listTagsOfResource(
                                call -> call.overrideConfiguration(OtherTarget.own("StepDraft", body))))
                .tags()
                .stream()
                .collect(Collectors.toMap(Tag::key, Tag::value));
        return new DraftAnswer(Boolean.parseBoolean(answer.get("Done")), Long.parseLong(answer.get("Entries")));
    }

    static byte[] json(Publication publication) {
        JsonWriter json = JsonWriter.create().writeStartObject();
        write(json, "Draft", publication.draft());
        json.writeFieldName("Tables").writeStartArray();
        for (Publication.Replacement table : publication.tables()) {
            json.writeStartObject().writeFieldName("SchemaVersion").writeValue(table.schemaVersion());
            write(json, "Origin", table.origin());
            write(json, "Fork", table.fork());
            write(json, "Name", table.name());
            json.writeEndObject();
        }
        return json.writeEndArray().writeEndObject().getBytes();
    }

    private static void write(JsonWriter json, String member, @Nullable String text) {
        if (text != null) {
            json.writeFieldName(member).writeValue(text);
        }
    }
}
