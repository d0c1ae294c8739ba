package io.partita.engine.storage;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What a reader wants of stored items.
 *
 * @param paths the columns
 * @param generation tells the conversions of one range apart
 * @param conversion makes a stored item one of that generation
 */
public record ChunkShape(List<Path> paths, int generation, UnaryOperator<Item> conversion) {

    public Item item(byte[] stored) {
        return conversion.apply(ItemEncoding.decode(stored));
    }

    ChunkShape with(List<Path> columns) {
        return new ChunkShape(columns, generation, conversion);
    }
}
