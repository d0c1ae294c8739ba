package io.partita.engine.api.reduction;

import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The items of a page that have passed its filter, in their order, as batches of the columns that its reducer has asked for. For one thread. */
public interface BatchPage {

    /** What the columns are. */
    List<Path> paths();

    /** Whether the columns may lack something of the projected items. A further column then stands for {@link #items}. */
    boolean hasWholeItems();

    /** Reads the items for which some values of that column stand. */
    List<Item> items(ValueVector places);

    /** The next rows, which may be none, or null at the end of the page. The vectors of the last ones are void then. */
    @Nullable
    RowBatch next();

    /** Whether the page may end early after the last batch. These places depend on the items alone, so a cache changes no units. */
    boolean mayEnd();
}
