package io.partita.planner.writes.statement;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import io.partita.planner.catalog.sample.InferredTypes;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan.Image;
import io.partita.planner.plans.WritePlan.Returned;
import io.partita.planner.queries.HiddenAttributes;
import io.partita.planner.queries.ProjectedRows;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.memory.PackedItem;
import io.partita.planner.queries.operator.tuples.Columns;
import io.partita.planner.queries.read.UnpackedRows;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The rows of RETURNING. */
public final class ReturnedRows {
    private ReturnedRows() {}

    /** Computes all rows at once, so that a failure of an output is a failure of the statement. */
    public static RowCursor of(List<Item> images, Returned returned, SqlTable table, ReadContext context) {
        boolean isStar = returned.outputs().isEmpty();
        List<ColumnDescription> columns = isStar ? columns(images, returned.image(), table) : returned.columns();
        Columns outputs = new Columns(isStar ? attributes(columns) : returned.outputs(), context.arguments());
        HiddenAttributes hidden = !isStar ? null : new HiddenAttributes(columns, context.execution());
        MemoryBound memory =
                new MemoryBound(context.execution(), "to return the items that it has written", "return fewer columns");
        List<Row> rows = new ArrayList<>();
        try {
            for (Item held : images) {
                ItemRow image = PackedItem.unpacked(held);
                if (hidden != null) {
                    hidden.check(image.item());
                }
                Row row = memory.compact(outputs.of(image));
                memory.grow(HeapSize.of(row));
                rows.add(row);
            }
        } finally {
            memory.release();
        }
        List<Scalar> each = new ArrayList<>(columns.size());
        for (int place = 0; place < columns.size(); place++) {
            each.add(new Scalar.Column(place));
        }
        return new ProjectedRows(new UnpackedRows(rows.iterator()), each, context.arguments(), columns);
    }

    private static List<Scalar> attributes(List<ColumnDescription> columns) {
        return columns.stream()
                .<Scalar>map(column -> new Scalar.Attribute(Path.of(column.label())))
                .toList();
    }

    /** Of a whole item the columns of the table and what else it has; of what was modified, just that. */
    private static List<ColumnDescription> columns(List<Item> images, Image image, SqlTable table) {
        Map<String, SqlType> types = new LinkedHashMap<>();
        Map<String, SqlType> present = InferredTypes.of(images);
        boolean isWhole = image == Image.ALL_OLD || image == Image.ALL_NEW;
        for (Column column : table.columns()) {
            if (isWhole || present.containsKey(column.name())) {
                types.put(column.name(), column.type());
            }
        }
        present.forEach(types::putIfAbsent);
        List<ColumnDescription> columns = new ArrayList<>();
        types.forEach((name, type) -> columns.add(new ColumnDescription(name, type, table.name(), name)
                .required(table.primaryKey().contains(name))
                .withForm(table.form(name))
                .withOrigin(table.origin())));
        return columns;
    }
}
