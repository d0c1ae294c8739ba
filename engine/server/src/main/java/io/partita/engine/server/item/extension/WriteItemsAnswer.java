package io.partita.engine.server.item.extension;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.item.request.CapacityWriter;
import io.partita.engine.server.wire.ItemJsonWriter;
import io.partita.engine.server.wire.Parameters;
import java.io.IOException;
import java.util.List;

/**
 * The answer to WriteItems, in the form of that to BatchExecuteStatement, so that every SDK reads it: for each write its
 * attributes or its error, and the consumed capacity of each write that was done.
 *
 * @param outcomes in the order of the request
 */
record WriteItemsAnswer(Parameters request, List<Outcome> outcomes) implements Answer {

    /** What came of a write. */
    sealed interface Outcome {
        record Done(TableDefinition table, WriteResponse response) implements Outcome {}

        record Failed(ServiceException failure) implements Outcome {}

        static Outcome of(TableDefinition table, WriteOutcome outcome) {
            return outcome instanceof WriteOutcome.Failed failed
                    ? new Failed(ServiceException.of(failed.failure()))
                    : new Done(table, outcome.response());
        }
    }

    @Override
    public void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("Responses");
        for (Outcome outcome : outcomes) {
            json.writeStartObject();
            if (outcome instanceof Outcome.Done done) {
                ItemJsonWriter.writeMember(json, "Item", done.response().attributes());
            } else {
                write(json, ((Outcome.Failed) outcome).failure());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
        List<Outcome.Done> done = outcomes.stream()
                .filter(Outcome.Done.class::isInstance)
                .map(Outcome.Done.class::cast)
                .toList();
        CapacityWriter.of(request)
                .writeMember(
                        json, done, Outcome.Done::table, each -> each.response().consumed());
        json.writeEndObject();
    }

    /** The code is that of a store, which says more than the type of the error, and which the type follows from. */
    private static void write(JsonGenerator json, ServiceException failure) throws IOException {
        json.writeObjectFieldStart("Error");
        json.writeStringField("Code", failure.code().name());
        if (failure.text() != null) {
            json.writeStringField("Message", failure.text());
        }
        ItemJsonWriter.writeMember(json, "Item", failure.item());
        json.writeEndObject();
    }
}
