package io.partita.planner.queries.column;

import io.partita.engine.api.column.ByteCoding;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.column.VectorExpression;
import io.partita.engine.api.column.VectorKernel;
import io.partita.engine.api.column.VectorMemory;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.reduction.BatchPage;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Translates the scalars over one kind of rows into expressions over their batches. Equal scalars share one. For one thread. */
public final class BatchScalars {

    /** Null for tuples. */
    private final @Nullable PageItems items;

    private final int width;
    private final int[] allColumns;
    private final Arguments arguments;
    private final VectorMemory memory;
    private final Map<Scalar, VectorExpression> known = new HashMap<>();
    private final ScalarKernels kernels = new ScalarKernels(this);

    /** For the scalars without a kernel, what their values depend on. */
    private final Map<Scalar, VectorExpression> determinants = new HashMap<>();

    private BatchScalars(@Nullable PageItems items, int width, Arguments arguments, VectorMemory memory) {
        this.items = items;
        this.width = width;
        this.allColumns = IntStream.range(0, width).toArray();
        this.arguments = arguments;
        this.memory = memory;
    }

    public static BatchScalars ofItems(BatchPage page, Arguments arguments) {
        return new BatchScalars(new PageItems(page), page.paths().size(), arguments, new VectorMemory());
    }

    public static BatchScalars ofTuples(int columns, Arguments arguments) {
        return new BatchScalars(null, columns, arguments, new VectorMemory());
    }

    /** The same for tuples, within the same memory. */
    public BatchScalars ofTuples(int columns) {
        return new BatchScalars(null, columns, arguments, memory);
    }

    public int width() {
        return width;
    }

    public Arguments arguments() {
        return arguments;
    }

    public VectorMemory memory() {
        return memory;
    }

    /** The column that a scalar reads unchanged, or -1. */
    public int columnOf(Scalar scalar) {
        Scalar bare = SourceName.strip(scalar);
        if (bare instanceof Scalar.Attribute attribute && items != null) {
            return items.columns().paths().indexOf(attribute.path());
        }
        return bare instanceof Scalar.Column column && items == null ? column.index() : -1;
    }

    public VectorExpression of(Scalar scalar) {
        Scalar bare = SourceName.strip(scalar);
        VectorExpression expression = known.get(bare);
        if (expression == null) {
            expression = translated(bare);
            known.put(bare, expression);
        }
        return expression;
    }

    /** Predicates that are all true where one is. Each is meant for the rows that have passed those before it. */
    public List<VectorExpression> conjuncts(Scalar predicate) {
        return PredicateSimplifier.conjunctsOf(predicate).stream().map(this::of).toList();
    }

    /** An expression that is not shared. */
    public VectorExpression translated(Scalar scalar) {
        int column = columnOf(scalar);
        if (column >= 0) {
            return VectorExpression.complete(batch -> batch.vector(column));
        } else if (scalar.isConstant()) {
            return VectorExpression.complete(new ConstantKernel(scalar, arguments));
        }
        boolean isRepeatable = !readsWholeRow(scalar);
        int[] read = isRepeatable ? columnsOf(scalar) : allColumns;
        VectorKernel kernel = isRepeatable && scalar instanceof Scalar.Call call ? kernels.of(call) : null;
        VectorExpression determinant = isRepeatable ? ofBeginning(scalar) : null;
        if (determinant == null && isRepeatable && kernel == null) {
            determinant = ofOnlyOperand(scalar);
        }
        if (determinant == null && isRepeatable && read.length == 1) {
            determinant = VectorExpression.complete(batch -> batch.vector(read[0]));
        }
        if (kernel == null && determinant != null) {
            determinants.put(scalar, determinant);
        }
        return VectorExpression.of(
                kernel, (batch, row) -> scalar.evaluate(row(batch, row, read), arguments), determinant, memory);
    }

    /** The first characters of a text decide a slice of them. Returns null for any other scalar. */
    private @Nullable VectorExpression ofBeginning(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call && call.function() instanceof LibraryFunction function)) {
            return null;
        }
        List<Scalar> operands = call.operands();
        int end = switch (function.symbol()) {
            case "LEFT" -> count(operands.get(1));
            case "SUBSTRING" ->
                operands.size() == 3 ? count(operands.get(1)) + count(operands.get(2)) - 1 : Integer.MAX_VALUE;
            default -> Integer.MAX_VALUE;
        };
        if (end > ByteCoding.MOST_BEGINNING) {
            return null;
        }
        VectorExpression text = of(operands.get(0));
        return VectorExpression.complete(batch -> {
            ValueVector texts = text.of(batch);
            return texts.coding() instanceof ByteCoding bytes ? bytes.beginnings(texts.codes(), end) : texts;
        });
    }

    /** The value of a small, positive constant. For any other scalar it is more than a beginning has. */
    private int count(Scalar scalar) {
        AttributeValue value = ScalarKernels.constant(scalar, arguments);
        return IntStream.rangeClosed(1, ByteCoding.MOST_BEGINNING)
                .filter(each -> AttributeValue.of(each).equals(value))
                .findFirst()
                .orElse(ByteCoding.MOST_BEGINNING + 1);
    }

    /** A function of one operand has no more values than that. Returns null if it has several, or one that would be evaluated row by row. */
    private @Nullable VectorExpression ofOnlyOperand(Scalar scalar) {
        List<Scalar> varying = scalar instanceof Scalar.Call call
                ? call.operands().stream()
                        .filter(operand -> !operand.isConstant())
                        .map(SourceName::strip)
                        .distinct()
                        .toList()
                : List.of();
        if (varying.size() != 1) {
            return null;
        }
        Scalar operand = varying.get(0);
        VectorExpression own = of(operand);
        return kernels.has(operand) ? own : determinants.get(operand);
    }

    /** Whether a scalar may read more of an item than the attributes that it names. */
    public static boolean readsWholeRow(Scalar scalar) {
        return scalar.has(part -> part instanceof Scalar.WholeItem
                || (part instanceof Scalar.Call call && !call.function().isDeterministic()));
    }

    private int[] columnsOf(Scalar scalar) {
        BitSet read = new BitSet();
        scalar.has(part -> {
            if (part instanceof Scalar.Column column) {
                read.set(column.index());
            } else if (part instanceof Scalar.Attribute attribute && items != null) {
                items.columns().columnsOf(attribute.path()).forEach(read::set);
            }
            return false;
        });
        return read.stream().toArray();
    }

    /** A whole row. */
    public Row row(RowBatch batch, int row) {
        return row(batch, row, allColumns);
    }

    /** A row that has only some columns. */
    private Row row(RowBatch batch, int row, int[] columns) {
        if (items != null) {
            return new ItemRow(
                    columns == allColumns
                            ? items.whole(batch, row)
                            : items.columns().item(batch, row, columns));
        }
        @Nullable AttributeValue[] values = new AttributeValue[width];
        for (int column : columns) {
            values[column] = batch.vector(column).value(row);
        }
        return new Tuple(values);
    }
}
