package io.partita.planner.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.IndexDescription;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.api.table.TableDescription.Status;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StalenessTest {

    private static TableDescription withIndex(Status status, long entries) {
        return new TableDescription(
                TableDefinition.of("t", new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.S), null)),
                Status.ACTIVE,
                1,
                Instant.EPOCH,
                Size.ZERO,
                Map.of("near", new IndexDescription(status, new Size(entries, entries))));
    }

    @Test
    void aPlanIsStaleWhenAnIndexBecomesActiveWithoutANewVersion() {
        TableDescription filling = withIndex(Status.CREATING, 1);

        assertThat(Staleness.isStale(filling, withIndex(Status.CREATING, 500))).isFalse();
        assertThat(Staleness.isStale(filling, withIndex(Status.ACTIVE, 500))).isTrue();
    }
}
