package io.partita.engine.partitions.command;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;

/**
 * Tells transactions apart.
 *
 * @param millis when the coordinator began it, by its clock. A replica set bars late pieces by it, and a barred
 *     coordinator tries again with a later one
 * @param random made at random by the coordinator
 */
public record TransactionId(long millis, long random) {
    @Override
    public String toString() {
        return Long.toHexString(millis) + "-" + Long.toHexString(random);
    }

    public void write(ByteWriter writer) {
        writer.writeSigned(millis);
        writer.writeSigned(random);
    }

    public static TransactionId read(ByteReader reader) {
        return new TransactionId(reader.readSignedLong(), reader.readSignedLong());
    }
}
