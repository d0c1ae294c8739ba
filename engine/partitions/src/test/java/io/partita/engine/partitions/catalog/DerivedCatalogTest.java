package io.partita.engine.partitions.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDefinition;
import io.partita.tck.fixtures.Seeds;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A catalog that many changes have made answers like one that is built from its tables at once. */
final class DerivedCatalogTest {
    private static final Placement PLACEMENT = new Placement(List.of(1, 2, 3));

    @Test
    void itEqualsARebuiltOne() {
        Seeds.several(20).forEach(seed -> {
            Random random = new Random(seed);
            Catalog catalog = Catalog.EMPTY;
            for (int step = 0; step < 60; step++) {
                catalog = changed(catalog, random, step);
                compare(catalog, catalog.tables(), seed);
                compare(
                        catalog.visible(),
                        catalog.tables().stream()
                                .filter(table -> !table.isHidden())
                                .toList(),
                        seed);
            }
        });
    }

    private static void compare(Catalog derived, List<Table> tables, long seed) {
        Catalog rebuilt = new Catalog(derived.counters(), derived.tombstones(), tables, derived.streams());
        assertThat(derived.tables()).as("seed %d", seed).isEqualTo(rebuilt.tables());
        assertThat(derived.partitions()).as("seed %d", seed).isEqualTo(rebuilt.partitions());
        IntStream.range(0, derived.counters().nextId()).forEach(id -> {
            assertThat(derived.table(id)).as("seed %d", seed).isSameAs(rebuilt.table(id));
            assertThat(derived.partitionsOf(id)).as("seed %d", seed).isSameAs(rebuilt.partitionsOf(id));
        });
        tables.forEach(table ->
                assertThat(derived.table(table.name())).as("seed %d", seed).isSameAs(table));
    }

    private static Catalog changed(Catalog catalog, Random random, int step) {
        if (catalog.tables().isEmpty() || random.nextInt(3) == 0) {
            String name = (random.nextInt(5) == 0 ? Table.HIDDEN : "") + "t" + random.nextInt(100) + "_" + step;
            TableDefinition definition = new TableDefinition(
                    name,
                    Samples.PK_SK,
                    List.of(),
                    List.of(Samples.local("local", "l", AttributeType.N, IndexProjection.ALL)),
                    Map.of());
            return catalog.withTable(definition, Instant.EPOCH, 1 + random.nextInt(3), PLACEMENT);
        }
        Table table = catalog.tables().get(random.nextInt(catalog.tables().size()));
        List<PartitionPlace> places = List.copyOf(catalog.partitions().values());
        PartitionPlace place = places.get(random.nextInt(places.size()));
        Relocation relocation = place.partition().relocation();
        return switch (random.nextInt(6)) {
            case 0 -> catalog.withDropped(table);
            case 1 -> catalog.withEmptied(table);
            case 2 -> catalog.withRenewed(table);
            case 3 -> catalog.withIndex(table, Samples.global("index" + step, "g", IndexProjection.ALL), PLACEMENT);
            default -> relocation == null ? catalog.withRelocation(place, 4) : catalog.withMoved(place, relocation);
        };
    }
}
