package io.partita.engine.remote.table;

import io.partita.engine.api.table.Fence;
import io.partita.engine.api.table.TableDescription.SchemaStatus;
import io.partita.engine.api.table.TableSchema;
import java.util.Map;

/**
 * What DescribeTable does not report of a table.
 *
 * @param otherTags the tags that show no part of the schema
 */
record TableDeclarations(TableSchema schema, Map<String, String> otherTags, SchemaStatus status) {

    static final TableDeclarations UNREAD = new TableDeclarations(TableSchema.EMPTY, Map.of(), SchemaStatus.UNREAD);

    TableDeclarations behind(Fence fence) {
        return new TableDeclarations(
                schema, otherTags, new SchemaStatus(status.version(), status.guardsWrites(), status.fault(), fence));
    }
}
