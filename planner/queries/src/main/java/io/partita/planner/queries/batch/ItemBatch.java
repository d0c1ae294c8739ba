package io.partita.planner.queries.batch;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.item.Item;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Some stored items in their order, with the vectors that {@link BatchExpressions} has asked for. It is filled again and again, by one thread. */
public final class ItemBatch {
    public static final int MOST_ITEMS = 256;

    /** A page can end only between batches, so a batch of large items is short. */
    private static final int MOST_BYTES = 256 << 10;

    /** Each takes 2 KB for each page that is being read. */
    private static final int MOST_VECTORS = 256;

    private final EncodedColumns stored;
    private final Item[] items = new Item[MOST_ITEMS];
    private final boolean[] undecided = new boolean[MOST_ITEMS];

    /** Each one comes after its operands. */
    private final List<ComputedVector> computed = new ArrayList<>();

    private StoredVector[] columns = {};
    private int[] keyPlaces = {};
    private long[] keys = {};
    private int size;
    private int bytes;

    /** Whether a column has a number with more decimal places than its vector has. */
    private boolean needsScale;

    private static final class StoredVector extends NumberVector {
        private final int place;
        private int nextScale;

        StoredVector(int place) {
            this.place = place;
        }
    }

    public ItemBatch(EncodedColumns stored) {
        this.stored = stored;
    }

    /** The place of an attribute among the stored columns, or -1. */
    int placeOf(String attribute) {
        return stored.shape().placeOf(attribute);
    }

    NumberVector column(int place) {
        for (StoredVector known : columns) {
            if (known.place == place) {
                return known;
            }
        }
        columns = Arrays.copyOf(columns, columns.length + 1);
        columns[columns.length - 1] = new StoredVector(place);
        return columns[columns.length - 1];
    }

    /** Returns null if the batch has too many vectors. */
    @Nullable
    NumberVector computing(ComputedVector vector) {
        if (computed.size() == MOST_VECTORS) {
            return null;
        }
        computed.add(vector);
        return vector;
    }

    /** Returns the array that gets the {@linkplain EncodedColumns#copyWords words} of some columns, row after row. A batch has one such key. */
    public long[] keys(int[] places) {
        keyPlaces = places.clone();
        keys = new long[MOST_ITEMS * EncodedColumns.WORDS * places.length];
        return keys;
    }

    public void clear() {
        size = 0;
        bytes = 0;
        needsScale = false;
        for (StoredVector column : columns) {
            column.scale = column.nextScale;
        }
    }

    public boolean isFull() {
        return size == MOST_ITEMS || bytes >= MOST_BYTES || needsScale;
    }

    /** Adds the item at which the stored columns stand. */
    public void add(Item item) {
        boolean hasKey = true;
        for (int i = 0; i < keyPlaces.length; i++) {
            hasKey &= stored.copyWords(keyPlaces[i], keys, (size * keyPlaces.length + i) * EncodedColumns.WORDS);
        }
        for (StoredVector column : columns) {
            long number = stored.fixedPoint(column.place, column.scale);
            column.values[size] = number == NumberVector.OTHER ? withoutNumber(column) : number;
        }
        append(item, !hasKey);
    }

    /** A column begins with whole numbers, and gets as many decimal places as it turns out to need. */
    private long withoutNumber(StoredVector column) {
        if (stored.isNull(column.place)) {
            return NumberVector.NULL;
        }
        int needed = stored.scale(column.place);
        if (needed > column.scale && needed <= EncodedColumns.SCALE) {
            column.nextScale = needed;
            needsScale = true;
        }
        return NumberVector.OTHER;
    }

    /** Adds an item that has to be decoded. */
    public void addUndecided(Item item) {
        append(item, true);
    }

    private void append(Item item, boolean isUndecided) {
        items[size] = item;
        undecided[size++] = isUndecided;
        bytes += item.sizeBytes();
    }

    /** Computes the vectors of the items that were added. */
    public void evaluate() {
        for (ComputedVector vector : computed) {
            vector.evaluate(size);
            for (int row = 0; row < size; row++) {
                undecided[row] |= vector.values[row] == NumberVector.OTHER;
            }
        }
    }

    public int size() {
        return size;
    }

    public Item item(int row) {
        return items[row];
    }

    /** Whether the vectors and the key hold for a row. Otherwise they may have any values there. */
    public boolean isDecided(int row) {
        return !undecided[row];
    }
}
