package io.partita.engine.remote.table;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.TableDescription.SchemaStatus;
import io.partita.engine.api.table.TableSchema;
import java.util.Map;

/**
 * What DescribeTable does not report of a table.
 *
 * @param otherTags the tags that show no part of the schema
 * @param order the document that says which keys are ordered; empty if none is
 */
record TableDeclarations(
        TableSchema schema, Map<String, String> otherTags, SchemaStatus status, Map<String, AttributeValue> order) {

    static final TableDeclarations UNREAD = new TableDeclarations(TableSchema.EMPTY, Map.of(), SchemaStatus.UNREAD);

    TableDeclarations(TableSchema schema, Map<String, String> otherTags, SchemaStatus status) {
        this(schema, otherTags, status, Map.of());
    }

    TableDeclarations behind(Fence fence) {
        return new TableDeclarations(
                schema,
                otherTags,
                new SchemaStatus(status.version(), status.guardsWrites(), status.fault(), fence),
                order);
    }
}
