package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Query;
import io.partita.planner.binder.bound.BoundField;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.BoundRelation.Bounds;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.values.aggregate.RankingFunction;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * QUALIFY, DISTINCT ON and WITH TIES. The SELECT yields what they look at as further columns, and a SELECT around it
 * picks the rows for each of them.
 *
 * @param firstOf the keys of DISTINCT ON
 */
record PickedRows(
        List<Scalar> outputs,
        List<SortTerm> order,
        List<Scalar> firstOf,
        @Nullable Scalar qualify) {
    private static final Scalar ZERO = new Scalar.Constant(AttributeValue.of(0));
    private static final Scalar ONE = new Scalar.Constant(AttributeValue.of(1));

    /** What the SELECT has to yield. */
    List<Scalar> columns() {
        return Stream.of(
                        outputs.stream(),
                        order.stream().map(SortTerm::value),
                        firstOf.stream(),
                        Stream.ofNullable(qualify))
                .flatMap(Function.identity())
                .toList();
    }

    /** The outputs, picked, sorted and cut from rows of the {@link #columns}. */
    BoundRelation of(BoundRelation all, boolean distinct, Query query, Bounds bounds) {
        int width = outputs.size() + order.size() + firstOf.size();
        List<SortTerm> terms = IntStream.range(0, order.size())
                .mapToObj(i -> new SortTerm(
                        new Scalar.Column(outputs.size() + i),
                        order.get(i).ascending(),
                        order.get(i).nullsFirst()))
                .toList();
        BoundRelation rows = new BoundRelation.Block(
                all,
                fields(all),
                qualify == null ? null : new Scalar.Column(width),
                null,
                List.of(),
                range(0, width),
                distinct,
                List.of(),
                Bounds.NONE);
        if (!firstOf.isEmpty()) {
            rows = ranked(
                    rows,
                    RankingFunction.ROW_NUMBER,
                    range(width - firstOf.size(), width),
                    terms,
                    number -> ScalarFunctions.EQUAL.of(number, ONE));
        }
        if (query.withTies()) {
            if (bounds.limit() == null) {
                throw new QueryException(
                        QueryErrorCode.INVALID_VALUE,
                        "WITH TIES needs a count that is not NULL; leave it out for all rows",
                        query.limit().orElseThrow().position());
            } else if (terms.isEmpty()) {
                throw BindingRefusals.invalid(
                        "WITH TIES needs an ORDER BY, which says what a tie is",
                        query.limit().orElseThrow().position());
            }
            Scalar last = ScalarFunctions.PLUS.of(Objects.requireNonNullElse(bounds.offset(), ZERO), bounds.limit());
            rows = ranked(
                    rows,
                    RankingFunction.RANK,
                    List.of(),
                    terms,
                    rank -> ScalarFunctions.AND.of(
                            ScalarFunctions.LESS_OR_EQUAL.of(rank, last),
                            ScalarFunctions.GREATER.of(bounds.limit(), ZERO)));
        }
        return new BoundRelation.Block(
                rows,
                fields(rows),
                null,
                null,
                List.of(),
                range(0, outputs.size()),
                false,
                terms,
                query.withTies() ? new Bounds(bounds.offset(), null) : bounds);
    }

    /** The rows whose rank satisfies a condition. */
    private static BoundRelation ranked(
            BoundRelation rows,
            RankingFunction function,
            List<Scalar> partition,
            List<SortTerm> terms,
            UnaryOperator<Scalar> condition) {
        int width = rows.width();
        BoundRelation.WindowGroup window = new BoundRelation.WindowGroup(
                partition,
                terms,
                List.of(new WindowCall(function, List.of(), false, null, false, WindowCall.Frame.DEFAULT)));
        BoundRelation ranks = new BoundRelation.Block(
                rows,
                Stream.concat(fields(rows).stream(), Stream.of(new BoundField.Windowed(0)))
                        .toList(),
                null,
                null,
                List.of(window),
                range(0, width + 1),
                false,
                List.of(),
                Bounds.NONE);
        return new BoundRelation.Block(
                ranks,
                fields(ranks),
                condition.apply(new Scalar.Column(width)),
                null,
                List.of(),
                range(0, width),
                false,
                List.of(),
                Bounds.NONE);
    }

    static List<BoundField> fields(BoundRelation rows) {
        return IntStream.range(0, rows.width())
                .<BoundField>mapToObj(BoundField.Input::new)
                .toList();
    }

    static List<Scalar> range(int from, int to) {
        return IntStream.range(from, to).<Scalar>mapToObj(Scalar.Column::new).toList();
    }
}
