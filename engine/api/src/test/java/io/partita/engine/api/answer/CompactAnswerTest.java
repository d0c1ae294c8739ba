package io.partita.engine.api.answer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.Consumed.IndexUnits;
import io.partita.engine.api.request.Page;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactAnswerTest {
    private static final Item A = Item.of(Map.of("k", AttributeValue.of("é"), "n", AttributeValue.of(-15)));
    private static final Page FULL = new Page(
            List.of(A, Item.EMPTY), 2, 70_000, A, new Consumed(0.5, 1e6 / 3, List.of(new IndexUnits("by_x", 0, 2))));

    @Test
    void answersComeBackAsTheyWere() {
        for (Page page : List.of(
                FULL,
                CompactAnswer.pageOf(null, Consumed.NOTHING),
                CompactAnswer.pageOf(Item.EMPTY, Consumed.read(1)))) {
            assertThat(CompactAnswer.decode(CompactAnswer.encode(page))).isEqualTo(page);
        }
    }

    @Test
    void anAnswerOfAnotherLengthIsRefused() {
        byte[] whole = CompactAnswer.encode(FULL);
        IntStream.rangeClosed(0, whole.length + 2)
                .filter(length -> length != whole.length)
                .forEach(length -> assertThatThrownBy(() -> CompactAnswer.decode(Arrays.copyOf(whole, length)))
                        .hasMessageContaining("An answer of the server is damaged"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void changedBytesAreReadOrRefusedAsDamaged(int seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 5_000; round++) {
            byte[] bytes = CompactAnswer.encode(FULL);
            random.ints(1 + random.nextInt(4), 0, bytes.length).forEach(at -> bytes[at] = (byte) random.nextInt());
            try {
                Page page = CompactAnswer.decode(bytes);
                page.items().forEach(Item::attributes);
                assertThat(page.consumed().readUnits()).isFinite();
            } catch (StoreException refused) {
                assertThat(refused.code()).isEqualTo(ErrorCode.CORRUPTION);
            }
        }
    }
}
