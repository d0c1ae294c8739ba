package io.partita.engine.partitions.catalog;

import io.partita.engine.api.billing.CapacityEncoding;
import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.api.table.Replication;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.api.table.StreamSettings;
import io.partita.engine.api.table.StreamView;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TableSettings.Throughput;
import io.partita.engine.api.table.ThroughputChanges;
import io.partita.engine.api.table.VectorIndexEncoding;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The settings of a table as a document, and back. What is not set is left out. */
final class SettingsEncoding {
    private static final String SETTINGS = "settings";

    private SettingsEncoding() {}

    static AttributeValue encode(TableSettings settings) {
        Map<String, AttributeValue> document = new TreeMap<>();
        if (settings.throughput() != null) {
            document.put("throughput", encode(settings.throughput()));
            Map<String, AttributeValue> indexes = new TreeMap<>();
            settings.indexThroughput().forEach((index, throughput) -> indexes.put(index, encode(throughput)));
            document.put("indexThroughput", AttributeValue.of(indexes));
        }
        if (settings.deletionProtected()) {
            document.put("deletionProtected", AttributeValue.of(true));
        }
        if (settings.infrequentAccess()) {
            document.put("infrequentAccess", AttributeValue.of(true));
        }
        StreamSettings stream = settings.stream();
        if (!stream.equals(StreamSettings.NONE)) {
            document.put("streamCreated", AttributeValue.of(stream.created().toEpochMilli()));
        }
        if (stream.view() != null) {
            document.put("streamView", AttributeValue.of(stream.view().name()));
        }
        if (!settings.capacity().equals(CapacitySettings.NONE)) {
            document.put("capacity", CapacityEncoding.encode(settings.capacity()));
        }
        if (settings.conversions().generation() > 0) {
            document.put("conversions", settings.conversions().encode());
        }
        if (!settings.vectorIndexes().isEmpty()) {
            document.put(
                    "vectorIndexes", DefinitionEncoding.list(settings.vectorIndexes(), VectorIndexEncoding::encode));
        }
        Replication replication = settings.replication();
        if (replication.isGlobal()) {
            Map<String, AttributeValue> others = new TreeMap<>();
            replication.others().forEach((region, status) -> others.put(region, AttributeValue.of(status.name())));
            document.put(
                    "replication",
                    DefinitionEncoding.document(Map.of(
                            "id",
                            AttributeValue.of(replication.id()),
                            "region",
                            AttributeValue.of(replication.region()),
                            "others",
                            AttributeValue.of(others))));
        }
        if (!settings.policies().isEmpty()) {
            document.put(
                    "policies",
                    DefinitionEncoding.list(
                            List.copyOf(new TreeMap<>(settings.policies()).entrySet()),
                            policy -> DefinitionEncoding.document(Map.of(
                                    "stream", AttributeValue.of(policy.getKey()),
                                    "text", AttributeValue.of(policy.getValue().text()),
                                    "revision",
                                            AttributeValue.of(policy.getValue().revision())))));
        }
        return AttributeValue.of(document);
    }

    private static AttributeValue encode(Throughput throughput) {
        Map<String, AttributeValue> document = new TreeMap<>();
        document.put("read", AttributeValue.of(throughput.readUnits()));
        document.put("write", AttributeValue.of(throughput.writeUnits()));
        ThroughputChanges changes = throughput.changes();
        if (changes.lastIncrease() != null) {
            document.put("increased", AttributeValue.of(changes.lastIncrease().toEpochMilli()));
        }
        if (changes.lastDecrease() != null) {
            document.put("decreased", AttributeValue.of(changes.lastDecrease().toEpochMilli()));
            document.put("decreases", AttributeValue.of(changes.decreases()));
        }
        return AttributeValue.of(document);
    }

    /** The settings of a table's document; one of before there were settings has those of default. */
    static TableSettings decode(StoredMap table) {
        if (!table.entries().containsKey(SETTINGS)) {
            return TableSettings.DEFAULT;
        }
        StoredMap document = table.document(SETTINGS);
        TableSettings settings = TableSettings.DEFAULT
                .withDeletionProtected(isTrue(document, "deletionProtected"))
                .withInfrequentAccess(isTrue(document, "infrequentAccess"))
                .withStream(new StreamSettings(
                        document.has("streamView") ? StreamView.valueOf(document.text("streamView")) : null,
                        Objects.requireNonNullElse(time(document, "streamCreated"), Instant.EPOCH)));
        if (document.has("capacity")) {
            settings = settings.withCapacity(CapacityEncoding.settings(document.document("capacity")));
        }
        if (document.has("conversions")) {
            settings = settings.withConversions(ConversionHistory.decode(document.documents("conversions")));
        }
        if (document.has("vectorIndexes")) {
            settings = settings.withVectorIndexes(document.documents("vectorIndexes").stream()
                    .map(VectorIndexEncoding::decode)
                    .toList());
        }
        if (document.has("replication")) {
            settings = settings.withReplication(decodeReplication(document.document("replication")));
        }
        if (document.has("policies")) {
            settings = settings.withPolicies(document.documents("policies").stream()
                    .collect(Collectors.toMap(
                            policy -> policy.text("stream"),
                            policy -> new ResourcePolicy(policy.text("text"), policy.number("revision")),
                            (first, last) -> last)));
        }
        if (!document.entries().containsKey("throughput")) {
            return settings;
        }
        StoredMap indexes = document.document("indexThroughput");
        return settings.withThroughput(
                decodeThroughput(document.document("throughput")),
                indexes.entries().keySet().stream()
                        .collect(Collectors.toMap(name -> name, name -> decodeThroughput(indexes.document(name)))));
    }

    private static Replication decodeReplication(StoredMap document) {
        StoredMap others = document.document("others");
        return new Replication(
                document.text("id"),
                document.text("region"),
                others.entries().keySet().stream()
                        .collect(Collectors.toMap(
                                region -> region, region -> TableDescription.Status.valueOf(others.text(region)))));
    }

    private static Throughput decodeThroughput(StoredMap document) {
        return new Throughput(
                document.number("read"),
                document.number("write"),
                new ThroughputChanges(
                        time(document, "increased"),
                        time(document, "decreased"),
                        document.has("decreases") ? document.integer("decreases") : 0));
    }

    private static @Nullable Instant time(StoredMap document, String name) {
        return document.has(name) ? Instant.ofEpochMilli(document.number(name)) : null;
    }

    private static boolean isTrue(StoredMap document, String name) {
        return document.entries().get(name) instanceof BooleanValue value && value.value();
    }
}
