package io.partita.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ItemSize;
import io.partita.tck.fixtures.RandomItems;
import io.partita.tck.fixtures.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** An encoded item gives the same attributes one by one, selected, and all at once. */
class ItemShapesTest {
    /** Alike in their lengths, beginnings and ends. */
    private static final List<String> NAMES = List.of(
            "a",
            "b",
            "?",
            "é",
            "a\0",
            "eight___",
            "nine_____",
            "nine____x",
            "beginning_1_and_ending",
            "beginning_2_and_ending",
            "x".repeat(65),
            "y".repeat(129),
            "日本".repeat(12));

    private final Random random = new Random(Seeds.one());

    private List<String> someNames() {
        List<String> names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        return names.subList(0, random.nextInt(names.size()));
    }

    @Test
    void allWaysToReadAgree() {
        RandomItems values = new RandomItems(random);
        for (int i = 0; i < 2_000; i++) {
            Map<String, AttributeValue> attributes = new LinkedHashMap<>();
            someNames()
                    .forEach(name -> attributes.put(
                            name,
                            random.nextInt(9) == 0
                                    ? AttributeValue.of("v".repeat(random.nextInt(20_000)))
                                    : values.value()));
            Item item = Item.of(attributes);
            byte[] bytes = ItemEncoding.encode(item, random.nextInt(2));
            ItemShape wanted = new ItemShape(someNames());
            Map<String, AttributeValue> selected = new HashMap<>(attributes);
            selected.keySet().retainAll(wanted.names());

            NAMES.forEach(
                    name -> assertThat(ItemEncoding.decode(bytes).get(name)).isEqualTo(attributes.get(name)));
            assertThat(ItemEncoding.decode(bytes).select(wanted))
                    .isEqualTo(Item.of(selected))
                    .hasSameHashCodeAs(Item.of(selected));
            assertThat(ItemEncoding.decode(bytes).select(wanted).sizeBytes()).isEqualTo(ItemSize.of(selected));
            // The shape is unknown, then made, and then known.
            for (int time = 0; time < 3; time++) {
                assertThat(ItemEncoding.decode(bytes).attributes()).containsExactlyEntriesOf(attributes);
                assertThat(ItemEncoding.decode(bytes).sizeBytes()).isEqualTo(item.sizeBytes());
            }
        }
    }

    @Test
    void halfASurrogatePairIsNoQuestionMark() {
        Item item = ItemEncoding.decode(ItemEncoding.encode(Item.of(Map.of("?", AttributeValue.of(1)))));

        assertThat(item.select(new ItemShape(List.of("\uD83D"))).attributes()).isEmpty();
    }

    @Test
    void damageIsCorruptionAndNothingElse() {
        RandomItems items = new RandomItems(random);
        ItemShape wanted = new ItemShape(List.of("a", "name", "é"));
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = ItemEncoding.encode(items.item());
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            byte[] damaged = Arrays.copyOf(bytes, random.nextInt(4) == 0 ? random.nextInt(bytes.length) : bytes.length);
            try {
                ItemEncoding.decode(damaged).select(wanted);
                ItemEncoding.decode(damaged).get("name");
            } catch (StoreException refused) {
                assertThat(refused.code()).isEqualTo(ErrorCode.CORRUPTION);
            }
        }
    }
}
