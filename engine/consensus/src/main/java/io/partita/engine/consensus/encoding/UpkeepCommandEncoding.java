package io.partita.engine.consensus.encoding;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.command.UpkeepCommand.ExpireItems;
import io.partita.engine.partitions.command.UpkeepCommand.RemoveShard;
import io.partita.engine.partitions.command.UpkeepCommand.TrimShard;
import io.partita.engine.partitions.command.encoding.Envelope;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.keyspace.ShardKeys;

/** Removals of what has become too old: their parts in the order of their declaration. */
final class UpkeepCommandEncoding {
    private static final int EXPIRE_ITEMS = 124;
    private static final int TRIM_SHARD = 125;
    private static final int REMOVE_SHARD = 126;
    private static final int TRIM_JOURNAL = 127;
    private static final int FORGET_TOMBSTONES = 98;
    private static final int CONVERT_ITEMS = 97;
    private static final int FOLD_LAYERS = 94;
    private static final int ROOM = 64;

    private UpkeepCommandEncoding() {}

    static boolean hasKind(int kind) {
        return kind == FOLD_LAYERS
                || kind == CONVERT_ITEMS
                || kind == FORGET_TOMBSTONES
                || (kind >= EXPIRE_ITEMS && kind <= TRIM_JOURNAL);
    }

    static ByteWriter write(UpkeepCommand command) {
        ByteWriter writer;
        if (command instanceof ExpireItems expire) {
            writer = Envelope.begin(
                    EXPIRE_ITEMS, ROOM * (1 + expire.storageKeys().size()));
            writer.writeList(expire.storageKeys());
            writer.writeSigned(expire.nowMillis());
        } else if (command instanceof UpkeepCommand.ForgetTombstones forget) {
            writer = Envelope.begin(
                    FORGET_TOMBSTONES, ROOM * (1 + forget.storageKeys().size()));
            writer.writeList(forget.storageKeys());
            writer.writeSigned(forget.time());
        } else if (command instanceof UpkeepCommand.ConvertItems convert) {
            writer = Envelope.begin(
                    CONVERT_ITEMS, ROOM * (2 + convert.storageKeys().size()));
            writer.writeVariable(convert.partition());
            writer.writeVariable(convert.generation());
            writer.writeList(convert.storageKeys());
            writer.writeBytes(convert.next());
        } else if (command instanceof UpkeepCommand.FoldLayers fold) {
            writer = Envelope.begin(FOLD_LAYERS, ROOM);
            writer.writeSigned(fold.table());
            writer.writeSigned(fold.version());
            writer.writeByte(fold.isRepeated() ? 1 : 0);
        } else if (command instanceof TrimShard trim) {
            writer = Envelope.begin(TRIM_SHARD, ROOM);
            trim.shard().write(writer);
            writer.writeSigned(trim.position());
        } else if (command instanceof UpkeepCommand.TrimJournal trim) {
            writer = Envelope.begin(TRIM_JOURNAL, ROOM);
            trim.journal().write(writer);
            writer.writeSigned(trim.time());
        } else {
            writer = Envelope.begin(REMOVE_SHARD, ROOM);
            ((RemoveShard) command).shard().write(writer);
        }
        return writer;
    }

    static UpkeepCommand read(int kind, ByteReader reader) {
        return switch (kind) {
            case EXPIRE_ITEMS -> new ExpireItems(reader.readList(), reader.readSignedLong());
            case FORGET_TOMBSTONES -> new UpkeepCommand.ForgetTombstones(reader.readList(), reader.readSignedLong());
            case CONVERT_ITEMS ->
                new UpkeepCommand.ConvertItems(
                        reader.readVariableInt(), reader.readVariableInt(), reader.readList(), reader.readBytes());
            case FOLD_LAYERS ->
                new UpkeepCommand.FoldLayers(reader.readSignedInt(), reader.readSignedLong(), reader.readFlag());
            case TRIM_SHARD -> new TrimShard(ShardKeys.read(reader), reader.readSignedLong());
            case TRIM_JOURNAL -> new UpkeepCommand.TrimJournal(Journal.read(reader), reader.readSignedLong());
            default -> new RemoveShard(ShardKeys.read(reader));
        };
    }
}
