package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import java.util.OptionalLong;

/** A count as bytes: nothing at all if it is not known. */
final class CountAnswer {
    private CountAnswer() {}

    static byte[] encode(OptionalLong count) {
        ByteWriter writer = new ByteWriter(Long.BYTES + 2);
        count.ifPresent(writer::writeVariable);
        return writer.toByteArray();
    }

    static OptionalLong decode(byte[] bytes) {
        if (bytes.length == 0) {
            return OptionalLong.empty();
        }
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A count");
        OptionalLong count = OptionalLong.of(reader.readVariableLong());
        reader.checkEnd();
        return count;
    }
}
