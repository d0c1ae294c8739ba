package io.partita.engine.server.item.request;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.Consumed.IndexUnits;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/**
 * The consumed capacity, in as much detail as was asked for.
 *
 * <p>Source: <a
 * href="https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_ConsumedCapacity.html">ConsumedCapacity</a>.
 */
public final class CapacityWriter {
    /** The member of a request that says how much detail is wanted. */
    public static final Member<String> MEMBER = ItemMembers.RETURN_CONSUMED_CAPACITY;

    private final String detail;
    private final boolean splits;

    private CapacityWriter(String detail, boolean splits) {
        this.detail = detail;
        this.splits = splits;
    }

    /** As the request asks for it. */
    public static CapacityWriter of(Parameters request) {
        return new CapacityWriter(request.get(ItemMembers.RETURN_CONSUMED_CAPACITY, "NONE"), false);
    }

    /** As the request of a transaction asks for it, whose answer also says which units were for reads and which for writes. */
    public static CapacityWriter ofTransaction(Parameters request) {
        return new CapacityWriter(request.get(ItemMembers.RETURN_CONSUMED_CAPACITY, "NONE"), true);
    }

    public boolean isWanted() {
        return !detail.equals("NONE");
    }

    /** As much of the units as the request asks for. */
    public Consumed wanted(Consumed consumed) {
        return switch (detail) {
            case "INDEXES" -> consumed;
            case "TOTAL" -> consumed.total();
            default -> Consumed.NOTHING;
        };
    }

    /** As the member of an answer, if it is wanted. */
    public void writeMember(JsonGenerator json, TableDefinition table, Consumed consumed) throws IOException {
        if (isWanted()) {
            json.writeFieldName("ConsumedCapacity");
            write(json, table, consumed);
        }
    }

    /** As the member of an answer about several tables, if it is wanted. */
    public <T> void writeMember(
            JsonGenerator json, Iterable<T> parts, Function<T, TableDefinition> table, Function<T, Consumed> consumed)
            throws IOException {
        if (isWanted()) {
            json.writeArrayFieldStart("ConsumedCapacity");
            for (T part : parts) {
                write(json, table.apply(part), consumed.apply(part));
            }
            json.writeEndArray();
        }
    }

    private void write(JsonGenerator json, TableDefinition table, Consumed consumed) throws IOException {
        json.writeStartObject();
        json.writeStringField("TableName", table.name());
        writeNumbers(json, consumed.readUnits(), consumed.writeUnits());
        if (detail.equals("INDEXES")) {
            writeDetails(json, table, consumed);
        }
        json.writeEndObject();
    }

    private void writeDetails(JsonGenerator json, TableDefinition table, Consumed consumed) throws IOException {
        double read = consumed.readUnits();
        double written = consumed.writeUnits();
        for (IndexUnits index : consumed.indexes()) {
            read -= index.readUnits();
            written -= index.writeUnits();
        }
        writeUnits(json, "Table", read, written);
        writeIndexes(json, "LocalSecondaryIndexes", table, consumed.indexes(), IndexDefinition.Scope.LOCAL);
        writeIndexes(json, "GlobalSecondaryIndexes", table, consumed.indexes(), IndexDefinition.Scope.GLOBAL);
        List<IndexUnits> vectors = consumed.indexes().stream()
                .filter(index -> index.vectorBytes() > 0)
                .toList();
        if (!vectors.isEmpty()) {
            json.writeObjectFieldStart("VectorIndexes");
            for (IndexUnits index : vectors) {
                json.writeObjectFieldStart(index.index());
                json.writeNumberField("VectorWriteRequestBytes", index.vectorBytes());
                json.writeEndObject();
            }
            json.writeEndObject();
        }
    }

    private void writeIndexes(
            JsonGenerator json,
            String member,
            TableDefinition table,
            List<IndexUnits> indexes,
            IndexDefinition.Scope scope)
            throws IOException {
        boolean begun = false;
        for (IndexUnits units : indexes) {
            if (table.index(units.index())
                    .filter(index -> index.scope() == scope)
                    .isPresent()) {
                if (!begun) {
                    json.writeObjectFieldStart(member);
                    begun = true;
                }
                writeUnits(json, units.index(), units.readUnits(), units.writeUnits());
            }
        }
        if (begun) {
            json.writeEndObject();
        }
    }

    private void writeUnits(JsonGenerator json, String name, double read, double written) throws IOException {
        json.writeObjectFieldStart(name);
        writeNumbers(json, read, written);
        json.writeEndObject();
    }

    private void writeNumbers(JsonGenerator json, double read, double written) throws IOException {
        json.writeNumberField("CapacityUnits", read + written);
        if (splits && read > 0) {
            json.writeNumberField("ReadCapacityUnits", read);
        }
        if (splits && written > 0) {
            json.writeNumberField("WriteCapacityUnits", written);
        }
    }
}
