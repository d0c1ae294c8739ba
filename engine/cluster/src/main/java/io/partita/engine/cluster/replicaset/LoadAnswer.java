package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.replicaset.PartitionLoad;
import io.partita.engine.partitions.replicaset.PartitionLoad.Demand;
import org.jspecify.annotations.Nullable;

/**
 * The load of a partition as bytes: items, bytes, 0x01 and the hash at which it can be split, or 0x00; then units a second, and the same
 * for where it can be split by them.
 */
final class LoadAnswer {
    private static final int ROOM = 48;

    /** In place of 0x01, if a key follows the hash. */
    private static final int WITH_KEY = 2;

    private LoadAnswer() {}

    static byte[] encode(PartitionLoad load) {
        ByteWriter writer = new ByteWriter(ROOM);
        writer.writeSigned(load.size().items());
        writer.writeSigned(load.size().bytes());
        write(writer, load.split());
        writer.writeSigned(load.demand().units());
        write(writer, load.demand().split());
        return writer.toByteArray();
    }

    private static void write(ByteWriter writer, @Nullable KeyPosition split) {
        writer.writeByte(split == null ? 0 : split.hasKey() ? WITH_KEY : 1);
        if (split != null) {
            split.write(writer, split.hasKey());
        }
    }

    static PartitionLoad decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "The load of a partition");
        Size size = new Size(reader.readSignedLong(), reader.readSignedLong());
        KeyPosition split = readSplit(reader);
        PartitionLoad load = new PartitionLoad(size, split, new Demand(reader.readSignedLong(), readSplit(reader)));
        reader.checkEnd();
        return load;
    }

    private static @Nullable KeyPosition readSplit(ByteReader reader) {
        int form = reader.readByte();
        if (form < 0 || form > WITH_KEY) {
            throw reader.corrupt("a split in it has the form " + form);
        }
        return form == 0 ? null : KeyPosition.read(reader, form == WITH_KEY);
    }
}
