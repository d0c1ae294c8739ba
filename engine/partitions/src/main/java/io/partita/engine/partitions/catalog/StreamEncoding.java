package io.partita.engine.partitions.catalog;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.StreamView;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** A stream of the catalog as a document, and back. What lies in stores can be added to, and its names never change. */
final class StreamEncoding {
    private StreamEncoding() {}

    static Map<String, AttributeValue> encode(TableStream stream) {
        return new TreeMap<>(Map.of(
                "table", AttributeValue.of(stream.table()),
                "name", AttributeValue.of(stream.name()),
                "key", DefinitionEncoding.encode(stream.key()),
                "view", AttributeValue.of(stream.view().name()),
                "created", AttributeValue.of(stream.created().toEpochMilli()),
                "shards", DefinitionEncoding.list(stream.shards(), StreamEncoding::encode)));
    }

    private static AttributeValue encode(StreamShard shard) {
        Map<String, AttributeValue> document = new TreeMap<>(Map.of(
                "number", AttributeValue.of(shard.number()),
                "parent", AttributeValue.of(shard.parent()),
                "partition", AttributeValue.of(shard.partition()),
                "set", AttributeValue.of(shard.replicaSetId()),
                "closedVersion", AttributeValue.of(shard.closedVersion()),
                "closed", AttributeValue.of(shard.closedMillis())));
        TableEncoding.write(shard.range(), document);
        return AttributeValue.of(document);
    }

    static TableStream decode(StoredMap document) {
        return new TableStream(
                document.integer("table"),
                document.text("name"),
                DefinitionEncoding.decodeKey(document),
                StreamView.valueOf(document.text("view")),
                Instant.ofEpochMilli(document.number("created")),
                document.documents("shards").stream()
                        .map(StreamEncoding::decodeShard)
                        .toList());
    }

    private static StreamShard decodeShard(StoredMap shard) {
        return new StreamShard(
                shard.integer("number"),
                shard.integer("parent"),
                shard.integer("partition"),
                TableEncoding.readRange(shard),
                shard.integer("set"),
                shard.number("closedVersion"),
                shard.number("closed"));
    }
}
