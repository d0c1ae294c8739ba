package io.partita.planner.bind.definition;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.bind.definition.TableDraft.Slot;
import io.partita.planner.model.constraint.PackedKey;
import io.partita.planner.model.constraint.RuleText;
import java.util.List;
import java.util.Optional;

/** The key attributes that hold the primary key of a draft. */
final class KeyLayout {
    static final int MOST_COLUMNS = 16;

    private static final KeyAttribute ROW_ID = new KeyAttribute(PackedKey.ROW_ID, AttributeType.B);

    private KeyLayout() {}

    /** Those of a draft. It also sets the packed attributes that they need. */
    static KeySchema schema(TableDraft draft) {
        KeySchema key = attributes(draft);
        return draft.keyOrder == TableDraft.KeyOrder.STORE ? key.inOrder() : key.hashed();
    }

    private static KeySchema attributes(TableDraft draft) {
        if (draft.before != null && !draft.isSqlTable()) {
            return draft.before.definition().key();
        }
        Optional<Slot> placing = Optional.ofNullable(draft.packed.remove(PackedKey.PARTITION))
                .flatMap(key -> draft.slot(RuleText.column(key.parts().get(0))));
        draft.packed.remove(PackedKey.SORT);
        if (draft.key.isEmpty()) {
            return placing.filter(Slot::isPackable)
                    .or(() -> draft.columns.stream().filter(Slot::isPackable).findFirst())
                    .map(first -> new KeySchema(pack(draft, PackedKey.PARTITION, List.of(first)), ROW_ID))
                    .orElse(new KeySchema(ROW_ID, null));
        }
        List<Slot> columns = draft.key.stream()
                .map(column -> draft.slot(column).orElseThrow())
                .toList();
        List<Slot> later = columns.subList(1, columns.size());
        return new KeySchema(
                attribute(draft, PackedKey.PARTITION, columns.subList(0, 1)),
                later.isEmpty() ? null : attribute(draft, PackedKey.SORT, later));
    }

    private static KeyAttribute attribute(TableDraft draft, String hidden, List<Slot> columns) {
        if (columns.size() == 1 && (columns.get(0).isPlain() || !draft.isSqlTable())) {
            return columns.get(0).attribute();
        }
        // The store refuses a row without a key attribute, but not one without a part of a packed key.
        columns.forEach(
                column -> column.definition = column.definition.withNullability(ColumnDefinition.Nullability.NOT_NULL));
        return pack(draft, hidden, columns);
    }

    private static KeyAttribute pack(TableDraft draft, String hidden, List<Slot> columns) {
        draft.packed.put(
                hidden,
                new PackedKey(
                        columns.stream()
                                .map(column -> RuleText.ofName(column.name()))
                                .toList(),
                        null));
        return new KeyAttribute(hidden, AttributeType.B);
    }
}
