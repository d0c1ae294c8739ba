package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.WaitingThreads;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.AwaitIndexes;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.CatchUpIndexes;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Count;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Items;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Load;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Propose;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.ReadPage;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Rest;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Sizes;
import io.partita.engine.consensus.encoding.AnswerEncoding;
import io.partita.engine.consensus.encoding.ReadEncoding;
import io.partita.engine.consensus.encoding.ResultEncoding;
import io.partita.engine.messaging.MessageHandler;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.metadata.NodeRegistration;
import io.partita.engine.partitions.partition.journals.JournalBacklog;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.replicaset.LocksWithRows;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.partitions.replicaset.ViewStep;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests of other nodes from the replicas of this one. Failures are part of the answer. Writes keep no
 * thread waiting for the log; strong reads wait for the leader's read index.
 */
public final class ReplicaSetHandler implements MessageHandler {
    /** A longer check would keep the other requests of its connection waiting. */
    private static final int MOST_BYTES_AT_ONCE = 4 << 10;

    private final HostedReplicaSets sets;
    private final HostAndPort self;
    private final int answerBytes;
    private final Consumer<NodeRegistration> admission;
    private final UnclaimedResults unclaimed = new UnclaimedResults();
    private final WaitingThreads waiting = new WaitingThreads();

    /**
     * A handler of one process.
     *
     * @param self where this process takes requests
     * @param messageBytes the most bytes of an answer
     * @param admission throws a StoreException if a node that asks to register must not; it may block
     */
    public ReplicaSetHandler(
            HostedReplicaSets sets, HostAndPort self, int messageBytes, Consumer<NodeRegistration> admission) {
        this.admission = admission;
        this.sets = sets;
        this.self = self;
        this.answerBytes = messageBytes - ReplicaSetAnswer.BYTES;
    }

    /** Whether a request, by its kind, is for this handler. */
    public static boolean takes(byte[] request) {
        return ReplicaSetRequestEncoding.isOne(request);
    }

    @Override
    public Pending<byte[]> handle(byte[] bytes) {
        ReplicaSetRequest request;
        try {
            request = ReplicaSetRequestEncoding.decode(bytes);
        } catch (StoreException unreadable) {
            return Pending.of(new ReplicaSetAnswer(null, 0, new AnswerEncoding.Refused<>(unreadable)).encode());
        }
        if (request instanceof Propose propose) {
            return propose(propose);
        }
        return Pending.of(sealed(request, () -> answer(request, hosted(request))));
    }

    @Override
    public byte @Nullable [] answerAtOnce(byte[] bytes, boolean mayUseDisk) {
        if (bytes.length > MOST_BYTES_AT_ONCE || !ReplicaSetRequestEncoding.isOfWitness(bytes)) {
            return null;
        }
        try {
            ReplicaSetRequest request = ReplicaSetRequestEncoding.decode(bytes);
            if (!(request instanceof ReplicaSetRequest.Witnessed witnessed)) {
                return sealed(request, () -> answer(request, hosted(request)));
            }
            ReplicaSetRequest read = witnessed.read();
            boolean isBrief = read instanceof ReplicaSetRequest.CheckReads
                    || (mayUseDisk
                            && read instanceof Items items
                            && items.storageKeys().size() == 1);
            ReplicaSet set =
                    isBrief ? sets.witnessedAtOnce(read.replicaSetId(), witnessed.member(), witnessed.term()) : null;
            return set == null ? null : sealed(read, () -> answer(read, set));
        } catch (StoreException leftToHandle) {
            return null;
        }
    }

    /** The log is not waited for: the answer is made when the last command has been applied, by the thread that applied it. */
    private Pending<byte[]> propose(Propose request) {
        List<Pending<Result>> proposals;
        try {
            ReplicaSet set = hosted(request);
            for (Command command : request.commands()) {
                if (command instanceof MetadataCommand.RegisterNode register) {
                    admission.accept(register.registration());
                }
            }
            proposals = set.propose(request.commands());
        } catch (RuntimeException failure) {
            return Pending.of(sealed(request, () -> {
                throw failure;
            }));
        }
        CompletableFuture<List<Pending<Result>>> applied = new CompletableFuture<>();
        AtomicInteger left = new AtomicInteger(proposals.size() + 1);
        Runnable ended = () -> {
            if (left.decrementAndGet() == 0) {
                applied.complete(proposals);
            }
        };
        proposals.forEach(proposal -> proposal.onEnd(ended));
        ended.run();
        return Pending.from(applied).map(all -> sealed(request, () -> results(all)));
    }

    private ReplicaSet hosted(ReplicaSetRequest request) {
        ReplicaSet set = sets.set(request.replicaSetId());
        if (set == null) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE, "The node at " + self + " has no replica of set " + request.replicaSetId());
        }
        return set;
    }

    /** An answer, or why there is none, with who leads. */
    private byte[] sealed(ReplicaSetRequest request, Supplier<byte[]> answering) {
        AnswerEncoding<byte[]> content;
        try {
            content = new AnswerEncoding.Given<>(answering.get());
        } catch (StoreException refused) {
            content = new AnswerEncoding.Refused<>(refused);
        } catch (RuntimeException defect) {
            content = new AnswerEncoding.Refused<>(new StoreException(
                    ErrorCode.INTERNAL, "A request failed unexpectedly; please report this: " + defect, defect));
        }
        return new ReplicaSetAnswer(
                        sets.leader(request.replicaSetId()), sets.appliedIndex(request.replicaSetId()), content)
                .encode();
    }

    private byte[] answer(ReplicaSetRequest request, ReplicaSet set) {
        if (request instanceof Rest rest) {
            return rest(rest.ticket());
        } else if (request instanceof Items || request instanceof ReadPage || request instanceof Count) {
            return read(request, set);
        } else if (request instanceof ReplicaSetRequest.InView view) {
            return read(view.read(), set.view(view.view()));
        } else if (request instanceof ReplicaSetRequest.StepView view) {
            if (view.step() instanceof ViewStep.Open) {
                requireLeading(view);
            }
            return number(set.step(view.step()).get());
        } else if (request instanceof ReplicaSetRequest.Unchecked unchecked) {
            return unchecked(unchecked.read(), set);
        } else if (request instanceof ReplicaSetRequest.IndexedPosition position) {
            if (position.catchesUp()) {
                requireLeading(position);
            }
            return number(
                    set.indexedPosition(position.table(), position.catchesUp()).get());
        } else if (request instanceof ReplicaSetRequest.CheckReads reads) {
            return checked(reads, set);
        } else if (request instanceof ReplicaSetRequest.Witnessed witnessed) {
            ReplicaSet current = sets.witnessed(witnessed.replicaSetId(), witnessed.member(), witnessed.term());
            return answer(witnessed.read(), current == null ? set : current);
        } else if (request instanceof ReplicaSetRequest.Term) {
            return number(sets.witnessTerm(request.replicaSetId()));
        } else if (request instanceof AwaitIndexes indexes) {
            requireLeading(indexes);
            set.awaitIndexes(indexes.table());
            return new byte[0];
        } else if (request instanceof CatchUpIndexes indexes) {
            requireLeading(indexes);
            return new byte[] {(byte) (set.catchUpIndexes(indexes.table(), indexes.ranges()) ? 1 : 0)};
        } else if (request instanceof ReplicaSetRequest.EndTransactions ending) {
            requireLeading(ending);
            set.endTransactions(ending.table());
            return new byte[0];
        } else if (request instanceof ReplicaSetRequest.ReadShard shard) {
            return set.read(shard.read()).encode();
        } else if (request instanceof ReplicaSetRequest.Journals) {
            return JournalBacklog.encode(set.journals());
        } else if (request instanceof ReplicaSetRequest.ReadJournal journal) {
            return set.readJournal(journal.range()).encode();
        } else if (request instanceof ReplicaSetRequest.StepLocks locks) {
            requireLeading(locks);
            return waiting.answer(locks.request(), set::lock).encode();
        } else if (request instanceof ReplicaSetRequest.LockAndRead locks) {
            requireLeading(locks);
            return encode(set.lockAndRead(locks.request(), locks.storageKeys()));
        } else if (request instanceof ReplicaSetRequest.SearchVectors search) {
            return SearchEncoding.encode(set.search(search.search()));
        } else if (request instanceof ReplicaSetRequest.VectorStates states) {
            return SearchEncoding.encode(set.vectorStates(states.table()));
        } else if (request instanceof Sizes sizes) {
            return SizeList.encode(set.sizes(sizes.table()));
        } else if (request instanceof Load load) {
            return LoadAnswer.encode(set.load(load.partition()));
        }
        // Who leads, which every answer says.
        return new byte[0];
    }

    private static byte[] encode(LocksWithRows answer) {
        byte[] rows = ReadEncoding.encodeItems(new AnswerEncoding.Given<>(answer.rows()));
        ByteWriter writer = new ByteWriter(2 * rows.length);
        writer.writeBytes(answer.locks().encode());
        writer.writeBytes(rows);
        return writer.toByteArray();
    }

    private static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    /** Whether the check has passed, and then the terms. */
    private byte[] checked(ReplicaSetRequest.CheckReads reads, ReplicaSet set) {
        ByteBuffer answer =
                ByteBuffer.allocate(Long.BYTES * (1 + reads.toWitness().size()));
        answer.putLong(set.check(reads.check()).get() ? 1 : 0);
        reads.toWitness().forEach(id -> answer.putLong(sets.witnessTerm(id)));
        return answer.array();
    }

    /** The position, and then the answer to the read. */
    private byte[] unchecked(ReplicaSetRequest request, ReplicaSet set) {
        AtomicLong position = new AtomicLong();
        byte[] read = read(request, set.unchecked(false, position::set));
        return ByteBuffer.allocate(Long.BYTES + read.length)
                .putLong(position.get())
                .put(read)
                .array();
    }

    private byte[] read(ReplicaSetRequest request, SetReads set) {
        if (request instanceof Count count) {
            return CountAnswer.encode(set.count(count.page(), count.consistent()));
        }
        return request instanceof Items items ? items(set, items) : page(set, (ReadPage) request);
    }

    private byte[] results(List<Pending<Result>> proposals) {
        List<byte[]> results = new ArrayList<>(proposals.size());
        long bytes = 0;
        for (int i = 0; i < proposals.size(); i++) {
            byte[] result = ResultEncoding.encode(result(proposals.get(i)));
            bytes += result.length + 5L;
            if (bytes > answerBytes && i > 0) {
                // What was awaited once can be awaited again.
                return ResultList.encode(results, unclaimed.keep(proposals.subList(i, proposals.size())));
            }
            results.add(result);
        }
        return ResultList.encode(results, ResultList.NO_REST);
    }

    private static AnswerEncoding<Result> result(Pending<Result> proposal) {
        try {
            return new AnswerEncoding.Given<>(proposal.get());
        } catch (StoreException refused) {
            return new AnswerEncoding.Refused<>(refused);
        }
    }

    private byte[] rest(long ticket) {
        List<Pending<Result>> proposals = unclaimed.claim(ticket);
        if (proposals == null) {
            throw new StoreException(
                    ErrorCode.UNKNOWN_OUTCOME,
                    "Some writes have an unknown outcome: the caller asked for their results too late");
        }
        return results(proposals);
    }

    /** As many of the items as fit into an answer, from the first on. */
    private byte[] items(SetReads set, Items request) {
        List<byte[]> keys = request.storageKeys();
        List<@Nullable Item> items = keys.size() == 1
                ? singleton(set.get(keys.get(0), request.consistent()))
                : set.getEach(keys, request.consistent());
        byte[] answer = ReadEncoding.encodeItems(new AnswerEncoding.Given<>(items));
        while (answer.length > answerBytes && items.size() > 1) {
            items = items.subList(0, items.size() / 2);
            answer = ReadEncoding.encodeItems(new AnswerEncoding.Given<>(items));
        }
        return answer;
    }

    private static List<@Nullable Item> singleton(@Nullable Item item) {
        List<@Nullable Item> items = new ArrayList<>(1);
        items.add(item);
        return items;
    }

    /** A page; if it does not fit into an answer, a shorter one, as if it had been full earlier. */
    private byte[] page(SetReads set, ReadPage request) {
        PageRequest asked = request.page();
        PartialPage page = set.read(asked, request.consistent());
        byte[] answer = ReadEncoding.encodePage(new AnswerEncoding.Given<>(page));
        while (answer.length > answerBytes && page.scannedCount() > 1) {
            asked = asked.upTo(page.scannedCount() / 2);
            page = set.read(asked, request.consistent());
            answer = ReadEncoding.encodePage(new AnswerEncoding.Given<>(page));
        }
        return answer;
    }

    /** Only the leader keeps indexes and locks, and closes times. */
    private void requireLeading(ReplicaSetRequest request) {
        if (!self.equals(sets.leader(request.replicaSetId()))) {
            throw new StoreException(
                    ErrorCode.UNAVAILABLE,
                    "The node at " + self + " does not lead the replica set " + request.replicaSetId());
        }
    }
}
