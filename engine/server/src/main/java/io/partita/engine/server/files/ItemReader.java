package io.partita.engine.server.files;

import io.partita.engine.api.item.Item;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads the items of one file. For one thread. */
@FunctionalInterface
public interface ItemReader {
    /**
     * The next item, or null at the end.
     *
     * @throws IllegalArgumentException if it is no item; the next one can be read
     * @throws IOException if the rest of the file cannot be parsed
     */
    @Nullable
    Item next() throws IOException;
}
