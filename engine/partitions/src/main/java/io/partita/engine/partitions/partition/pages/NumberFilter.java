package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.Condition.Comparison;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rejects stored items by the comparisons of a filter with numbers, without decoding them. The filter itself decides about the others. For one thread. */
final class NumberFilter {
    private final EncodedColumns columns;

    /** The inclusive bounds of each column, in fixed point. */
    private final long[] lows;

    private final long[] highs;

    private NumberFilter(ItemShape shape, List<Comparison> comparisons) {
        this.columns = new EncodedColumns(shape);
        this.lows = new long[shape.size()];
        this.highs = new long[shape.size()];
        Arrays.fill(lows, Long.MIN_VALUE);
        Arrays.fill(highs, Long.MAX_VALUE);
        for (Comparison comparison : comparisons) {
            int place = shape.placeOf(((Path) comparison.left()).attribute());
            long number = number(comparison.right());
            lows[place] = Math.max(
                    lows[place],
                    switch (comparison.comparator()) {
                        case EQUAL, GREATER_OR_EQUAL -> number;
                        case GREATER -> number + 1;
                        case NOT_EQUAL, LESS, LESS_OR_EQUAL -> Long.MIN_VALUE;
                    });
            highs[place] = Math.min(
                    highs[place],
                    switch (comparison.comparator()) {
                        case EQUAL, LESS_OR_EQUAL -> number;
                        case LESS -> number - 1;
                        case NOT_EQUAL, GREATER, GREATER_OR_EQUAL -> Long.MAX_VALUE;
                    });
        }
    }

    /** Returns null if no conjunct of the filter bounds an attribute by a number. */
    static @Nullable NumberFilter of(Condition filter) {
        List<Comparison> comparisons = conjuncts(filter)
                .filter(each -> each.comparator() != Comparator.NOT_EQUAL
                        && each.left() instanceof Path path
                        && path.isTopLevel()
                        && number(each.right()) != EncodedColumns.NOT_FIXED)
                .toList();
        ItemShape shape = new Projection(
                        comparisons.stream().map(each -> (Path) each.left()).toList(), false)
                .shape();
        return shape == null ? null : new NumberFilter(shape, comparisons);
    }

    private static Stream<Comparison> conjuncts(Condition filter) {
        if (filter instanceof Condition.And all) {
            return all.conditions().stream().flatMap(NumberFilter::conjuncts);
        } else if (filter instanceof Condition.Between between) {
            return Stream.of(
                    new Comparison(Comparator.GREATER_OR_EQUAL, between.operand(), between.low()),
                    new Comparison(Comparator.LESS_OR_EQUAL, between.operand(), between.high()));
        }
        return filter instanceof Comparison comparison ? Stream.of(comparison) : Stream.empty();
    }

    private static long number(Operand operand) {
        return operand instanceof Operand.Constant constant
                ? EncodedColumns.fixedPoint(constant.value())
                : EncodedColumns.NOT_FIXED;
    }

    boolean mayPass(Item item) {
        if (columns.moveTo(item)) {
            for (int place = 0; place < lows.length; place++) {
                long number = columns.fixedPoint(place);
                if (number != EncodedColumns.NOT_FIXED && (number < lows[place] || number > highs[place])) {
                    return false;
                }
            }
        }
        return true;
    }
}
