package io.partita.engine.api.request;

import java.util.ArrayList;
import java.util.List;

/**
 * The capacity that a request consumed, by the arithmetic of the service: a read unit is one strongly
 * consistent read of up to 4 KB (half of it if eventually consistent), a write unit is one write of up
 * to 1 KB; secondary indexes that were read or written are included.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/read-write-operations.html">DynamoDB
 * read and write operations</a>.
 *
 * @param readUnits in all
 * @param writeUnits in all
 * @param indexes what indexes had of it; the rest is the table's. A store that is told only the sum has none.
 * @param saved what a cache has answered instead of the store
 */
public record Consumed(double readUnits, double writeUnits, List<IndexUnits> indexes, Saved saved) {
    /** So many items and pages came from a cache, and would have cost so many read units. */
    public record Saved(long hits, double readUnits) {
        public static final Saved NOTHING = new Saved(0, 0);

        Saved plus(Saved other) {
            return other.hits == 0 ? this : new Saved(hits + other.hits, readUnits + other.readUnits);
        }
    }

    public static final Consumed NOTHING = new Consumed(0, 0, List.of());

    /**
     * What the table had of it is what the indexes had not.
     *
     * @param vectorBytes written to a vector index, which is billed by them and has no units
     */
    public record IndexUnits(String index, double readUnits, double writeUnits, double vectorBytes) {

        /** Of a secondary index. */
        public IndexUnits(String index, double readUnits, double writeUnits) {
            this(index, readUnits, writeUnits, 0);
        }
    }

    public Consumed {
        indexes = List.copyOf(indexes);
    }

    /** Without a cache. */
    public Consumed(double readUnits, double writeUnits, List<IndexUnits> indexes) {
        this(readUnits, writeUnits, indexes, Saved.NOTHING);
    }

    /** Of one hit in a cache, which has saved so many units. */
    public static Consumed cached(double readUnits) {
        return new Consumed(0, 0, List.of(), new Saved(1, readUnits));
    }

    /** Of a table. */
    public static Consumed read(double units) {
        return new Consumed(units, 0, List.of());
    }

    /** Of a table. */
    public static Consumed written(double units) {
        return new Consumed(0, units, List.of());
    }

    /** In all, without saying by whom. */
    public Consumed total() {
        return indexes.isEmpty() ? this : new Consumed(readUnits, writeUnits, List.of(), saved);
    }

    public Consumed plus(Consumed other) {
        return new Consumed(
                readUnits + other.readUnits,
                writeUnits + other.writeUnits,
                sum(indexes, other.indexes),
                saved.plus(other.saved));
    }

    private static List<IndexUnits> sum(List<IndexUnits> left, List<IndexUnits> right) {
        if (right.isEmpty()) {
            return left;
        } else if (left.isEmpty()) {
            return right;
        }
        List<IndexUnits> sum = new ArrayList<>(left);
        for (IndexUnits units : right) {
            int at = 0;
            while (at < sum.size() && !sum.get(at).index().equals(units.index())) {
                at++;
            }
            if (at == sum.size()) {
                sum.add(units);
            } else {
                IndexUnits before = sum.get(at);
                sum.set(
                        at,
                        new IndexUnits(
                                units.index(),
                                before.readUnits() + units.readUnits(),
                                before.writeUnits() + units.writeUnits(),
                                before.vectorBytes() + units.vectorBytes()));
            }
        }
        return sum;
    }

    /** Adds many, of which neighbours are mostly equal. */
    public static Consumed sum(List<Consumed> all) {
        Consumed sum = NOTHING;
        for (int begin = 0, end = 0; begin < all.size(); begin = end) {
            while (end < all.size() && all.get(end).equals(all.get(begin))) {
                end++;
            }
            sum = sum.plus(all.get(begin).times(end - begin));
        }
        return sum;
    }

    private Consumed times(int count) {
        return count == 1
                ? this
                : new Consumed(
                        count * readUnits,
                        count * writeUnits,
                        indexes.stream()
                                .map(each -> new IndexUnits(
                                        each.index(),
                                        count * each.readUnits(),
                                        count * each.writeUnits(),
                                        count * each.vectorBytes()))
                                .toList(),
                        new Saved(count * saved.hits(), count * saved.readUnits()));
    }
}
