package io.partita.planner.values.error;

import io.partita.engine.api.item.AttributeValue;

/** The cause of a failure for a stored value of the wrong type. It lets the statement find the item that has the value. */
public final class UnfitValue extends Exception {
    private static final long serialVersionUID = 1L;

    private final String attribute;
    private final transient AttributeValue value;

    public UnfitValue(String attribute, AttributeValue value) {
        super(null, null, false, false);
        this.attribute = attribute;
        this.value = value;
    }

    public String attribute() {
        return attribute;
    }

    public AttributeValue value() {
        return value;
    }
}
