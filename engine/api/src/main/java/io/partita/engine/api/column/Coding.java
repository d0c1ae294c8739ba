package io.partita.engine.api.column;

import io.partita.engine.api.item.AttributeValue;

/** What the codes of a {@link ValueVector} stand for. A code keeps its meaning, and equal codings give it the same one. */
public interface Coding {

    AttributeValue value(long code);

    /** The code of a value that is not NULL, or {@link ValueVector#OTHER} if it has none. */
    long code(AttributeValue value);

    /** Whether a greater code stands for a greater value. */
    default boolean isOrdered() {
        return false;
    }

    /**
     * The least code whose value is at least as great as another one, or {@link ValueVector#OTHER} if codes do not compare with that value.
     *
     * @param isGreater whether its value must be greater
     */
    default long firstFrom(AttributeValue value, boolean isGreater) {
        return ValueVector.OTHER;
    }
}
