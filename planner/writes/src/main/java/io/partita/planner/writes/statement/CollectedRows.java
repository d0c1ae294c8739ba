package io.partita.planner.writes.statement;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.memory.PackedValues;
import io.partita.planner.queries.spill.RowFile;
import io.partita.planner.queries.spill.SpillFile;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The rows of a statement that reads all of them before its first write. They wait packed, in blocks. */
final class CollectedRows {
    /** What the rows of a block take on the heap before they are packed. */
    private static final int BLOCK_BYTES = 256 << 10;

    private CollectedRows() {}

    /** Reads the rows to their end, and then passes each of them on. */
    static void forEach(Supplier<@Nullable AttributeValue> rows, MemoryBound memory, Consumer<AttributeValue> write) {
        try (RowFile rest = new RowFile(new SpillFile(memory.execution()))) {
            Queue<byte[]> blocks = collect(rows, memory, rest);
            for (byte[] packed = blocks.poll(); packed != null; packed = blocks.poll()) {
                memory.remove(packed.length);
                PackedValues.unpack(packed).forEach(write);
            }
            Cursor<Row> spilled = rest.drain();
            for (Row row = spilled.next(); row != null; row = spilled.next()) {
                write.accept(((Tuple) row).value(0));
            }
        }
    }

    /** Only a draft takes more rows than the memory holds. */
    private static boolean spills(MemoryBound memory) {
        Execution execution = memory.execution();
        return memory.held() > execution.options().maxIntermediateBytes() / 4
                && execution.options().work().maxSpillBytes() > 0
                && (execution.isInDraft() || execution.fittingRows() > 0);
    }

    private static Queue<byte[]> collect(Supplier<@Nullable AttributeValue> rows, MemoryBound memory, RowFile rest) {
        Queue<byte[]> blocks = new ArrayDeque<>();
        List<AttributeValue> block = new ArrayList<>();
        long bytes = 0;
        AttributeValue row = rows.get();
        while (row != null) {
            block.add(row);
            bytes += HeapSize.of(row);
            row = rows.get();
            if (row == null || bytes >= BLOCK_BYTES) {
                byte[] packed = PackedValues.pack(block);
                memory.add(packed.length);
                blocks.add(packed);
                block.clear();
                bytes = 0;
                if (spills(memory)) {
                    break;
                }
            }
        }
        for (; row != null; row = rows.get()) {
            rest.add(new Tuple(row));
        }
        return blocks;
    }

    /** The item that a row is the map of. */
    static Item item(AttributeValue row) {
        return Item.of(((AttributeValue.MapValue) row).entries());
    }
}
