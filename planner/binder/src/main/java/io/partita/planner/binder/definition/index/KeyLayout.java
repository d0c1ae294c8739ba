package io.partita.planner.binder.definition.index;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TableSketch.Slot;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.catalog.constraint.RuleText;
import java.util.List;
import java.util.Optional;

/** The key attributes that hold the primary key of a sketch. */
public final class KeyLayout {
    public static final int MOST_COLUMNS = 16;

    private static final KeyAttribute ROW_ID = new KeyAttribute(PackedKey.ROW_ID, AttributeType.B);

    private KeyLayout() {}

    /** Those of a sketch. It also sets the packed attributes that they need. */
    public static KeySchema schema(TableSketch sketch) {
        KeySchema key = attributes(sketch);
        return sketch.keyOrder == TableSketch.KeyOrder.STORE ? key.inOrder() : key.hashed();
    }

    private static KeySchema attributes(TableSketch sketch) {
        if (sketch.before != null && !sketch.isSqlTable()) {
            return sketch.before.definition().key();
        }
        Optional<Slot> placing = Optional.ofNullable(sketch.packed.remove(PackedKey.PARTITION))
                .flatMap(key -> sketch.slot(RuleText.column(key.parts().get(0))));
        sketch.packed.remove(PackedKey.SORT);
        if (sketch.key.isEmpty()) {
            return placing.filter(Slot::isPackable)
                    .or(() -> sketch.columns.stream().filter(Slot::isPackable).findFirst())
                    .map(first -> new KeySchema(pack(sketch, PackedKey.PARTITION, List.of(first)), ROW_ID))
                    .orElse(new KeySchema(ROW_ID, null));
        }
        List<Slot> columns = sketch.key.stream()
                .map(column -> sketch.slot(column).orElseThrow())
                .toList();
        List<Slot> later = columns.subList(1, columns.size());
        return new KeySchema(
                attribute(sketch, PackedKey.PARTITION, columns.subList(0, 1)),
                later.isEmpty() ? null : attribute(sketch, PackedKey.SORT, later));
    }

    private static KeyAttribute attribute(TableSketch sketch, String hidden, List<Slot> columns) {
        if (columns.size() == 1 && (columns.get(0).isPlain() || !sketch.isSqlTable())) {
            return columns.get(0).attribute();
        }
        // The store refuses a row without a key attribute, but not one without a part of a packed key.
        columns.forEach(
                column -> column.definition = column.definition.withNullability(ColumnDefinition.Nullability.NOT_NULL));
        return pack(sketch, hidden, columns);
    }

    private static KeyAttribute pack(TableSketch sketch, String hidden, List<Slot> columns) {
        sketch.packed.put(
                hidden,
                new PackedKey(
                        columns.stream()
                                .map(column -> RuleText.ofName(column.name()))
                                .toList(),
                        null));
        return new KeyAttribute(hidden, AttributeType.B);
    }
}
