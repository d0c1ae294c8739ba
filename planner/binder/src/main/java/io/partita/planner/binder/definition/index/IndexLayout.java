package io.partita.planner.binder.definition.index;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.validation.TableValidation;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.RulesBinder;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TableSketch.Slot;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.SessionClock;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.IndexBuckets;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.TypeNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the key attributes that hold an index of a SQL table. They are the columns themselves wherever the store then takes every
 * row, so that other clients can read and write the index. Otherwise they are packed.
 */
public final class IndexLayout {
    private final TableSketch sketch;

    /**
     * An index as SQL declares it.
     *
     * @param parts columns and expressions, as text
     * @param condition of a partial index, or null
     */
    public record Declared(
            String name, List<String> parts, @Nullable String condition, IndexProjection projection) {}

    public IndexLayout(TableSketch sketch) {
        this.sketch = sketch;
    }

    public Declared declarationOf(IndexDefinition index) {
        return new Declared(
                index.name(),
                TableKeys.parts(index.key().attributes(), sketch.packed),
                TableKeys.condition(index.key(), sketch.packed),
                index.projection());
    }

    /** Whether CREATE INDEX can declare an index without naming types or roles. */
    public boolean isDeclarable(IndexDefinition index) {
        return index.isGlobal()
                && index.key().partitions().size() == 1
                && declarationOf(index).parts().stream()
                        .allMatch(part ->
                                RuleText.column(part) == null || slot(part).isPresent());
    }

    /** Adds an index to the sketch. */
    public void add(Declared index, boolean isOrdered, Position position) {
        for (String part : index.parts()) {
            slot(part)
                    .filter(column -> !column.isPackable())
                    .ifPresent(column -> KeyAttributes.of(column.name(), column.definition.type(), position));
        }
        Stream.concat(index.parts().stream().filter(part -> slot(part).isEmpty()), Stream.ofNullable(index.condition()))
                .forEach(text -> warnOfClock(index.name(), text));
        KeySchema key = !isOrdered
                ? hashed(index)
                : sketch.storeOrdersKeys() ? ordered(hashed(index)) : inBuckets(index, position);
        sketch.indexes.add(new IndexDefinition(index.name(), IndexDefinition.Scope.GLOBAL, key, index.projection()));
        if (!keepsHiddenKeys() && key.attributes().stream().anyMatch(attribute -> Hidden.isName(attribute.name()))) {
            sketch.binding
                    .warnings()
                    .add(new Execution.Warning(
                            Execution.Warning.WITHOUT_EFFECT,
                            "the index \"" + index.name()
                                    + "\" has a hidden key, which the items of an SDK would lack, so no statement uses it yet; if only SQL writes the table, run "
                                    + TableTraits.declaringSqlWriters(sketch.name)));
        }
        if (needsSibling(key) && sketch.globalIndexes() < sketch.mostIndexes()) {
            sketch.indexes.add(new IndexDefinition(
                    index.name() + TableKeys.SIBLING,
                    IndexDefinition.Scope.GLOBAL,
                    new KeySchema(key.partition(), null),
                    index.projection()));
        }
    }

    private KeySchema hashed(Declared index) {
        List<String> parts = index.parts();
        List<String> later = parts.subList(1, parts.size());
        boolean isPartitionPlain = index.condition() == null && isPlain(parts.get(0));
        boolean areLaterPlain = later.stream().allMatch(this::isPlain)
                && (later.stream().allMatch(this::isInEveryRow)
                        ? later.size() <= (sketch.binding.catalog().isOnEngine() ? TableValidation.MAX_KEY_PARTS : 1)
                        : later.size() == 1 && isPartitionPlain);
        KeyAttribute partition = isPartitionPlain
                ? slot(parts.get(0)).orElseThrow().attribute()
                : pack(Hidden.PREFIX, parts.subList(0, 1), index.condition());
        List<KeyAttribute> sorts = areLaterPlain
                ? later.stream()
                        .map(part -> slot(part).orElseThrow().attribute())
                        .toList()
                : List.of(pack(Hidden.PREFIX, later, null));
        return new KeySchema(List.of(partition), sorts);
    }

    /** The ordered key that has an entry for each row of a SQL table. Its NOT NULL columns take NULL too, so DROP NOT NULL rebuilds nothing. */
    public KeySchema ordered(KeySchema key) {
        return key.inOrder(key.attributes().stream()
                .map(KeyAttribute::name)
                .filter(attribute -> sketch.isSqlTable() && !Hidden.isName(attribute))
                .collect(Collectors.toSet()));
    }

    private KeySchema inBuckets(Declared index, Position position) {
        if (!sketch.isSqlTable()) {
            throw withoutBuckets(position);
        }
        return new KeySchema(
                pack(
                        IndexBuckets.ATTRIBUTE,
                        List.of(IndexBuckets.expression(index.parts().get(0))),
                        index.condition()),
                pack(Hidden.PREFIX, index.parts(), null));
    }

    public static QueryException withoutBuckets(Position position) {
        return Refusal.invalid(
                "this store has no ordered keys, and an index of buckets would miss what an SDK writes; use a SQL table and a plain"
                        + " CREATE INDEX of declared columns, or write a shard into each item and make it the partition key of an index",
                position);
    }

    /** Whether a key lacks the rows that have NULL in a later column. */
    public boolean losesRows(KeySchema key) {
        return sketch.isSqlTable()
                && key.sorts().stream()
                        .map(KeyAttribute::name)
                        .anyMatch(sort -> !Hidden.isName(sort)
                                && !key.nullable().contains(sort)
                                && !isInEveryRow(RuleText.ofName(sort)));
    }

    private boolean needsSibling(KeySchema key) {
        return losesRows(key)
                && (sketch.key.isEmpty()
                        || !sketch.key.get(0).equals(key.partition().name()));
    }

    public Optional<Slot> slot(String part) {
        return sketch.slot(RuleText.column(part));
    }

    private void warnOfClock(String index, String expression) {
        Predicate<String> isZoned = column -> sketch.slot(column)
                .filter(slot -> TypeNames.ofColumn(slot.definition, sketch.isSqlTable()) == SqlType.TIMESTAMPTZ)
                .isPresent();
        if (RuleText.columns(expression).stream().anyMatch(isZoned)
                && SessionClock.isReadBy(
                        RulesBinder.expression(expression, sketch.scope(), sketch.binding.catalog()), isZoned)) {
            sketch.binding
                    .warnings()
                    .add(
                            new Execution.Warning(
                                    Execution.Warning.WITHOUT_EFFECT,
                                    "the index \"" + index + "\" computes " + expression
                                            + " in UTC, and a query in the time zone of its session, so the index serves only sessions in UTC; name a zone with AT TIME ZONE"));
        }
    }

    /** Whether every writer of the table fills hidden keys. Partita's engine does so for SDKs. */
    private boolean keepsHiddenKeys() {
        return sketch.binding.catalog().isOnEngine() || TableTraits.hasOnlySqlWriters(sketch.options);
    }

    /** Amazon refuses a row whose text in an index is empty or long. A hidden key takes such text, but would miss the rows of SDKs. */
    private boolean isPlain(String part) {
        return slot(part)
                .filter(Slot::isPlain)
                .filter(column -> {
                    SqlType type = TypeNames.find(column.definition.typeName());
                    boolean mayBeUnfit = (type == SqlType.STRING || type == SqlType.BINARY)
                            && !column.definition.typeName().equals("UUID")
                            && !sketch.key.stream()
                                    .limit(sketch.key.size() > 2 ? 1 : 2)
                                    .toList()
                                    .contains(column.name());
                    return !mayBeUnfit
                            || !sketch.isSqlTable()
                            || sketch.options.containsKey(TableSchema.ANY_INDEX_KEYS)
                            || !keepsHiddenKeys()
                            || !sketch.keepsRules();
                })
                .isPresent();
    }

    private boolean isInEveryRow(String part) {
        return slot(part)
                .filter(column -> column.isRequired() || sketch.key.contains(column.name()))
                .isPresent();
    }

    private KeyAttribute pack(String prefix, List<String> parts, @Nullable String condition) {
        String attribute = prefix + sketch.nextId();
        sketch.packed.put(attribute, new PackedKey(parts, condition));
        return new KeyAttribute(attribute, AttributeType.B);
    }
}
