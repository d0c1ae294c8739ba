package io.partita.engine.consensus.encoding;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.command.MoveCommand;
import io.partita.engine.partitions.command.MoveCommand.Arrival;
import io.partita.engine.partitions.command.MoveCommand.BeginMove;
import io.partita.engine.partitions.command.MoveCommand.ClearDirtyKeys;
import io.partita.engine.partitions.command.MoveCommand.CompleteMove;
import io.partita.engine.partitions.command.MoveCommand.DirtyKey;
import io.partita.engine.partitions.command.MoveCommand.Entry;
import io.partita.engine.partitions.command.MoveCommand.MoveEntries;
import io.partita.engine.partitions.command.MoveCommand.Progress;
import io.partita.engine.partitions.command.encoding.Envelope;
import org.jspecify.annotations.Nullable;

/**
 * Steps of a partition's way to another set: their parts in the order of their declaration; of a list its count and elements; of bytes
 * that may be missing 0x01, length and bytes, or 0x00 for none.
 */
final class MoveCommandEncoding {
    private static final int BEGIN_MOVE = 40;
    private static final int MOVE_ENTRIES = 41;
    private static final int COMPLETE_MOVE = 42;
    private static final int CLEAR_DIRTY_KEYS = 43;
    private static final int COMPLETE_TIMED_MOVE = 44;

    private static final int MISSING = 0;
    private static final int THERE = 1;
    private static final int ROOM = 64;

    private MoveCommandEncoding() {}

    static boolean hasKind(int kind) {
        return kind >= BEGIN_MOVE && kind <= COMPLETE_TIMED_MOVE;
    }

    static ByteWriter write(MoveCommand command) {
        int capacity = ROOM + Math.min(command.weight(), CommandEncoding.MAX_BYTES);
        ByteWriter writer;
        if (command instanceof BeginMove begin) {
            writer = Envelope.begin(BEGIN_MOVE, ROOM);
            write(writer, begin.arrival());
        } else if (command instanceof MoveEntries move) {
            writer = Envelope.begin(MOVE_ENTRIES, capacity);
            write(writer, move.arrival());
            writer.writeSigned(move.attempt());
            writer.writeVariable(move.entries().size());
            for (Entry entry : move.entries()) {
                writer.writeBytes(entry.storageKey());
                writeOptional(writer, entry.value());
            }
            writeOptional(writer, move.cursor());
        } else if (command instanceof CompleteMove complete) {
            writer = Envelope.begin(complete.time() == 0 ? COMPLETE_MOVE : COMPLETE_TIMED_MOVE, capacity);
            write(writer, complete.arrival());
            writer.writeSigned(complete.attempt());
            writer.writeSigned(complete.sequence());
            writer.writeVariable(complete.progress().size());
            for (Progress progress : complete.progress()) {
                writer.writeSigned(progress.source());
                writer.writeSigned(progress.sequence());
            }
            if (complete.time() != 0) {
                writer.writeVariable(complete.time());
            }
        } else if (command instanceof ClearDirtyKeys forget) {
            writer = Envelope.begin(CLEAR_DIRTY_KEYS, capacity);
            writer.writeSigned(forget.partition());
            writer.writeVariable(forget.dirtyKeys().size());
            for (DirtyKey dirtyKey : forget.dirtyKeys()) {
                writer.writeBytes(dirtyKey.storageKey());
                writer.writeSigned(dirtyKey.sequence());
            }
        } else {
            throw new IllegalStateException("a step of a transfer without an encoding: " + command);
        }
        return writer;
    }

    private static void write(ByteWriter writer, Arrival arrival) {
        writer.writeSigned(arrival.partition());
        writer.writeSigned(arrival.id());
    }

    static void writeOptional(ByteWriter writer, byte @Nullable [] bytes) {
        if (bytes == null) {
            writer.writeByte(MISSING);
        } else {
            writer.writeByte(THERE);
            writer.writeBytes(bytes);
        }
    }

    static byte @Nullable [] readOptional(ByteReader reader) {
        int code = reader.readByte();
        return switch (code) {
            case MISSING -> null;
            case THERE -> reader.readBytes();
            default -> throw reader.corrupt("bytes in it are neither there nor missing: " + code);
        };
    }

    static MoveCommand read(int kind, ByteReader reader) {
        return switch (kind) {
            case BEGIN_MOVE -> new BeginMove(readArrival(reader));
            case MOVE_ENTRIES ->
                new MoveEntries(
                        readArrival(reader),
                        reader.readSignedLong(),
                        reader.readList(each -> new Entry(each.readBytes(), readOptional(each))),
                        readOptional(reader));
            case COMPLETE_MOVE, COMPLETE_TIMED_MOVE ->
                new CompleteMove(
                        readArrival(reader),
                        reader.readSignedLong(),
                        reader.readSignedLong(),
                        reader.readList(each -> new Progress(each.readSignedInt(), each.readSignedLong())),
                        kind == COMPLETE_MOVE ? 0 : reader.readVariableLong());
            case CLEAR_DIRTY_KEYS ->
                new ClearDirtyKeys(
                        reader.readSignedInt(),
                        reader.readList(each -> new DirtyKey(each.readBytes(), each.readSignedLong())));
            default -> throw reader.corrupt("no step of a transfer is of the kind " + kind);
        };
    }

    private static Arrival readArrival(ByteReader reader) {
        return new Arrival(reader.readSignedInt(), reader.readSignedInt());
    }
}
