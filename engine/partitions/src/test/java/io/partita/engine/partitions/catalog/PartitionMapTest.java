package io.partita.engine.partitions.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.tck.fixtures.Seeds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class PartitionMapTest {
    private static final int CHANGES = 60;

    private static Catalog changed(Catalog catalog, Random random) {
        List<Partition> partitions = map(catalog).partitions();
        PartitionPlace place = Objects.requireNonNull(
                catalog.place(partitions.get(random.nextInt(partitions.size())).id()));
        Relocation relocation = place.partition().relocation();
        if (relocation != null) {
            return random.nextInt(3) > 0 ? catalog.withMoved(place, relocation) : catalog.withoutRelocation(place);
        } else if (random.nextInt(3) == 0) {
            HashRange range = place.partition().range();
            return catalog.withSplit(
                    place, KeyPosition.of(range.first() + Long.divideUnsigned(range.last() - range.first(), 2) + 1));
        }
        return catalog.withRelocation(place, 1 + random.nextInt(5));
    }

    private static PartitionMap map(Catalog catalog) {
        return Objects.requireNonNull(catalog.table("table")).partitions();
    }

    private static Set<Integer> ids(PartitionMap map) {
        Set<Integer> ids = new TreeSet<>();
        map.partitions().forEach(partition -> ids.add(partition.id()));
        return ids;
    }

    @Test
    void whatIsGoneIsToldFromWhatIsYetToCome() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        Catalog catalog = Catalog.EMPTY.withTable(
                TableDefinition.of("table", Samples.PK), Instant.EPOCH, 2, new Placement(List.of(1, 2)));
        List<PartitionMap> maps = new ArrayList<>(List.of(map(catalog)));
        for (int i = 0; i < CHANGES; i++) {
            catalog = changed(catalog, random);
            maps.add(map(catalog));
        }
        for (int now = 0; now < maps.size(); now++) {
            for (int other = 0; other < maps.size(); other++) {
                Set<Integer> others = ids(maps.get(other));
                others.removeAll(ids(maps.get(now)));
                assertThat(others).allMatch(other < now ? maps.get(now)::isPast : id -> true);
                assertThat(others).noneMatch(other > now ? maps.get(now)::isPast : id -> false);
            }
            assertThat(ids(maps.get(now))).noneMatch(maps.get(now)::isPast);
        }
    }
}
