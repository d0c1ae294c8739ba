package io.partita.engine.api.column;

import org.jspecify.annotations.Nullable;

/** The values of a column, in any form. */
public interface ValueSource {

    /**
     * A vector of some rows. The caller may change it unless it is one of all rows.
     *
     * @param rows null for all
     */
    ValueVector vector(int @Nullable [] rows);
}
