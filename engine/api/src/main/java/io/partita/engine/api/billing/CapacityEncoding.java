package io.partita.engine.api.billing;

import io.partita.engine.api.capacity.CapacityReport;
import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.HotKey;
import io.partita.engine.api.capacity.NodeReport;
import io.partita.engine.api.capacity.PartitionUse;
import io.partita.engine.api.capacity.ScalingActivity;
import io.partita.engine.api.capacity.ScalingPolicy;
import io.partita.engine.api.capacity.ScalingTarget;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Capacity as documents, for the catalog and for Partita's own requests. Members can be added, and their names never change. Equal values make equal documents. */
public final class CapacityEncoding {
    private static final Comparator<Dimension> ORDER =
            Comparator.comparing(Dimension::index).thenComparing(Dimension::direction);

    private CapacityEncoding() {}

    public static AttributeValue encode(CapacitySettings settings) {
        return document(Map.of(
                "maxima", rates(settings.maxima()),
                "warm", rates(settings.warm()),
                "onDemandSince", list(settings.onDemandSince().stream(), time -> document(Map.of("time", time(time)))),
                "targets",
                        list(
                                settings.targets().keySet().stream().sorted(ORDER),
                                dimension ->
                                        encode(dimension, settings.targets().get(dimension))),
                "activities",
                        list(
                                settings.activities().stream(),
                                activity -> document(
                                        activity.dimension(),
                                        Map.of(
                                                "time", time(activity.time()),
                                                "from", AttributeValue.of(activity.from()),
                                                "to", AttributeValue.of(activity.to()),
                                                "cause", AttributeValue.of(activity.cause()))))));
    }

    /** Reads a document. Like all methods here that read one, it throws IllegalArgumentException if the document is something else. */
    public static CapacitySettings settings(StoredMap document) {
        return new CapacitySettings(
                rates(document.documents("maxima")),
                rates(document.documents("warm")),
                document.documents("onDemandSince").stream()
                        .map(each -> time(each, "time"))
                        .toList(),
                byDimension(document.documents("targets"), each -> Objects.requireNonNull(target(each))),
                document.documents("activities").stream()
                        .map(each -> new ScalingActivity(
                                dimension(each),
                                time(each, "time"),
                                each.number("from"),
                                each.number("to"),
                                each.text("cause")))
                        .toList());
    }

    /** A dimension with its target, or with none. */
    public static AttributeValue encode(Dimension dimension, @Nullable ScalingTarget target) {
        if (target == null) {
            return document(dimension, Map.of());
        }
        Map<String, AttributeValue> members = new HashMap<>(Map.of(
                "min", AttributeValue.of(target.min()),
                "max", AttributeValue.of(target.max()),
                "suspended",
                        list(
                                target.suspended().stream().sorted(),
                                each -> document(Map.of("what", AttributeValue.of(each.name())))),
                "tags",
                        list(
                                new TreeMap<>(target.tags()).entrySet().stream(),
                                tag -> document(Map.of(
                                        "key",
                                        AttributeValue.of(tag.getKey()),
                                        "value",
                                        AttributeValue.of(tag.getValue())))),
                "created", time(target.created())));
        ScalingPolicy policy = target.policy();
        if (policy != null) {
            members.put(
                    "policy",
                    document(Map.of(
                            "name", AttributeValue.of(policy.name()),
                            "percent", number(policy.targetPercent()),
                            "scaleInSeconds", AttributeValue.of(policy.scaleInSeconds()),
                            "scaleOutSeconds", AttributeValue.of(policy.scaleOutSeconds()),
                            "scalesIn", AttributeValue.of(policy.scalesIn()),
                            "created", time(policy.created()))));
        }
        return document(dimension, members);
    }

    public static Dimension dimension(StoredMap document) {
        return new Dimension(document.text("index"), Direction.valueOf(document.text("direction")));
    }

    public static @Nullable ScalingTarget target(StoredMap document) {
        if (!document.has("min")) {
            return null;
        }
        return new ScalingTarget(
                document.number("min"),
                document.number("max"),
                document.has("policy") ? policy(document.document("policy")) : null,
                document.documents("suspended").stream()
                        .map(each -> ScalingTarget.Suspension.valueOf(each.text("what")))
                        .collect(Collectors.toSet()),
                document.documents("tags").stream()
                        .collect(Collectors.toMap(
                                tag -> tag.text("key"), tag -> tag.text("value"), (first, last) -> last)),
                time(document, "created"));
    }

    private static ScalingPolicy policy(StoredMap document) {
        return new ScalingPolicy(
                document.text("name"),
                document.fraction("percent"),
                document.number("scaleInSeconds"),
                document.number("scaleOutSeconds"),
                document.flag("scalesIn"),
                time(document, "created"));
    }

    public static Item encode(CapacityReport report) {
        return Item.of(Map.of(
                "settings", encode(report.settings()),
                "usage",
                        list(
                                report.usage().entrySet().stream(),
                                each -> document(
                                        each.getKey(),
                                        Map.of(
                                                "units", number(each.getValue().units()),
                                                "peak", number(each.getValue().peakUnits()),
                                                "throttled",
                                                        AttributeValue.of(
                                                                each.getValue().throttled()))))));
    }

    public static CapacityReport report(StoredMap document) {
        return new CapacityReport(
                settings(document.document("settings")),
                byDimension(
                        document.documents("usage"),
                        each -> new CapacityReport.Usage(
                                each.fraction("units"), each.fraction("peak"), each.number("throttled"))));
    }

    public static Item encode(List<HotKey> keys) {
        return Item.of(Map.of(
                "keys",
                list(
                        keys.stream(),
                        key -> document(
                                key.dimension(),
                                Map.of(
                                        "key",
                                        key.key(),
                                        "units",
                                        number(key.units()),
                                        "throttled",
                                        AttributeValue.of(key.throttled()))))));
    }

    public static List<HotKey> hotKeys(StoredMap document) {
        return document.documents("keys").stream()
                .map(each -> new HotKey(
                        dimension(each), each.value("key"), each.fraction("units"), each.number("throttled")))
                .toList();
    }

    public static Item encodePartitions(List<PartitionUse> partitions) {
        return Item.of(Map.of(
                "partitions",
                list(
                        partitions.stream(),
                        use -> document(
                                use.dimension(),
                                Map.of(
                                        "id",
                                        AttributeValue.of(use.partition()),
                                        "first",
                                        AttributeValue.of(use.firstHash()),
                                        "last",
                                        AttributeValue.of(use.lastHash()),
                                        "set",
                                        AttributeValue.of(use.replicaSet()),
                                        "units",
                                        number(use.unitsPerSecond()),
                                        "placement",
                                        AttributeValue.of(use.placement()),
                                        "reason",
                                        AttributeValue.of(use.reason()))))));
    }

    public static List<PartitionUse> partitions(StoredMap document) {
        return document.documents("partitions").stream()
                .map(each -> new PartitionUse(
                        dimension(each),
                        Math.toIntExact(each.number("id")),
                        each.number("first"),
                        each.number("last"),
                        Math.toIntExact(each.number("set")),
                        each.fraction("units"),
                        each.text("placement"),
                        each.text("reason")))
                .toList();
    }

    public static Item encodeNodes(List<NodeReport> nodes) {
        return Item.of(Map.of(
                "nodes",
                list(
                        nodes.stream(),
                        node -> document(Map.of(
                                "name",
                                AttributeValue.of(node.name()),
                                "zone",
                                AttributeValue.of(node.zone()),
                                "state",
                                AttributeValue.of(node.state()),
                                "address",
                                AttributeValue.of(node.address()),
                                "leads",
                                sets(node.leads()),
                                "follows",
                                sets(node.follows()),
                                "problem",
                                AttributeValue.of(node.problem()))))));
    }

    public static List<NodeReport> nodes(StoredMap document) {
        return document.documents("nodes").stream()
                .map(each -> new NodeReport(
                        each.text("name"),
                        each.text("zone"),
                        each.text("state"),
                        each.text("address"),
                        sets(each, "leads"),
                        sets(each, "follows"),
                        each.text("problem")))
                .toList();
    }

    private static AttributeValue sets(List<Integer> ids) {
        return list(ids.stream(), id -> document(Map.of("set", AttributeValue.of(id))));
    }

    private static List<Integer> sets(StoredMap document, String name) {
        return document.documents(name).stream()
                .map(each -> Math.toIntExact(each.number("set")))
                .toList();
    }

    private static <T> Map<Dimension, T> byDimension(List<StoredMap> documents, Function<StoredMap, T> read) {
        return documents.stream().collect(Collectors.toMap(CapacityEncoding::dimension, read, (first, last) -> last));
    }

    private static AttributeValue rates(Map<String, UnitRates> rates) {
        return list(
                new TreeMap<>(rates).entrySet().stream(),
                each -> document(Map.of(
                        "index", AttributeValue.of(each.getKey()),
                        "read", AttributeValue.of(each.getValue().read()),
                        "write", AttributeValue.of(each.getValue().write()))));
    }

    private static Map<String, UnitRates> rates(List<StoredMap> documents) {
        return documents.stream()
                .collect(Collectors.toMap(
                        each -> each.text("index"),
                        each -> new UnitRates(each.number("read"), each.number("write")),
                        (first, last) -> last));
    }

    private static AttributeValue number(double value) {
        return AttributeValue.of(BigDecimal.valueOf(value));
    }

    private static AttributeValue time(Instant time) {
        return AttributeValue.of(time.toEpochMilli());
    }

    private static Instant time(StoredMap document, String name) {
        return Instant.ofEpochMilli(document.number(name));
    }

    private static <T> AttributeValue list(Stream<T> elements, Function<T, AttributeValue> encode) {
        return AttributeValue.of(elements.map(encode).toList());
    }

    private static AttributeValue document(Dimension dimension, Map<String, AttributeValue> members) {
        Map<String, AttributeValue> all = new HashMap<>(members);
        all.put("index", AttributeValue.of(dimension.index()));
        all.put("direction", AttributeValue.of(dimension.direction().name()));
        return document(all);
    }

    private static AttributeValue document(Map<String, AttributeValue> members) {
        return AttributeValue.of(new TreeMap<>(members));
    }
}
