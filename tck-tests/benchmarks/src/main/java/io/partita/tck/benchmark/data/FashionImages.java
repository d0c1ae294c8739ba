package io.partita.tck.benchmark.data;

import io.partita.engine.api.table.VectorDistance;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/** The images of Zalando's Fashion-MNIST as vectors, from Debian's package dataset-fashion-mnist. */
public record FashionImages(List<float[]> vectors) {

    public static final int DIMENSIONS = 784;

    private static final int HEADER_BYTES = 16;

    /**
     * Reads the first images of the data set.
     *
     * @param part {@code train} or {@code t10k}
     */
    public static FashionImages read(String part, int count) throws IOException {
        Path file = Path.of(
                System.getProperty("fashion.mnist", "/usr/share/datasets/fashion-mnist"),
                part + "-images-idx3-ubyte.gz");
        if (!Files.exists(file)) {
            throw new IOException(file
                    + " is missing; install Debian's dataset-fashion-mnist, or name its folder in -Dfashion.mnist");
        }
        List<float[]> vectors = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(new GZIPInputStream(Files.newInputStream(file)))) {
            in.skipNBytes(HEADER_BYTES);
            while (vectors.size() < count) {
                byte[] pixels = in.readNBytes(DIMENSIONS);
                float[] vector = new float[DIMENSIONS];
                for (int i = 0; i < DIMENSIONS; i++) {
                    vector[i] = Byte.toUnsignedInt(pixels[i]);
                }
                vectors.add(vector);
            }
        }
        return new FashionImages(vectors);
    }

    public String text(int id) {
        float[] vector = vectors.get(id);
        return IntStream.range(0, DIMENSIONS)
                .mapToObj(i -> String.valueOf((int) vector[i]))
                .collect(Collectors.joining(",", "[", "]"));
    }

    /** The ids of the nearest images among some, by comparing all. */
    public Set<Integer> nearest(float[] query, int count, IntPredicate isAmong) {
        return IntStream.range(0, vectors.size())
                .filter(isAmong)
                .mapToObj(id -> Map.entry(id, VectorDistance.EUCLIDEAN.score(query, vectors.get(id))))
                .sorted(Map.Entry.comparingByValue())
                .limit(count)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
