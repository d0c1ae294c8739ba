package io.partita.tck.benchmark.data;

import java.util.Arrays;
import java.util.random.RandomGenerator;

/** Ranks from 0 on, with the skew of YCSB. */
public final class Zipf {
    private static final double SKEW = 0.99;

    private final double[] cumulated;

    public Zipf(int ranks) {
        cumulated = new double[ranks];
        Arrays.setAll(cumulated, rank -> (rank == 0 ? 0 : cumulated[rank - 1]) + Math.pow(rank + 1, -SKEW));
    }

    public int next(RandomGenerator random) {
        int last = cumulated.length - 1;
        return Math.min(last, Math.abs(Arrays.binarySearch(cumulated, random.nextDouble() * cumulated[last]) + 1));
    }
}
