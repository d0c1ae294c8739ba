package io.partita.engine.cluster.replicaset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.AwaitIndexes;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Items;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Leader;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Propose;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.ReadPage;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Rest;
import io.partita.engine.cluster.replicaset.ReplicaSetRequest.Sizes;
import io.partita.engine.consensus.encoding.AnswerEncoding;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.ShardKeys;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.shards.ShardRead;
import io.partita.engine.partitions.partition.vectors.RangeSearch;
import io.partita.engine.partitions.replicaset.PartitionLoad;
import io.partita.engine.partitions.replicaset.PartitionLoad.Demand;
import io.partita.engine.partitions.replicaset.ReadCheck;
import io.partita.engine.partitions.replicaset.ViewStep;
import io.partita.engine.partitions.replicaset.WritePauses;
import io.partita.tck.fixtures.Seeds;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReplicaSetRequestEncodingTest {
    private static final byte[] KEY = {1, 2, 3};
    private static final PageRequest PAGE = new PageRequest(
            Keyspace.ofTable(7, Samples.PK_SK),
            new KeyRange(KEY, new byte[] {9}),
            true,
            new PageRequest.Evaluation(Samples.equal("v", 1), Projection.ALL, false, null),
            new PageRequest.Bounds(10, 1 << 20));
    private static final List<ReplicaSetRequest> EXAMPLES = List.of(
            new Propose(
                    300,
                    List.of(
                            new ItemCommand.DeleteItem(KEY, Samples.equal("v", 1), true),
                            new ItemCommand.PutItem(KEY, Samples.item("pk", "a"), null, false))),
            new Propose(1, List.of()),
            new Rest(2, Long.MAX_VALUE),
            new Items(3, List.of(KEY, new byte[0]), true),
            new Items(3, List.of(), false),
            new ReadPage(4, PAGE, true),
            new ReplicaSetRequest.Count(4, PAGE, false),
            new AwaitIndexes(5, 70),
            new ReplicaSetRequest.CatchUpIndexes(5, 70, List.of(HashRange.ALL, HashRange.part(1, 3))),
            new ReplicaSetRequest.StepView(
                    5,
                    new ViewStep.Open(
                            -7,
                            new WritePauses.Turn(3, 1L << 40, -7),
                            KeyRanges.of(List.of(PAGE.range())),
                            ViewStep.Basis.COMMON_MOMENT,
                            Duration.ofHours(24),
                            Duration.ofMinutes(1))),
            new ReplicaSetRequest.StepView(5, new ViewStep.Settle(-7, 1L << 50, List.of(70, 71), true)),
            new ReplicaSetRequest.StepView(
                    5,
                    new ViewStep.Open(
                            -7,
                            null,
                            KeyRanges.NONE,
                            ViewStep.Basis.MARKED_MOMENT,
                            Duration.ofHours(1),
                            Duration.ZERO)),
            new ReplicaSetRequest.StepView(5, new ViewStep.Mark(-7, 1L << 50, List.of(5, 300))),
            new ReplicaSetRequest.StepView(5, new ViewStep.CheckMark(-7)),
            new ReplicaSetRequest.StepView(5, new ViewStep.Seal(-7)),
            new ReplicaSetRequest.StepView(5, new ViewStep.Resume(-7)),
            new ReplicaSetRequest.EndTransactions(5, 70),
            new ReplicaSetRequest.StepView(5, new ViewStep.Renew(-7)),
            new ReplicaSetRequest.StepView(5, new ViewStep.Release(-7)),
            new ReplicaSetRequest.InView(-7, new ReadPage(4, PAGE, false)),
            new ReplicaSetRequest.ReadShard(6, new ShardRead(80, new ShardKeys(81, 1L << 40, -1), 9, 1L << 50, 100)),
            new ReplicaSetRequest.LockAndRead(
                    3,
                    new LockRequest(
                            LockRequest.Step.TRY,
                            "owner",
                            List.of(new Lock("things", PrimaryKey.of(AttributeValue.of(1)), LockMode.FOR_UPDATE)),
                            List.of()),
                    List.of(new byte[] {1, 2})),
            new ReplicaSetRequest.StepLocks(
                    6,
                    new LockRequest(
                            LockRequest.Step.AWAIT,
                            "owner",
                            List.of(new Lock("t", PrimaryKey.of(AttributeValue.of(7)), LockMode.SHARE)),
                            List.of(1, 2))),
            new ReplicaSetRequest.Journals(6),
            new ReplicaSetRequest.ReadJournal(6, new Journal(80, 1L << 40).between(1, 1L << 50)),
            new ReplicaSetRequest.Unchecked(new ReadPage(4, PAGE, false)),
            new ReplicaSetRequest.IndexedPosition(5, 70, true),
            new ReplicaSetRequest.CheckReads(
                    5,
                    new ReadCheck(
                            List.of(new ReadCheck.Read(1L << 40, KeyRanges.of(PAGE.ranges()))),
                            List.of(new ReadCheck.Source(70, 9, KeyRanges.of(PAGE.ranges()), KeyRanges.NONE)),
                            true),
                    List.of(6, 300)),
            new ReplicaSetRequest.Witnessed(new HostAndPort("host", 8_000), 12, new Items(3, List.of(KEY), true)),
            new ReplicaSetRequest.Term(6),
            new ReplicaSetRequest.SearchVectors(
                    6,
                    new RangeSearch(
                            80,
                            KeyRanges.of(PAGE.ranges()),
                            SearchRequest.of("things", "near", new float[] {1.5f, -2}, 10)
                                    .where(Samples.equal("v", 1)))),
            new ReplicaSetRequest.VectorStates(6, 80),
            new Sizes(6, 80),
            new ReplicaSetRequest.Load(6, 81),
            new Leader(0));

    @Test
    void everyRequestComesBack() {
        for (ReplicaSetRequest request : EXAMPLES) {
            byte[] bytes = ReplicaSetRequestEncoding.encode(request);
            assertThat(ReplicaSetRequestEncoding.isOne(bytes)).isTrue();
            ReplicaSetRequest read = ReplicaSetRequestEncoding.decode(bytes);
            assertThat(read).hasSameClassAs(request);
            assertThat(read.replicaSetId()).isEqualTo(request.replicaSetId());
            assertThat(ReplicaSetRequestEncoding.encode(read)).isEqualTo(bytes);
        }
        assertThat(EXAMPLES.stream().map(Object::getClass).distinct())
                .hasSize(ReplicaSetRequest.class.getPermittedSubclasses().length);
    }

    @Test
    void damagedRequestsAreRefusedAndNothingWorse() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = ReplicaSetRequestEncoding.encode(EXAMPLES.get(random.nextInt(EXAMPLES.size())));
            byte[] damaged =
                    random.nextBoolean() ? Arrays.copyOf(bytes, random.nextInt(bytes.length + 3)) : bytes.clone();
            if (damaged.length > 0) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            }
            try {
                ReplicaSetRequest read = ReplicaSetRequestEncoding.decode(damaged);
                assertThat(read.replicaSetId()).isGreaterThanOrEqualTo(0);
            } catch (StoreException refused) {
                assertThat(refused.code()).isEqualTo(ErrorCode.CORRUPTION);
            }
        }
    }

    @Test
    void anotherVersionIsSaid() {
        byte[] bytes = ReplicaSetRequestEncoding.encode(new Leader(1));
        bytes[0] = 2;
        StoreException refused =
                catchThrowableOfType(StoreException.class, () -> ReplicaSetRequestEncoding.decode(bytes));
        assertThat(refused).hasMessageContaining("version is 2").hasMessageContaining("only version 1");
    }

    @Test
    void answersComeBack() {
        ReplicaSetAnswer given =
                new ReplicaSetAnswer(new HostAndPort("host", 8_000), 0, new AnswerEncoding.Given<>(KEY));
        ReplicaSetAnswer read = ReplicaSetAnswer.decode(given.encode());
        assertThat(read.leader()).isEqualTo(given.leader());
        assertThat(read.content().get()).isEqualTo(KEY);
        StoreException refusal = new StoreException(ErrorCode.MOVED, "not any more");
        ReplicaSetAnswer refused =
                ReplicaSetAnswer.decode(new ReplicaSetAnswer(null, 0, new AnswerEncoding.Refused<>(refusal)).encode());
        assertThat(refused.leader()).isNull();
        StoreException arrived = catchThrowableOfType(
                StoreException.class, () -> refused.content().get());
        assertThat(arrived.code()).isEqualTo(ErrorCode.MOVED);
        assertThat(arrived).hasMessage("not any more");
        Map<Integer, Size> sizes = Map.of(1, new Size(2, 3), 400, new Size(1L << 40, 1L << 50));
        assertThat(SizeList.decode(SizeList.encode(sizes))).isEqualTo(sizes);
        for (PartitionLoad load : List.of(
                new PartitionLoad(new Size(3, 1L << 40), null, Demand.NONE),
                new PartitionLoad(
                        new Size(-1, -2),
                        KeyPosition.of(Long.MIN_VALUE),
                        new Demand(Long.MAX_VALUE, KeyPosition.of(-1L))),
                new PartitionLoad(Size.ZERO, new KeyPosition(0, new byte[] {32, 97}), Demand.NONE))) {
            assertThat(LoadAnswer.decode(LoadAnswer.encode(load))).isEqualTo(load);
        }
    }
}
