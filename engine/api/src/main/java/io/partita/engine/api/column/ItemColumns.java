package io.partita.engine.api.column;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes items of the rows of batches whose columns are paths. A path may lead through maps, but not through lists. */
public final class ItemColumns {

    private final List<Path> paths;
    private final ItemShape shape;

    /** For each column the place of its attribute in the shape. */
    private final int[] places;

    /** @param paths at most {@link ItemShape#MAX_NAMES} */
    public ItemColumns(List<Path> paths) {
        this.paths = paths;
        this.shape =
                new ItemShape(paths.stream().map(Path::attribute).distinct().toList());
        this.places =
                paths.stream().mapToInt(path -> shape.placeOf(path.attribute())).toArray();
    }

    /** Whether some paths can be the columns of a batch. */
    public static boolean suit(List<Path> paths) {
        return paths.size() <= ItemShape.MAX_NAMES
                && paths.stream().flatMap(path -> path.steps().stream()).allMatch(Path.Name.class::isInstance);
    }

    public List<Path> paths() {
        return paths;
    }

    /** The columns that a path needs: its own, or else all of its attribute. */
    public IntStream columnsOf(Path path) {
        return paths.contains(path)
                ? IntStream.of(paths.indexOf(path))
                : IntStream.range(0, paths.size())
                        .filter(column -> paths.get(column).attribute().equals(path.attribute()));
    }

    /** An item that has only some of the columns. */
    public Item item(RowBatch batch, int row, int[] columns) {
        @Nullable AttributeValue[] values = new AttributeValue[shape.size()];
        for (int column : columns) {
            AttributeValue value = batch.vector(column).value(row);
            if (value != null) {
                values[places[column]] =
                        placed(values[places[column]], paths.get(column).steps(), value);
            }
        }
        return new ShapedItem(shape, values);
    }

    private static AttributeValue placed(@Nullable AttributeValue parent, List<Path.Step> steps, AttributeValue value) {
        if (steps.isEmpty()) {
            return value;
        }
        Map<String, AttributeValue> entries =
                new LinkedHashMap<>(parent instanceof MapValue map ? map.entries() : Map.of());
        entries.compute(
                ((Path.Name) steps.get(0)).name(),
                (name, child) -> placed(child, steps.subList(1, steps.size()), value));
        return AttributeValue.of(entries);
    }
}
