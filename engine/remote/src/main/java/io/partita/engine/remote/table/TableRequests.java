package io.partita.engine.remote.table;

import io.partita.engine.api.billing.CapacityRules;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.OrderEncoding;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.remote.client.OtherTarget;
import io.partita.engine.remote.value.RequestJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.CreateGlobalSecondaryIndexAction;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndex;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndexUpdate;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.LocalSecondaryIndex;
import software.amazon.awssdk.services.dynamodb.model.Projection;
import software.amazon.awssdk.services.dynamodb.model.ProjectionType;
import software.amazon.awssdk.services.dynamodb.model.StreamSpecification;
import software.amazon.awssdk.services.dynamodb.model.TableClass;
import software.amazon.awssdk.services.dynamodb.model.Tag;
import software.amazon.awssdk.services.dynamodb.model.UpdateTableRequest;

/** Requests that make and change tables. */
final class TableRequests {
    private TableRequests() {}

    /** @param tags those that the endpoint is to keep */
    static CreateTableRequest create(TableDefinition definition, Map<String, String> tags) {
        TableSettings settings = definition.settings();
        CreateTableRequest.Builder request = CreateTableRequest.builder()
                .tableName(definition.name())
                .keySchema(elements(definition.key()))
                .attributeDefinitions(attributes(definition))
                .billingMode(settings.throughput() == null ? BillingMode.PAY_PER_REQUEST : BillingMode.PROVISIONED)
                .provisionedThroughput(CapacityMembers.units(settings.throughput()))
                .onDemandThroughput(
                        CapacityMembers.maximum(settings.capacity().maxima().get(Dimension.TABLE)))
                .warmThroughput(CapacityMembers.warm(settings.capacity().warm().get(Dimension.TABLE)));
        ResourcePolicy policy = settings.policies().get(ResourcePolicy.OF_TABLE);
        request.resourcePolicy(policy == null ? null : policy.text());
        List<LocalSecondaryIndex> local = new ArrayList<>();
        List<GlobalSecondaryIndex> global = new ArrayList<>();
        for (IndexDefinition index : definition.indexes()) {
            if (index.isGlobal()) {
                global.add(global(index, settings));
            } else {
                local.add(local(index));
            }
        }
        request.localSecondaryIndexes(local.isEmpty() ? null : local);
        request.globalSecondaryIndexes(global.isEmpty() ? null : global);
        if (!definition.vectorIndexes().isEmpty()) {
            request.vectorIndexes(definition.vectorIndexes().stream()
                    .map(WireVectorIndexes::wire)
                    .toList());
        }
        if (!tags.isEmpty()) {
            request.tags(wire(tags));
        }
        if (settings.deletionProtected()) {
            request.deletionProtectionEnabled(true);
        }
        if (settings.infrequentAccess()) {
            request.tableClass(TableClass.STANDARD_INFREQUENT_ACCESS);
        }
        if (settings.stream().isOn()) {
            request.streamSpecification(wire(settings.stream().view()));
        }
        return request.overrideConfiguration(order(request.build(), definition)).build();
    }

    /** Adds to a request which keys of a table are ordered; null if none is. */
    private static @Nullable AwsRequestOverrideConfiguration order(DynamoDbRequest request, TableDefinition table) {
        return table.hasOrderedKeys()
                ? OtherTarget.built(OtherTarget.withBody(
                        RequestJson.with(request, OrderEncoding.KEYS_MEMBER, Item.of(OrderEncoding.keys(table)))))
                : null;
    }

    static UpdateTableRequest switchStream(TableUpdate.SwitchStream change) {
        return UpdateTableRequest.builder()
                .tableName(change.table())
                .streamSpecification(wire(change.view()))
                .build();
    }

    private static StreamSpecification wire(@Nullable StreamView view) {
        return StreamSpecification.builder()
                .streamEnabled(view != null)
                .streamViewType(view == null ? null : view.name())
                .build();
    }

    /** @param definition of the table as it is */
    static UpdateTableRequest addIndex(TableDefinition definition, TableUpdate.AddIndex add) {
        IndexDefinition index = add.index();
        GlobalSecondaryIndex global = global(
                index, CapacityRules.withIndex(definition.withIndexes(List.of(index)), index.name(), add.capacity()));
        Map<String, AttributeDefinition> attributes = new LinkedHashMap<>();
        add(attributes, definition.key());
        add(attributes, index.key());
        CreateGlobalSecondaryIndexAction create = CreateGlobalSecondaryIndexAction.builder()
                .indexName(index.name())
                .keySchema(elements(index.key()))
                .projection(projection(index.projection()))
                .provisionedThroughput(global.provisionedThroughput())
                .onDemandThroughput(global.onDemandThroughput())
                .warmThroughput(global.warmThroughput())
                .build();
        UpdateTableRequest.Builder request = UpdateTableRequest.builder()
                .tableName(definition.name())
                .attributeDefinitions(attributes.values())
                .globalSecondaryIndexUpdates(
                        GlobalSecondaryIndexUpdate.builder().create(create).build());
        return request.overrideConfiguration(order(request.build(), definition.withIndexes(List.of(index))))
                .build();
    }

    static UpdateTableRequest dropIndex(String table, String index) {
        return UpdateTableRequest.builder()
                .tableName(table)
                .globalSecondaryIndexUpdates(GlobalSecondaryIndexUpdate.builder()
                        .delete(delete -> delete.indexName(index))
                        .build())
                .build();
    }

    /**
     * What leads from some settings to others, each part in a request of its own because the protocol wants it so.
     *
     * @param definition of the table as it is
     */
    static List<UpdateTableRequest> configure(TableDefinition definition, TableSettings settings) {
        TableSettings now = definition.settings();
        List<UpdateTableRequest> requests = new ArrayList<>();
        String table = definition.name();
        if (now.deletionProtected() != settings.deletionProtected()) {
            requests.add(UpdateTableRequest.builder()
                    .tableName(table)
                    .deletionProtectionEnabled(settings.deletionProtected())
                    .build());
        }
        if (now.infrequentAccess() != settings.infrequentAccess()) {
            requests.add(UpdateTableRequest.builder()
                    .tableName(table)
                    .tableClass(
                            settings.infrequentAccess() ? TableClass.STANDARD_INFREQUENT_ACCESS : TableClass.STANDARD)
                    .build());
        }
        requests.addAll(CapacityMembers.unitRequests(definition, settings));
        return requests;
    }

    static List<Tag> wire(Map<String, String> tags) {
        return tags.entrySet().stream()
                .map(tag ->
                        Tag.builder().key(tag.getKey()).value(tag.getValue()).build())
                .toList();
    }

    private static LocalSecondaryIndex local(IndexDefinition index) {
        return LocalSecondaryIndex.builder()
                .indexName(index.name())
                .keySchema(elements(index.key()))
                .projection(projection(index.projection()))
                .build();
    }

    private static GlobalSecondaryIndex global(IndexDefinition index, TableSettings settings) {
        return GlobalSecondaryIndex.builder()
                .indexName(index.name())
                .keySchema(elements(index.key()))
                .projection(projection(index.projection()))
                .provisionedThroughput(CapacityMembers.units(settings.throughputOf(index.name())))
                .onDemandThroughput(
                        CapacityMembers.maximum(settings.capacity().maxima().get(index.name())))
                .warmThroughput(CapacityMembers.warm(settings.capacity().warm().get(index.name())))
                .build();
    }

    private static List<KeySchemaElement> elements(KeySchema key) {
        List<KeySchemaElement> elements = new ArrayList<>(2);
        for (KeyAttribute attribute : key.attributes()) {
            elements.add(KeySchemaElement.builder()
                    .attributeName(attribute.name())
                    .keyType(elements.size() < key.partitions().size() ? KeyType.HASH : KeyType.RANGE)
                    .build());
        }
        return elements;
    }

    static Projection projection(IndexProjection projection) {
        return switch (projection.kind()) {
            case ALL -> Projection.builder().projectionType(ProjectionType.ALL).build();
            case KEYS_ONLY ->
                Projection.builder().projectionType(ProjectionType.KEYS_ONLY).build();
            case INCLUDE ->
                Projection.builder()
                        .projectionType(ProjectionType.INCLUDE)
                        .nonKeyAttributes(projection.included())
                        .build();
        };
    }

    static List<AttributeDefinition> attributes(TableDefinition definition) {
        Map<String, AttributeDefinition> attributes = new LinkedHashMap<>();
        definition
                .definedAttributes()
                .forEach(attribute -> add(attributes, new KeySchema(List.of(attribute), List.of())));
        return List.copyOf(attributes.values());
    }

    private static void add(Map<String, AttributeDefinition> attributes, KeySchema key) {
        for (KeyAttribute attribute : key.attributes()) {
            attributes.put(
                    attribute.name(),
                    AttributeDefinition.builder()
                            .attributeName(attribute.name())
                            .attributeType(attribute.type().name())
                            .build());
        }
    }
}
