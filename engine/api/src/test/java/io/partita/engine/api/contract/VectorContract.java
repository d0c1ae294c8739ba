package io.partita.engine.api.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.item.Vectors;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.VectorDistance;
import io.partita.engine.api.table.VectorIndex;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Vector indexes and their searches. */
interface VectorContract extends StoreUnderTest {

    private static VectorIndex index(VectorDistance distance) {
        return new VectorIndex(
                "near",
                "e",
                2,
                distance,
                null,
                List.of(new KeyAttribute("n", AttributeType.N)),
                IndexProjection.include(Set.of("shown")));
    }

    private String tableWith(VectorIndex... indexes) {
        assumeTrue(store().capabilities().orderedKeys(), "the store is not Partita's");
        KeySchema key = new KeySchema(List.of(new KeyAttribute("pk", AttributeType.S)), List.of());
        return store().createTable(TableDefinition.of(newName(), key).withVectorIndexes(List.of(indexes)))
                .name();
    }

    private void putVector(String table, String key, int n, AttributeValue vector) {
        AttributeValue text = AttributeValue.of(key);
        store().write(new WriteRequest.Put(
                table,
                Item.of(Map.of("pk", text, "n", AttributeValue.of(n), "e", vector, "shown", text, "hidden", text)),
                WriteOptions.DEFAULT));
    }

    private void putThree(String table) {
        putVector(table, "a", 1, Vectors.of(new float[] {1, 0}));
        putVector(table, "b", 2, Vectors.of(new float[] {0, 2}));
        putVector(table, "c", 2, Vectors.of(new float[] {3, 4}));
    }

    private String found(SearchRequest request) {
        return store().search(request).matches().stream()
                .map(match -> ((AttributeValue.StringValue) match.item().get("pk")).value())
                .collect(Collectors.joining());
    }

    private static SearchRequest near(String table) {
        return SearchRequest.of(table, "near", new float[] {2, 0}, 10);
    }

    @ParameterizedTest
    @EnumSource(VectorDistance.class)
    default void aSearchGivesTheBestScoreFirst(VectorDistance distance) {
        String table = tableWith(index(distance));
        putThree(table);
        Map<VectorDistance, String> orders = Map.of(
                VectorDistance.EUCLIDEAN, "abc", VectorDistance.COSINE, "acb", VectorDistance.DOT_PRODUCT, "cab");
        Map<VectorDistance, Double> second = Map.of(
                VectorDistance.EUCLIDEAN, Math.sqrt(8), VectorDistance.COSINE, 0.4, VectorDistance.DOT_PRODUCT, 2.0);
        assertThat(found(near(table))).isEqualTo(orders.get(distance));
        assertThat(store().search(near(table)).matches().get(1).score()).isCloseTo(second.get(distance), within(1e-9));
    }

    @Test
    default void aSearchSeesEachAcknowledgedWriteAndKeepsToItsCondition() {
        String table = tableWith(index(VectorDistance.EUCLIDEAN));
        putThree(table);
        putVector(table, "c", 2, Vectors.of(new float[] {2, 0}));
        store().write(new WriteRequest.Delete(table, PrimaryKey.of(AttributeValue.of("a")), WriteOptions.DEFAULT));
        putVector(table, "d", 1, Vectors.of(new float[] {9, 9}));
        assertThat(found(near(table))).isEqualTo("cbd");
        assertThat(found(near(table).where(Condition.equal(Path.of("n"), AttributeValue.of(1)))))
                .isEqualTo("d");
    }

    @Test
    default void aResultHasTheVectorOnlyOnRequestAndNothingBeyondTheIndex() {
        String table = tableWith(index(VectorDistance.EUCLIDEAN));
        putThree(table);
        assertThat(store().search(near(table)).matches().get(0).item().attributes())
                .containsOnlyKeys("pk", "n", "shown");
        SearchRequest named = near(table).withProjection(Projection.of(List.of(Path.of("e"), Path.of("hidden"))));
        assertThat(store().search(named).matches().get(0).item().attributes()).containsOnlyKeys("e");
    }

    @Test
    default void anAddedIndexLeavesOutTheOlderItemsThatDoNotFitAndRefusesNewOnes() {
        String table = tableWith();
        putThree(table);
        putVector(table, "x", 1, Vectors.of(new float[] {2}));
        putVector(table, "y", 1, AttributeValue.of("text"));
        TableDescription added =
                store().updateTable(new TableUpdate.AddVectorIndex(table, index(VectorDistance.EUCLIDEAN)));
        assertThat(added.definition().vectorIndexes()).containsExactly(index(VectorDistance.EUCLIDEAN));
        assertThat(added.indexes().get("near").status()).isEqualTo(TableDescription.Status.ACTIVE);
        assertThat(found(near(table))).isEqualTo("abc");
        assertThatThrownBy(() -> putVector(table, "a", 1, Vectors.of(new float[] {2})))
                .hasMessageContaining("Invalid size for parameter e, Expected: 2, Actual: 1. IndexName: near");
        store().updateTable(new TableUpdate.DropVectorIndex(table, "near"));
        assertThatThrownBy(() -> found(near(table))).hasMessageContaining("does not have the specified index: near");
    }
}
