package io.partita.engine.vectors;

import io.partita.engine.api.table.VectorDistance;

/**
 * How near the stored vectors are to one vector, as the graph needs it: quickly, in single precision, and as a positive number that is higher
 * for nearer ones. For one thread.
 */
final class Similarity {

    private static final float TINY = 1e-30f;
    private static final int LEAST_TO_HALVE = 200;

    private final VectorFile vectors;
    private final VectorDistance distance;
    private final float[] own;
    private final float[] other;
    private final float[] halves;

    Similarity(VectorFile vectors, VectorDistance distance) {
        this.vectors = vectors;
        this.distance = distance;
        this.own = new float[vectors.dimensions() + 1];
        this.other = new float[own.length];
        this.halves = new float[own.length / 2];
    }

    Similarity of(float[] vector) {
        System.arraycopy(vector, 0, own, 0, vector.length);
        own[vector.length] = inverseNorm(vector);
        return this;
    }

    Similarity of(int number) {
        vectors.read(number, own);
        return this;
    }

    /** Returns 0 for a vector of zeros. */
    static float inverseNorm(float[] vector) {
        double sum = 0;
        for (float each : vector) {
            sum += (double) each * each;
        }
        return sum == 0 ? 0 : (float) Math.min(Float.MAX_VALUE, 1 / Math.sqrt(sum));
    }

    /** The compiler turns each of these loops into vector instructions, but would not if the loop also added up its results. */
    float to(int number) {
        float[] left = own;
        float[] terms = vectors.read(number, other);
        int length = terms.length - 1;
        if (distance == VectorDistance.DOT_PRODUCT) {
            for (int i = 0; i < length; i++) {
                terms[i] *= left[i];
            }
            float product = sum(terms, length);
            return Float.isNaN(product) ? 0 : product >= 0 ? 1 + product : 1 / (1 - product);
        }
        // Half of the squared distance of two unit vectors is their cosine distance, and loses no digits if they are
        // near.
        float ofLeft = distance == VectorDistance.COSINE ? left[length] : 1;
        float ofTerms = distance == VectorDistance.COSINE ? terms[length] : 1;
        for (int i = 0; i < length; i++) {
            float difference = left[i] * ofLeft - terms[i] * ofTerms;
            terms[i] = difference * difference;
        }
        return 1 / (TINY + (ofLeft == 0 || ofTerms == 0 ? 2 : sum(terms, length)));
    }

    /** Adds the second half of many terms to the first, which vector instructions can do only between two arrays. It overwrites the terms. */
    private float sum(float[] terms, int length) {
        int left = length;
        while (left >= LEAST_TO_HALVE) {
            int half = left / 2;
            left -= half;
            float[] upper = halves;
            System.arraycopy(terms, left, upper, 0, half);
            for (int i = 0; i < half; i++) {
                terms[i] += upper[i];
            }
        }
        return sumOfFew(terms, left);
    }

    private static float sumOfFew(float[] terms, int length) {
        float first = 0;
        float second = 0;
        float third = 0;
        float fourth = 0;
        int at = 0;
        for (; at + 8 <= length; at += 8) {
            first += terms[at] + terms[at + 4];
            second += terms[at + 1] + terms[at + 5];
            third += terms[at + 2] + terms[at + 6];
            fourth += terms[at + 3] + terms[at + 7];
        }
        for (; at < length; at++) {
            first += terms[at];
        }
        return first + second + third + fourth;
    }
}
