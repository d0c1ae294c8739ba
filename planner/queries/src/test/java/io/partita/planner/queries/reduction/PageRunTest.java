package io.partita.planner.queries.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.engine.api.reduction.ColumnPage;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PageRunTest {
    private static final int ITEMS = 2_000;

    private static final class CountingPage implements ColumnPage {
        private final EncodedColumns columns = new EncodedColumns(new ItemShape(List.of("region", "amount")));
        private final IntUnaryOperator amounts;
        private int taken;
        private int decoded;

        CountingPage(IntUnaryOperator amounts) {
            this.amounts = amounts;
        }

        private Item item() {
            return ItemEncoding.decode(ItemEncoding.encode(new ShapedItem(columns.shape(), new AttributeValue[] {
                AttributeValue.of("region " + taken % 10), AttributeValue.of(amounts.applyAsInt(taken))
            })));
        }

        @Override
        public EncodedColumns columns() {
            return columns;
        }

        @Override
        public boolean peek() {
            return columns.moveTo(item());
        }

        @Override
        public Item skip() {
            Item stored = item();
            taken++;
            return stored;
        }

        @Override
        public Item projected(Item stored) {
            decoded++;
            return stored.select(columns.shape());
        }

        @Override
        public boolean hasNext() {
            return taken < ITEMS;
        }

        @Override
        public Item next() {
            return projected(skip());
        }
    }

    @Test
    void aLongPageDecodesItsBeginningAndOneRowOfEachGroup() {
        PagePlan plan = new PagePlan(
                List.of(new PagePlan.Computing(
                        List.of(new Scalar.Attribute(Path.of("amount")), new Scalar.Attribute(Path.of("region"))))),
                new PagePlan.GroupStates(
                        List.of(new Scalar.Column(1)),
                        List.of(new AggregateCall(
                                AggregateFunction.SUM,
                                List.of(new SourceName("amount").around(new Scalar.Column(0))),
                                false,
                                null,
                                List.of()))));
        CountingPage page = new CountingPage(position -> 2);
        PageResult result = new PageRun(plan, Arguments.NONE).run(page, () -> true);
        assertThat(result.counts()).containsExactly((long) ITEMS, (long) ITEMS);
        assertThat(result.rows()).hasSize(10).extracting(row -> row.get("1")).containsOnly(AttributeValue.of(400));
        assertThat(page.decoded).isEqualTo(127 + 10);
    }

    @Test
    void arithmeticDecodesNoFurtherItem() {
        Scalar amount = new Scalar.Attribute(Path.of("amount"));
        Scalar tax = new Scalar.Constant(AttributeValue.of(new BigDecimal("1.19")));
        Scalar gross = ScalarFunctions.TIMES.of(ScalarFunctions.PLUS.of(amount, amount), tax);
        PagePlan plan = new PagePlan(
                List.of(),
                new PagePlan.GroupStates(
                        List.of(tax),
                        List.of(new AggregateCall(AggregateFunction.SUM, List.of(gross), false, null, List.of()))));
        CountingPage page = new CountingPage(position -> 5);

        PageResult result = new PageRun(plan, Arguments.NONE).run(page, () -> true);

        assertThat(result.rows()).extracting(row -> row.get("1")).containsExactly(AttributeValue.of(23_800));
        assertThat(page.decoded).isEqualTo(127 + 1);
    }

    @Test
    void aRunEndsSoonAlthoughEachItemOfItsBatchesIsDecoded() {
        PagePlan plan = new PagePlan(
                List.of(), new PagePlan.GroupStates(List.of(new Scalar.Attribute(Path.of("amount"))), List.of()));
        CountingPage page = new CountingPage(position -> position);

        PageResult result = new PageRun(plan, Arguments.NONE).run(page, () -> page.taken < 200);

        assertThat(result.rows()).hasSize(page.taken).hasSizeLessThan(500);
    }

    @Test
    void aConditionOnTextDecodesOnlyTheRowsThatItKeeps() {
        Scalar like = ScalarFunctions.LIKE.of(
                new Scalar.Attribute(Path.of("region")), new Scalar.Constant(AttributeValue.of("r%n 9")));
        CountingPage page = new CountingPage(position -> position);

        PageResult result = new PageRun(
                        new PagePlan(List.of(new PagePlan.Keeping(like)), new PagePlan.AllRows()), Arguments.NONE)
                .run(page, () -> true);

        assertThat(result.counts()).containsExactly((long) ITEMS, ITEMS / 10L);
        assertThat(page.decoded).isEqualTo(127 + ITEMS / 10 - 12);
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, -1"})
    void aSortWithALimitDecodesNoItemBehindItsLastRow(boolean ascending, int sign) {
        PagePlan plan = new PagePlan(
                List.of(),
                new PagePlan.FirstRows(
                        List.of(new RowNode.SortTerm(new Scalar.Attribute(Path.of("amount")), ascending, false)), 2));
        CountingPage page = new CountingPage(position -> sign * (position == 1_500 ? -7 : position));

        PageResult result = new PageRun(plan, Arguments.NONE).run(page, () -> true);

        assertThat(result.rows())
                .extracting(row -> row.get("amount"))
                .containsExactly(AttributeValue.of(sign * -7L), AttributeValue.of(0));
        assertThat(page.decoded).isEqualTo(127 + 1);
    }
}
