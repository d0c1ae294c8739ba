package io.partita.engine.partitions.keyspace;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import java.util.Comparator;

/**
 * When and where an item of a global table was last written or deleted. Of two changes, the greater one wins.
 *
 * @param time the commit time there, or just above the time of the change before if that is later
 */
public record Origin(long time, String region) implements Comparable<Origin> {
    private static final Comparator<Origin> ORDER =
            Comparator.comparingLong(Origin::time).thenComparing(Origin::region);

    @Override
    public int compareTo(Origin other) {
        return ORDER.compare(this, other);
    }

    public void write(ByteWriter writer) {
        writer.writeVariable(time);
        writer.writeString(region);
    }

    public static Origin read(ByteReader reader) {
        return new Origin(reader.readVariableLong(), reader.readName());
    }
}
