package io.partita.engine.partitions.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.contract.ItemStoreContract;
import io.partita.engine.api.contract.Samples;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The contract on tables and global indexes that are ordered, which a caller without ranges must not notice. */
class OrderedInMemoryStoreTest extends ItemStoreContract {
    @Override
    protected ItemStore open() {
        return EmbeddedItemStoreProvider.open(new StoreLocation.Memory(), EmbeddedOptions.DEFAULT);
    }

    @Test
    void aQueryGoesOnAfterAPageThatHasOnlyPassedOverNulls() {
        KeySchema key = new KeySchema(
                List.of(new KeySchema.KeyAttribute("g", AttributeType.S)),
                List.of(
                        new KeySchema.KeyAttribute("m", AttributeType.N),
                        new KeySchema.KeyAttribute("n", AttributeType.N)));
        String table = table(
                Samples.PK,
                new IndexDefinition(
                        "by-g", IndexDefinition.Scope.GLOBAL, key.inOrder(Set.of("n")), IndexProjection.ALL));
        for (int i = 0; i < 50; i++) {
            put(table, Samples.item("pk", "p" + i, "g", "x", "m", i, "v", Samples.text(350_000)));
        }
        Item whole = Samples.item("pk", "whole", "g", "x", "m", 50, "n", 1);
        put(table, whole);

        QueryRequest query = new QueryRequest(
                table, "by-g", KeyCondition.of(Samples.value("x")), true, ReadOptions.DEFAULT.withConsistent(true));
        assertThat(store().query(query).items()).isEmpty();
        assertThat(queryAll(query)).containsExactly(whole);
    }

    @Override
    public String table(KeySchema key, IndexDefinition... indexes) {
        return super.table(
                key.inOrder(),
                Arrays.stream(indexes)
                        .map(index -> index.isGlobal()
                                ? new IndexDefinition(
                                        index.name(), index.scope(), index.key().inOrder(), index.projection())
                                : index)
                        .toArray(IndexDefinition[]::new));
    }
}
