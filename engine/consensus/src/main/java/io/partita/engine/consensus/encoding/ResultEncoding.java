package io.partita.engine.consensus.encoding;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.Claimed;
import io.partita.engine.partitions.command.Result.Copies;
import io.partita.engine.partitions.command.Result.Decided;
import io.partita.engine.partitions.command.Result.Done;
import io.partita.engine.partitions.command.Result.Measured;
import io.partita.engine.partitions.command.Result.MoveStarted;
import io.partita.engine.partitions.command.Result.Outdated;
import io.partita.engine.partitions.command.Result.ReadTogether;
import io.partita.engine.partitions.command.Result.Repeated;
import io.partita.engine.partitions.command.Result.Written;
import io.partita.engine.partitions.command.Result.WrittenTogether;
import io.partita.engine.partitions.command.ShareState;
import io.partita.engine.partitions.command.encoding.Envelope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What came of a command, as bytes; {@link Envelope} says what is around them. Items stay the bytes that they are.
 *
 * <pre>
 * written    before, after: length and bytes, or 0x00 for no item; then the size of the item collection
 * copies     floor, number of tables, and for each its id and version, in the order of the ids
 * begun      number of the attempt; 0x01, length and bytes of the cursor, or 0x00 for none
 * measured   index, digest, bytes; 0x01, length and bytes of the next key, or 0x00 for none
 * written together   number of writes, and for each before, after and size as above
 * written each   number of writes, and for each length and bytes of its whole answer
 * repeated   number of items, and the size of each
 * decided    0x01 if it was committed, or 0x00
 * read together   number of items, length and bytes of each, or 0x00 for no item; number of versions, and each
 * prepared   as written together, then the time
 * barred, vote, remains   their parts in the order of their declaration
 * done, outdated   nothing
 * </pre>
 */
public final class ResultEncoding {
    /** The most bytes of one: the items of a transaction before and after, and more. */
    public static final int MAX_BYTES = 12 << 20;

    private static final Envelope ENVELOPE = new Envelope("An answer to a command", MAX_BYTES);

    private static final int WRITTEN = 50;
    private static final int DONE = 51;
    private static final int OUTDATED = 52;
    private static final int COPIES = 53;
    private static final int MOVE_STARTED = 54;
    private static final int MEASURED = 55;
    private static final int WRITTEN_TOGETHER = 56;
    private static final int REPEATED = 57;
    private static final int DECIDED = 58;
    private static final int READ_TOGETHER = 59;
    private static final int CLAIMED = 60;
    private static final int PREPARED = 112;
    private static final int BARRED = 113;
    private static final int VOTE = 114;
    private static final int REMAINS = 115;
    private static final int FOLDED = 116;
    private static final int WRITTEN_EACH = 117;

    private static final int ROOM = 32;

    private static final byte[] NO_ITEM = ItemLists.encoded((Item) null);

    private ResultEncoding() {}

    /** The bytes of a result, or of the reason why there is none. */
    public static byte[] encode(AnswerEncoding<Result> answer) {
        if (answer instanceof AnswerEncoding.Refused<Result> refused) {
            return ENVELOPE.seal(RefusalEncoding.write(refused.reason()));
        }
        return ENVELOPE.seal(write(answer.get()));
    }

    private static ByteWriter write(Result result) {
        if (result instanceof Written written) {
            ByteWriter writer = Envelope.begin(WRITTEN, ROOM + 2 * written.bytes());
            write(writer, written);
            return writer;
        } else if (result instanceof WrittenTogether together) {
            return write(WRITTEN_TOGETHER, together);
        } else if (result instanceof Result.WrittenEach each) {
            ByteWriter writer = Envelope.begin(WRITTEN_EACH, ROOM);
            writer.writeList(
                    each.outcomes().stream().map(ResultEncoding::encodeOutcome).toList());
            return writer;
        } else if (result instanceof Repeated repeated) {
            ByteWriter writer = Envelope.begin(REPEATED, ROOM);
            TransactionCommandEncoding.writeNumbers(writer, repeated.sizes());
            return writer;
        } else if (result instanceof Claimed claimed) {
            ByteWriter writer = Envelope.begin(CLAIMED, ROOM);
            writer.writeSigned(claimed.replicaSetId());
            writer.writeSigned(claimed.number());
            writer.writeByte(claimed.granted() ? 1 : 0);
            return writer;
        } else if (result instanceof Decided decided) {
            ByteWriter writer = Envelope.begin(DECIDED, ROOM);
            writer.writeByte(decided.committed() ? 1 : 0);
            return writer;
        } else if (result instanceof ReadTogether read) {
            List<byte[]> items = ItemLists.encoded(read.items());
            ByteWriter writer = Envelope.begin(READ_TOGETHER, ROOM + ItemLists.room(items));
            ItemLists.write(writer, items);
            writer.writeVariable(read.versions().size());
            read.versions().forEach(writer::writeSigned);
            return writer;
        } else if (result instanceof Copies copies) {
            return write(copies);
        } else if (result instanceof MoveStarted begun) {
            ByteWriter writer = Envelope.begin(MOVE_STARTED, ROOM);
            writer.writeSigned(begun.attempt());
            MoveCommandEncoding.writeOptional(writer, begun.cursor());
            return writer;
        } else if (result instanceof Measured measured) {
            return MeasureEncoding.write(measured, MEASURED);
        } else if (result instanceof Done) {
            return Envelope.begin(DONE, ROOM);
        } else if (result instanceof Outdated) {
            return Envelope.begin(OUTDATED, ROOM);
        }
        return writeOfShare(result);
    }

    private static ByteWriter writeOfShare(Result result) {
        ByteWriter writer;
        if (result instanceof Result.Prepared prepared) {
            writer = write(PREPARED, prepared.writes());
            writer.writeVariable(prepared.time());
        } else if (result instanceof Result.Barred barred) {
            writer = Envelope.begin(BARRED, ROOM);
            writer.writeSigned(barred.fence());
        } else if (result instanceof Result.Vote vote) {
            writer = Envelope.begin(VOTE, ROOM);
            vote.state().write(writer);
            writer.writeVariable(vote.time());
            writer.writeByte(vote.isFinished() ? 1 : 0);
        } else if (result instanceof Result.Folded folded) {
            writer = Envelope.begin(FOLDED, ROOM);
            writer.writeVariable(folded.entries());
            writer.writeByte(folded.isDone() ? 1 : 0);
            writer.writeVariable(folded.time());
        } else if (result instanceof Result.Remains remains) {
            writer = Envelope.begin(REMAINS, ROOM);
            writer.writeByte(remains.hasTokens() ? 1 : 0);
            writer.writeByte(remains.hasShares() ? 1 : 0);
        } else {
            throw new IllegalStateException("a result without an encoding: " + result);
        }
        return writer;
    }

    /**
     * Small writes can replace more items than a result holds. The items only serve to count capacity, so those that do
     * not fit are left out.
     */
    private static ByteWriter write(int kind, WrittenTogether together) {
        ByteWriter writer = Envelope.begin(kind, ROOM);
        writer.writeVariable(together.writes().size());
        long left = MAX_BYTES - (long) ROOM * (together.writes().size() + 1);
        for (Written written : together.writes()) {
            byte[] before = ItemLists.encoded(written.before());
            byte[] after = ItemLists.encoded(written.after());
            left -= before.length + after.length;
            write(writer, left < 0 ? NO_ITEM : before, left < 0 ? NO_ITEM : after, written.collectionBytes());
        }
        return writer;
    }

    private static void write(ByteWriter writer, Written written) {
        write(
                writer,
                ItemLists.encoded(written.before()),
                ItemLists.encoded(written.after()),
                written.collectionBytes());
    }

    private static void write(ByteWriter writer, byte[] before, byte[] after, long collectionBytes) {
        writer.writeBytes(before);
        writer.writeBytes(after);
        // Most tables have no local indexes, and then this is zero and one byte.
        writer.writeSigned(collectionBytes - WriteResponse.NO_COLLECTION);
    }

    /** In the order of the ids. */
    private static ByteWriter write(Copies copies) {
        ByteWriter writer = Envelope.begin(COPIES, ROOM);
        writer.writeSigned(copies.floor());
        writer.writeVariable(copies.versions().size());
        new TreeMap<>(copies.versions()).forEach((table, version) -> {
            writer.writeSigned(table);
            writer.writeSigned(version);
        });
        return writer;
    }

    /**
     * The answer of some bytes, which must not be changed afterwards.
     *
     * @throws io.partita.engine.api.error.StoreException CORRUPTION if the bytes are not exactly one answer: what came of
     *     the command is unknown then. An item in it says so when it is read.
     */
    public static AnswerEncoding<Result> decode(byte[] bytes) {
        return ENVELOPE.open(bytes, ResultEncoding::read);
    }

    private static AnswerEncoding<Result> read(ByteReader reader) {
        int kind = reader.readByte();
        if (RefusalEncoding.hasKind(kind)) {
            return new AnswerEncoding.Refused<>(RefusalEncoding.read(kind, reader));
        }
        return new AnswerEncoding.Given<>(
                switch (kind) {
                    case WRITTEN -> readWritten(reader);
                    case WRITTEN_TOGETHER -> new WrittenTogether(reader.readList(ResultEncoding::readWritten));
                    case WRITTEN_EACH -> new Result.WrittenEach(reader.readList(ResultEncoding::readOutcome));
                    case REPEATED -> new Repeated(TransactionCommandEncoding.readNumbers(reader));
                    case CLAIMED -> new Claimed(reader.readSignedInt(), reader.readSignedLong(), reader.readFlag());
                    case DECIDED -> new Decided(reader.readFlag());
                    case READ_TOGETHER ->
                        new ReadTogether(ItemLists.readSome(reader), reader.readList(ByteReader::readSignedLong));
                    case COPIES -> readCopies(reader);
                    case MOVE_STARTED ->
                        new MoveStarted(reader.readSignedLong(), MoveCommandEncoding.readOptional(reader));
                    case MEASURED -> MeasureEncoding.readMeasured(reader);
                    case PREPARED -> {
                        WrittenTogether writes = new WrittenTogether(reader.readList(ResultEncoding::readWritten));
                        yield new Result.Prepared(reader.readVariableLong(), writes);
                    }
                    case BARRED -> new Result.Barred(reader.readSignedLong());
                    case VOTE -> new Result.Vote(ShareState.read(reader), reader.readVariableLong(), reader.readFlag());
                    case REMAINS -> new Result.Remains(reader.readFlag(), reader.readFlag());
                    case FOLDED ->
                        new Result.Folded(reader.readVariableInt(), reader.readFlag(), reader.readVariableLong());
                    case DONE -> Done.DONE;
                    case OUTDATED -> Outdated.OUTDATED;
                    default -> throw reader.corrupt("no result is of the kind " + kind);
                });
    }

    private static Written readWritten(ByteReader reader) {
        Item before = ItemLists.readItem(reader);
        Item after = ItemLists.readItem(reader);
        return new Written(before, after, reader.readSignedLong() + WriteResponse.NO_COLLECTION);
    }

    private static Copies readCopies(ByteReader reader) {
        long floor = reader.readSignedLong();
        Map<Integer, Long> versions = new HashMap<>();
        int count = reader.readCount();
        for (int i = 0; i < count; i++) {
            versions.put(reader.readSignedInt(), reader.readSignedLong());
        }
        if (versions.size() != count) {
            throw reader.corrupt("a table in it has two versions");
        }
        return new Copies(versions, floor);
    }

    private static byte[] encodeOutcome(Result.WrittenEach.Outcome outcome) {
        return encode(
                outcome.refusal() == null
                        ? new AnswerEncoding.Given<>(Objects.requireNonNull(outcome.written()))
                        : new AnswerEncoding.Refused<>(outcome.refusal()));
    }

    private static Result.WrittenEach.Outcome readOutcome(ByteReader reader) {
        AnswerEncoding<Result> answer = decode(reader.readBytes());
        if (answer instanceof AnswerEncoding.Refused<Result> refused) {
            return new Result.WrittenEach.Outcome(null, refused.reason());
        } else if (answer.get() instanceof Written written) {
            return new Result.WrittenEach.Outcome(written, null);
        }
        throw reader.corrupt("a part of it is no outcome of a write");
    }
}
