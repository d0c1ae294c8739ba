package io.partita.planner.queries.operator.joins;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.planner.plans.JoinKey;
import io.partita.planner.queries.batch.BatchExpressions;
import io.partita.planner.queries.batch.BatchSummary;
import io.partita.planner.queries.batch.ItemBatch;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Tuple;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PartnerKeysTest {

    private final EncodedColumns stored = new EncodedColumns(new ItemShape(List.of("good", "note")));
    private final ItemBatch batch = new ItemBatch(stored);

    private @Nullable BatchSummary excluding(Stream<AttributeValue> keys) {
        Scalar column = new Scalar.Attribute(Path.of("good"));
        return PartnerKeys.of(
                        List.of(new JoinKey(column, column, true)),
                        keys.map(key -> TupleKey.of(new Tuple(key))).toList())
                .overBatches(new BatchExpressions(batch, Arguments.NONE));
    }

    private boolean excludes(@Nullable BatchSummary test, AttributeValue value) {
        Item item = ItemEncoding.decode(ItemEncoding.encode(
                new ShapedItem(stored.shape(), new AttributeValue[] {value, AttributeValue.of("a long note")})));
        // The columns learn the layout of an item only after they have met it often.
        assertThat(IntStream.range(0, 200).anyMatch(attempt -> stored.moveTo(item)))
                .isTrue();
        // The first batch may only learn the decimal places of the column.
        for (int round = 0; round < 2; round++) {
            batch.clear();
            batch.add(item);
        }
        Objects.requireNonNull(test).begin();
        return test.takes(0);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "7, -3", "1000, 0.01", "4095, 1048576", "50000, 1"})
    void everyPartnerPassesAndFewOthersDo(int count, BigDecimal step) {
        List<AttributeValue> numbers = LongStream.range(0, count + 10_000L)
                .<AttributeValue>mapToObj(i -> AttributeValue.of(step.multiply(BigDecimal.valueOf(i))))
                .toList();
        BatchSummary test = excluding(numbers.stream().limit(count));

        assertThat(numbers.subList(0, count)).noneMatch(partner -> excludes(test, partner));
        assertThat(numbers.stream()
                        .skip(count)
                        .filter(other -> !excludes(test, other))
                        .count())
                .isLessThan(300);
    }

    @Test
    void onlyNumbersInFixedPointAreExcluded() {
        BatchSummary test =
                excluding(Stream.of(AttributeValue.of(1), AttributeValue.of("a"), AttributeValue.nullValue()));

        assertThat(excludes(test, AttributeValue.of(2))).isTrue();
        assertThat(List.<AttributeValue>of(
                        AttributeValue.of("a"), AttributeValue.nullValue(), AttributeValue.of(new BigDecimal("1e30"))))
                .noneMatch(value -> excludes(test, value));
    }

    @Test
    void aKeyBeyondFixedPointTurnsTheFilterOff() {
        assertThat(excluding(Stream.of(AttributeValue.of(1), AttributeValue.of(new BigDecimal("0.000001")))))
                .isNull();
    }
}
