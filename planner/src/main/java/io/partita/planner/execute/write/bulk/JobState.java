package io.partita.planner.execute.write.bulk;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The head of a job: what it is for, and how far it has come. It is a stored item, and each step makes a changed copy.
 */
public record JobState(Item item) {
    static final int VERSION = 1;

    public enum Phase {
        /** The changes are being stored. The table is untouched. */
        PREPARING,
        WRITING,
        DONE,
        UNDOING,
        UNDONE
    }

    /** The attributes of the item, which has their names in lower case. */
    public enum Part {
        FORMAT,
        PHASE,
        TABLE,
        STATEMENT,
        STARTED,
        RATE,
        /** A digest of the statement and its parameters. */
        SIGNATURE,
        /** A digest of the creation time and the columns of the table. */
        SHAPE,
        /** Counts the runs. Only the latest may write the head. */
        RUN,
        /** The positions in the log of the first batch, of the next one to write or undo, and after the last. */
        FIRST,
        NEXT,
        END,
        /** The position of the batch that a job was writing when its undo began. */
        UNFINISHED,
        ITEMS,
        WRITTEN,
        UNDONE,
        CONFLICTS;

        String attribute() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Phase phase() {
        return Phase.valueOf(text(Part.PHASE));
    }

    public String text(Part part) {
        return item.get(part.attribute()) instanceof AttributeValue.StringValue text ? text.value() : "";
    }

    public long number(Part part) {
        return item.get(part.attribute()) instanceof AttributeValue.NumberValue number
                ? number.value().longValue()
                : 0;
    }

    JobState in(Phase phase) {
        return with(Part.PHASE, phase.name());
    }

    JobState plus(Part part, long more) {
        return with(part, number(part) + more);
    }

    JobState with(Part part, long value) {
        return with(part, AttributeValue.of(value));
    }

    JobState with(Part part, String value) {
        return with(part, AttributeValue.of(value));
    }

    private JobState with(Part part, AttributeValue value) {
        Map<String, AttributeValue> attributes = new HashMap<>(item.attributes());
        attributes.put(part.attribute(), value);
        return new JobState(Item.of(attributes));
    }
}
