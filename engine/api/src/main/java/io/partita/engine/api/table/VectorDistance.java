package io.partita.engine.api.table;

/** How a vector index compares two vectors. */
public enum VectorDistance {
    /** One minus the cosine of their angle, from 0 to 2. It is 1 if a vector has only zeros. */
    COSINE,
    EUCLIDEAN,
    /** The inner product. The highest is the best. */
    DOT_PRODUCT;

    /** The score of two vectors of one length. */
    public double score(float[] one, float[] other) {
        double sum = 0;
        if (this == EUCLIDEAN) {
            for (int i = 0; i < one.length; i++) {
                double difference = (double) one[i] - other[i];
                sum += difference * difference;
            }
            return Math.sqrt(sum);
        }
        double ofOne = 0;
        double ofOther = 0;
        for (int i = 0; i < one.length; i++) {
            sum += (double) one[i] * other[i];
            ofOne += (double) one[i] * one[i];
            ofOther += (double) other[i] * other[i];
        }
        if (this == DOT_PRODUCT) {
            return sum;
        }
        return ofOne == 0 || ofOther == 0 ? 1 : Math.max(0, Math.min(2, 1 - sum / Math.sqrt(ofOne * ofOther)));
    }

    /** Orders two scores, the better one first. */
    public int compare(double score, double other) {
        return this == DOT_PRODUCT ? Double.compare(other, score) : Double.compare(score, other);
    }
}
