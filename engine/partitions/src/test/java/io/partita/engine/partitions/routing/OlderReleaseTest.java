package io.partita.engine.partitions.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSettings;
import io.partita.engine.api.table.TableSettings.Throughput;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Placement;
import io.partita.engine.partitions.command.CatalogCommand;
import io.partita.engine.partitions.command.encoding.ItemCommandEncoding;
import io.partita.engine.partitions.metadata.FeatureLevel;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.storage.open.OrderedStores;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Replicas of two releases must come to the same result for every command. */
final class OlderReleaseTest {
    private static final Item EMOJI = Item.of(
            Map.of(Samples.PK.partition().name(), AttributeValue.of("a"), "s", AttributeValue.of("\uD83D\uDE00")));

    private record Cluster(Catalog catalog, int featureLevel) implements CatalogSource {}

    /** Whether a replica that reads the command from its log finds that the emoji has this size. */
    private static boolean hasSize(int size, int featureLevel) {
        Replica replica = Replica.open(OrderedStores.inMemory(), 0);
        replica.stage(
                1,
                new CatalogCommand.CreateTable(
                        TableDefinition.of("notes", Samples.PK), Instant.EPOCH, 1, new Placement(List.of(1))));
        replica.commit(1, false);
        Tables tables = new Tables(new Cluster(replica.catalog(), featureLevel));
        Condition condition =
                new Condition.And(List.of(Condition.equal(new Operand.Size(Path.of("s")), AttributeValue.of(size))));
        WriteRequest put = new WriteRequest.Put("notes", EMOJI, new WriteOptions(condition, ReturnValues.NONE, false));
        byte[] logged = ItemCommandEncoding.write(
                        PreparedWrite.of(tables, tables.table("notes"), put).command())
                .toByteArray();
        ByteReader reader = new ByteReader(logged, 1, logged.length, "A command");
        return Objects.requireNonNull(
                        ItemCommandEncoding.read(reader.readByte(), reader).condition())
                .test(EMOJI);
    }

    @Test
    void stringsAreCountedInCodePointsUntilAllNodesAreUpgraded() {
        assertThat(hasSize(1, FeatureLevel.INITIAL)).isTrue();
        assertThat(hasSize(2, FeatureLevel.TRANSACTIONS)).isTrue();
    }

    @Test
    void settingsLoseWhatOlderReplicasWouldDrop() {
        Throughput units = new Throughput(9, 1);
        Throughput changed = new Throughput(5, 5).changedTo(units, Instant.EPOCH);
        assertThat(OlderRelease.settings(TableSettings.DEFAULT.withThroughput(changed, Map.of("byX", changed))))
                .isEqualTo(TableSettings.DEFAULT.withThroughput(units, Map.of("byX", units)));
    }
}
