package io.partita.engine.api.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowSamplerTest {
    private static TableStatistics sample(IntStream ids, int columns) {
        RowSampler sampler = new RowSampler(
                TableDefinition.of("wide", new KeySchema(new KeySchema.KeyAttribute("id", AttributeType.N), null)));
        ids.forEach(id -> {
            Map<String, AttributeValue> row =
                    new HashMap<>(Map.of("id", AttributeValue.of(id), "photo", AttributeValue.of(new byte[1_000])));
            IntStream.range(0, columns)
                    .forEach(column -> row.put("text" + column, AttributeValue.of("x" + "😀".repeat(80))));
            sampler.add(Item.of(row));
        });
        return sampler.statistics(sampler.seen(), 1);
    }

    @Test
    void theSampleIsUniformInWhateverOrderTheRowsCome() {
        TableStatistics sample = sample(IntStream.range(0, 10_000), 0);
        assertThat(sample(IntStream.range(0, 10_000).map(id -> 9_999 - id), 0)).isEqualTo(sample);
        assertThat(sample.columns().get("id").stream()
                        .collect(Collectors.groupingBy(
                                id -> ((AttributeValue.NumberValue) id).value().intValue() / 1_000,
                                Collectors.counting()))
                        .values())
                .hasSize(10)
                .allSatisfy(count -> assertThat(count).isBetween(160L, 240L));
    }

    @Test
    void wideRowsKeepTheirKeysWithinTheBound() {
        TableStatistics sample = sample(IntStream.range(0, 2_100), 8);
        assertThat(sample.columns()).containsKey("id").doesNotContainKey("photo");
        assertThat(sample.sampled()).isEqualTo(1_000);
        assertThat(sample.encode().length).isLessThanOrEqualTo(RowSampler.MOST_BYTES);
        assertThat(TableStatistics.decode(sample.encode())).isEqualTo(sample);
    }
}
