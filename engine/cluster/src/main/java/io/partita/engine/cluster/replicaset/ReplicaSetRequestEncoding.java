package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.AwaitIndexes;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.CatchUpIndexes;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Count;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Items;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Leader;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Load;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Propose;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.ReadPage;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Rest;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Sizes;
import io.partita.engine.consensus.encoding.CommandEncoding;
import io.partita.engine.consensus.encoding.ReadEncoding;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.shards.ShardRead;
import io.partita.engine.partitions.replicaset.ReadCheck;
import java.util.List;

/**
 * Requests as bytes. Whoever carries them checks them against damage.
 *
 * <pre>
 * version   1 byte, 0x01
 * kind      1 byte, from 0x57 to 0x6f, which no other requests between processes have
 * set       its id
 * propose         number of commands; of each its length and bytes
 * rest            ticket
 * items, page, count   1 byte: whether consistent; length and bytes of the keys or of what to read
 * indexes, sizes, end of transactions   id of the table
 * catch up        id of the table; number of hash ranges, and the first and last hash of each
 * step of a view  as {@link ViewStepEncoding} has it
 * in a view       its id; length and bytes of the whole request
 * load            id of the partition
 * shard           as {@link ShardRead} has it
 * locks           length and bytes of the {@link LockRequest}
 * journals        nothing
 * journal         length and bytes of both ends of the range
 * unchecked       length and bytes of the whole request
 * indexed position   id of the table; 1 byte: whether to catch up
 * check           as {@link ReadCheck} has it; number and ids of the sets to witness
 * witnessed       host, port and term of the member; length and bytes of the whole request
 * search          as {@link SearchEncoding} has it
 * vector states   id of the table
 * leader, term    nothing
 * </pre>
 */
final class ReplicaSetRequestEncoding {
    private static final int VERSION = 1;

    private static final int FIRST_KIND = 0x60;
    private static final int VECTOR_STATES = FIRST_KIND - 9;
    private static final int SEARCH_VECTORS = FIRST_KIND - 8;
    private static final int LOCK_AND_READ = FIRST_KIND - 7;
    private static final int TERM = FIRST_KIND - 6;
    private static final int WITNESSED = FIRST_KIND - 5;
    private static final int CHECK_READS = FIRST_KIND - 4;
    private static final int INDEXED_POSITION = FIRST_KIND - 3;
    private static final int UNCHECKED = FIRST_KIND - 2;
    private static final int STEP_LOCKS = FIRST_KIND - 1;
    private static final int PROPOSE = FIRST_KIND;
    private static final int REST = FIRST_KIND + 1;
    private static final int ITEMS = FIRST_KIND + 2;
    private static final int READ_PAGE = FIRST_KIND + 3;
    private static final int AWAIT_INDEXES = FIRST_KIND + 4;
    private static final int SIZES = FIRST_KIND + 5;
    private static final int LEADER = FIRST_KIND + 6;
    private static final int LOAD = FIRST_KIND + 7;
    private static final int COUNT = FIRST_KIND + 8;
    private static final int CATCH_UP_INDEXES = FIRST_KIND + 9;
    private static final int STEP_VIEW = FIRST_KIND + 10;
    private static final int IN_VIEW = FIRST_KIND + 11;
    private static final int END_TRANSACTIONS = FIRST_KIND + 12;
    private static final int READ_SHARD = FIRST_KIND + 13;
    private static final int JOURNALS = FIRST_KIND + 14;
    private static final int READ_JOURNAL = FIRST_KIND + 15;
    private static final int LAST_KIND = FIRST_KIND + 15;

    private static final int ROOM = 32;

    private ReplicaSetRequestEncoding() {}

    /** Whether some bytes are, by their kind, a request to a set. */
    static boolean isOne(byte[] bytes) {
        return bytes.length > 1 && bytes[1] >= VECTOR_STATES && bytes[1] <= LAST_KIND;
    }

    /** Whether some bytes are a witnessed read, or the question to a witness. */
    static boolean isOfWitness(byte[] bytes) {
        return bytes.length > 1 && (bytes[1] == TERM || bytes[1] == WITNESSED);
    }

    /**
     * The bytes of a request.
     *
     * @throws io.partita.engine.api.error.StoreException VALIDATION if something in it is too large or nested too deeply
     */
    static byte[] encode(ReplicaSetRequest request) {
        if (request instanceof Propose propose) {
            return encodeCommands(
                    propose.replicaSetId(),
                    propose.commands().stream().map(CommandEncoding::encode).toList());
        } else if (request instanceof Rest rest) {
            return number(REST, request, rest.ticket());
        } else if (request instanceof Items items) {
            return read(ITEMS, request, items.consistent(), ReadEncoding.encodeKeys(items.storageKeys()));
        } else if (request instanceof ReadPage read) {
            return read(READ_PAGE, request, read.consistent(), ReadEncoding.encodeRequest(read.page()));
        } else if (request instanceof Count count) {
            return read(COUNT, request, count.consistent(), ReadEncoding.encodeRequest(count.page()));
        } else if (request instanceof AwaitIndexes indexes) {
            return number(AWAIT_INDEXES, request, indexes.table());
        } else if (request instanceof CatchUpIndexes indexes) {
            return catchUp(indexes);
        } else if (request instanceof ReplicaSetRequest.StepView view) {
            ByteWriter writer = begin(STEP_VIEW, view.replicaSetId(), 0);
            ViewStepEncoding.write(writer, view.step());
            return writer.toByteArray();
        } else if (request instanceof ReplicaSetRequest.InView view) {
            ByteWriter writer = begin(IN_VIEW, view.replicaSetId(), 0);
            writer.writeSigned(view.view());
            writer.writeBytes(encode(view.read()));
            return writer.toByteArray();
        } else if (request instanceof ReplicaSetRequest.EndTransactions ending) {
            return number(END_TRANSACTIONS, request, ending.table());
        } else if (request instanceof ReplicaSetRequest.ReadShard shard) {
            ByteWriter writer = begin(READ_SHARD, shard.replicaSetId(), ROOM);
            shard.read().write(writer);
            return writer.toByteArray();
        } else if (request instanceof ReplicaSetRequest.Journals) {
            return begin(JOURNALS, request.replicaSetId(), ROOM).toByteArray();
        } else if (request instanceof ReplicaSetRequest.ReadJournal journal) {
            ByteWriter writer = begin(READ_JOURNAL, journal.replicaSetId(), ROOM);
            writer.writeBytes(journal.range().from());
            writer.writeBytes(journal.range().to());
            return writer.toByteArray();
        } else if (request instanceof ReplicaSetRequest.LockAndRead locks) {
            ByteWriter writer = begin(LOCK_AND_READ, locks.replicaSetId(), ROOM);
            writer.writeBytes(locks.request().encode());
            writer.writeList(locks.storageKeys());
            return writer.toByteArray();
        } else if (request instanceof ReplicaSetRequest.StepLocks locks) {
            ByteWriter writer = begin(STEP_LOCKS, locks.replicaSetId(), ROOM);
            writer.writeBytes(locks.request().encode());
            return writer.toByteArray();
        } else if (request instanceof ReplicaSetRequest.Unchecked unchecked) {
            ByteWriter writer = begin(UNCHECKED, unchecked.replicaSetId(), 0);
            writer.writeBytes(encode(unchecked.read()));
            return writer.toByteArray();
        } else if (request instanceof ReplicaSetRequest.IndexedPosition position) {
            ByteWriter writer = begin(INDEXED_POSITION, position.replicaSetId(), 0);
            writer.writeVariable(position.table());
            writer.writeByte(position.catchesUp() ? 1 : 0);
            return writer.toByteArray();
        } else if (request instanceof ReplicaSetRequest.CheckReads reads) {
            ByteWriter writer = begin(CHECK_READS, reads.replicaSetId(), ROOM);
            reads.check().write(writer);
            writer.writeVariable(reads.toWitness().size());
            reads.toWitness().forEach(writer::writeVariable);
            return writer.toByteArray();
        } else if (request instanceof ReplicaSetRequest.Witnessed witnessed) {
            return witnessed(witnessed);
        } else if (request instanceof ReplicaSetRequest.Term) {
            return begin(TERM, request.replicaSetId(), 0).toByteArray();
        } else if (request instanceof ReplicaSetRequest.SearchVectors search) {
            ByteWriter writer = begin(SEARCH_VECTORS, search.replicaSetId(), ROOM);
            SearchEncoding.write(writer, search.search());
            return writer.toByteArray();
        } else if (request instanceof ReplicaSetRequest.VectorStates states) {
            return number(VECTOR_STATES, request, states.table());
        } else if (request instanceof Sizes sizes) {
            return number(SIZES, request, sizes.table());
        } else if (request instanceof Load load) {
            return number(LOAD, request, load.partition());
        } else if (request instanceof Leader) {
            return begin(LEADER, request.replicaSetId(), 0).toByteArray();
        }
        throw new IllegalStateException("a request without an encoding: " + request);
    }

    /** The bytes of a {@link Propose} of commands that are bytes already. */
    static byte[] encodeCommands(int replicaSetId, List<byte[]> commands) {
        ByteWriter writer = begin(PROPOSE, replicaSetId, 0);
        writer.writeList(commands);
        return writer.toByteArray();
    }

    private static ByteWriter begin(int kind, int replicaSetId, int room) {
        ByteWriter writer = new ByteWriter(ROOM + room);
        writer.writeByte(VERSION);
        writer.writeByte(kind);
        writer.writeVariable(replicaSetId);
        return writer;
    }

    private static byte[] number(int kind, ReplicaSetRequest request, long number) {
        ByteWriter writer = begin(kind, request.replicaSetId(), 0);
        writer.writeVariable(number);
        return writer.toByteArray();
    }

    private static byte[] read(int kind, ReplicaSetRequest request, boolean consistent, byte[] what) {
        ByteWriter writer = begin(kind, request.replicaSetId(), what.length);
        writer.writeByte(consistent ? 1 : 0);
        writer.writeBytes(what);
        return writer.toByteArray();
    }

    /**
     * The request of some bytes, which must not be changed afterwards.
     *
     * @throws io.partita.engine.api.error.StoreException CORRUPTION if the bytes are not exactly one request
     */
    static ReplicaSetRequest decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A request to a replica set");
        int version = reader.readByte();
        if (version != VERSION) {
            throw reader.corrupt("its version is " + version + ", and this process reads only version " + VERSION);
        }
        int kind = reader.readByte();
        ReplicaSetRequest request = read(kind, reader.readVariableInt(), reader);
        reader.checkEnd();
        return request;
    }

    private static ReplicaSetRequest read(int kind, int replicaSetId, ByteReader reader) {
        return switch (kind) {
            case PROPOSE ->
                new Propose(
                        replicaSetId,
                        reader.readList().stream().map(CommandEncoding::decode).toList());
            case REST -> new Rest(replicaSetId, reader.readVariableLong());
            case ITEMS -> {
                boolean consistent = reader.readFlag();
                yield new Items(replicaSetId, ReadEncoding.decodeKeys(reader.readBytes()), consistent);
            }
            case READ_PAGE -> {
                boolean consistent = reader.readFlag();
                yield new ReadPage(replicaSetId, ReadEncoding.decodeRequest(reader.readBytes()), consistent);
            }
            case COUNT -> {
                boolean consistent = reader.readFlag();
                yield new Count(replicaSetId, ReadEncoding.decodeRequest(reader.readBytes()), consistent);
            }
            case AWAIT_INDEXES -> new AwaitIndexes(replicaSetId, reader.readVariableInt());
            case CATCH_UP_INDEXES ->
                new CatchUpIndexes(replicaSetId, reader.readVariableInt(), reader.readList(HashRange::read));
            case STEP_VIEW -> new ReplicaSetRequest.StepView(replicaSetId, ViewStepEncoding.read(reader));
            case IN_VIEW -> new ReplicaSetRequest.InView(reader.readSignedLong(), innerRead(reader, COUNT));
            case UNCHECKED -> new ReplicaSetRequest.Unchecked(innerRead(reader, COUNT));
            case INDEXED_POSITION ->
                new ReplicaSetRequest.IndexedPosition(replicaSetId, reader.readVariableInt(), reader.readFlag());
            case CHECK_READS ->
                new ReplicaSetRequest.CheckReads(
                        replicaSetId, ReadCheck.read(reader), reader.readList(ByteReader::readVariableInt));
            case WITNESSED ->
                new ReplicaSetRequest.Witnessed(
                        ReplicaSetAnswer.address(reader), reader.readVariableLong(), innerRead(reader, CHECK_READS));
            case TERM -> new ReplicaSetRequest.Term(replicaSetId);
            case END_TRANSACTIONS -> new ReplicaSetRequest.EndTransactions(replicaSetId, reader.readVariableInt());
            case READ_SHARD -> new ReplicaSetRequest.ReadShard(replicaSetId, ShardRead.read(reader));
            case JOURNALS -> new ReplicaSetRequest.Journals(replicaSetId);
            case READ_JOURNAL ->
                new ReplicaSetRequest.ReadJournal(replicaSetId, new KeyRange(reader.readBytes(), reader.readBytes()));
            case LOCK_AND_READ ->
                new ReplicaSetRequest.LockAndRead(
                        replicaSetId, LockRequest.decode(reader.readBytes()), reader.readList());
            case STEP_LOCKS -> new ReplicaSetRequest.StepLocks(replicaSetId, LockRequest.decode(reader.readBytes()));
            case SEARCH_VECTORS -> new ReplicaSetRequest.SearchVectors(replicaSetId, SearchEncoding.readSearch(reader));
            case VECTOR_STATES -> new ReplicaSetRequest.VectorStates(replicaSetId, reader.readVariableInt());
            case SIZES -> new Sizes(replicaSetId, reader.readVariableInt());
            case LOAD -> new Load(replicaSetId, reader.readVariableInt());
            case LEADER -> new Leader(replicaSetId);
            default -> throw reader.corrupt("no request is of the kind " + kind);
        };
    }

    private static byte[] witnessed(ReplicaSetRequest.Witnessed request) {
        byte[] read = encode(request.read());
        ByteWriter writer = begin(WITNESSED, request.replicaSetId(), read.length);
        writer.writeString(request.member().host());
        writer.writeVariable(request.member().port());
        writer.writeVariable(request.term());
        writer.writeBytes(read);
        return writer.toByteArray();
    }

    /** A request within another. It asks for items or a page, or is of one other kind. */
    private static ReplicaSetRequest innerRead(ByteReader reader, int otherKind) {
        byte[] read = reader.readBytes();
        if (read.length < 2 || (read[1] != ITEMS && read[1] != READ_PAGE && read[1] != otherKind)) {
            throw reader.corrupt("the request within it is no read");
        }
        return decode(read);
    }

    private static byte[] catchUp(CatchUpIndexes request) {
        ByteWriter writer = begin(CATCH_UP_INDEXES, request.replicaSetId(), 0);
        writer.writeVariable(request.table());
        writer.writeVariable(request.ranges().size());
        for (HashRange range : request.ranges()) {
            range.write(writer);
        }
        return writer.toByteArray();
    }
}
