package io.partita.planner.queries.column;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.CodeMemo;
import io.partita.engine.api.column.NumberCoding;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.column.VectorExpression;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.planner.values.expression.Scalar;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives each value a long that no other value has, for the keys of groups and joins. NULL and MISSING share one. One thread adds; afterwards any may find. */
public final class KeyCodes {

    /** The code of a whole number is the number. Fractions of up to four places lie around this code. */
    private static final long FRACTIONS = 4 * NumberCoding.BOUND;

    private static final NumberCoding WHOLE = new NumberCoding(0);
    private static final NumberCoding FRACTION = new NumberCoding(4);
    private static final long UNIT = NumberCoding.power(FRACTION.scale());

    /** Stands for any value that it has not got. The codes of all further values follow. */
    private static final long ABSENT = NumberCoding.BOUND;

    private final Map<AttributeValue, Long> others = new HashMap<>();

    /**
     * The code of a value.
     *
     * @param adds whether a new value gets a code
     */
    public long of(@Nullable AttributeValue value, boolean adds) {
        if (value == null || value == NullValue.NULL) {
            return ValueVector.NULL;
        }
        long whole = WHOLE.code(value);
        if (whole != ValueVector.OTHER) {
            return whole;
        }
        long fraction = FRACTION.code(value);
        if (fraction != ValueVector.OTHER) {
            return FRACTIONS + fraction;
        }
        return adds
                ? others.computeIfAbsent(value, added -> ABSENT + 1 + others.size())
                : others.getOrDefault(value, ABSENT);
    }

    /** What gives the keys of a batch as a {@link KeyTable} takes them. It is for one thread. */
    public Function<RowBatch, long[][]> reader(List<Scalar> keys, BatchScalars scalars, boolean adds) {
        List<VectorExpression> expressions = keys.stream().map(scalars::of).toList();
        List<CodeMemo> memos =
                keys.stream().map(key -> new CodeMemo(scalars.memory())).toList();
        return batch -> {
            long[][] codes = new long[expressions.size()][];
            Arrays.setAll(codes, key -> of(expressions.get(key).of(batch), memos.get(key), adds));
            return codes;
        };
    }

    private long[] of(ValueVector vector, CodeMemo memo, boolean adds) {
        if (!(vector.coding() instanceof NumberCoding numbers) || numbers.scale() > FRACTION.scale()) {
            return memo.map(vector, row -> of(vector.value(row), adds));
        }
        boolean areWhole = numbers.scale() == 0;
        long[] own = areWhole ? vector.codes() : FRACTION.codesOf(vector);
        long[] codes = BatchArrays.unsetLongs(own.length);
        for (int row = 0; row < own.length; row++) {
            long code = own[row];
            if (!ValueVector.isCode(code)) {
                codes[row] = of(vector.value(row), adds);
            } else {
                codes[row] = areWhole ? code : code % UNIT == 0 ? code / UNIT : FRACTIONS + code;
            }
        }
        return codes;
    }
}
