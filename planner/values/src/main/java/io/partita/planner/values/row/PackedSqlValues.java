package io.partita.planner.values.row;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.planner.values.type.ValueJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Packs the values of SQL into keys. A map, list or set counts as its JSON text. */
public final class PackedSqlValues {
    private PackedSqlValues() {}

    public static PackedBytes begin() {
        return new PackedBytes(ValueJson::of);
    }

    /** The key of some values. */
    public static AttributeValue of(List<@Nullable AttributeValue> values) {
        return begin().addAll(values).key();
    }
}
