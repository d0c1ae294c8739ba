package io.partita.planner.catalog.column;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.TimePrecision;

/** The most digits after the second of a time or timestamp. */
record TimeBound(int digits) implements Bound {

    @Override
    public AttributeValue fit(AttributeValue value) {
        return TimePrecision.round(value, digits);
    }
}
