package io.partita.engine.partitions.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.BatchPage;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.api.reduction.Reduction;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A page on columns shows a reducer what its projection has, and counts and costs what a page of rows does. */
final class ColumnPagesTest {

    private static final Path OPEN = Path.of("open");
    private static final Path SECRET = Path.of("secret");

    /** Answers with the way in which it has got its items. */
    private record Asking(@Nullable List<Path> asked) implements Reducer {

        @Override
        public @Nullable List<Path> columns(Projection projection) {
            return asked;
        }

        @Override
        public List<Item> reduce(Iterator<Item> items) {
            items.forEachRemaining(item -> assertThat(SECRET.in(item)).isNull());
            return List.of(Samples.item("way", "rows"));
        }

        @Override
        public List<Item> reduce(BatchPage page) {
            for (RowBatch batch = page.next(); batch != null; batch = page.next()) {
                RowBatch own = batch;
                assertThatThrownBy(() -> own.vector(1)).isInstanceOf(IndexOutOfBoundsException.class);
                assertThatThrownBy(() -> page.items(own.vector(0))).isInstanceOf(IllegalStateException.class);
            }
            return List.of(Samples.item("way", "columns"));
        }

        @Override
        public byte[] encoded() {
            return new byte[0];
        }
    }

    private static Page scan(ItemStore store, Condition filter, int limit, @Nullable List<Path> asked) {
        ReadOptions options = ReadOptions.DEFAULT
                .withProjection(Projection.of(List.of(OPEN)))
                .withFilter(filter)
                .withLimit(limit)
                .reducedBy(new Reduction(new Asking(asked), 16));
        return store.scan(new ScanRequest(CapacityBench.TABLE, null, 0, 1, options));
    }

    private static List<Condition> filters() {
        Operand five = Operand.of(AttributeValue.of(5));
        Operand text = Operand.of(AttributeValue.of("text 55"));
        return List.of(
                new Condition.Between(SECRET, five, Operand.of(AttributeValue.of(new BigDecimal("700.5")))),
                new Condition.Comparison(Condition.Comparator.NOT_EQUAL, SECRET, five),
                new Condition.Comparison(Condition.Comparator.GREATER, OPEN, text),
                new Condition.Not(new Condition.Or(
                        List.of(new Condition.BeginsWith(OPEN, text), new Condition.NotExists(SECRET)))),
                new Condition.Contains(OPEN, Operand.of(AttributeValue.of("t 7"))),
                new Condition.In(OPEN, List.of(five, text, Operand.of(AttributeValue.of(14)))),
                new Condition.In(SECRET, List.of(five, text, Operand.of(AttributeValue.nullValue()))),
                new Condition.HasType(SECRET, AttributeType.N),
                new Condition.Comparison(Condition.Comparator.LESS, OPEN, SECRET));
    }

    @Test
    void columnsShowAndCostWhatRowsDo() {
        try (CapacityBench bench = new CapacityBench(1, CapacityOptions.OFF)) {
            ItemStore store = bench.store();
            store.createTable(TableDefinition.of(CapacityBench.TABLE, Samples.PK));
            for (int i = 0; i < 3_000; i++) {
                Map<String, AttributeValue> item = new HashMap<>(Map.of("pk", AttributeValue.of("k" + i)));
                item.put("open", i % 7 == 0 ? AttributeValue.of(i) : AttributeValue.of("text " + i));
                if (i % 11 > 0) {
                    item.put(
                            "secret",
                            i % 13 == 0
                                    ? AttributeValue.nullValue()
                                    : i % 17 == 0 ? AttributeValue.of("text 55") : AttributeValue.of(i));
                }
                store.write(new WriteRequest.Put(CapacityBench.TABLE, Item.of(item), WriteOptions.DEFAULT));
            }
            for (Condition filter : filters()) {
                for (int limit : List.of(0, 1_900)) {
                    Page rows = scan(store, filter, limit, null);
                    Page columns = scan(store, filter, limit, List.of(OPEN));

                    assertThat(columns.items()).containsOnly(Samples.item("way", "columns"));
                    assertThat(new Page(
                                    rows.items(),
                                    columns.count(),
                                    columns.scannedCount(),
                                    columns.lastKey(),
                                    columns.consumed()))
                            .as("%s", filter)
                            .isEqualTo(rows);
                    assertThat(scan(store, filter, limit, List.of(SECRET))).isEqualTo(rows);
                }
            }
        }
    }
}
