package io.partita.planner.queries.operator.tuples;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.item.Numbers;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Values by which rows are found again in a hash table; NULL and MISSING are one value. A key may be filled again and
 * again to look something up, but not once it is in a table: {@link #copy} is for that.
 */
public final class TupleKey {
    private static final int OWN_BYTES = 32;
    private static final int CODED_DIGITS = 15;

    private final @Nullable AttributeValue[] values;
    private int hash;
    /** Stands for the key exactly if that is one small number, so that a lookup need not visit the values; or else 0. */
    private long code;

    private boolean hasNull;

    /** A key to be filled. */
    public TupleKey(int width) {
        this(new AttributeValue[width]);
    }

    private TupleKey(@Nullable AttributeValue[] values) {
        this.values = values;
    }

    /** All values of a tuple. */
    public static TupleKey of(Tuple tuple) {
        TupleKey key = new TupleKey(tuple.width());
        for (int i = 0; i < key.values.length; i++) {
            key.put(i, tuple.value(i));
        }
        key.seal();
        return key;
    }

    /** Takes the values of a row. */
    public TupleKey fill(Columns columns, Row row) {
        hasNull = false;
        columns.fill(values, row);
        for (int i = 0; i < values.length; i++) {
            put(i, values[i]);
        }
        seal();
        return this;
    }

    private void put(int column, @Nullable AttributeValue value) {
        boolean isNull = value == null || value == NullValue.NULL;
        values[column] = isNull ? null : value;
        hasNull |= isNull;
    }

    /** Values that depend on each other have sums of hashes that share their low bits, so those are mixed. */
    private void seal() {
        code = values.length == 1 && values[0] instanceof AttributeValue.NumberValue number ? code(number.value()) : 0;
        int mixed = (code == 0 ? Arrays.hashCode(values) : Long.hashCode(code)) * 0x9E3779B9;
        hash = mixed ^ (mixed >>> 15);
    }

    /** A bit that is set, nine bits of scale, and the digits. */
    private static long code(BigDecimal number) {
        return number.precision() <= CODED_DIGITS
                ? Numbers.digits(number) << 10 | (number.scale() & 0x1ff) << 1 | 1
                : 0;
    }

    /** The same values, to be kept. */
    public TupleKey copy() {
        TupleKey copy = new TupleKey(values.clone());
        copy.hash = hash;
        copy.code = code;
        copy.hasNull = hasNull;
        return copy;
    }

    int width() {
        return values.length;
    }

    /** Whether one of the values is NULL or MISSING. */
    public boolean hasNull() {
        return hasNull;
    }

    /** Whether this one is. */
    public boolean isNull(int column) {
        return values[column] == null;
    }

    /** The value; NULL if it was MISSING. */
    public AttributeValue value(int column) {
        AttributeValue value = values[column];
        return value == null ? NullValue.NULL : value;
    }

    /** All values; NULL for each that was MISSING. */
    public List<AttributeValue> values() {
        List<AttributeValue> all = new ArrayList<>(values.length);
        for (int i = 0; i < values.length; i++) {
            all.add(value(i));
        }
        return all;
    }

    /** What the key and its values take on the heap. */
    public long heapBytes() {
        return heapBytesBeside(Row.EMPTY);
    }

    /** The same without the values that are columns of a row that is held, too. */
    public long heapBytesBeside(Row row) {
        return OWN_BYTES + HeapSize.beside(row, values);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TupleKey that
                && hash == that.hash
                && code == that.code
                && (code != 0 || Arrays.equals(values, that.values));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
