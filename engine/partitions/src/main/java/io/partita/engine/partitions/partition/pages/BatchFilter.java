package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.ByteCoding;
import io.partita.engine.api.column.CandidateLookup;
import io.partita.engine.api.column.ConstantComparison;
import io.partita.engine.api.column.ItemColumns;
import io.partita.engine.api.column.Junction;
import io.partita.engine.api.column.NumberCoding;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.TextParts;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.column.VectorExpression;
import io.partita.engine.api.column.VectorKernel;
import io.partita.engine.api.column.VectorMemory;
import io.partita.engine.api.column.WordCoding;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The filter of a request, over batches. For one thread. */
final class BatchFilter {

    private final ItemColumns columns;
    private final VectorMemory memory = new VectorMemory();
    private final List<VectorExpression> conjuncts;

    /** @param paths the columns, among which are all paths of the filter */
    BatchFilter(@Nullable Condition filter, List<Path> paths) {
        this.columns = new ItemColumns(paths);
        this.conjuncts = Stream.ofNullable(filter)
                .flatMap(BatchFilter::conjuncts)
                .map(this::expression)
                .toList();
    }

    private static Stream<Condition> conjuncts(Condition condition) {
        if (condition instanceof Condition.Between between) {
            return Stream.of(
                    new Condition.Comparison(Condition.Comparator.GREATER_OR_EQUAL, between.operand(), between.low()),
                    new Condition.Comparison(Condition.Comparator.LESS_OR_EQUAL, between.operand(), between.high()));
        }
        return condition instanceof Condition.And all
                ? all.conditions().stream().flatMap(BatchFilter::conjuncts)
                : Stream.of(condition);
    }

    RowBatch passing(RowBatch batch) {
        return batch.where(conjuncts);
    }

    private VectorExpression expression(Condition condition) {
        int[] read = NamedAttributes.paths(condition).stream()
                .flatMapToInt(columns::columnsOf)
                .distinct()
                .toArray();
        VectorExpression only = read.length == 1 ? VectorExpression.complete(batch -> batch.vector(read[0])) : null;
        VectorKernel kernel = kernel(condition, only);
        return VectorExpression.of(
                only == null || kernel == null || kernel instanceof ConstantComparison || kernel instanceof TextParts
                        ? kernel
                        : batch -> only.of(batch).coding() instanceof WordCoding ? null : kernel.of(batch),
                (batch, row) -> AttributeValue.of(condition.test(columns.item(batch, row, read))),
                only,
                memory);
    }

    /** @param only the one column that the condition reads, or null */
    private @Nullable VectorKernel kernel(Condition condition, @Nullable VectorExpression only) {
        if (condition instanceof Condition.And || condition instanceof Condition.Between) {
            return new Junction(conjuncts(condition).map(this::expression).toList(), 0);
        } else if (condition instanceof Condition.Or any) {
            return new Junction(any.conditions().stream().map(this::expression).toList(), 1);
        } else if (condition instanceof Condition.Not not) {
            VectorExpression operand = expression(not.condition());
            return batch -> Junction.not(operand.of(batch));
        }
        return only == null ? null : ofColumn(condition, only);
    }

    private static @Nullable VectorKernel ofColumn(Condition condition, VectorExpression column) {
        if (condition instanceof Condition.Comparison comparison
                && comparison.left() instanceof Path
                && comparison.right() instanceof Operand.Constant constant) {
            return new ConstantComparison(column, comparison.comparator(), constant.value());
        } else if (condition instanceof Condition.In in
                && in.operand() instanceof Path
                && in.candidates().stream().allMatch(Operand.Constant.class::isInstance)) {
            return new CandidateLookup(
                    column,
                    in.candidates().stream()
                            .map(each -> ((Operand.Constant) each).value())
                            .toList());
        } else if (condition instanceof Condition.BeginsWith begins && begins.path() instanceof Path) {
            return search(column, begins.prefix(), prefix -> List.of(prefix, ""));
        } else if (condition instanceof Condition.Contains contains && contains.path() instanceof Path) {
            return search(column, contains.element(), part -> List.of("", part, ""));
        } else if (condition instanceof Condition.HasType typed && typed.path() instanceof Path) {
            return batch -> ofType(column.of(batch), typed.attributeType()::equals);
        } else if (condition instanceof Condition.Exists || condition instanceof Condition.NotExists) {
            return batch -> ofType(column.of(batch), type -> condition instanceof Condition.Exists);
        }
        return null;
    }

    private static @Nullable VectorKernel search(
            VectorExpression column, Operand sought, Function<String, List<String>> parts) {
        return sought instanceof Operand.Constant constant && constant.value() instanceof StringValue text
                ? TextParts.of(column, parts.apply(text.value()))
                : null;
    }

    private static ValueVector ofType(ValueVector vector, Predicate<AttributeType> test) {
        long truth = test.test(vector.coding() instanceof NumberCoding ? AttributeType.N : AttributeType.S) ? 1 : 0;
        if (vector.coding() instanceof ByteCoding stored) {
            return TextParts.ofTexts(vector, stored.values(), row -> truth);
        }
        long[] codes = vector.codes();
        long[] truths = BatchArrays.longs(codes.length);
        for (int row = 0; row < codes.length; row++) {
            truths[row] = ValueVector.isCode(codes[row]) ? truth : ValueVector.OTHER;
        }
        return new ValueVector(truths, WordCoding.TRUTH);
    }
}
