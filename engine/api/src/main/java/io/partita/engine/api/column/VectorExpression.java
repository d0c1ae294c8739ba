package io.partita.engine.api.column;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemSize;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The values of an expression for the rows of a batch. The code for single rows computes all that its kernel leaves open, so only that code has to
 * know the meaning of every value. For one thread.
 */
public final class VectorExpression {

    /** What a decoded value takes on the heap, for each byte of its size. */
    private static final int GROWTH = 4;

    private final VectorKernel kernel;
    private final @Nullable OpenRows open;

    /** Several expressions may share this one. */
    private @Nullable RowBatch lastBatch;

    private @Nullable ValueVector lastVector;

    /** The value of an expression for one row, or null for MISSING. */
    @FunctionalInterface
    public interface RowFunction {
        @Nullable
        AttributeValue of(RowBatch batch, int row);
    }

    private VectorExpression(VectorKernel kernel, @Nullable OpenRows open) {
        this.kernel = kernel;
        this.open = open;
    }

    /** An expression whose kernel leaves no row open. */
    public static VectorExpression complete(VectorKernel kernel) {
        return new VectorExpression(kernel, null);
    }

    /**
     * An expression whose open rows a function computes.
     *
     * @param determinant an expression on whose value alone the result depends, so that the function runs once for each of its values; or null
     */
    public static VectorExpression of(
            @Nullable VectorKernel kernel,
            RowFunction function,
            @Nullable VectorExpression determinant,
            VectorMemory memory) {
        return new VectorExpression(
                kernel == null ? batch -> null : kernel, new OpenRows(function, determinant, memory));
    }

    /** The vector of a batch that has rows. It must not be changed. */
    public ValueVector of(RowBatch batch) {
        if (!batch.equals(lastBatch)) {
            ValueVector vector = kernel.of(batch);
            lastVector = open == null ? vector : open.completed(vector, batch);
            lastBatch = batch;
        }
        return Objects.requireNonNull(lastVector);
    }

    /** The rows of a batch for which it is true. */
    public int[] trueRows(RowBatch batch) {
        int[] rows = kernel.trueRows(batch);
        return rows == null ? ValueVector.rowsWith(of(batch).truths(), 1) : rows;
    }

    private static final class OpenRows {

        private final RowFunction function;
        private final @Nullable VectorExpression determinant;
        private final VectorMemory memory;
        private final CodeMemo memo;
        private final ResultCoder coder;

        /** Of the values that the last vector keeps aside. */
        private long heapBytes;

        OpenRows(RowFunction function, @Nullable VectorExpression determinant, VectorMemory memory) {
            this.function = function;
            this.determinant = determinant;
            this.memory = memory;
            this.memo = new CodeMemo(memory);
            this.coder = new ResultCoder(memory);
        }

        ValueVector completed(@Nullable ValueVector vector, RowBatch batch) {
            if (vector == null) {
                return evaluated(batch, null);
            } else if (ValueVector.has(vector.codes(), ValueVector.OTHER)) {
                int[] rows = ValueVector.rowsWith(vector.codes(), ValueVector.OTHER);
                ValueVector results = evaluated(batch, rows);
                for (int i = 0; i < rows.length; i++) {
                    vector.set(rows[i], results.value(i));
                }
            }
            return vector;
        }

        /** @param rows null for all */
        private ValueVector evaluated(RowBatch batch, int @Nullable [] rows) {
            memory.hold(-heapBytes);
            heapBytes = 0;
            Results results = new Results(batch, rows);
            long[] codes = codes(results);
            while (coder.renew()) {
                memo.clear();
                codes = codes(results);
            }
            for (int i = 0; i < codes.length; i++) {
                if (codes[i] == ValueVector.OTHER) {
                    results.code(i);
                }
            }
            return new ValueVector(codes, coder.coding(), results.others);
        }

        private long[] codes(Results results) {
            if (determinant != null) {
                return memo.map(determinant.of(results.batch).vector(results.rows), results::code);
            }
            long[] codes = BatchArrays.longs(results.size);
            Arrays.setAll(codes, results::code);
            return codes;
        }

        /** Evaluates some rows of a batch, and keeps the values that have no code. */
        private final class Results {

            private final RowBatch batch;
            private final int @Nullable [] rows;
            private final int size;
            private @Nullable AttributeValue @Nullable [] others;

            Results(RowBatch batch, int @Nullable [] rows) {
                this.batch = batch;
                this.rows = rows;
                this.size = rows == null ? batch.size() : rows.length;
            }

            long code(int place) {
                if (others != null && others[place] != null) {
                    return coder.code(others[place]);
                }
                AttributeValue value = function.of(batch, rows == null ? place : rows[place]);
                long code = coder.code(value);
                if (code == ValueVector.OTHER) {
                    others = others == null ? new AttributeValue[size] : others;
                    others[place] = value;
                    long bytes = (long) GROWTH * ItemSize.of(Objects.requireNonNull(value));
                    heapBytes += bytes;
                    memory.hold(bytes);
                }
                return code;
            }
        }
    }
}
