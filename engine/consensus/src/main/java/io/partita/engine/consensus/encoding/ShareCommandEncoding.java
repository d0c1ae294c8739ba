package io.partita.engine.consensus.encoding;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.TransactionCommand;
import io.partita.engine.partitions.command.TransactionCommand.AskShare;
import io.partita.engine.partitions.command.TransactionCommand.CheckToken;
import io.partita.engine.partitions.command.TransactionCommand.CloseTime;
import io.partita.engine.partitions.command.TransactionCommand.FinishShare;
import io.partita.engine.partitions.command.TransactionCommand.InEpoch;
import io.partita.engine.partitions.command.TransactionCommand.PrepareShare;
import io.partita.engine.partitions.command.TransactionCommand.ReportRemains;
import io.partita.engine.partitions.command.TransactionCommand.SharePlan;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.command.encoding.Envelope;
import io.partita.engine.partitions.keyspace.KeyRanges;
import java.util.List;

/** The steps of transactions from feature level 3 on: their parts in the order of their declaration. A step within another is a whole command. */
final class ShareCommandEncoding {

    private static final int PREPARE_SHARE = 105;
    private static final int ASK_SHARE = 106;
    private static final int FINISH_SHARE = 107;
    private static final int CLOSE_TIME = 108;
    private static final int IN_EPOCH = 109;
    private static final int CHECK_TOKEN = 110;
    private static final int REPORT_REMAINS = 111;
    private static final int PREPARE_CHILDREN = 117;
    private static final int ROOM = 128;

    private ShareCommandEncoding() {}

    static boolean hasKind(int kind) {
        return (kind >= PREPARE_SHARE && kind <= REPORT_REMAINS) || kind == PREPARE_CHILDREN;
    }

    static ByteWriter write(TransactionCommand command) {
        ByteWriter writer;
        if (command instanceof PrepareShare prepare) {
            writer = write(PREPARE_SHARE, prepare);
        } else if (command instanceof TransactionCommand.PrepareChildren children) {
            writer = write(PREPARE_CHILDREN, children.piece());
        } else if (command instanceof AskShare ask) {
            writer = Envelope.begin(ASK_SHARE, ROOM);
            ask.id().write(writer);
            writer.writeVariable(ask.closed());
            writer.writeByte(ask.bars() ? 1 : 0);
        } else if (command instanceof FinishShare finish) {
            writer = write(finish);
        } else if (command instanceof CloseTime close) {
            writer = Envelope.begin(CLOSE_TIME, ROOM);
            writer.writeVariable(close.time());
        } else if (command instanceof InEpoch home) {
            writer = Envelope.begin(IN_EPOCH, ROOM);
            writer.writeSigned(home.epoch());
            writer.writeBytes(CommandEncoding.encode(home.step()));
        } else if (command instanceof CheckToken check) {
            writer = Envelope.begin(CHECK_TOKEN, ROOM);
            check.request().write(writer);
        } else if (command instanceof ReportRemains) {
            writer = Envelope.begin(REPORT_REMAINS, ROOM);
        } else {
            throw new IllegalStateException("a step of a transaction without an encoding: " + command);
        }
        return writer;
    }

    private static ByteWriter write(int kind, PrepareShare prepare) {
        List<byte[]> writes = TransactionCommandEncoding.encoded(prepare.writes());
        ByteWriter writer = Envelope.begin(kind, ROOM + ItemLists.room(writes));
        prepare.id().write(writer);
        prepare.plan().write(writer);
        writer.writeList(writes);
        prepare.guards().write(writer);
        RepeatableRequest.writeOptional(writer, prepare.request());
        return writer;
    }

    private static ByteWriter write(FinishShare finish) {
        ByteWriter writer = Envelope.begin(FINISH_SHARE, ROOM);
        finish.id().write(writer);
        writer.writeVariable(finish.commitTime());
        writer.writeSigned(finish.numbers());
        TransactionCommandEncoding.writeNumbers(writer, finish.sizes());
        writer.writeVariable(finish.forgotten().size());
        finish.forgotten().forEach(id -> id.write(writer));
        return writer;
    }

    static TransactionCommand read(int kind, ByteReader reader) {
        return switch (kind) {
            case PREPARE_SHARE -> readPiece(reader);
            case PREPARE_CHILDREN -> new TransactionCommand.PrepareChildren(readPiece(reader));
            case ASK_SHARE -> new AskShare(TransactionId.read(reader), reader.readVariableLong(), reader.readFlag());
            case FINISH_SHARE ->
                new FinishShare(
                        TransactionId.read(reader),
                        reader.readVariableLong(),
                        reader.readSignedInt(),
                        TransactionCommandEncoding.readNumbers(reader),
                        reader.readList(TransactionId::read));
            case CLOSE_TIME -> new CloseTime(reader.readVariableLong());
            case IN_EPOCH -> new InEpoch(reader.readSignedInt(), readStep(reader));
            case CHECK_TOKEN -> new CheckToken(RepeatableRequest.read(reader));
            case REPORT_REMAINS -> new ReportRemains();
            default -> throw reader.corrupt("no step of a transaction is of the kind " + kind);
        };
    }

    private static PrepareShare readPiece(ByteReader reader) {
        return new PrepareShare(
                TransactionId.read(reader),
                SharePlan.read(reader),
                TransactionCommandEncoding.readWrites(reader),
                KeyRanges.read(reader),
                RepeatableRequest.readOptional(reader));
    }

    private static TransactionCommand readStep(ByteReader reader) {
        byte[] bytes = reader.readBytes();
        if (bytes.length > 1 && bytes[1] != IN_EPOCH && TransactionCommandEncoding.hasKind(bytes[1])) {
            return (TransactionCommand) CommandEncoding.decode(bytes);
        }
        throw reader.corrupt("what it has for the home of a token is no step of a transaction");
    }
}
