package io.partita.engine.server.table;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.server.wire.KeySchemaWriter;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parts of a table's definition as backups and imports have them in their requests and answers. */
public final class TableParts {
    /** The table that an import creates. */
    public static final Structure CREATION = Structure.of(
            "TableCreationParameters",
            TableMembers.TABLE_NAME,
            CreateTable.DEFINITIONS,
            TableMembers.KEY_SCHEMA,
            TableMembers.BILLING_MODE,
            TableMembers.THROUGHPUT,
            TableMembers.ENCRYPTION,
            TableMembers.GLOBAL_INDEXES,
            TableMembers.ON_DEMAND,
            VectorIndexMembers.INDEXES);

    private TableParts() {}

    /** The table of checked {@link #CREATION} parameters. */
    public static TableDefinition definition(Parameters creation) {
        CreateTable.checkSupported(creation.get(TableMembers.ENCRYPTION));
        return Declaration.table(creation.within(CreateTable.REQUEST), creation.require(CreateTable.DEFINITIONS));
    }

    /** Writes the members of {@link #CREATION}. */
    public static void writeCreation(JsonGenerator json, TableDefinition table) throws IOException {
        writeBasics(json, table);
        DescriptionWriter.writeAttributes(json, table);
        writeUnits(json, table.settings().throughput());
        writeIndexes(json, table);
    }

    /** Writes the name, the key, the billing mode and the maximum. */
    public static void writeBasics(JsonGenerator json, TableDefinition table) throws IOException {
        json.writeStringField("TableName", table.name());
        KeySchemaWriter.write(json, table.key());
        json.writeStringField("BillingMode", table.settings().throughput() == null ? "PAY_PER_REQUEST" : "PROVISIONED");
        writeMaximum(json, table.settings(), Dimension.TABLE);
    }

    /** Writes the member {@code OnDemandThroughput} of a table or index, if it has a maximum. */
    static void writeMaximum(JsonGenerator json, TableSettings settings, String index) throws IOException {
        UnitRates maximum = settings.capacity().maximum(index);
        if (!maximum.equals(UnitRates.NONE)) {
            json.writeObjectFieldStart(TableMembers.ON_DEMAND.name());
            for (Direction direction : Direction.values()) {
                if (maximum.get(direction) > 0) {
                    json.writeNumberField("Max" + direction.word() + "RequestUnits", maximum.get(direction));
                }
            }
            json.writeEndObject();
        }
    }

    /** Writes provisioned units, if there are any. */
    public static void writeUnits(JsonGenerator json, TableSettings.@Nullable Throughput units) throws IOException {
        if (units != null) {
            json.writeObjectFieldStart("ProvisionedThroughput");
            json.writeNumberField("ReadCapacityUnits", units.readUnits());
            json.writeNumberField("WriteCapacityUnits", units.writeUnits());
            json.writeEndObject();
        }
    }

    /** Writes the lists of vector, local and global indexes, as far as they are not empty. */
    public static void writeIndexes(JsonGenerator json, TableDefinition table) throws IOException {
        VectorIndexMembers.write(json, table);
        for (IndexDefinition.Scope scope : IndexDefinition.Scope.values()) {
            List<IndexDefinition> indexes = table.indexes().stream()
                    .filter(index -> index.scope() == scope)
                    .toList();
            if (!indexes.isEmpty()) {
                json.writeArrayFieldStart(
                        scope == IndexDefinition.Scope.GLOBAL ? "GlobalSecondaryIndexes" : "LocalSecondaryIndexes");
                for (IndexDefinition index : indexes) {
                    json.writeStartObject();
                    json.writeStringField("IndexName", index.name());
                    KeySchemaWriter.write(json, index.key());
                    DescriptionWriter.writeProjection(json, index.projection());
                    writeUnits(json, table.settings().indexThroughput().get(index.name()));
                    writeMaximum(json, table.settings(), index.name());
                    json.writeEndObject();
                }
                json.writeEndArray();
            }
        }
    }
}
