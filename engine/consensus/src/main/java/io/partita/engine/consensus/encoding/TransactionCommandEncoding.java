package io.partita.engine.consensus.encoding;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionCommand.AdvanceLedger;
import io.partita.engine.partitions.command.TransactionCommand.AskDecision;
import io.partita.engine.partitions.command.TransactionCommand.BeginTransaction;
import io.partita.engine.partitions.command.TransactionCommand.ClaimToken;
import io.partita.engine.partitions.command.TransactionCommand.CloseClaim;
import io.partita.engine.partitions.command.TransactionCommand.DecideTransaction;
import io.partita.engine.partitions.command.TransactionCommand.FinishItems;
import io.partita.engine.partitions.command.TransactionCommand.ForgetDecision;
import io.partita.engine.partitions.command.TransactionCommand.PrepareItems;
import io.partita.engine.partitions.command.TransactionCommand.ReadItems;
import io.partita.engine.partitions.command.TransactionCommand.SettleClaim;
import io.partita.engine.partitions.command.TransactionCommand.WriteClaimed;
import io.partita.engine.partitions.command.TransactionCommand.WriteTogether;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.command.encoding.Envelope;
import java.util.ArrayList;
import java.util.List;

/**
 * Steps of transactions: their parts in the order of their declaration. A transaction is the time and the random part of its id; a write is
 * a whole command; a request that may be missing is 0x00, or 0x01, token, digest and time.
 */
final class TransactionCommandEncoding {
    private static final int WRITE_TOGETHER = 70;
    private static final int PREPARE_ITEMS = 71;
    private static final int FINISH_ITEMS = 72;
    private static final int BEGIN_TRANSACTION = 73;
    private static final int DECIDE_TRANSACTION = 74;
    private static final int ASK_DECISION = 75;
    private static final int FORGET_DECISION = 76;
    private static final int READ_ITEMS = 77;
    private static final int ADVANCE_LEDGER = 78;
    private static final int CLAIM_TOKEN = 100;
    private static final int WRITE_CLAIMED = 101;
    private static final int SETTLE_CLAIM = 102;
    private static final int CLOSE_CLAIM = 103;

    private static final int ROOM = 128;

    private TransactionCommandEncoding() {}

    static boolean hasKind(int kind) {
        return (kind >= WRITE_TOGETHER && kind <= ADVANCE_LEDGER)
                || (kind >= CLAIM_TOKEN && kind <= CLOSE_CLAIM)
                || ShareCommandEncoding.hasKind(kind);
    }

    static ByteWriter write(TransactionCommand command) {
        if (command instanceof WriteTogether together) {
            return write(WRITE_TOGETHER, together);
        } else if (command instanceof PrepareItems prepare) {
            List<byte[]> writes = encoded(prepare.writes());
            ByteWriter writer = begin(PREPARE_ITEMS, ROOM + ItemLists.room(writes), prepare.id());
            writer.writeList(writes);
            return writer;
        } else if (command instanceof FinishItems finish) {
            ByteWriter writer = begin(FINISH_ITEMS, ROOM, finish.id());
            writer.writeList(finish.storageKeys());
            writeFlag(writer, finish.commit());
            return writer;
        } else if (command instanceof BeginTransaction begin) {
            ByteWriter writer = begin(BEGIN_TRANSACTION, ROOM, begin.id());
            RepeatableRequest.writeOptional(writer, begin.request());
            return writer;
        } else if (command instanceof DecideTransaction decide) {
            ByteWriter writer = begin(DECIDE_TRANSACTION, ROOM, decide.id());
            writeFlag(writer, decide.commit());
            writer.writeList(decide.storageKeys());
            RepeatableRequest.writeOptional(writer, decide.request());
            writeNumbers(writer, decide.sizes());
            return writer;
        } else if (command instanceof AskDecision ask) {
            return begin(ASK_DECISION, ROOM, ask.id());
        } else if (command instanceof ForgetDecision forget) {
            return begin(FORGET_DECISION, ROOM, forget.id());
        } else if (command instanceof AdvanceLedger advance) {
            ByteWriter writer = Envelope.begin(ADVANCE_LEDGER, ROOM);
            writer.writeSigned(advance.millis());
            return writer;
        } else if (command instanceof ReadItems read) {
            ByteWriter writer = Envelope.begin(READ_ITEMS, ROOM);
            writer.writeList(read.storageKeys());
            return writer;
        }
        return writeOfClaim(command);
    }

    private static ByteWriter writeOfClaim(TransactionCommand command) {
        if (command instanceof ClaimToken claim) {
            ByteWriter writer = begin(CLAIM_TOKEN, claim.request());
            writer.writeSigned(claim.replicaSetId());
            return writer;
        } else if (command instanceof WriteClaimed claimed) {
            ByteWriter writer = write(WRITE_CLAIMED, claimed.write());
            writer.writeSigned(claimed.claim());
            return writer;
        } else if (command instanceof SettleClaim settle) {
            ByteWriter writer = begin(SETTLE_CLAIM, settle.request());
            writer.writeSigned(settle.claim());
            return writer;
        } else if (command instanceof CloseClaim close) {
            ByteWriter writer = begin(CLOSE_CLAIM, close.request());
            writer.writeSigned(close.claim());
            writeNumbers(writer, close.sizes());
            return writer;
        }
        return ShareCommandEncoding.write(command);
    }

    private static ByteWriter begin(int kind, int capacity, TransactionId id) {
        ByteWriter writer = Envelope.begin(kind, capacity);
        id.write(writer);
        return writer;
    }

    private static ByteWriter begin(int kind, RepeatableRequest request) {
        ByteWriter writer = Envelope.begin(kind, ROOM);
        request.write(writer);
        return writer;
    }

    private static ByteWriter write(int kind, WriteTogether together) {
        List<byte[]> writes = encoded(together.writes());
        ByteWriter writer = begin(kind, ROOM + ItemLists.room(writes), together.id());
        writer.writeList(writes);
        RepeatableRequest.writeOptional(writer, together.request());
        return writer;
    }

    static void writeNumbers(ByteWriter writer, List<Integer> sizes) {
        writer.writeVariable(sizes.size());
        sizes.forEach(writer::writeSigned);
    }

    static List<byte[]> encoded(List<ItemCommand> writes) {
        return writes.stream().map(CommandEncoding::encode).toList();
    }

    private static void writeFlag(ByteWriter writer, boolean flag) {
        writer.writeByte(flag ? 1 : 0);
    }

    static TransactionCommand read(int kind, ByteReader reader) {
        return switch (kind) {
            case WRITE_TOGETHER -> readTogether(reader);
            case CLAIM_TOKEN -> new ClaimToken(RepeatableRequest.read(reader), reader.readSignedInt());
            case WRITE_CLAIMED -> new WriteClaimed(readTogether(reader), reader.readSignedLong());
            case SETTLE_CLAIM -> new SettleClaim(RepeatableRequest.read(reader), reader.readSignedLong());
            case CLOSE_CLAIM ->
                new CloseClaim(RepeatableRequest.read(reader), reader.readSignedLong(), readNumbers(reader));
            case PREPARE_ITEMS -> new PrepareItems(TransactionId.read(reader), readWrites(reader));
            case FINISH_ITEMS -> new FinishItems(TransactionId.read(reader), reader.readList(), reader.readFlag());
            case BEGIN_TRANSACTION ->
                new BeginTransaction(TransactionId.read(reader), RepeatableRequest.readOptional(reader));
            case DECIDE_TRANSACTION ->
                new DecideTransaction(
                        TransactionId.read(reader),
                        reader.readFlag(),
                        reader.readList(),
                        RepeatableRequest.readOptional(reader),
                        readNumbers(reader));
            case ASK_DECISION -> new AskDecision(TransactionId.read(reader));
            case FORGET_DECISION -> new ForgetDecision(TransactionId.read(reader));
            case ADVANCE_LEDGER -> new AdvanceLedger(reader.readSignedLong());
            case READ_ITEMS -> new ReadItems(reader.readList());
            default -> ShareCommandEncoding.read(kind, reader);
        };
    }

    private static WriteTogether readTogether(ByteReader reader) {
        return new WriteTogether(
                TransactionId.read(reader), readWrites(reader), RepeatableRequest.readOptional(reader));
    }

    static List<ItemCommand> readWrites(ByteReader reader) {
        List<ItemCommand> writes = new ArrayList<>();
        for (byte[] write : reader.readList()) {
            Command command = CommandEncoding.decode(write);
            if (!(command instanceof ItemCommand item)) {
                throw reader.corrupt("a part of it is no write to an item");
            }
            writes.add(item);
        }
        return writes;
    }

    static List<Integer> readNumbers(ByteReader reader) {
        List<Integer> sizes = new ArrayList<>();
        for (int i = reader.readCount(); i > 0; i--) {
            sizes.add(reader.readSignedInt());
        }
        return sizes;
    }
}
