package io.partita.engine.consensus.encoding;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.MeasureRows;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.command.MoveCommand;
import io.partita.engine.partitions.command.Stamped;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.command.WriteRun;
import io.partita.engine.partitions.command.encoding.Envelope;
import io.partita.engine.partitions.command.encoding.ItemCommandEncoding;
import java.util.List;

/**
 * Commands as bytes, one entry of a log each; {@link Envelope} says what is around them. Items and index entries stay
 * the bytes that they are, both ways.
 *
 * <p>The same command always has the same bytes. Sets and maps of definitions have an order here; the attributes of
 * items and the elements of values are written in the order that they have, which is kept.
 */
public final class CommandEncoding {
    /** The most bytes of one command: more than the largest item with the largest condition that it has had to meet. */
    public static final int MAX_BYTES = 2 << 20;

    /** The most bytes of a command that writes several items: more than a transaction may write. */
    public static final int MAX_TRANSACTION_BYTES = 8 << 20;

    private static final Envelope ENVELOPE = new Envelope("A command of the log", MAX_BYTES);
    private static final Envelope TRANSACTION = new Envelope("A transaction in the log", MAX_TRANSACTION_BYTES);

    /** The kind of {@link Stamped}: the time, then length and bytes of a whole command. */
    private static final int STAMPED = 104;

    /** The kind of {@link WriteRun}: the number of its writes, then length and bytes of each. */
    private static final int RUN = 6;

    private CommandEncoding() {}

    /**
     * The bytes of a command.
     *
     * @throws io.partita.engine.api.error.StoreException VALIDATION if it has more than {@link #MAX_BYTES}, a text in it is
     *     not well-formed Unicode, or an expression or value in it is nested too deeply
     */
    public static byte[] encode(Command command) {
        if (command instanceof Stamped stamped) {
            byte[] inner = encode(stamped.command());
            ByteWriter writer = Envelope.begin(STAMPED, inner.length + 4 * Envelope.BYTES);
            writer.writeVariable(stamped.time());
            writer.writeBytes(inner);
            return TRANSACTION.seal(writer);
        } else if (command instanceof ItemCommand item) {
            return ENVELOPE.seal(ItemCommandEncoding.write(item));
        } else if (command instanceof WriteRun run) {
            List<byte[]> writes = TransactionCommandEncoding.encoded(run.writes());
            ByteWriter writer = Envelope.begin(RUN, ItemLists.room(writes));
            writer.writeList(writes);
            return TRANSACTION.seal(writer);
        } else if (command instanceof TransactionCommand transaction) {
            return TRANSACTION.seal(TransactionCommandEncoding.write(transaction));
        } else if (command instanceof IndexCommand indexCommand) {
            return ENVELOPE.seal(IndexCommandEncoding.write(indexCommand));
        } else if (command instanceof MoveCommand move) {
            return ENVELOPE.seal(MoveCommandEncoding.write(move));
        } else if (command instanceof UpkeepCommand upkeep) {
            return ENVELOPE.seal(UpkeepCommandEncoding.write(upkeep));
        } else if (command instanceof MeasureRows measure) {
            return ENVELOPE.seal(MeasureEncoding.write(measure));
        } else if (command instanceof CatalogCommand.ForkCommand step) {
            return ENVELOPE.seal(ForkCommandEncoding.write(step));
        } else if (command instanceof CatalogCommand change) {
            return ENVELOPE.seal(CatalogCommandEncoding.write(change));
        } else if (command instanceof MetadataCommand change) {
            return ENVELOPE.seal(MetadataCommandEncoding.write(change));
        }
        throw new IllegalStateException("a command without an encoding: " + command);
    }

    /**
     * The command of some bytes, which must not be changed afterwards.
     *
     * @throws io.partita.engine.api.error.StoreException CORRUPTION if the bytes are not exactly one command; an item in
     *     it says so when it is read
     */
    public static Command decode(byte[] bytes) {
        boolean isTransaction = bytes.length > 1
                && (bytes[1] == STAMPED || bytes[1] == RUN || TransactionCommandEncoding.hasKind(bytes[1]));
        return (isTransaction ? TRANSACTION : ENVELOPE).open(bytes, CommandEncoding::read);
    }

    private static Command read(ByteReader reader) {
        int kind = reader.readByte();
        if (kind == STAMPED) {
            return readStamped(reader);
        } else if (kind == RUN) {
            return new WriteRun(TransactionCommandEncoding.readWrites(reader), false);
        } else if (ItemCommandEncoding.hasKind(kind)) {
            return ItemCommandEncoding.read(kind, reader);
        } else if (TransactionCommandEncoding.hasKind(kind)) {
            return TransactionCommandEncoding.read(kind, reader);
        } else if (IndexCommandEncoding.hasKind(kind)) {
            return IndexCommandEncoding.read(kind, reader);
        } else if (MoveCommandEncoding.hasKind(kind)) {
            return MoveCommandEncoding.read(kind, reader);
        } else if (UpkeepCommandEncoding.hasKind(kind)) {
            return UpkeepCommandEncoding.read(kind, reader);
        } else if (MeasureEncoding.hasKind(kind)) {
            return MeasureEncoding.read(reader);
        } else if (kind == ForkCommandEncoding.KIND) {
            return ForkCommandEncoding.read(reader);
        } else if (CatalogCommandEncoding.hasKind(kind)) {
            return CatalogCommandEncoding.read(kind, reader);
        } else if (MetadataCommandEncoding.hasKind(kind)) {
            return MetadataCommandEncoding.read(kind, reader);
        }
        throw reader.corrupt("no command is of the kind " + kind);
    }

    private static Command readStamped(ByteReader reader) {
        long time = reader.readVariableLong();
        byte[] inner = reader.readBytes();
        if (inner.length > 1 && inner[1] == STAMPED) {
            throw reader.corrupt("it is stamped twice");
        }
        return new Stamped(time, decode(inner));
    }
}
