package io.partita.engine.accelerator.group;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cache.CacheListener;
import java.util.function.Consumer;

/**
 * What a replica asks its primary. A request is the version, its kind and its content. An answer is its status and,
 * if the primary has done it, its content.
 */
final class GroupMessages {
    private static final int VERSION = 1;

    /** Asks for the invalidations after a position. */
    static final int FOLLOW = 1;

    /** Has the primary do a {@link WriteCall}. */
    static final int WRITE = 2;

    /** Reports changes that a replica has made itself. */
    static final int ANNOUNCE = 3;

    static final int DONE = 0;
    static final int FAILED = 1;
    static final int NOT_PRIMARY = 2;

    private GroupMessages() {}

    static byte[] request(int kind, Consumer<ByteWriter> content) {
        return message(VERSION, writer -> {
            writer.writeByte(kind);
            content.accept(writer);
        });
    }

    static byte[] message(int first, Consumer<ByteWriter> content) {
        ByteWriter writer = new ByteWriter(256);
        writer.writeByte(first);
        content.accept(writer);
        return writer.toByteArray();
    }

    static ByteReader reader(byte[] bytes) {
        return new ByteReader(bytes, 0, bytes.length, "A message between cache nodes");
    }

    static int readKind(ByteReader request) {
        if (request.readByte() != VERSION) {
            throw new StoreException(
                    ErrorCode.NOT_SUPPORTED, "The primary of this cache group has an older release; upgrade it");
        }
        return request.readByte();
    }

    static byte[] encode(CacheListener.Change change) {
        return message(change.isUnknown() ? 1 : 0, writer -> {
            writer.writeString(change.table());
            WriteCallEncoding.optional(writer, change.key(), key -> WriteCallEncoding.write(writer, key));
        });
    }

    static CacheListener.Change change(byte[] bytes) {
        ByteReader reader = reader(bytes);
        boolean isUnknown = reader.readFlag();
        return new CacheListener.Change(
                reader.readString(), reader.readFlag() ? WriteCallEncoding.readKey(reader) : null, isUnknown);
    }

    static void write(ByteWriter writer, Invalidations.Position position) {
        writer.writeSigned(position.term());
        writer.writeVariable(position.number());
    }

    static Invalidations.Position readPosition(ByteReader reader) {
        return new Invalidations.Position(reader.readSignedLong(), reader.readVariableLong());
    }

    static void write(ByteWriter writer, Invalidations.Tail tail) {
        write(writer, tail.end());
        writer.writeByte(tail.isComplete() ? 1 : 0);
        writer.writeList(tail.changes());
    }

    static Invalidations.Tail readTail(ByteReader reader) {
        return new Invalidations.Tail(readPosition(reader), reader.readFlag(), reader.readList());
    }
}
