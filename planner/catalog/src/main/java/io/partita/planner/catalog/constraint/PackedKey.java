package io.partita.planner.catalog.constraint;

import io.partita.planner.values.row.Hidden;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a hidden key attribute is made of.
 *
 * @param parts columns and expressions, as SQL text
 * @param condition without which a row lacks the attribute, and so is not in a partial index; or null
 */
public record PackedKey(List<String> parts, @Nullable String condition) {
    /** The attributes of a table's key that is packed. */
    public static final String PARTITION = Hidden.PREFIX + "partition";

    public static final String SORT = Hidden.PREFIX + "sort";

    /** The attribute that tells apart the rows of a table without a primary key. It is drawn, not computed. */
    public static final String ROW_ID = Hidden.PREFIX + "row";

    public PackedKey {
        parts = List.copyOf(parts);
    }
}
