package io.partita.engine.api.item;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.encoding.ItemEncoding;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Floats keep their values on the way through the numbers of items. */
class VectorsTest {

    @Test
    void everyFloatComesBackFromAShortDecimal() {
        SplittableRandom random = new SplittableRandom(1);
        float[] edges = {
            0,
            1,
            -1,
            0.1f,
            1e6f,
            999_999.94f,
            16_777_216f,
            Float.MAX_VALUE,
            Float.MIN_VALUE,
            Float.MIN_NORMAL,
            1e-22f,
            1e23f
        };
        for (int i = 0; i < 100_000; i++) {
            float value = i < edges.length
                    ? edges[i]
                    : i % 2 == 0 ? (float) random.nextGaussian() : Float.intBitsToFloat(random.nextInt());
            if (Float.isFinite(value) && Float.compare(value, -0f) != 0) {
                AttributeValue list = AttributeValue.of(
                        List.copyOf(((AttributeValue.ListValue) Vectors.of(new float[] {value})).elements()));
                assertThat(Vectors.floats(list)).containsExactly(value);
                assertThat(Vectors.decimal(value).precision()).isLessThanOrEqualTo(9);
            }
        }
        assertThat(Vectors.decimal(0.1f)).isEqualByComparingTo("0.1");
    }

    @Test
    void aNumberGetsTheFloatOfItsTextAlsoBetweenTwoFloats() {
        SplittableRandom random = new SplittableRandom(4);
        for (int i = 0; i < 100_000; i++) {
            BigDecimal number = i % 2 == 0
                    ? BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(-25, 50))
                    : BigDecimal.valueOf(random.nextInt(1 << 24, 1 << 25))
                            .divide(BigDecimal.valueOf(1L << random.nextInt(12)));

            assertThat(Vectors.nearest(number)).as("%s", number).isEqualTo(Float.parseFloat(number.toString()));
        }
    }

    @Test
    void aLongListOfNumbersIsTheSameAfterItsEncoding() {
        for (String last : List.of("-0.25", "1e-120", "3.5e38", "0.12345678901234567890123")) {
            List<AttributeValue> numbers =
                    new ArrayList<>(Collections.nCopies(99, AttributeValue.of(new BigDecimal("1.7"))));
            numbers.add(AttributeValue.of(new BigDecimal(last)));
            AttributeValue list = AttributeValue.of(numbers);
            AttributeValue decoded = ItemEncoding.decode(ItemEncoding.encode(Item.of(Map.of("e", list))))
                    .get("e");
            assertThat(Vectors.floats(decoded)).isEqualTo(Vectors.floats(list));
            assertThat(decoded).isEqualTo(list).hasSameHashCodeAs(list);
        }
    }

    @Test
    void numbersOfEveryLengthAndScaleFollowEachOtherInALongList() {
        SplittableRandom random = new SplittableRandom(3);
        for (int round = 0; round < 200; round++) {
            List<AttributeValue> elements = new ArrayList<>();
            for (int left = random.nextInt(64, 100); left > 0; left--) {
                int scale = random.nextBoolean() ? random.nextInt(-3, 12) : random.nextInt(-80, 80);
                elements.add(AttributeValue.of(BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), scale)));
            }
            if (round % 4 == 0) {
                elements.set(random.nextInt(elements.size()), AttributeValue.of("text"));
            }
            Item item = Item.of(Map.of("e", AttributeValue.of(elements), "other", AttributeValue.of(round)));
            Item decoded =
                    Item.of(ItemEncoding.decode(ItemEncoding.encode(item)).attributes());

            assertThat(decoded).isEqualTo(item);
            assertThat(ItemSize.of(decoded.attributes())).isEqualTo(item.sizeBytes());
        }
    }

    @Test
    void aVectorHasTheSizeAndTheBytesOfItsNumbers() {
        SplittableRandom random = new SplittableRandom(2);
        float[] floats = new float[2_000];
        for (int i = 0; i < floats.length; i++) {
            floats[i] = (float) ((random.nextInt(-9_999_999, 9_999_999) >> random.nextInt(24))
                    * Math.pow(10, random.nextInt(-44, 31)));
        }
        floats[0] = 0;
        Item vector = Item.of(Map.of("e", Vectors.of(floats)));
        Item plain = Item.of(Map.of(
                "e",
                AttributeValue.of(IntStream.range(0, floats.length)
                        .<AttributeValue>mapToObj(i -> AttributeValue.of(Vectors.decimal(floats[i])))
                        .toList())));
        assertThat(vector.sizeBytes()).isEqualTo(plain.sizeBytes());
        assertThat(ItemEncoding.encode(vector)).isEqualTo(ItemEncoding.encode(plain));
        assertThat(ItemEncoding.decode(ItemEncoding.encode(vector)).get("e")).isEqualTo(plain.get("e"));
    }

    @Test
    void whatNoFloatHoldsIsNoVector() {
        assertThat(Vectors.floats(AttributeValue.of(List.of(AttributeValue.of(new BigDecimal("3.5e38"))))))
                .isNull();
        assertThat(Vectors.floats(AttributeValue.of(List.of(AttributeValue.nullValue()))))
                .isNull();
        assertThatThrownBy(() -> Vectors.of(new float[] {Float.NaN})).hasMessageContaining("NaN");
    }
}
