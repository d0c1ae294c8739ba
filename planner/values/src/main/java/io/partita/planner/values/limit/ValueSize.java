package io.partita.planner.values.limit;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.ItemSize;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The bounds of the documents and rows that expressions make. A list that holds one value twice takes little heap, until it is
 * hashed, printed or written to a file. So a value counts each time that it occurs.
 */
public final class ValueSize {
    private static final long MOST_BYTES =
            Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 16);
    private static final int MOST_LEVELS = 200;
    private static final int BYTES_OF_VALUE = 32;

    private ValueSize() {}

    /**
     * Returns the size of a document or row with one more value in it.
     *
     * @throws QueryException VALUE_TOO_LARGE
     */
    public static long plus(long size, @Nullable AttributeValue value) {
        return value == null ? size : plus(size, value, 1);
    }

    /** Returns a value that is within the bounds. */
    public static AttributeValue checked(AttributeValue value) {
        plus(0, value);
        return value;
    }

    private static long plus(long size, AttributeValue value, int level) {
        long sum = size + BYTES_OF_VALUE;
        switch (value.type()) {
            case N, BOOL, NULL -> {}
            case S -> sum += ((StringValue) value).value().length();
            case B, SS, NS, BS -> sum += ItemSize.of(value);
            case L -> {
                for (AttributeValue element : ((ListValue) value).elements()) {
                    sum = plus(sum, element, level + 1);
                }
            }
            case M -> {
                for (Map.Entry<String, AttributeValue> entry :
                        ((MapValue) value).entries().entrySet()) {
                    sum = plus(sum + entry.getKey().length(), entry.getValue(), level + 1);
                }
            }
        }
        if (sum > MOST_BYTES || level > MOST_LEVELS) {
            throw new QueryException(
                    QueryErrorCode.VALUE_TOO_LARGE,
                    "an expression would make a document or row of more than "
                            + (level > MOST_LEVELS ? MOST_LEVELS + " levels" : MOST_BYTES + " bytes")
                            + "; return its parts as rows");
        }
        return sum;
    }
}
