package io.partita.planner.queries.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Tuple;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PackedRowTest {
    private static final List<AttributeValue> VALUES = List.of(
            AttributeValue.of(""),
            AttributeValue.of("Köln 😀 \ud800".repeat(40)),
            AttributeValue.of(0),
            AttributeValue.of(Long.MIN_VALUE),
            AttributeValue.of(new BigDecimal("-1E-130")),
            AttributeValue.of(new BigDecimal("9".repeat(38) + "E+88")),
            AttributeValue.of(true),
            AttributeValue.of(false),
            AttributeValue.nullValue(),
            AttributeValue.of(new byte[300]),
            AttributeValue.StringSetValue.of(List.of("b", "a")),
            AttributeValue.NumberSetValue.of(List.of(BigDecimal.TEN)),
            AttributeValue.BinarySetValue.of(List.of(new AttributeValue.BinaryValue(new byte[] {-1}))),
            AttributeValue.of(Map.of()));

    @Test
    void anItemComesBackWithEveryType() {
        Item item = Item.of(Map.of("all", AttributeValue.of(VALUES)));
        assertThat(PackedRow.unpacked(new PackedRow(new ItemRow(item)))).isEqualTo(new ItemRow(item));
    }

    @Test
    void aTupleComesBackWithItsMissingColumns() {
        for (AttributeValue value : VALUES) {
            for (Tuple tuple : List.of(new Tuple(), new Tuple(value), new Tuple(null, value, null))) {
                assertThat(((Tuple) PackedRow.unpacked(new PackedRow(tuple))).values())
                        .isEqualTo(tuple.values());
            }
        }
    }
}
