package io.partita.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.tck.fixtures.Seeds;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The quick ways for numbers whose digits fit a long give what BigDecimal gives. */
class ShortNumbersTest {
    private final Random random = new Random(Seeds.one());

    /** Mostly near the edges of a long, and with zeros at the end. */
    private BigDecimal number() {
        long digits = switch (random.nextInt(4)) {
            case 0 -> random.nextInt(21) - 10;
            case 1 -> (random.nextBoolean() ? 1 : -1) * (long) Math.pow(10, random.nextInt(19)) + random.nextInt(3) - 1;
            case 2 -> random.nextBoolean() ? Long.MIN_VALUE : Long.MAX_VALUE;
            default -> random.nextLong() >> random.nextInt(Long.SIZE);
        };
        return BigDecimal.valueOf(digits, random.nextBoolean() ? random.nextInt(5) : random.nextInt(211) - 105);
    }

    @Test
    void theyAreNormalisedPrintedAndDecodedAsOthers() {
        for (int i = 0; i < 20_000; i++) {
            BigDecimal decimal = number();
            AttributeValue.NumberValue number = new AttributeValue.NumberValue(decimal);

            assertThat(number.value()).isEqualTo(decimal.stripTrailingZeros());
            assertThat(number.text()).isEqualTo(decimal.stripTrailingZeros().toPlainString());
            assertThat(ItemEncoding.decode(ItemEncoding.encode(Item.of(Map.of("n", number))))
                            .get("n"))
                    .isEqualTo(number);
        }
    }
}
