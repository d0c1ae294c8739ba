package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.reduction.ColumnTest;
import io.partita.engine.api.reduction.ColumnTests;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates the filter of a request on the stored bytes of items, and decodes only those that these leave open. For one thread. */
final class EncodedFilter {
    /** A longer list is faster to search with one decoded value. */
    private static final int MOST_CANDIDATES = 16;

    private final ColumnTests tests;

    private EncodedFilter(EncodedColumns columns) {
        this.tests = new ColumnTests(columns);
    }

    static Predicate<Item> of(Condition filter) {
        ItemShape shape = new Projection(
                        subjects(filter).filter(Path::isTopLevel).distinct().toList(), false)
                .shape();
        if (shape == null) {
            return filter::test;
        }
        EncodedColumns columns = new EncodedColumns(shape);
        ColumnTest test = new EncodedFilter(columns).test(filter);
        return test == null
                ? filter::test
                : item -> switch (columns.moveTo(item) ? test.test() : ColumnTest.Verdict.DECODE) {
                    case TRUE -> true;
                    case FALSE -> false;
                    case DECODE -> filter.test(item);
                };
    }

    private static Stream<Path> subjects(Condition condition) {
        return Stream.concat(
                Stream.ofNullable(subject(condition)), parts(condition).stream().flatMap(EncodedFilter::subjects));
    }

    private static @Nullable Path subject(Condition condition) {
        Operand operand = null;
        if (condition instanceof Condition.Comparison comparison) {
            operand = comparison.left();
        } else if (condition instanceof Condition.BeginsWith begins) {
            operand = begins.path();
        } else if (condition instanceof Condition.Contains contains) {
            operand = contains.path();
        } else if (condition instanceof Condition.HasType typed) {
            operand = typed.path();
        } else if (condition instanceof Condition.Exists exists) {
            operand = exists.path();
        }
        return operand instanceof Path path ? path : null;
    }

    /** The conditions that one consists of, with BETWEEN and IN as comparisons. */
    private static List<Condition> parts(Condition condition) {
        if (condition instanceof Condition.And all) {
            return all.conditions();
        } else if (condition instanceof Condition.Or any) {
            return any.conditions();
        } else if (condition instanceof Condition.Between between) {
            return List.of(
                    new Condition.Comparison(Comparator.GREATER_OR_EQUAL, between.operand(), between.low()),
                    new Condition.Comparison(Comparator.LESS_OR_EQUAL, between.operand(), between.high()));
        } else if (condition instanceof Condition.In in && in.candidates().size() <= MOST_CANDIDATES) {
            return in.candidates().stream()
                    .<Condition>map(each -> new Condition.Comparison(Comparator.EQUAL, in.operand(), each))
                    .toList();
        }
        return condition instanceof Condition.Not not ? List.of(not.condition()) : List.of();
    }

    private @Nullable ColumnTest test(Condition condition) {
        Path path = subject(condition);
        if (path == null) {
            return combined(
                    parts(condition),
                    condition instanceof Condition.Not
                            ? one -> one.get(0).negated()
                            : condition instanceof Condition.Or || condition instanceof Condition.In
                                    ? ColumnTest::any
                                    : ColumnTest::all);
        } else if (condition instanceof Condition.Comparison comparison) {
            return tests.compare(path, comparison.comparator(), value(comparison.right()));
        } else if (condition instanceof Condition.Exists) {
            return tests.hasType(path, type -> true);
        } else if (condition instanceof Condition.HasType typed) {
            return tests.hasType(path, typed.attributeType()::equals);
        } else if (condition instanceof Condition.BeginsWith begins) {
            return value(begins.prefix()) instanceof AttributeValue.StringValue prefix
                    ? tests.hasParts(path, List.of(prefix.value(), ""))
                    : null;
        }
        return value(((Condition.Contains) condition).element()) instanceof AttributeValue.StringValue part
                ? tests.hasParts(path, List.of("", part.value(), ""))
                : null;
    }

    /** A filter has no effects, so the conditions without a test may come last. */
    private @Nullable ColumnTest combined(List<Condition> parts, Function<List<ColumnTest>, ColumnTest> combination) {
        List<ColumnTest> known = new ArrayList<>();
        parts.forEach(part -> Stream.ofNullable(test(part)).forEach(known::add));
        if (known.isEmpty()) {
            return null;
        } else if (known.size() < parts.size()) {
            known.add(ColumnTest::decode);
        }
        return combination.apply(known);
    }

    private static @Nullable AttributeValue value(Operand operand) {
        return operand instanceof Operand.Constant constant ? constant.value() : null;
    }
}
