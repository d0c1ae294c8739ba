package io.partita.engine.server.table;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.backup.BackupId;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.IndexDescription;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TableSettings.Throughput;
import io.partita.engine.server.call.Answer;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.wire.KeySchemaWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Tables as answers describe them. */
public final class DescriptionWriter {
    private static final Throughput NO_THROUGHPUT = new Throughput(0, 0);

    private final Resources resources;
    private final InstantSource clock;

    public DescriptionWriter(Resources resources, InstantSource clock) {
        this.resources = resources;
        this.clock = clock;
    }

    /** An answer that holds a table in one member. */
    Answer answer(String member, TableDescription table) {
        return answer(member, table, null);
    }

    /**
     * The same for a table that may be being restored.
     *
     * @param restore the job that fills it, or null
     */
    public Answer answer(String member, TableDescription table, @Nullable Job restore) {
        return json -> {
            json.writeStartObject();
            json.writeFieldName(member);
            write(json, table, restore, true);
            json.writeEndObject();
        };
    }

    /** The answer to DeleteTable, which lacks keys, indexes and the time of creation. */
    Answer deleted(TableDescription table) {
        return json -> {
            json.writeStartObject();
            json.writeFieldName("TableDescription");
            write(json, table, null, false);
            json.writeEndObject();
        };
    }

    private void write(JsonGenerator json, TableDescription table, @Nullable Job restore, boolean hasShape)
            throws IOException {
        TableSettings settings = table.definition().settings();
        json.writeStartObject();
        json.writeStringField("TableName", table.name());
        json.writeStringField("TableStatus", table.status().name());
        if (hasShape) {
            writeAttributes(json, table.definition());
            KeySchemaWriter.write(json, table.definition().key());
            writeTime(json, "CreationDateTime", table.created());
            writeIndexes(json, table, IndexDefinition.Scope.LOCAL, "LocalSecondaryIndexes");
            writeIndexes(json, table, IndexDefinition.Scope.GLOBAL, "GlobalSecondaryIndexes");
            VectorIndexMembers.write(json, table, resources);
        }
        writeCapacity(json, settings, Dimension.TABLE);
        json.writeNumberField("TableSizeBytes", table.size().bytes());
        json.writeNumberField("ItemCount", table.size().items());
        json.writeStringField("TableArn", resources.table(table.name()));
        json.writeStringField("TableId", identity(table.name(), table.created()));
        writeBilling(json, table);
        writeStream(json, table.name(), settings.stream());
        ReplicaUpdates.write(json, settings.replication());
        if (settings.infrequentAccess()) {
            json.writeObjectFieldStart("TableClassSummary");
            json.writeStringField("TableClass", "STANDARD_INFREQUENT_ACCESS");
            json.writeEndObject();
        }
        json.writeBooleanField("DeletionProtectionEnabled", settings.deletionProtected());
        if (restore != null) {
            writeRestore(json, restore);
        }
        json.writeEndObject();
    }

    private void writeRestore(JsonGenerator json, Job restore) throws IOException {
        String label = restore.request().get(Job.LABEL);
        json.writeObjectFieldStart("RestoreSummary");
        if (label != null) {
            json.writeStringField("SourceBackupArn", resources.backup(new BackupId(restore.text(Job.SOURCE), label)));
        }
        json.writeStringField("SourceTableArn", resources.table(restore.text(Job.SOURCE)));
        writeTime(json, "RestoreDateTime", Instant.parse(restore.text(Job.TIME)));
        json.writeBooleanField("RestoreInProgress", true);
        json.writeEndObject();
    }

    private void writeStream(JsonGenerator json, String table, StreamSettings stream) throws IOException {
        if (stream.view() != null) {
            json.writeObjectFieldStart("StreamSpecification");
            json.writeBooleanField("StreamEnabled", true);
            json.writeStringField("StreamViewType", stream.view().name());
            json.writeEndObject();
        }
        if (!stream.equals(StreamSettings.NONE)) {
            StreamId id = StreamId.of(table, stream.created());
            json.writeStringField("LatestStreamLabel", id.label());
            json.writeStringField("LatestStreamArn", resources.stream(id));
        }
    }

    /** The same for the whole life of a table, and another for one of the same name that is made later. */
    public String identity(String table, Instant created) {
        String source = resources.table(table) + '@' + created;
        return UUID.nameUUIDFromBytes(source.getBytes(StandardCharsets.UTF_8)).toString();
    }

    static void writeAttributes(JsonGenerator json, TableDefinition table) throws IOException {
        Map<String, KeyAttribute> attributes = new TreeMap<>();
        table.definedAttributes().forEach(attribute -> attributes.put(attribute.name(), attribute));
        json.writeArrayFieldStart("AttributeDefinitions");
        for (KeyAttribute attribute : attributes.values()) {
            json.writeStartObject();
            json.writeStringField("AttributeName", attribute.name());
            json.writeStringField("AttributeType", attribute.type().name());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void writeCapacity(JsonGenerator json, TableSettings settings, String index) throws IOException {
        json.writeFieldName("ProvisionedThroughput");
        write(json, settings.throughputOf(index));
        TableParts.writeMaximum(json, settings, index);
        json.writeObjectFieldStart(TableMembers.WARM.name());
        json.writeNumberField(
                TableMembers.WARM_READ_UNITS.name(), settings.warmOf(index).read());
        json.writeNumberField(
                TableMembers.WARM_WRITE_UNITS.name(), settings.warmOf(index).write());
        json.writeStringField("Status", Status.ACTIVE.name());
        json.writeEndObject();
    }

    private void write(JsonGenerator json, @Nullable Throughput throughput) throws IOException {
        Throughput units = throughput == null ? NO_THROUGHPUT : throughput;
        json.writeStartObject();
        writeTime(json, "LastIncreaseDateTime", units.changes().lastIncrease());
        writeTime(json, "LastDecreaseDateTime", units.changes().lastDecrease());
        json.writeNumberField("NumberOfDecreasesToday", units.changes().decreasesOnDayOf(clock.instant()));
        json.writeNumberField("ReadCapacityUnits", units.readUnits());
        json.writeNumberField("WriteCapacityUnits", units.writeUnits());
        json.writeEndObject();
    }

    private static void writeBilling(JsonGenerator json, TableDescription table) throws IOException {
        boolean isProvisioned = table.definition().settings().throughput() != null;
        List<Instant> switches = table.definition().settings().capacity().onDemandSince();
        if (isProvisioned && switches.isEmpty()) {
            return;
        }
        json.writeObjectFieldStart("BillingModeSummary");
        json.writeStringField("BillingMode", isProvisioned ? "PROVISIONED" : "PAY_PER_REQUEST");
        if (table.status() != Status.CREATING) {
            writeTime(
                    json,
                    "LastUpdateToPayPerRequestDateTime",
                    switches.isEmpty() ? table.created() : switches.get(switches.size() - 1));
        }
        json.writeEndObject();
    }

    private void writeIndexes(JsonGenerator json, TableDescription table, IndexDefinition.Scope scope, String field)
            throws IOException {
        List<IndexDefinition> indexes = table.definition().indexes().stream()
                .filter(index -> index.scope() == scope)
                .toList();
        if (indexes.isEmpty() || (table.status() == Status.DELETING && scope == IndexDefinition.Scope.GLOBAL)) {
            return;
        }
        json.writeArrayFieldStart(field);
        for (IndexDefinition index : indexes) {
            writeIndex(json, table, index);
        }
        json.writeEndArray();
    }

    private void writeIndex(JsonGenerator json, TableDescription table, IndexDefinition index) throws IOException {
        IndexDescription description = table.indexes().get(index.name());
        json.writeStartObject();
        json.writeStringField("IndexName", index.name());
        KeySchemaWriter.write(json, index.key());
        writeProjection(json, index.projection());
        json.writeNumberField(
                "IndexSizeBytes", description == null ? 0 : description.size().bytes());
        json.writeNumberField(
                "ItemCount", description == null ? 0 : description.size().items());
        json.writeStringField("IndexArn", resources.index(table.name(), index.name()));
        if (index.isGlobal()) {
            boolean making = table.status() == Status.CREATING || description == null;
            Status status = making ? Status.CREATING : description.status();
            json.writeStringField("IndexStatus", status.name());
            if (!making && status == Status.CREATING) {
                json.writeBooleanField("Backfilling", true);
            }
            writeCapacity(json, table.definition().settings(), index.name());
        }
        json.writeEndObject();
    }

    static void writeProjection(JsonGenerator json, IndexProjection projection) throws IOException {
        json.writeObjectFieldStart("Projection");
        json.writeStringField("ProjectionType", projection.kind().name());
        if (projection.kind() == IndexProjection.Kind.INCLUDE) {
            json.writeArrayFieldStart("NonKeyAttributes");
            for (String attribute : projection.included().stream().sorted().toList()) {
                json.writeString(attribute);
            }
            json.writeEndArray();
        }
        json.writeEndObject();
    }

    /** Writes a time as seconds with milliseconds, if there is one. */
    public static void writeTime(JsonGenerator json, String member, @Nullable Instant time) throws IOException {
        if (time != null) {
            json.writeNumberField(member, time.toEpochMilli() / 1000.0);
        }
    }
}
