package io.partita.engine.regions.message;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.encoding.ValueEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.partitions.keyspace.Origin;
import io.partita.engine.partitions.routing.ItemState;
import io.partita.engine.regions.definition.SharedDefinition;

/** Requests and replies as bytes: the version, and then their parts in the order of their declaration. */
public final class RegionMessages {
    private static final int VERSION = 1;

    private static final int PROBE = 1;
    private static final int SYNC = 2;
    private static final int MERGE = 3;
    private static final int SPREAD = 4;

    private RegionMessages() {}

    private static ByteWriter writer() {
        ByteWriter writer = new ByteWriter(1024);
        writer.writeByte(VERSION);
        return writer;
    }

    private static ByteReader reader(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A message of another region");
        if (reader.readByte() != VERSION) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED, "The regions have different releases; upgrade the older one");
        }
        return reader;
    }

    public static byte[] encode(RegionRequest request) {
        ByteWriter writer = writer();
        writer.writeString(request.from());
        writer.writeString(request.to());
        writer.writeString(request.id());
        if (request.question() instanceof RegionRequest.Probe probe) {
            writer.writeByte(PROBE);
            writer.writeVariable(probe.members().size());
            probe.members().forEach(writer::writeString);
        } else if (request.question() instanceof RegionRequest.Sync sync) {
            writer.writeByte(SYNC);
            sync.shared().write(writer);
            writer.writeSigned(sync.digest());
            writer.writeString(sync.joining());
        } else if (request.question() instanceof RegionRequest.Merge merge) {
            writer.writeByte(MERGE);
            writer.writeSigned(merge.incarnation());
            writer.writeVariable(merge.states().size());
            merge.states().forEach(state -> write(writer, state));
        } else if (request.question() instanceof RegionRequest.Spread) {
            writer.writeByte(SPREAD);
        }
        return writer.toByteArray();
    }

    public static RegionRequest request(byte[] bytes) {
        ByteReader reader = reader(bytes);
        RegionRequest request = new RegionRequest(
                reader.readString(),
                reader.readString(),
                reader.readString(),
                switch (reader.readByte()) {
                    case PROBE -> new RegionRequest.Probe(reader.readList(ByteReader::readString));
                    case SYNC ->
                        new RegionRequest.Sync(
                                SharedDefinition.read(reader), reader.readSignedLong(), reader.readString());
                    case MERGE ->
                        new RegionRequest.Merge(reader.readSignedLong(), reader.readList(RegionMessages::readState));
                    case SPREAD -> new RegionRequest.Spread();
                    default -> throw reader.corrupt("it is of no known kind");
                });
        reader.checkEnd();
        return request;
    }

    private static void write(ByteWriter writer, ItemState state) {
        ValueEncoding.write(writer, state.key().partition());
        writer.writeByte(state.key().sort() == null ? 0 : 1);
        if (state.key().sort() != null) {
            ValueEncoding.write(writer, state.key().sort());
        }
        writer.writeBytes(
                state.item() == null ? new byte[0] : ItemEncoding.encode(ItemEncoding.inGeneration(state.item(), 0)));
        state.origin().write(writer);
    }

    private static ItemState readState(ByteReader reader) {
        PrimaryKey key =
                new PrimaryKey(ValueEncoding.read(reader), reader.readFlag() ? ValueEncoding.read(reader) : null);
        byte[] item = reader.readBytes();
        return new ItemState(key, item.length == 0 ? null : ItemEncoding.decode(item), Origin.read(reader));
    }

    public static byte[] encode(RegionRequest.Reply reply) {
        ByteWriter writer = writer();
        writer.writeSigned(reply.number());
        reply.shared().write(writer);
        writer.writeSigned(reply.digest());
        writer.writeString(reply.problem());
        return writer.toByteArray();
    }

    static RegionRequest.Reply reply(byte[] bytes) {
        ByteReader reader = reader(bytes);
        return new RegionRequest.Reply(
                reader.readSignedLong(), SharedDefinition.read(reader), reader.readSignedLong(), reader.readString());
    }
}
