package io.partita.engine.api.backup;

import io.partita.engine.api.capacity.CapacitySettings;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A table as it was when its items were copied.
 *
 * @param expiry the attribute of its time to live, or null
 * @param recoveryDays 0 if point-in-time recovery was off
 * @param items how many it had; 0 where they were not counted
 */
public record SourceTable(
        TableDefinition definition,
        Instant created,
        @Nullable String expiry,
        int recoveryDays,
        long items) {
    public SourceTable withSchema(TableSchema schema) {
        return with(definition.withSchema(schema));
    }

    public SourceTable with(TableDefinition other) {
        return new SourceTable(other, created, expiry, recoveryDays, items);
    }

    /** What a restore brings back: the key, the schema, the indexes and the throughput. */
    public TableDefinition restored(String name) {
        TableSettings settings = definition.settings();
        Map<String, TableSettings.Throughput> ofIndexes = new HashMap<>();
        settings.indexThroughput().forEach((index, units) -> ofIndexes.put(index, units.units()));
        TableSettings.Throughput throughput = settings.throughput();
        return definition
                .withName(name)
                .with(definition.schema(), Map.of())
                .withSettings(TableSettings.DEFAULT
                        .withVectorIndexes(settings.vectorIndexes())
                        .withThroughput(throughput == null ? null : throughput.units(), ofIndexes)
                        .withCapacity(CapacitySettings.NONE.withMaxima(
                                settings.capacity().maxima())));
    }
}
