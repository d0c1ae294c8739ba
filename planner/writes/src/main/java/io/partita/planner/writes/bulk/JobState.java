package io.partita.planner.writes.bulk;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The head of a job: what it is for, and how far it has come. It is a stored item, and each step makes a changed copy.
 */
public record JobState(Item item) {
    static final int VERSION = 1;
    static final int BATCH_CHANGES = 500;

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
        /** A digest of what can change under the same names. Release 0.5.0 does not write it. */
        MEANING,
        /** Counts the runs. Only the latest may write the head. */
        RUN,
        /** The positions in the log of the first batch, of the next one to write or undo, and after the last. */
        FIRST,
        NEXT,
        END,
        /** The position of the batch that a job was writing when its undo began. */
        UNFINISHED,
        /** The places in that batch which the job may have written. */
        UNFINISHED_PLACES,
        /** The last run that has recorded its failure, and the places in the next batch that may have been written by then. */
        FAILED_RUN,
        FAILED_PLACES,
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

    boolean isUndo() {
        return phase() == Phase.UNDOING || phase() == Phase.UNDONE;
    }

    public String text(Part part) {
        return item.get(part.attribute()) instanceof AttributeValue.StringValue text ? text.value() : "";
    }

    public long number(Part part) {
        return item.get(part.attribute()) instanceof AttributeValue.NumberValue number
                ? number.value().longValue()
                : 0;
    }

    /** The places in the next batch that the job may have written. After a run that has left no record, those are all. */
    BitSet placesInDoubt() {
        return number(Part.FAILED_RUN) == number(Part.RUN) ? places(Part.FAILED_PLACES) : allPlaces();
    }

    BitSet places(Part part) {
        return item.get(part.attribute()) instanceof AttributeValue.BinaryValue bits
                ? BitSet.valueOf(bits.bytes())
                : allPlaces();
    }

    static BitSet allPlaces() {
        BitSet all = new BitSet();
        all.set(0, BATCH_CHANGES);
        return all;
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

    JobState with(Part part, BitSet places) {
        // Some endpoints refuse an empty value.
        return with(part, AttributeValue.of(places.isEmpty() ? new byte[1] : places.toByteArray()));
    }

    private JobState with(Part part, AttributeValue value) {
        Map<String, AttributeValue> attributes = new HashMap<>(item.attributes());
        attributes.put(part.attribute(), value);
        return new JobState(Item.of(attributes));
    }
}
