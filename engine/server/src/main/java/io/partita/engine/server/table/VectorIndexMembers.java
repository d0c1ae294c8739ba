package io.partita.engine.server.table;

import com.fasterxml.jackson.core.JsonGenerator;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.IndexDescription;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.api.table.VectorDistance;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.api.validation.VectorValidation;
import io.partita.engine.server.call.Resources;
import io.partita.engine.server.error.ServiceException;
import io.partita.engine.server.wire.Constraint;
import io.partita.engine.server.wire.ListShape;
import io.partita.engine.server.wire.Member;
import io.partita.engine.server.wire.Parameters;
import io.partita.engine.server.wire.Shapes;
import io.partita.engine.server.wire.Structure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Vector indexes in the requests and answers about tables. */
final class VectorIndexMembers {

    private static final String HASH = "HASH";
    private static final String FILTER = "INLINE_FILTER";
    private static final Member<Parameters> VECTOR = Member.of(
                    "VectorAttribute", Structure.of("VectorAttributeDefinition", TableMembers.KEY_ATTRIBUTE))
            .notNull();
    private static final Member<Long> DIMENSIONS = Member.of("Dimensions", Shapes.LONG)
            .notNull()
            .with(Constraint.atLeast(1))
            .with(Constraint.atMost(VectorValidation.MAX_DIMENSIONS));
    private static final Member<String> DISTANCE = Member.of("DistanceFunction", Shapes.TEXT)
            .notNull()
            .with(Constraint.oneOf("COSINE", "DOT_PRODUCT", "EUCLIDEAN"));
    private static final Member<String> ROLE =
            Member.of("SearchSchemaElementType", Shapes.TEXT).notNull().with(Constraint.oneOf(HASH, FILTER));
    private static final Member<List<Parameters>> SCHEMA = Member.of(
                    "SearchSchema",
                    ListShape.of(Structure.element("SearchSchemaElement", TableMembers.KEY_ATTRIBUTE, ROLE)))
            .with(Constraint.minLength(1));

    static final Member<List<Parameters>> INDEXES = Member.of(
            "VectorIndexes",
            ListShape.of(Structure.element(
                    "VectorIndex",
                    TableMembers.INDEX_NAME,
                    VECTOR,
                    DIMENSIONS,
                    DISTANCE,
                    TableMembers.PROJECTION,
                    SCHEMA)));
    static final Member<List<Parameters>> OVERRIDE = INDEXES.named("VectorIndexOverride");

    private static final Member<Parameters> CREATE = Member.of(
            "Create",
            Structure.of(
                    "CreateVectorIndexAction",
                    TableMembers.INDEX_NAME,
                    VECTOR,
                    DIMENSIONS,
                    DISTANCE,
                    TableMembers.PROJECTION,
                    SCHEMA));
    private static final Member<Parameters> DELETE =
            Member.of("Delete", Structure.of("DeleteVectorIndexAction", TableMembers.INDEX_NAME));

    static final Member<List<Parameters>> UPDATES =
            Member.of("VectorIndexUpdates", ListShape.of(Structure.element("VectorIndexUpdate", CREATE, DELETE)));

    private VectorIndexMembers() {}

    /** @param types those of AttributeDefinitions */
    static VectorIndex index(Parameters index, Map<String, AttributeType> types) {
        String vector = index.require(VECTOR).require(TableMembers.KEY_ATTRIBUTE);
        if (types.containsKey(vector)) {
            throw VectorValidation.conflict(vector);
        }
        List<KeyAttribute> keys = new ArrayList<>();
        List<KeyAttribute> filters = new ArrayList<>();
        for (Parameters element : index.get(SCHEMA, List.of())) {
            String name = element.require(TableMembers.KEY_ATTRIBUTE);
            AttributeType type = types.get(name);
            if (type == null) {
                throw ServiceException.validation(Declaration.INVALID
                        + "One element in SearchSchema is not defined in attribute definitions: " + name);
            }
            (element.require(ROLE).equals(HASH) ? keys : filters).add(new KeyAttribute(name, type));
        }
        if (keys.size() > 1) {
            throw ServiceException.validation(Declaration.INVALID + "SearchSchema has at most one HASH element");
        }
        return new VectorIndex(
                index.require(TableMembers.INDEX_NAME),
                vector,
                index.require(DIMENSIONS).intValue(),
                VectorDistance.valueOf(index.require(DISTANCE)),
                keys.isEmpty() ? null : keys.get(0),
                filters,
                Declaration.projection(index.require(TableMembers.PROJECTION)));
    }

    static void checkUpdate(Parameters update) {
        if (update.has(CREATE) == update.has(DELETE)) {
            throw ServiceException.validation(Declaration.INVALID
                    + "Exactly one of VectorIndexUpdate.Create and VectorIndexUpdate.Delete must not be null");
        }
    }

    /** The change of a checked element of {@link #UPDATES}. */
    static TableUpdate update(String table, Parameters update, Map<String, AttributeType> types) {
        return update.has(CREATE)
                ? new TableUpdate.AddVectorIndex(table, index(update.require(CREATE), types))
                : new TableUpdate.DropVectorIndex(table, update.require(DELETE).require(TableMembers.INDEX_NAME));
    }

    /** The indexes that a restore keeps. It cannot define others. */
    static List<VectorIndex> chosen(TableDefinition source, @Nullable List<Parameters> wanted) {
        if (wanted == null) {
            return source.vectorIndexes();
        }
        Map<String, AttributeType> types = new HashMap<>();
        source.definedAttributes().forEach(attribute -> types.put(attribute.name(), attribute.type()));
        List<VectorIndex> chosen =
                wanted.stream().map(index -> index(index, types)).toList();
        for (VectorIndex index : chosen) {
            if (!source.vectorIndexes().contains(index)) {
                throw ServiceException.validation(
                        "Invalid Request: Index " + index.name()
                                + " does not match a vector index that existed in the source table and cannot be created during the restore operation");
            }
        }
        return chosen;
    }

    /** Writes the definitions, if there are any. */
    static void write(JsonGenerator json, TableDefinition table) throws IOException {
        if (!table.vectorIndexes().isEmpty()) {
            json.writeArrayFieldStart(INDEXES.name());
            for (VectorIndex index : table.vectorIndexes()) {
                begin(json, index);
                json.writeEndObject();
            }
            json.writeEndArray();
        }
    }

    /** Writes the definitions with their states. */
    static void write(JsonGenerator json, TableDescription table, Resources resources) throws IOException {
        if (table.definition().vectorIndexes().isEmpty() || table.status() == Status.DELETING) {
            return;
        }
        json.writeArrayFieldStart(INDEXES.name());
        for (VectorIndex index : table.definition().vectorIndexes()) {
            IndexDescription state = table.indexes().get(index.name());
            boolean isNew = state == null || table.status() == Status.CREATING;
            begin(json, index);
            json.writeStringField("IndexStatus", (isNew ? Status.CREATING : state.status()).name());
            if (!isNew && state.status() == Status.CREATING) {
                json.writeBooleanField("Backfilling", true);
            }
            json.writeNumberField("IndexSizeBytes", isNew ? 0 : state.size().bytes());
            json.writeNumberField("ItemCount", isNew ? 0 : state.size().items());
            json.writeStringField("IndexArn", resources.index(table.name(), index.name()));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void begin(JsonGenerator json, VectorIndex index) throws IOException {
        json.writeStartObject();
        json.writeStringField("IndexName", index.name());
        json.writeObjectFieldStart(VECTOR.name());
        json.writeStringField("AttributeName", index.attribute());
        json.writeEndObject();
        json.writeNumberField(DIMENSIONS.name(), index.dimensions());
        json.writeStringField(DISTANCE.name(), index.distance().name());
        DescriptionWriter.writeProjection(json, index.projection());
        if (!index.searchSchema().isEmpty()) {
            json.writeArrayFieldStart(SCHEMA.name());
            for (KeyAttribute attribute : index.searchSchema()) {
                json.writeStartObject();
                json.writeStringField("AttributeName", attribute.name());
                json.writeStringField(ROLE.name(), attribute.equals(index.partitionKey()) ? HASH : FILTER);
                json.writeEndObject();
            }
            json.writeEndArray();
        }
    }
}
