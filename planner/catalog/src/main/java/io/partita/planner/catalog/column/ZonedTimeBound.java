package io.partita.planner.catalog.column;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.CodedText;

/** The most digits after the second of a TIMETZ. */
record ZonedTimeBound(int digits) implements Bound {
    @Override
    public AttributeValue fit(AttributeValue value) {
        return CodedText.rounded(value, digits);
    }
}
