package io.partita.engine.vectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.partita.engine.api.table.VectorDistance;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimilarityTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 199, 200, 201, 399, 784, 1_535, 4_096})
    void eachDimensionCountsOnce(int dimensions) throws IOException {
        SplittableRandom random = new SplittableRandom(dimensions);
        float[] stored = new float[dimensions];
        float[] query = new float[dimensions];
        for (int i = 0; i < dimensions; i++) {
            stored[i] = random.nextInt(1, 4);
            query[i] = random.nextInt(5, 8);
        }
        try (VectorFile file = new VectorFile(null, dimensions)) {
            file.append(stored);
            double distance = VectorDistance.EUCLIDEAN.score(query, stored);

            assertThat((double) new Similarity(file, VectorDistance.DOT_PRODUCT)
                            .of(query)
                            .to(0))
                    .isEqualTo(1 + VectorDistance.DOT_PRODUCT.score(query, stored));
            assertThat((double) new Similarity(file, VectorDistance.EUCLIDEAN)
                            .of(query)
                            .to(0))
                    .isCloseTo(1 / (distance * distance), withinPercentage(1e-4));
        }
    }
}
