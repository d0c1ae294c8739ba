package io.partita.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Many items with the same names make their layout known. It must fit no other item. */
class DirectoryLayoutTest {
    private static final int[] LENGTHS = {0, 1, 7, 9, 30, 60, 125, 126, 128, 300};

    private final Random random = new Random(1);

    @Test
    void itemsWithSimilarDirectoriesKeepTheirOwnValues() {
        List<String> names =
                new ArrayList<>(List.of("a", "b", "c", "ab", "ba", "created_at", "created_by", "ä", "n".repeat(130)));
        for (int round = 0; round < 40; round++) {
            Collections.shuffle(names, random);
            ItemShape shape = new ItemShape(names.subList(0, 1 + round % 4));
            Collections.shuffle(names, random);
            for (int i = 0; i < 1_000; i++) {
                List<String> own = new ArrayList<>(names);
                if (random.nextInt(4) == 0) {
                    Collections.swap(own, random.nextInt(own.size()), random.nextInt(own.size()));
                }
                Item item = item(own.subList(0, 1 + round % 7));

                assertThat(ItemEncoding.decode(ItemEncoding.encode(item, i % 2)).select(shape))
                        .isEqualTo(shape.read(item));
            }
        }
    }

    @Test
    void anItemThatEndsTooEarlyIsAlwaysRefused() {
        ItemShape shape = new ItemShape(List.of("note"));
        byte[] whole = ItemEncoding.encode(Item.of(Map.of("note", AttributeValue.of("x".repeat(50)))));
        for (int i = 0; i < 200; i++) {
            assertThat(ItemEncoding.decode(whole).select(shape).get("note")).isNotNull();
            Item cut = ItemEncoding.decode(Arrays.copyOf(whole, whole.length - 1 - i % 50));
            assertThatThrownBy(() -> cut.select(shape)).isInstanceOf(StoreException.class);
        }
    }

    private Item item(List<String> names) {
        Map<String, AttributeValue> values = new LinkedHashMap<>();
        for (String name : names) {
            values.put(
                    name,
                    AttributeValue.of(
                            "x".repeat(random.nextInt(50) == 0 ? 17_000 : LENGTHS[random.nextInt(LENGTHS.length)])));
        }
        return Item.of(values);
    }
}
