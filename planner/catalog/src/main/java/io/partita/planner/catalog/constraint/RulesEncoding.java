package io.partita.planner.catalog.constraint;

import io.partita.engine.api.billing.CapacityEncoding;
import io.partita.engine.api.capacity.Dimension;
import io.partita.engine.api.capacity.UnitRates;
import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableSchema;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.ConstraintClause.Action;
import io.partita.planner.catalog.constraint.PendingChange.Follower;
import io.partita.planner.catalog.constraint.PendingChange.Steps;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Rules as the document in a schema record. A table without any has an empty one, which tags can express. */
final class RulesEncoding {
    /** A driver refuses to write a table whose rules have a later version: it might miss a constraint. */
    static final int VERSION = 2;

    /** Rules keep it unless they need the later one. Schemas are compared as documents, so all releases must choose alike. */
    static final int FIRST_VERSION = 1;

    /** Rules have it only with the mark of a journal, which release 0.5.0 has left. */
    private static final int OF_DRAFTS = 3;

    private RulesEncoding() {}

    /** The members of a map that is being written. Null is left out. */
    static final class Members {
        final Map<String, AttributeValue> entries = new TreeMap<>();

        Members put(String name, @Nullable String text) {
            return text == null ? this : put(name, AttributeValue.of(text));
        }

        Members put(String name, long number) {
            return put(name, AttributeValue.of(number));
        }

        Members put(String name, boolean flag) {
            return put(name, AttributeValue.of(flag));
        }

        Members put(String name, Collection<String> texts) {
            return put(
                    name,
                    AttributeValue.of(texts.stream().map(AttributeValue::of).toList()));
        }

        <T> Members put(String name, Collection<T> elements, Function<T, Members> encode) {
            return put(
                    name,
                    AttributeValue.of(elements.stream()
                            .map(element -> AttributeValue.of(encode.apply(element).entries))
                            .toList()));
        }

        /** An empty map is left out. */
        <T> Members putMap(String name, Map<String, T> map, Function<T, AttributeValue> encode) {
            Map<String, AttributeValue> encoded = new TreeMap<>();
            map.forEach((key, value) -> encoded.put(key, encode.apply(value)));
            return map.isEmpty() ? this : put(name, AttributeValue.of(encoded));
        }

        Members putIfSet(String name, boolean flag) {
            return flag ? put(name, true) : this;
        }

        Members put(String name, AttributeValue value) {
            entries.put(name, value);
            return this;
        }
    }

    static Map<String, AttributeValue> encode(TableRules rules) {
        if (rules.withConstraints(rules.constraints(), 0).equals(TableRules.NONE)) {
            return Map.of();
        }
        CatalogNotes notes = rules.declarations().notes();
        Members members = new Members()
                .put("version", rules.version())
                .putIfSet("newerChild", rules.childVersion() > FIRST_VERSION)
                .put("constraints", rules.constraints(), RulesEncoding::encode)
                .put(
                        "packed",
                        new TreeMap<>(rules.packed()).entrySet(),
                        key -> new Members()
                                .put("attribute", key.getKey())
                                .put("parts", key.getValue().parts())
                                .put("condition", key.getValue().condition()))
                .put("stamped", rules.stamped())
                .putMap("types", rules.declarations().types(), UserTypeEncoding::encode)
                .putMap("generated", rules.declarations().generated(), AttributeValue::of)
                .putMap("idleIndexes", rules.declarations().idleIndexes(), RulesEncoding::textList)
                .putMap("aliases", notes.aliases(), AttributeValue::of)
                .putMap("orders", notes.orders(), RulesEncoding::textList)
                .putMap("methods", notes.methods(), AttributeValue::of)
                .putMap("comments", notes.comments(), AttributeValue::of)
                .putMap("included", notes.included(), RulesEncoding::textList)
                .putMap("owners", notes.owners(), AttributeValue::of)
                .putMap(
                        "idle",
                        notes.idle(),
                        index -> AttributeValue.of(new Members()
                                .put("parts", index.parts())
                                .put("classes", index.classes())
                                .put("condition", index.condition())
                                .entries))
                .putMap("defaultTypes", notes.defaultTypes(), AttributeValue::of)
                .put("sequences", rules.sequences())
                .put("referrers", rules.referrers())
                .put("lastId", rules.lastId());
        if (!notes.unvalidated().isEmpty()) {
            members.put("unvalidated", new TreeSet<>(notes.unvalidated()));
        }
        if (rules.guards() != null) {
            members.put("guards", rules.guards().name())
                    .put("guardsOwner", rules.guards().owner());
        }
        if (rules.change() != null) {
            Members change = encode(rules.change().steps())
                    .put("owner", rules.change().owner())
                    .put("renewed", rules.change().renewed());
            if (rules.change().reserved() != null) {
                change.put(TableSchema.RESERVED, rules.change().reserved());
            }
            PendingChange.DraftMark draft = rules.change().draft();
            if (draft != null) {
                members.put("version", OF_DRAFTS);
                change.put(TableSchema.JOURNAL, draft.journal())
                        .put("number", draft.number())
                        .put("applied", draft.isApplied());
            }
            members.put("change", AttributeValue.of(change.entries));
        }
        return members.entries;
    }

    private static Members encode(TableConstraint constraint) {
        Members members = new Members()
                .put("name", constraint.name())
                .put("enforced", constraint.isEnforced())
                .put("id", constraint.id());
        if (constraint instanceof TableConstraint.Unique unique) {
            return members.put("kind", "unique")
                    .put("parts", unique.parts())
                    .put("condition", unique.condition())
                    .put("index", unique.isIndex())
                    .putIfSet("nullsAreEqual", unique.nullsAreEqual())
                    .putIfSet(UniqueIndexes.UNINDEXED, unique.isUnindexed());
        } else if (constraint instanceof TableConstraint.Check check) {
            return members.put("kind", "check").put("condition", check.condition());
        }
        TableConstraint.ForeignKey key = (TableConstraint.ForeignKey) constraint;

        return members.put("kind", "foreignKey")
                .put("columns", key.columns())
                .put("parent", key.parent())
                .put("referenced", key.referenced())
                .put("onDelete", key.onDelete().name())
                .put("onUpdate", key.onUpdate().name())
                .put("links", key.hasLinks())
                .putIfSet("suspended", key.isSuspended())
                .putIfSet("matchesFull", key.matchesFull())
                .put(
                        "timing",
                        key.timing() == ConstraintClause.Timing.NOT_DEFERRABLE
                                ? null
                                : key.timing().name());
    }

    private static Members encode(Steps steps) {
        return new Members()
                .put("hidesRows", steps.hidesRows())
                .put("truncates", steps.truncates())
                .put("droppedIndexes", steps.droppedIndexes())
                .put("staged", steps.staged())
                .put("fills", AttributeValue.of(steps.fills()))
                .put("removed", steps.removed())
                .put("addedIndexes", steps.addedIndexes(), RulesEncoding::encode)
                .put("announces", steps.announces())
                .put(
                        "followers",
                        steps.followers(),
                        each -> new Members()
                                .put("table", each.table())
                                .put("constraint", each.constraint())
                                .put("parent", each.parent())
                                .put("referenced", each.referenced()))
                .put("sweeps", steps.sweeps())
                .put("discarded", steps.discarded())
                .put("schema", SchemaEncoding.encode(steps.schema()));
    }

    private static Members encode(AddedIndex index) {
        return encode(index.definition())
                .put("units", encode(index.units()))
                .put("maximum", encode(index.maximum()))
                .put("warm", encode(index.warm()))
                .put(
                        "targets",
                        AttributeValue.of(index.targets().keySet().stream()
                                .sorted(Comparator.comparing(Dimension::direction))
                                .map(dimension -> CapacityEncoding.encode(
                                        dimension, index.targets().get(dimension)))
                                .toList()));
    }

    private static AttributeValue encode(UnitRates rates) {
        return AttributeValue.of(new Members().put("read", rates.read()).put("write", rates.write()).entries);
    }

    private static Members encode(IndexDefinition index) {
        Function<KeyAttribute, Members> attribute = each ->
                new Members().put("name", each.name()).put("type", each.type().name());
        Members members = new Members();
        if (index.key().ordered()) {
            members.put("ordered", true)
                    .put("nullable", new TreeSet<>(index.key().nullable()));
        }
        return members.put("name", index.name())
                .put("partitions", index.key().partitions(), attribute)
                .put("sorts", index.key().sorts(), attribute)
                .put("projection", index.projection().kind().name())
                .put("included", new TreeSet<>(index.projection().included()));
    }

    static TableRules decode(Map<String, AttributeValue> document) {
        try {
            return document.isEmpty() ? TableRules.NONE : rules(new StoredMap(document));
        } catch (IllegalArgumentException | ArithmeticException | StoreException damaged) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_DEFINITION,
                    "this driver cannot read the constraints of the table: " + damaged.getMessage()
                            + "; upgrade the driver",
                    damaged);
        }
    }

    private static TableRules rules(StoredMap map) {
        if (map.integer("version") < FIRST_VERSION || map.integer("version") > OF_DRAFTS) {
            throw new IllegalArgumentException("they have version " + map.integer("version"));
        }
        StoredMap change = map.has("change") ? map.document("change") : null;
        return new TableRules(
                map.documents("constraints").stream()
                        .map(RulesEncoding::constraint)
                        .toList(),
                map.documents("packed").stream()
                        .collect(Collectors.toMap(
                                key -> key.text("attribute"),
                                key -> new PackedKey(key.texts("parts"), optional(key, "condition")),
                                (first, second) -> first)),
                map.texts("stamped"),
                declarations(map),
                map.texts("sequences"),
                map.texts("referrers"),
                map.integer("lastId"),
                map.has("newerChild") ? VERSION : FIRST_VERSION,
                map.has("guards") ? new TableRules.GuardTable(map.text("guards"), map.number("guardsOwner")) : null,
                change == null
                        ? null
                        : new PendingChange(
                                change.text("owner"),
                                change.number("renewed"),
                                steps(change),
                                change.has(TableSchema.RESERVED) ? change.texts(TableSchema.RESERVED) : null,
                                change.has(TableSchema.JOURNAL)
                                        ? new PendingChange.DraftMark(
                                                change.text(TableSchema.JOURNAL),
                                                change.integer("number"),
                                                change.flag("applied"))
                                        : null));
    }

    private static TableConstraint constraint(StoredMap map) {
        String name = map.text("name");
        boolean isEnforced = map.flag("enforced");
        return switch (map.text("kind")) {
            case "unique" ->
                new TableConstraint.Unique(
                        name,
                        isEnforced,
                        map.integer("id"),
                        map.texts("parts"),
                        optional(map, "condition"),
                        map.flag("index"),
                        map.has("nullsAreEqual"),
                        map.has(UniqueIndexes.UNINDEXED));
            case "check" -> new TableConstraint.Check(name, isEnforced, map.text("condition"));
            case "foreignKey" ->
                new TableConstraint.ForeignKey(
                        name,
                        isEnforced,
                        map.integer("id"),
                        map.texts("columns"),
                        map.text("parent"),
                        map.texts("referenced"),
                        Action.valueOf(map.text("onDelete")),
                        Action.valueOf(map.text("onUpdate")),
                        map.has("matchesFull"),
                        map.has("timing")
                                ? ConstraintClause.Timing.valueOf(map.text("timing"))
                                : ConstraintClause.Timing.NOT_DEFERRABLE,
                        map.flag("links"),
                        map.has("suspended"));
            default -> throw new IllegalArgumentException("one is of the kind " + map.text("kind"));
        };
    }

    private static Steps steps(StoredMap map) {
        return new Steps(
                map.flag("hidesRows"),
                map.flag("truncates"),
                map.texts("droppedIndexes"),
                map.texts("staged"),
                map.document("fills").entries(),
                map.texts("removed"),
                map.documents("addedIndexes").stream()
                        .map(RulesEncoding::addedIndex)
                        .toList(),
                map.flag("announces"),
                map.documents("followers").stream()
                        .map(each -> new Follower(
                                each.text("table"),
                                each.text("constraint"),
                                optional(each, "parent"),
                                each.texts("referenced")))
                        .toList(),
                map.flag("sweeps"),
                map.texts("discarded"),
                SchemaEncoding.decode(map.value("schema")));
    }

    /** Release 0.3.0 records no capacity. */
    private static AddedIndex addedIndex(StoredMap map) {
        List<StoredMap> targets = map.has("targets") ? map.documents("targets") : List.of();
        return new AddedIndex(
                index(map),
                rates(map, "units"),
                rates(map, "maximum"),
                rates(map, "warm"),
                targets.stream().collect(Collectors.toMap(CapacityEncoding::dimension, CapacityEncoding::target)));
    }

    private static UnitRates rates(StoredMap map, String name) {
        return map.has(name)
                ? new UnitRates(
                        map.document(name).number("read"), map.document(name).number("write"))
                : UnitRates.NONE;
    }

    static AttributeValue document(IndexDefinition index) {
        return AttributeValue.of(encode(index).entries);
    }

    static IndexDefinition index(StoredMap map) {
        KeySchema key = new KeySchema(attributes(map, "partitions"), attributes(map, "sorts"));
        return new IndexDefinition(
                map.text("name"),
                IndexDefinition.Scope.GLOBAL,
                map.has("ordered") ? key.inOrder(Set.copyOf(map.texts("nullable"))) : key,
                new IndexProjection(
                        IndexProjection.Kind.valueOf(map.text("projection")), Set.copyOf(map.texts("included"))));
    }

    private static List<KeyAttribute> attributes(StoredMap map, String name) {
        return map.documents(name).stream()
                .map(each -> new KeyAttribute(each.text("name"), AttributeType.valueOf(each.text("type"))))
                .toList();
    }

    static Declarations declarations(StoredMap rules) {
        return new Declarations(
                map(rules, "types", (types, column) -> UserTypeEncoding.decode(types.document(column))),
                map(rules, "generated", StoredMap::text),
                map(rules, "idleIndexes", StoredMap::texts),
                new CatalogNotes(
                        map(rules, "aliases", StoredMap::text),
                        map(rules, "orders", StoredMap::texts),
                        map(rules, "methods", StoredMap::text),
                        map(rules, "comments", StoredMap::text),
                        map(rules, "included", StoredMap::texts),
                        rules.has("unvalidated") ? Set.copyOf(rules.texts("unvalidated")) : Set.of(),
                        map(rules, "owners", StoredMap::text),
                        map(rules, "idle", (all, name) -> idleIndex(all.document(name))),
                        map(rules, "defaultTypes", StoredMap::text)));
    }

    private static IdleIndex idleIndex(StoredMap index) {
        return new IdleIndex(
                index.texts("parts"), index.texts("classes"), index.has("condition") ? index.text("condition") : null);
    }

    static <T> Map<String, T> map(StoredMap outer, String name, BiFunction<StoredMap, String, T> decode) {
        if (!outer.has(name)) {
            return Map.of();
        }
        StoredMap map = outer.document(name);
        return map.entries().keySet().stream().collect(Collectors.toMap(key -> key, key -> decode.apply(map, key)));
    }

    static @Nullable String optional(StoredMap map, String name) {
        return map.has(name) ? map.text(name) : null;
    }

    private static AttributeValue textList(List<String> texts) {
        return AttributeValue.of(texts.stream().map(AttributeValue::of).toList());
    }
}
