package io.partita.engine.partitions.load.job;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.background.WriteBehind;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDescription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Puts the batches of a restore or an import, and repeats the puts that may succeed later. They carry the table's schema version, so one that arrives
 * late is refused once the table has its final name.
 */
public record RepeatedPuts(ItemStore store, TableDescription table, Consumer<Duration> pause)
        implements WriteBehind.Writer<Item> {
    private static final int MOST_ATTEMPTS = 20;

    @Override
    public Runnable write(List<Item> items) {
        WriteOptions options = WriteOptions.DEFAULT.withSchemaVersion(
                table.schemaStatus().guardsWrites() ? table.schemaStatus().version() : 0);
        List<WriteRequest> left = items.stream()
                .<WriteRequest>map(item -> new WriteRequest.Put(table.name(), item, options))
                .toList();
        for (int attempt = 1; !left.isEmpty(); attempt++) {
            pause.accept(Duration.ofMillis(50L * (attempt - 1)));
            List<WriteOutcome> outcomes = store.writeEach(left);
            List<WriteRequest> again = new ArrayList<>();
            for (int i = 0; i < outcomes.size(); i++) {
                if (outcomes.get(i) instanceof WriteOutcome.Failed failed) {
                    if (!JobRun.mayPass(failed.failure()) || attempt == MOST_ATTEMPTS) {
                        throw failed.failure();
                    }
                    again.add(left.get(i));
                }
            }
            left = again;
        }
        return () -> {};
    }
}
