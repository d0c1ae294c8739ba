package io.partita.engine.cluster.replicaset;

import io.partita.engine.api.Pending;
import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.consensus.encoding.AnswerEncoding;
import io.partita.engine.consensus.encoding.CommandEncoding;
import io.partita.engine.consensus.encoding.ReadEncoding;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.journals.JournalBacklog;
import io.partita.engine.partitions.partition.journals.JournalPage;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PartialPage;
import io.partita.engine.partitions.partition.shards.ShardPage;
import io.partita.engine.partitions.partition.shards.ShardRead;
import io.partita.engine.partitions.partition.vectors.RangeSearch;
import io.partita.engine.partitions.replicaset.LocksWithRows;
import io.partita.engine.partitions.replicaset.PartitionLoad;
import io.partita.engine.partitions.replicaset.ReadCheck;
import io.partita.engine.partitions.replicaset.ReplicaSet;
import io.partita.engine.partitions.replicaset.SetReads;
import io.partita.engine.partitions.replicaset.ViewStep;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The replica of a set in another process: asks it, once, and waits for the answer, except that proposals are on their way
 * before they are waited for. Whatever the answer is, it says who leads.
 */
final class RemoteReplica implements ReplicaSet {
    private final int replicaSetId;
    private final HostAndPort address;
    private final CallerContext caller;
    private final KnownLeader knownLeader;
    private final SeenIndex seen;
    private final SetReads current;
    private final SharedRequests shared = new SharedRequests(this);

    RemoteReplica(
            int replicaSetId, HostAndPort address, CallerContext caller, KnownLeader knownLeader, SeenIndex seen) {
        this.replicaSetId = replicaSetId;
        this.address = address;
        this.caller = caller;
        this.knownLeader = knownLeader;
        this.seen = seen;
        this.current = new RemoteReads(replicaSetId, address, this::question);
    }

    int replicaSetId() {
        return replicaSetId;
    }

    @Override
    public List<Pending<Result>> propose(List<Command> commands) {
        Pending<byte[]> answer;
        try {
            answer = send(new ReplicaSetRequest.Propose(replicaSetId, commands));
        } catch (StoreException tooLarge) {
            return Collections.nCopies(commands.size(), Pending.failed(tooLarge));
        }
        RemoteProposals proposals = new RemoteProposals(this, commands.size(), answer);
        List<Pending<Result>> each = new ArrayList<>(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            int position = i;
            each.add(Pending.deferred(() -> proposals.await(position)));
        }
        return each;
    }

    @Override
    public Pending<Result> begin(Command command) {
        return shared.begin(command);
    }

    @Override
    public Pending<@Nullable Item> begin(byte[] storageKey, boolean consistent) {
        return shared.begin(storageKey, consistent);
    }

    @Override
    public @Nullable Item get(byte[] storageKey, boolean consistent) {
        return current.get(storageKey, consistent);
    }

    @Override
    public List<@Nullable Item> getEach(List<byte[]> storageKeys, boolean consistent) {
        return current.getEach(storageKeys, consistent);
    }

    @Override
    public PartialPage read(PageRequest request, boolean consistent) {
        return current.read(request, consistent);
    }

    @Override
    public Pending<PartialPage> beginRead(PageRequest request, boolean consistent) {
        return current.beginRead(request, consistent);
    }

    @Override
    public OptionalLong count(PageRequest request, boolean consistent) {
        return current.count(request, consistent);
    }

    @Override
    public Pending<Long> step(ViewStep step) {
        return question(new ReplicaSetRequest.StepView(replicaSetId, step)).map(RemoteReplica::number);
    }

    @Override
    public SetReads unchecked(boolean atLeader, LongConsumer position) {
        return new RemoteReads(
                replicaSetId,
                address,
                read -> question(new ReplicaSetRequest.Unchecked(read)).map(content -> {
                    position.accept(number(content));
                    return Arrays.copyOfRange(content, Long.BYTES, content.length);
                }));
    }

    @Override
    public Pending<Long> indexedPosition(int table, boolean catchesUp) {
        return question(new ReplicaSetRequest.IndexedPosition(replicaSetId, table, catchesUp))
                .map(RemoteReplica::number);
    }

    @Override
    public Pending<Boolean> check(ReadCheck check) {
        return check(check, List.of(), (id, term) -> {});
    }

    /** Also asks for the terms in which the member witnesses the reads of other replica sets. */
    Pending<Boolean> check(ReadCheck check, List<Integer> toWitness, ObjLongConsumer<Integer> terms) {
        return question(new ReplicaSetRequest.CheckReads(replicaSetId, check, toWitness))
                .map(content -> {
                    ByteBuffer answer = ByteBuffer.wrap(content);
                    boolean hasPassed = answer.getLong() == 1;
                    toWitness.forEach(id -> terms.accept(id, answer.getLong()));
                    return hasPassed;
                });
    }

    /** Asks for the term in which the member witnesses reads, and keeps no thread waiting. */
    Pending<Long> term(Duration patience) {
        return caller.messenger()
                .send(address, ReplicaSetRequestEncoding.encode(new ReplicaSetRequest.Term(replicaSetId)), patience)
                .map(answer -> number(ReplicaSetAnswer.decode(answer).content().get()));
    }

    private static long number(byte[] content) {
        return ByteBuffer.wrap(content).getLong();
    }

    @Override
    public SetReads view(long id) {
        return new RemoteReads(replicaSetId, address, read -> question(new ReplicaSetRequest.InView(id, read)));
    }

    @Override
    public void awaitIndexes(int table) {
        byte[] unused = ask(new ReplicaSetRequest.AwaitIndexes(replicaSetId, table), content -> content);
    }

    @Override
    public LockAnswer lock(LockRequest request) {
        return ask(new ReplicaSetRequest.StepLocks(replicaSetId, request), LockAnswer::decode);
    }

    @Override
    public LocksWithRows lockAndRead(LockRequest request, List<byte[]> storageKeys) {
        return ask(new ReplicaSetRequest.LockAndRead(replicaSetId, request, storageKeys), content -> {
            ByteReader reader = new ByteReader(content, 0, content.length, "An answer with locks and rows");
            return new LocksWithRows(
                    LockAnswer.decode(reader.readBytes()),
                    ReadEncoding.decodeItems(reader.readBytes()).get());
        });
    }

    @Override
    public void endTransactions(int table) {
        ask(new ReplicaSetRequest.EndTransactions(replicaSetId, table), content -> content);
    }

    @Override
    public boolean catchUpIndexes(int table, List<HashRange> ranges) {
        return ask(
                new ReplicaSetRequest.CatchUpIndexes(replicaSetId, table, ranges),
                content -> content.length == 1 && content[0] == 1);
    }

    @Override
    public ShardPage read(ShardRead read) {
        return ask(new ReplicaSetRequest.ReadShard(replicaSetId, read), ShardPage::decode);
    }

    @Override
    public List<JournalBacklog> journals() {
        return ask(new ReplicaSetRequest.Journals(replicaSetId), JournalBacklog::decode);
    }

    @Override
    public SearchResponse search(RangeSearch search) {
        return ask(new ReplicaSetRequest.SearchVectors(replicaSetId, search), SearchEncoding::decodeResponse);
    }

    @Override
    public Map<String, TableDescription.IndexDescription> vectorStates(int table) {
        return ask(new ReplicaSetRequest.VectorStates(replicaSetId, table), SearchEncoding::decodeStates);
    }

    @Override
    public JournalPage readJournal(KeyRange range) {
        return ask(new ReplicaSetRequest.ReadJournal(replicaSetId, range), JournalPage::decode);
    }

    @Override
    public Map<Integer, Size> sizes(int table) {
        return ask(new ReplicaSetRequest.Sizes(replicaSetId, table), SizeList::decode);
    }

    @Override
    public PartitionLoad load(int partition) {
        return ask(new ReplicaSetRequest.Load(replicaSetId, partition), LoadAnswer::decode);
    }

    /** Has it say who leads. */
    void greet() {
        byte[] unused = ask(new ReplicaSetRequest.Leader(replicaSetId), content -> content);
    }

    /** Sends a request at once. The result waits for the content of its answer. */
    private Pending<byte[]> question(ReplicaSetRequest request) {
        Pending<byte[]> sent = send(request);
        return Pending.deferred(() -> await(sent));
    }

    private <T> T ask(ReplicaSetRequest request, Function<byte[], T> reading) {
        return reading.apply(await(send(request)));
    }

    Pending<byte[]> send(ReplicaSetRequest request) {
        long term = needsBarrier(request) ? caller.hosted().witnessTerm(replicaSetId) : 0;
        return send(ReplicaSetRequestEncoding.encode(
                term == 0 ? request : new ReplicaSetRequest.Witnessed(caller.address(), term, request)));
    }

    private static boolean needsBarrier(ReplicaSetRequest request) {
        return request instanceof ReplicaSetRequest.CheckReads
                || (request instanceof ReplicaSetRequest.Items items && items.consistent())
                || (request instanceof ReplicaSetRequest.ReadPage page && page.consistent());
    }

    /** @param commands as {@link CommandEncoding} has them */
    Pending<byte[]> sendCommands(List<byte[]> commands) {
        return send(ReplicaSetRequestEncoding.encodeCommands(replicaSetId, commands));
    }

    private Pending<byte[]> send(byte[] request) {
        return caller.messenger().send(address, request, caller.patience().request());
    }

    /**
     * The content of an answer.
     *
     * @throws StoreException why there is none
     */
    private byte[] await(Pending<byte[]> sent) {
        return content(caller.patience().waiting().await(sent));
    }

    /** What is read of an answer that is there. */
    <T> T read(Pending<byte[]> answered, Function<byte[], T> reading) {
        byte[] content = content(answered.get());
        return readable(() -> reading.apply(content));
    }

    private byte[] content(byte[] bytes) {
        ReplicaSetAnswer answer = readable(() -> ReplicaSetAnswer.decode(bytes));
        knownLeader.hear(address, answer.leader());
        seen.see(answer.applied());
        return answer.content().get();
    }

    /** What came of commands, of which as many were sent. */
    List<AnswerEncoding<Result>> results(Pending<byte[]> sent, int count) {
        List<AnswerEncoding<Result>> results = new ArrayList<>(count);
        try {
            byte[] content = await(sent);
            ResultList some = readable(() -> ResultList.decode(content));
            results.addAll(some.results());
            while (some.ticket() != ResultList.NO_REST && results.size() < count) {
                long ticket = some.ticket();
                some = readable(() -> rest(ticket));
                results.addAll(some.results());
            }
            if (results.size() != count) {
                results.clear();
                throw unknown(new IllegalStateException("the answer has not as many results as there were commands"));
            }
        } catch (StoreException failure) {
            while (results.size() < count) {
                results.add(new AnswerEncoding.Refused<>(failure));
            }
        }
        return results;
    }

    private ResultList rest(long ticket) {
        byte[] content = await(send(new ReplicaSetRequest.Rest(replicaSetId, ticket)));
        return ResultList.decode(content);
    }

    /** What is read, if it can be: that it cannot says nothing about what the other process has done. */
    private <T> T readable(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (StoreException unreadable) {
            throw unknown(unreadable);
        }
    }

    private StoreException unknown(Exception cause) {
        return unknown(String.valueOf(cause.getMessage()), cause);
    }

    StoreException unknown(String why, @Nullable Exception cause) {
        return new StoreException(
                ErrorCode.UNKNOWN_OUTCOME,
                "A request to the node at " + address + " has an unknown outcome: " + why,
                cause);
    }
}
