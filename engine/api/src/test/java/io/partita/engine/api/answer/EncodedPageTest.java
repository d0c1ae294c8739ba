package io.partita.engine.api.answer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.Item;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncodedPageTest {
    private static final Item A =
            Item.of(Map.of("k", AttributeValue.of("é"), "n", AttributeValue.of(new BigDecimal("-1.5"))));
    private static final Item B =
            Item.of(Map.of("m", AttributeValue.of(Map.of("b", AttributeValue.of(new byte[] {0, -1})))));

    @Test
    void pagesComeBackAsTheyWere() {
        for (List<Item> page : List.of(List.<Item>of(), List.of(Item.EMPTY), List.of(A), List.of(A, Item.EMPTY, B))) {
            assertThat(EncodedPage.unwrap(EncodedPage.wrap(page))).isEqualTo(page);
            assertThat(EncodedPage.unwrap(page)).isEqualTo(page);
        }
    }

    @Test
    void commitTimesStayOnTheServer() {
        Item stored = ItemEncoding.decode(ItemEncoding.encode(A, 42));

        assertThat(EncodedPage.wrap(List.of(stored))).isEqualTo(EncodedPage.wrap(List.of(A)));
    }

    @Test
    void aPageThatEndsEarlyOrLateIsRefused() {
        byte[] whole = bytesOfAPage();
        for (int length = 0; length <= whole.length + 2; length++) {
            byte[] other = Arrays.copyOf(whole, length);
            if (length != whole.length) {
                assertThatThrownBy(() -> read(other))
                        .isInstanceOf(StoreException.class)
                        .hasMessageContaining("A page of the server is damaged");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void changedBytesAreReadOrRefusedAsDamaged(int seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 2_000; round++) {
            byte[] page = bytesOfAPage();
            page[random.nextInt(page.length)] = (byte) random.nextInt();
            try {
                assertThat(read(page)).hasSize(2);
            } catch (StoreException refused) {
                assertThat(refused.code()).isEqualTo(ErrorCode.CORRUPTION);
            }
        }
    }

    private static byte[] bytesOfAPage() {
        return ((BinaryValue) EncodedPage.wrap(List.of(A, B)).get(0).get("")).bytes();
    }

    private static List<Map<String, AttributeValue>> read(byte[] page) {
        return EncodedPage.unwrap(List.of(Item.of(Map.of("", AttributeValue.of(page))))).stream()
                .map(Item::attributes)
                .toList();
    }
}
