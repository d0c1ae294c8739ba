package io.partita.planner.catalog.constraint;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.VectorIndexEncoding;
import java.util.List;
import java.util.Map;

/** The name, the keys and the schema of a table as a document, and back. */
public final class ShapeEncoding {

    private ShapeEncoding() {}

    public static AttributeValue encode(TableDefinition table) {
        IndexDefinition primary =
                new IndexDefinition(table.name(), IndexDefinition.Scope.GLOBAL, table.key(), IndexProjection.ALL);
        return AttributeValue.of(Map.of(
                "primary",
                RulesEncoding.document(primary),
                "indexes",
                AttributeValue.of(
                        table.indexes().stream().map(RulesEncoding::document).toList()),
                "vectorIndexes",
                AttributeValue.of(table.vectorIndexes().stream()
                        .map(VectorIndexEncoding::encode)
                        .toList()),
                "schema",
                SchemaEncoding.encode(table.schema())));
    }

    public static TableDefinition decode(StoredMap document) {
        IndexDefinition primary = RulesEncoding.index(document.document("primary"));
        return TableDefinition.of(primary.name(), primary.key())
                .withIndexes(document.documents("indexes").stream()
                        .map(RulesEncoding::index)
                        .toList())
                .withVectorIndexes(
                        document.has("vectorIndexes")
                                ? document.documents("vectorIndexes").stream()
                                        .map(VectorIndexEncoding::decode)
                                        .toList()
                                : List.of())
                .withSchema(SchemaEncoding.decode(document.value("schema")));
    }
}
