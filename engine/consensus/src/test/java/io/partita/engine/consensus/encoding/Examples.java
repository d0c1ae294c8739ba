package io.partita.engine.consensus.encoding;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.draft.Publication;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TableSettings.Throughput;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.ForkChanges;
import io.partita.engine.partitions.catalog.Locality;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.Command;
import io.partita.engine.partitions.command.IndexCommand.ApplyChanges;
import io.partita.engine.partitions.command.IndexCommand.BeginChanges;
import io.partita.engine.partitions.command.IndexCommand.CorrectSizes;
import io.partita.engine.partitions.command.IndexCommand.Correction;
import io.partita.engine.partitions.command.IndexCommand.FillEntries;
import io.partita.engine.partitions.command.IndexCommand.Mutation;
import io.partita.engine.partitions.command.IndexCommand.RecordFill;
import io.partita.engine.partitions.command.IndexCommand.Route;
import io.partita.engine.partitions.command.IndexCommand.SkipChanges;
import io.partita.engine.partitions.command.IndexCommand.TrimChanges;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.ItemCommand.DeleteItem;
import io.partita.engine.partitions.command.ItemCommand.PutItem;
import io.partita.engine.partitions.command.ItemCommand.UpdateItem;
import io.partita.engine.partitions.command.MeasureRows;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.command.MoveCommand.Arrival;
import io.partita.engine.partitions.command.MoveCommand.BeginMove;
import io.partita.engine.partitions.command.MoveCommand.ClearDirtyKeys;
import io.partita.engine.partitions.command.MoveCommand.CompleteMove;
import io.partita.engine.partitions.command.MoveCommand.DirtyKey;
import io.partita.engine.partitions.command.MoveCommand.Entry;
import io.partita.engine.partitions.command.MoveCommand.MoveEntries;
import io.partita.engine.partitions.command.MoveCommand.Progress;
import io.partita.engine.partitions.command.RepeatableRequest;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.Result.Written;
import io.partita.engine.partitions.command.ShareState;
import io.partita.engine.partitions.command.Stamped;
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
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.command.WriteRun;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Origin;
import io.partita.engine.partitions.keyspace.ShardKeys;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.metadata.ClusterIdentity;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.NodeRegistration;
import io.partita.engine.partitions.metadata.NodeRegistration.Role;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.SealedCredentials;
import io.partita.engine.partitions.metadata.TokenHomes;
import io.partita.engine.partitions.metadata.Work;
import io.partita.engine.partitions.partition.pages.PageRequest;
import io.partita.engine.partitions.partition.pages.PageRequest.Bounds;
import io.partita.engine.partitions.partition.pages.PageRequest.Evaluation;
import io.partita.engine.partitions.partition.pages.PartialPage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One of everything that is encoded, with every part that it can have. */
final class Examples {
    private static final byte[] KEY = {0x10, 0, 0, 0, 3, 0x61};
    private static final Arrival ARRIVAL = new Arrival(9, 31);
    private static final Route ROUTE = new Route(4, 9);
    private static final List<Mutation> MUTATIONS = List.of(
            new Mutation(1_000, new byte[] {0x30, 1}, new byte[] {1, 2, 3}), new Mutation(1_001, new byte[] {2}, null));

    private static final List<ItemCommand> WRITES =
            List.of(new PutItem(KEY, Samples.item("pk", "a", "v", 1), null, false), new DeleteItem(KEY, null, true));
    private static final TransactionId TRANSACTION = new TransactionId(1_700_000_000_000L, -2);
    private static final RepeatableRequest REQUEST =
            new RepeatableRequest("token", new byte[] {1, 2, 3}, 1_700_000_000_000L);

    private static final String DRAFT = "0123456789abcdef".repeat(2);
    private static final String FORK = new ForkName("table", DRAFT, 1).text();
    private static final long TIME = 1_700_000_000_000_000L;
    private static final Instant CREATED = Instant.parse("2026-01-02T03:04:05.678901234Z");

    private Examples() {}

    static List<Command> commands() {
        return List.of(
                new PutItem(KEY, Samples.item("pk", "a", "v", 1), null, false),
                new UpdateItem(KEY, Samples.key("a", 5), update(), condition(), true),
                new UpdateItem(KEY, Samples.key("a"), new Update(List.of()), null, false),
                new DeleteItem(KEY, new Condition.Exists(Path.of("pk")), true),
                new CatalogCommand.CreateTable(definition(), CREATED, 16, Placement.EMBEDDED),
                new CatalogCommand.CreateTable(definition(), CREATED, 16, new Placement(List.of(3, 1, 2_000))),
                new CatalogCommand.CreateTable(recorded(), CREATED, 16, Placement.EMBEDDED, true),
                new CatalogCommand.AlterTable("table", 1_000, recorded()),
                new PutItem(KEY, Samples.item("pk", "a"), null, false, Long.MAX_VALUE),
                new CatalogCommand.DropTable("table"),
                new CatalogCommand.TruncateTable("table"),
                new CatalogCommand.RedefineTable("table", TableDefinition.of("other", Samples.PK)),
                new CatalogCommand.CreateIndex(
                        "table",
                        Samples.global("index", "g", "s", IndexProjection.include(Set.of("x", "y"))),
                        Placement.EMBEDDED),
                new CatalogCommand.CreateIndex(
                        "table", Samples.global("index", "g", IndexProjection.ALL), new Placement(List.of(3, 1))),
                new CatalogCommand.ActivateIndex(3, 12),
                new CatalogCommand.DropIndex("table", "index"),
                new CatalogCommand.RenewTable(7),
                new CatalogCommand.LocateTable(7, 300, new Locality(2, Locality.Cause.OPTION)),
                new CatalogCommand.SwitchTimeToLive("table", "expires", true, 1_700_000_000_000L),
                new CatalogCommand.AgeStreams(1_700_000_000_000L),
                new UpkeepCommand.ExpireItems(List.of(new byte[] {1}, new byte[] {2, 3}), 1_700_000_000_000L),
                new UpkeepCommand.TrimShard(new ShardKeys(9, 1_700_000_000_000L, -1), 1_700_000_000_000_001L),
                new UpkeepCommand.RemoveShard(new ShardKeys(9, 1_700_000_000_000L, -1)),
                new CatalogCommand.KeepHistory("table", 35, 1_700_000_000_000L),
                new UpkeepCommand.TrimJournal(new Journal(7, 1_700_000_000_000L), 1_700_000_000_000_001L),
                new UpkeepCommand.ForgetTombstones(List.of(KEY), 1_700_000_000_000_001L),
                new UpkeepCommand.ConvertItems(3, 2, List.of(KEY), KEY),
                new ItemCommand.MergeItem(
                        KEY, Item.of(Map.of("pk", AttributeValue.of("a"))), new Origin(1_700_000_000_000_001L, "eu")),
                new ItemCommand.MergeItem(KEY, null, new Origin(1, "us")),
                new CatalogCommand.AdoptTable(table()),
                new CatalogCommand.ForgetTable(7, 1_000),
                new CatalogCommand.ForkTable("table", FORK),
                new CatalogCommand.MergeFork(FORK, FORK + "0"),
                new CatalogCommand.EndMerge(FORK, FORK + "0"),
                new CatalogCommand.CloseTables(new Publication(
                        DRAFT,
                        List.of(
                                new Publication.Replacement("table", 7, FORK, "renamed"),
                                new Publication.Replacement(null, 0, FORK + "0", "created"),
                                new Publication.Replacement("dropped", Long.MAX_VALUE, null, "dropped")))),
                new CatalogCommand.PublishForks(DRAFT, TIME),
                new CatalogCommand.EndDraft(DRAFT),
                new CatalogCommand.ReopenTables(DRAFT, 1_000),
                new UpkeepCommand.FoldLayers(7, 1_000, true),
                new WriteRun(WRITES, false),
                new CatalogCommand.AdoptTable(closed().table(FORK)),
                new CatalogCommand.AdoptTable(
                        new ForkChanges(closed()).published(DRAFT, TIME).table("renamed")),
                new CatalogCommand.MovePartition(9, 2, 3),
                new CatalogCommand.AdvanceMove(9, 1L << 33, CatalogCommand.MoveStep.FREEZE),
                new CatalogCommand.AdvanceMove(9, 3, CatalogCommand.MoveStep.THAW),
                new CatalogCommand.AdvanceMove(9, 3, CatalogCommand.MoveStep.FINISH),
                new CatalogCommand.AdvanceMove(9, 3, CatalogCommand.MoveStep.ABANDON),
                new CatalogCommand.RecordFilled(7, 12, 2),
                new CatalogCommand.SplitPartition(7, 9, -2L, 1_000),
                new CatalogCommand.ReportCopies(),
                new MetadataCommand.FoundCluster(new ClusterIdentity("c-1", "test")),
                new MetadataCommand.RegisterNode("c-1", registration(), 1_700_000_000_000L),
                new MetadataCommand.ChangeNode("node-a", ClusterNode.State.DRAINING, 12),
                new MetadataCommand.CreateSet(3, List.of("a", "b", "c")),
                new MetadataCommand.ChangeSet(3, List.of("a", "b", "d"), ReplicaSetMembers.State.ACTIVE, 13),
                new MetadataCommand.AddTask(1, new Work.CreateSet(3)),
                new MetadataCommand.AddTask(2, new Work.MovePartition(9, 2, 3)),
                new MetadataCommand.AddTask(3, new Work.ReplaceMember(3, "c", "d")),
                new MetadataCommand.AddTask(4, new Work.RetireSet(3)),
                new MetadataCommand.AddTask(5, new Work.DecommissionNode("c")),
                new MetadataCommand.AddTask(6, new Work.FillIndex(7, 12)),
                new MetadataCommand.AddTask(7, new Work.RebuildMember(3, "c")),
                new MetadataCommand.AddTask(8, new Work.CompleteSet(0)),
                new MeasureRows(new byte[] {0x10, 0, 0, 0, 3}, 1 << 20),
                new MetadataCommand.AdvanceTask(6, 2, "waits for set 3", 14),
                new MetadataCommand.FinishTask(6, 15),
                new MetadataCommand.RaiseFeatureLevel(2),
                new MetadataCommand.RaiseFeatureLevel(3),
                new ItemCommand.DeleteItem(
                        new byte[] {1}, Condition.equal(new Operand.Size(Path.of("a")), AttributeValue.of(1)), false),
                new ApplyChanges(ROUTE, new HashRange(1L << 62, -2), MUTATIONS),
                new FillEntries(ROUTE, 999, MUTATIONS),
                new RecordFill(12, 4, new byte[] {0x10, 0, 0, 0, 3, 0x61}),
                new TrimChanges(4, List.of(1_000L, 1_001L, 1_005L)),
                new SkipChanges(ROUTE, 1_005),
                new BeginChanges(9),
                new CorrectSizes(9, 1_005, List.of(new Correction(7, -3, -4_000), new Correction(12, 5, 1L << 40))),
                new BeginMove(ARRIVAL),
                new MoveEntries(
                        ARRIVAL,
                        2,
                        List.of(new Entry(KEY, new byte[] {1, 2}), new Entry(new byte[] {1}, null)),
                        new byte[] {3}),
                new MoveEntries(ARRIVAL, 3, List.of(), null),
                new CompleteMove(ARRIVAL, 3, 1_005, List.of(new Progress(4, 999)), 0),
                new ClearDirtyKeys(9, List.of(new DirtyKey(KEY, 1_005))),
                new ItemCommand.CheckItem(KEY, new Condition.Exists(Path.of("pk")), true),
                new WriteTogether(TRANSACTION, WRITES, null),
                new WriteTogether(TRANSACTION, WRITES, REQUEST),
                new PrepareItems(TRANSACTION, WRITES),
                new FinishItems(TRANSACTION, List.of(KEY), true),
                new BeginTransaction(TRANSACTION, REQUEST),
                new DecideTransaction(TRANSACTION, true, List.of(KEY), REQUEST, List.of(10, 400_000)),
                new DecideTransaction(TRANSACTION, false, List.of(), null, List.of()),
                new ClaimToken(REQUEST, 2),
                new WriteClaimed(new WriteTogether(TRANSACTION, WRITES, REQUEST), 1_000),
                new SettleClaim(REQUEST, 1_000),
                new CloseClaim(REQUEST, 1_000, List.of(10, 400_000)),
                new AskDecision(TRANSACTION),
                new AdvanceLedger(5_000),
                new ForgetDecision(TRANSACTION),
                new ReadItems(List.of(KEY)),
                new Stamped(TIME, new DeleteItem(KEY, null, true)),
                new ApplyChanges(
                        ROUTE,
                        HashRange.ALL,
                        List.of(new Mutation(1_000, KEY, null, TIME), new Mutation(1_001, KEY, KEY, TIME - 1))),
                new CompleteMove(ARRIVAL, 3, 1_005, List.of(new Progress(4, 999)), TIME),
                new TransactionCommand.PrepareShare(
                        TRANSACTION,
                        new TransactionCommand.SharePlan(List.of(1, 300), 2, 5),
                        WRITES,
                        KeyRanges.of(List.of(KeyRange.ofKey(KEY))),
                        REQUEST),
                new TransactionCommand.PrepareChildren(new TransactionCommand.PrepareShare(
                        TRANSACTION,
                        new TransactionCommand.SharePlan(List.of(1, 300), 1, 5),
                        WRITES,
                        KeyRanges.NONE,
                        null)),
                new TransactionCommand.AskShare(TRANSACTION, TIME, true),
                new TransactionCommand.FinishShare(TRANSACTION, TIME, 2, List.of(10, 400_000), List.of(TRANSACTION)),
                new TransactionCommand.CloseTime(TIME),
                new TransactionCommand.InEpoch(3, new TransactionCommand.CheckToken(REQUEST)),
                new TransactionCommand.CheckToken(REQUEST),
                new TransactionCommand.ReportRemains(),
                new MetadataCommand.ChangeTokenHomes(TokenHomes.INITIAL.movedTo(List.of(1, 300))),
                new MetadataCommand.StoreCredentials(SealedCredentials.NONE.next(new byte[] {1, 2, 3})));
    }

    static List<AnswerEncoding<Result>> results() {
        List<AnswerEncoding<Result>> answers = new ArrayList<>();
        answers.add(
                new AnswerEncoding.Given<>(new Written(null, Samples.item("pk", "a"), WriteResponse.NO_COLLECTION)));
        answers.add(new AnswerEncoding.Given<>(new Written(Samples.item("pk", "a"), null, 1_000)));
        answers.add(new AnswerEncoding.Given<>(Result.Done.DONE));
        answers.add(new AnswerEncoding.Given<>(Result.Outdated.OUTDATED));
        answers.add(new AnswerEncoding.Given<>(new Result.MoveStarted(3, null)));
        answers.add(new AnswerEncoding.Given<>(new Result.MoveStarted(4, new byte[] {1, 2})));
        answers.add(
                new AnswerEncoding.Given<>(new Result.Measured(1_000, -2L << 33, 1 << 20, new byte[] {0x10, 0, 3})));
        answers.add(new AnswerEncoding.Given<>(new Result.Measured(1_001, 0, 0, null)));
        answers.add(new AnswerEncoding.Given<>(new Result.Copies(Map.of(3, 70L, 300, 4L), 12)));
        for (ErrorCode code : ErrorCode.values()) {
            answers.add(new AnswerEncoding.Refused<>(new StoreException(code, "why not")));
        }
        answers.add(new AnswerEncoding.Refused<>(StoreException.conditionFailed(null)));
        answers.add(new AnswerEncoding.Refused<>(StoreException.conditionFailed(Samples.item("pk", "a"))));
        Written written = new Written(Samples.item("pk", "a"), null, 1_000);
        answers.add(new AnswerEncoding.Given<>(new Result.WrittenTogether(List.of(written, written))));
        answers.add(new AnswerEncoding.Given<>(new Result.Repeated(List.of(10, 400_000))));
        answers.add(new AnswerEncoding.Given<>(new Result.Decided(true)));
        answers.add(new AnswerEncoding.Given<>(new Result.Claimed(2, 1_000, true)));
        answers.add(
                new AnswerEncoding.Given<>(new Result.ReadTogether(List.of(Samples.item("pk", "a")), List.of(1_000L))));
        answers.add(new AnswerEncoding.Refused<>(StoreException.cancelled(List.of(
                StoreException.Reason.NONE,
                new StoreException.Reason(StoreException.conditionFailed(Samples.item("pk", "a"))),
                new StoreException.Reason(StoreException.conflict())))));
        answers.add(
                new AnswerEncoding.Given<>(new Result.Prepared(TIME, new Result.WrittenTogether(List.of(written)))));
        answers.add(new AnswerEncoding.Given<>(new Result.Barred(1_000)));
        for (ShareState state : ShareState.values()) {
            answers.add(new AnswerEncoding.Given<>(new Result.Vote(state, TIME, true)));
        }
        answers.add(new AnswerEncoding.Given<>(new Result.Remains(true, false)));
        answers.add(new AnswerEncoding.Given<>(new Result.Folded(300, true, TIME)));
        return answers;
    }

    static List<PageRequest> pageRequests() {
        Keyspace items = Keyspace.ofTable(3, Samples.PK_SK);
        KeySchema key = new KeySchema(new KeyAttribute("g", AttributeType.S), null);
        List<PageRequest> requests = new ArrayList<>();
        for (Space space : Space.values()) {
            requests.add(new PageRequest(
                    Keyspace.ofIndex(space, 12, key, Samples.PK_SK),
                    new KeyRange(new byte[] {1}, new byte[] {2}),
                    true,
                    new Evaluation(condition(), Samples.projection("a", "b.c[1]"), false, items),
                    new Bounds(100, 1L << 20)));
        }
        requests.add(new PageRequest(
                items,
                KeyRange.ofPrefix(new byte[] {1}),
                false,
                new Evaluation(null, Projection.WHOLE_ITEM, true, null),
                new Bounds(Integer.MAX_VALUE, Long.MAX_VALUE)));
        return requests;
    }

    static List<AnswerEncoding<PartialPage>> pages() {
        Item item = Samples.item("pk", "a", "sk", 1);
        return List.of(
                new AnswerEncoding.Given<>(
                        new PartialPage(List.of(item, Item.EMPTY), 2, 5, 1_000, List.of(400, 500), item)),
                new AnswerEncoding.Given<>(new PartialPage(List.of(), 0, 0, 0, List.of(), null)),
                new AnswerEncoding.Refused<>(new StoreException(ErrorCode.UNAVAILABLE, "not the leader")));
    }

    static List<List<byte[]>> keys() {
        return List.of(List.of(), List.of(new byte[] {0x10, 0, 0, 0, 3, 0x61}, new byte[] {1}));
    }

    static List<AnswerEncoding<List<@Nullable Item>>> items() {
        return List.of(
                new AnswerEncoding.Given<>(Arrays.asList(Samples.item("pk", "a"), null)),
                new AnswerEncoding.Refused<>(new StoreException(ErrorCode.UNAVAILABLE, "not the leader")));
    }

    private static NodeRegistration registration() {
        return new NodeRegistration(
                "node-a", "zone-1", "127.0.0.1:7000", "localhost:7001", Set.of(Role.STORAGE, Role.ROUTER), "d-1");
    }

    private static Table table() {
        Catalog catalog = Catalog.EMPTY.withTable(definition(), CREATED, 2, new Placement(List.of(3, 1)));
        return Objects.requireNonNull(catalog.table("table"));
    }

    /** A table and its fork that wait for a verdict. */
    private static Catalog closed() {
        Catalog plain =
                Catalog.EMPTY.withTable(TableDefinition.of("table", Samples.PK), CREATED, 1, Placement.EMBEDDED);
        Catalog forked = new ForkChanges(plain).forked(plain.table("table"), FORK);
        return new ForkChanges(forked)
                .closed(DRAFT, Map.of(forked.table("table"), "table", forked.table(FORK), "renamed"));
    }

    private static TableDefinition recorded() {
        List<ColumnDefinition> columns = List.of(
                new ColumnDefinition("n", AttributeType.N, "BIGINT (NOT NULL) GENERATED ALWAYS AS IDENTITY numbers"),
                new ColumnDefinition("v", AttributeType.S, "VARCHAR(20) (NULL) DEFAULT 'a'").withComment("a value"));
        return definition().withSchema(new TableSchema(columns, Map.of("partita.kind", "sql"), "a table"));
    }

    private static TableDefinition definition() {
        return new TableDefinition(
                "table",
                Samples.PK_SK,
                List.of(new ColumnDefinition("v", AttributeType.S, "VARCHAR(20)")),
                List.of(
                        Samples.local("local", "l", AttributeType.B, IndexProjection.KEYS_ONLY),
                        Samples.global("global", "g", IndexProjection.include(Set.of("x", "y")))),
                Map.of("partita:scan", "warn"),
                new TableSettings(new Throughput(1, 2), Map.of("global", new Throughput(3, 4)), true, true));
    }

    private static Update update() {
        Path path = Samples.path("a.b[2]");
        Update.Value one = new Update.Constant(AttributeValue.of(1));
        Update.Value there = new Update.At(path);
        return new Update(List.of(
                new Update.SetTo(path, new Update.Plus(there, one)),
                new Update.SetTo(Path.of("c"), new Update.Minus(one, there)),
                new Update.SetTo(Path.of("d"), new Update.ListAppend(new Update.IfNotExists(path, one), there)),
                new Update.Remove(Path.of("e")),
                new Update.Add(Path.of("f"), AttributeValue.of(2)),
                new Update.Delete(Path.of("g"), new AttributeValue.StringSetValue(Set.of("x")))));
    }

    private static Condition condition() {
        Path path = Path.of("a");
        Operand constant = Operand.of(AttributeValue.of("x"));
        List<Condition> conditions = new ArrayList<>();
        for (Comparator comparator : Comparator.values()) {
            conditions.add(new Condition.Comparison(comparator, new Operand.Size(path, true), constant));
        }
        for (AttributeType type : AttributeType.values()) {
            conditions.add(new Condition.HasType(path, type));
        }
        return new Condition.And(List.of(
                new Condition.Or(conditions),
                new Condition.Not(new Condition.Exists(path)),
                new Condition.NotExists(path),
                new Condition.Between(path, constant, constant),
                new Condition.In(path, List.of(constant, path)),
                new Condition.BeginsWith(path, constant),
                new Condition.Contains(path, constant)));
    }
}
