package io.partita.planner.writes.schema.draft;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.SchemaEncoding;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.constraint.ShapeEncoding;
import io.partita.planner.writes.transaction.item.ItemId;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * The catalog of a draft at one moment. Immutable.
 *
 * @param tables those that it has created or held, by their present names
 * @param taken the former names of all that it has held. Such a name no longer leads to the table that the other clients see
 * @param items the views, types and sequences that it has written
 */
record DraftState(PMap<String, Slot> tables, PSet<String> taken, PMap<ItemId, Edit> items) {

    static final DraftState EMPTY = new DraftState(HashTreePMap.empty(), HashTreePSet.empty(), HashTreePMap.empty());

    /**
     * A table of the draft.
     *
     * @param origin the table as the draft has found it, or null for a new one
     * @param fork null while the rows are those of the origin, and in an outline
     */
    record Slot(
            @Nullable TableDescription origin,
            TableDefinition definition,
            Instant created,
            long schemaVersion,
            @Nullable Fork fork) {

        static Slot found(TableDescription table) {
            return new Slot(
                    table,
                    table.definition(),
                    table.created(),
                    table.schemaStatus().version(),
                    null);
        }

        static Slot created(TableDefinition table, Instant created, @Nullable Fork fork) {
            return new Slot(null, table, created, versionOf(table, created), fork);
        }

        private static long versionOf(TableDefinition table, Instant created) {
            return SchemaEncoding.version(table.name(), "draft " + created, table.schema());
        }

        String name() {
            return definition.name();
        }

        @Nullable
        String originName() {
            return origin == null ? null : origin.name();
        }

        /** The name under which the engine has its rows; null in an outline. */
        @Nullable
        String stored() {
            return fork == null ? originName() : fork.name;
        }

        boolean isRedefined() {
            return origin == null || !origin.definition().equals(definition);
        }

        boolean isChanged() {
            return isRedefined() || (fork != null && fork.lineage().anyMatch(each -> each.isChanged));
        }

        Slot with(TableDefinition next) {
            boolean isSame = next.name().equals(name()) && next.schema().equals(definition.schema());
            return new Slot(origin, next, created, isSame ? schemaVersion : versionOf(next, created), fork);
        }

        Slot with(Fork next) {
            return new Slot(origin, definition, created, schemaVersion, next);
        }

        /** @param stored gives the sizes */
        TableDescription description(@Nullable TableDescription stored) {
            return new TableDescription(
                    definition,
                    TableDescription.Status.ACTIVE,
                    0,
                    created,
                    stored == null ? TableDescription.Size.ZERO : stored.size(),
                    stored != null
                            ? stored.indexes()
                            : definition.indexes().stream()
                                    .collect(Collectors.toMap(
                                            IndexDefinition::name,
                                            index -> new TableDescription.IndexDescription(
                                                    TableDescription.Status.ACTIVE, TableDescription.Size.ZERO))),
                    new TableDescription.SchemaStatus(schemaVersion, true, null));
        }
    }

    /**
     * An item as all clients see it, and as the draft has it.
     *
     * @param firstDrawn the first number that the draft has drawn from its copy of a sequence, or null
     */
    record Edit(
            @Nullable Item before,
            @Nullable Item after,
            @Nullable Long firstDrawn) {}

    DraftState with(Slot slot) {
        String origin = slot.originName();
        return new DraftState(tables.plus(slot.name(), slot), origin == null ? taken : taken.plus(origin), items);
    }

    DraftState without(String table) {
        return new DraftState(tables.minus(table), taken, items);
    }

    DraftState with(ItemId id, @Nullable Item before, @Nullable Item after, @Nullable Long drawn) {
        Edit earlier = items.getOrDefault(id, new Edit(before, before, null));
        return new DraftState(
                tables,
                taken,
                items.plus(
                        id,
                        new Edit(
                                earlier.before(), after, earlier.firstDrawn() == null ? drawn : earlier.firstDrawn())));
    }

    /**
     * The table of a name, or null if the name means what it means to all clients.
     *
     * @throws StoreException RESOURCE_NOT_FOUND if the draft has dropped or renamed it
     */
    @Nullable
    Slot find(String name) {
        Slot slot = tables.get(name);
        if (slot == null && taken.contains(name)) {
            throw new StoreException(
                    ErrorCode.RESOURCE_NOT_FOUND, "Requested resource not found: Table: " + name + " not found");
        }
        return slot;
    }

    /** Returns as much as another process needs to bind statements. */
    AttributeValue outline() {
        return AttributeValue.of(Map.of(
                "tables",
                        AttributeValue.of(tables.values().stream()
                                .map(slot -> ShapeEncoding.encode(slot.definition()))
                                .toList()),
                "taken",
                        AttributeValue.of(taken.stream()
                                .<AttributeValue>map(AttributeValue::of)
                                .toList()),
                "items",
                        AttributeValue.of(items.entrySet().stream()
                                .<AttributeValue>map(each -> AttributeValue.of(Map.of(
                                        "table", AttributeValue.of(each.getKey().table()),
                                        "name", each.getKey().key().partition(),
                                        "item",
                                                AttributeValue.of(Objects.requireNonNullElse(
                                                                each.getValue().after(), Item.EMPTY)
                                                        .attributes()))))
                                .toList())));
    }

    /** Reads an outline. Its tables have no rows. */
    static DraftState of(StoredMap outline, Function<TableDefinition, Slot> empty) {
        DraftState state =
                new DraftState(HashTreePMap.empty(), HashTreePSet.from(outline.texts("taken")), HashTreePMap.empty());
        for (StoredMap table : outline.documents("tables")) {
            state = state.with(empty.apply(ShapeEncoding.decode(table)));
        }
        for (StoredMap edit : outline.documents("items")) {
            Map<String, AttributeValue> item = edit.document("item").entries();
            state = state.with(
                    new ItemId(edit.text("table"), PrimaryKey.of(edit.value("name"))),
                    null,
                    item.isEmpty() ? null : Item.of(item),
                    null);
        }
        return state;
    }
}
