package io.partita.tck.sql.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.storage.CacheRoom;
import io.partita.engine.storage.ChunkCache;
import io.partita.engine.storage.ChunkShape;
import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.heap.HeapStore;
import io.trino.tpch.GenerateUtils;
import io.trino.tpch.LineItem;
import io.trino.tpch.TpchColumn;
import io.trino.tpch.TpchTable;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class CachedBytesTest {

    private static AttributeValue value(TpchColumn<LineItem> column, LineItem row) {
        return switch (column.getType().getBase()) {
            case INTEGER -> AttributeValue.of(column.getInteger(row));
            case IDENTIFIER -> AttributeValue.of(column.getIdentifier(row));
            case DOUBLE ->
                AttributeValue.of(BigDecimal.valueOf(column.getDouble(row)).setScale(2, RoundingMode.HALF_UP));
            case DATE -> AttributeValue.of(GenerateUtils.formatDate(column.getDate(row)));
            case VARCHAR -> AttributeValue.of(column.getString(row));
        };
    }

    @Test
    void aRowOfLineitemWithAllItsColumnsTakesAtMostAHundredBytes() {
        List<TpchColumn<LineItem>> columns = TpchTable.LINE_ITEM.getColumns();
        Keyspace keyspace = Keyspace.ofTable(
                1,
                new KeySchema(
                                new KeySchema.KeyAttribute("l_orderkey", AttributeType.N),
                                new KeySchema.KeyAttribute("l_linenumber", AttributeType.N))
                        .inOrder());
        WriteBatch rows = new WriteBatch();
        for (LineItem row : TpchTable.LINE_ITEM.createGenerator(0.3, 1, 60)) {
            Item item = Item.of(columns.stream()
                    .collect(Collectors.toMap(TpchColumn::getColumnName, column -> value(column, row))));
            rows.put(Objects.requireNonNull(keyspace.keyOf(item)), ItemEncoding.encode(item));
        }
        CacheRoom room = new CacheRoom(Long.MAX_VALUE);
        ChunkCache cache = new ChunkCache(room);
        ChunkShape all = new ChunkShape(
                columns.stream().map(column -> Path.of(column.getColumnName())).toList(), 0, UnaryOperator.identity());

        try (HeapStore store = new HeapStore()) {
            store.commit(rows);
            byte[] end = keyspace.all().to();
            for (byte[] next = keyspace.all().from(); !Arrays.equals(next, end); ) {
                next = cache.rows(store, 0, next, end, all).end();
            }
        }

        System.out.println("A cached row of lineitem takes "
                + room.hold(0) / rows.changes().size() + " bytes");
        assertThat(room.hold(0) / rows.changes().size()).isBetween(50L, 100L);
    }
}
