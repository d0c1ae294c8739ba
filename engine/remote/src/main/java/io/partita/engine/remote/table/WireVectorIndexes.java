package io.partita.engine.remote.table;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.VectorDistance;
import io.partita.engine.api.table.VectorIndex;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.dynamodb.model.SearchSchemaElement;
import software.amazon.awssdk.services.dynamodb.model.SearchSchemaElementType;
import software.amazon.awssdk.services.dynamodb.model.UpdateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.VectorAttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.VectorDistanceFunction;
import software.amazon.awssdk.services.dynamodb.model.VectorIndexDescription;
import software.amazon.awssdk.services.dynamodb.model.VectorIndexUpdate;

/** Vector indexes in the types of the SDK, and back. */
final class WireVectorIndexes {

    private WireVectorIndexes() {}

    /** Whether Partita can define such an index. No statement on its table should fail for a kind that is added later. */
    static boolean isKnown(VectorIndexDescription wire) {
        return wire.vectorAttribute() != null
                && wire.dimensions() != null
                && wire.distanceFunction() != null
                && wire.distanceFunction() != VectorDistanceFunction.UNKNOWN_TO_SDK_VERSION;
    }

    /** Amazon may call an index ACTIVE while it still fills, and then refuses to search it. */
    static String status(VectorIndexDescription wire) {
        String status = wire.indexStatusAsString();
        return "ACTIVE".equals(status) && Boolean.TRUE.equals(wire.backfilling()) ? "CREATING" : status;
    }

    static VectorIndex of(VectorIndexDescription wire, Map<String, AttributeType> types) {
        Map<Boolean, List<KeyAttribute>> byIsKey = wire.searchSchema().stream()
                .collect(Collectors.partitioningBy(
                        element -> element.searchSchemaElementType() == SearchSchemaElementType.HASH,
                        Collectors.mapping(
                                element -> new KeyAttribute(
                                        element.attributeName(),
                                        types.getOrDefault(element.attributeName(), AttributeType.S)),
                                Collectors.toList())));
        return new VectorIndex(
                wire.indexName(),
                wire.vectorAttribute().attributeName(),
                wire.dimensions().intValue(),
                VectorDistance.valueOf(wire.distanceFunctionAsString()),
                byIsKey.get(true).stream().findFirst().orElse(null),
                byIsKey.get(false),
                wire.projection() == null ? IndexProjection.KEYS_ONLY : Descriptions.projection(wire.projection()));
    }

    static software.amazon.awssdk.services.dynamodb.model.VectorIndex wire(VectorIndex index) {
        List<SearchSchemaElement> schema = index.searchSchema().stream()
                .map(attribute -> SearchSchemaElement.builder()
                        .attributeName(attribute.name())
                        .searchSchemaElementType(
                                attribute.equals(index.partitionKey())
                                        ? SearchSchemaElementType.HASH
                                        : SearchSchemaElementType.INLINE_FILTER)
                        .build())
                .toList();
        return software.amazon.awssdk.services.dynamodb.model.VectorIndex.builder()
                .indexName(index.name())
                .vectorAttribute(VectorAttributeDefinition.builder()
                        .attributeName(index.attribute())
                        .build())
                .dimensions((long) index.dimensions())
                .distanceFunction(index.distance().name())
                .projection(TableRequests.projection(index.projection()))
                .searchSchema(schema.isEmpty() ? null : schema)
                .build();
    }

    static UpdateTableRequest add(TableDefinition table, VectorIndex index) {
        var wire = wire(index);
        return UpdateTableRequest.builder()
                .tableName(table.name())
                .attributeDefinitions(
                        TableRequests.attributes(table.withIndexes(List.of()).withVectorIndexes(List.of(index))))
                .vectorIndexUpdates(VectorIndexUpdate.builder()
                        .create(create -> create.indexName(wire.indexName())
                                .vectorAttribute(wire.vectorAttribute())
                                .dimensions(wire.dimensions())
                                .distanceFunction(wire.distanceFunction())
                                .projection(wire.projection())
                                .searchSchema(wire.searchSchema()))
                        .build())
                .build();
    }

    static UpdateTableRequest drop(TableUpdate.DropVectorIndex drop) {
        return UpdateTableRequest.builder()
                .tableName(drop.table())
                .vectorIndexUpdates(VectorIndexUpdate.builder()
                        .delete(delete -> delete.indexName(drop.index()))
                        .build())
                .build();
    }
}
