package io.partita.session.registry;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.system.SystemCatalog;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects one row of a report, by the names that the columns have in the catalog. */
final class ActivityRow {
    private final Map<String, AttributeValue> values = new HashMap<>();

    /** Null leaves the column empty. */
    ActivityRow with(String column, @Nullable Object value) {
        if (value != null) {
            values.put(column, SystemCatalog.value(value));
        }
        return this;
    }

    StoredMap document() {
        return new StoredMap(values);
    }
}
