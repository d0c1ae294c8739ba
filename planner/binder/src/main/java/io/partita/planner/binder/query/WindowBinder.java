package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.Window;
import io.partita.parser.syntax.Query.NamedWindow;
import io.partita.planner.binder.bound.BoundField;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.IntervalBinder;
import io.partita.planner.binder.expression.TimeComparison;
import io.partita.planner.binder.syntax.AggregateNames;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.plans.WindowCall.Frame;
import io.partita.planner.plans.WindowCall.FrameBound;
import io.partita.planner.plans.WindowCall.FrameBoundKind;
import io.partita.planner.plans.WindowCall.FrameExclusion;
import io.partita.planner.plans.WindowCall.FrameUnit;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.aggregate.RankingFunction;
import io.partita.planner.values.aggregate.WindowFunction;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.function.time.IntervalOperator;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Window functions; those over one partitioning and order are gathered, so that the rows are sorted once. */
final class WindowBinder {
    private static final Set<WindowFunction> PICKING = Set.of(
            RankingFunction.LAG,
            RankingFunction.LEAD,
            RankingFunction.FIRST_VALUE,
            RankingFunction.LAST_VALUE,
            RankingFunction.NTH_VALUE);

    private final GroupBinder groups;
    private final RelationScope scope;
    private final ExpressionBinder expressions;
    private final List<NamedWindow> named;
    private final List<Gathered> gathered = new ArrayList<>();

    private record Gathered(List<Scalar> partition, List<SortTerm> order, List<WindowCall> calls) {}

    /** Where a call stands. */
    private record WindowKey(List<Scalar> partition, List<SortTerm> order, WindowCall call) {}

    WindowBinder(GroupBinder groups, RelationScope scope, ExpressionBinder expressions, List<NamedWindow> named) {
        this.groups = groups;
        this.scope = scope;
        this.expressions = expressions;
        this.named = named;
        Set<String> names = new HashSet<>();
        for (NamedWindow window : named) {
            if (!names.add(window.name().text())) {
                throw BindingRefusals.invalid(
                        "the window " + window.name().text() + " is defined twice; rename one of the two",
                        window.name().position());
            }
        }
    }

    Scalar bind(FunctionCall call, AggregateNames.Named function) {
        checkFunction(call, function);
        groups.allow(GroupBinder.Allowed.AGGREGATES, GroupBinder.WINDOW);
        List<Scalar> operands = groups.operands(function.function(), call);
        Scalar filter = call.filter().map(expressions::condition).orElse(null);
        Window window = resolved(call.over().orElseThrow(), 0);
        List<Scalar> partition = expressions.groupKeys(expressions.bindAll(window.partitionBy()));
        List<SortTerm> order = groups.order(window.orderBy());
        groups.allow(GroupBinder.Allowed.AGGREGATES_AND_WINDOWS, "SELECT");
        Frame frame = window.frame().map(each -> frame(each, order)).orElse(Frame.DEFAULT);
        checkFrame(window, frame, order);
        WindowFunction variant = function.function() instanceof AggregateFunction written
                ? groups.variant(written, operands)
                : function.function();
        WindowCall bound = new WindowCall(variant, operands, call.distinct(), filter, call.ignoresNulls(), frame);
        SqlType type = variant instanceof AggregateFunction aggregate
                ? groups.type(aggregate, operands)
                : groups.type((RankingFunction) function.function(), operands);
        return expressions
                .comparison()
                .aggregated(variant, operands, add(new WindowKey(partition, order, bound), type, call));
    }

    private static void checkFunction(FunctionCall call, AggregateNames.Named function) {
        if (call.distinct() && !function.isAggregate()) {
            throw BindingRefusals.invalid(
                    "DISTINCT belongs to aggregates, and " + call.name().text() + " is none", call.position());
        } else if (call.ignoresNulls() && !PICKING.contains(function.function())) {
            throw BindingRefusals.invalid(
                    "IGNORE NULLS belongs to LAG, LEAD, FIRST_VALUE, LAST_VALUE and NTH_VALUE", call.position());
        } else if (function.function() == AggregateFunction.GROUPING) {
            throw BindingRefusals.invalid("GROUPING is of groups and takes no window", call.position());
        }
    }

    private Scalar add(WindowKey place, SqlType type, FunctionCall call) {
        Gathered group = gathered.stream()
                .filter(each -> each.partition().equals(place.partition())
                        && each.order().equals(place.order()))
                .findFirst()
                .orElseGet(() -> {
                    Gathered added = new Gathered(place.partition(), place.order(), new ArrayList<>());
                    gathered.add(added);
                    return added;
                });
        int index = group.calls().indexOf(place.call());
        if (index < 0) {
            index = group.calls().size();
            group.calls().add(place.call());
        }
        int inGroup = index;
        return scope.fields()
                .field(
                        place,
                        () -> new BoundField.Windowed(before(group) + inGroup),
                        new ColumnDescription("", type, null, null)
                                .withOrigin(expressions
                                        .types()
                                        .originOf(place.call().operands()))
                                .withForm(expressions
                                        .types()
                                        .forms()
                                        .of(
                                                place.call().function(),
                                                place.call().operands())),
                        call);
    }

    private int before(Gathered group) {
        int calls = 0;
        for (Gathered each : gathered) {
            if (each.partition().equals(group.partition()) && each.order().equals(group.order())) {
                return calls;
            }
            calls += each.calls().size();
        }
        throw new IllegalStateException("no group of this SELECT");
    }

    List<BoundRelation.WindowGroup> groups() {
        return gathered.stream()
                .map(group -> new BoundRelation.WindowGroup(group.partition(), group.order(), group.calls()))
                .toList();
    }

    // ---- windows ----

    /** The window with what the one that it builds on says. */
    private Window resolved(Window window, int depth) {
        if (window.name().isEmpty()) {
            return window;
        }
        Window base = named.stream()
                .filter(each -> FromSource.matches(each.name(), window.name().get()))
                .map(NamedWindow::window)
                .findFirst()
                .orElseThrow(() -> new QueryException(
                        QueryErrorCode.INVALID_STATEMENT,
                        "there is no window " + window.name().get().text() + "; define it by WINDOW "
                                + window.name().get().text() + " AS (…)",
                        window.name().get().position()));
        if (depth > named.size()) {
            throw BindingRefusals.invalid("windows build on each other in a circle", window.position());
        }
        Window resolved = resolved(base, depth + 1);
        return new Window(
                java.util.Optional.empty(),
                window.partitionBy().isEmpty() ? resolved.partitionBy() : window.partitionBy(),
                window.orderBy().isEmpty() ? resolved.orderBy() : window.orderBy(),
                window.frame().isEmpty() ? resolved.frame() : window.frame(),
                window.position());
    }

    private Frame frame(Expression.Frame frame, List<SortTerm> order) {
        FrameUnit unit = FrameUnit.valueOf(frame.unit().name());
        return new Frame(
                unit,
                bound(frame.start(), unit, order),
                bound(frame.end(), unit, order),
                FrameExclusion.valueOf(frame.exclusion().name()));
    }

    private FrameBound bound(Expression.FrameBound bound, FrameUnit unit, List<SortTerm> order) {
        FrameBoundKind kind = FrameBoundKind.valueOf(bound.kind().name());

        Scalar offset = bound.offset().map(expressions::bind).orElse(null);
        if (offset != null && !offset.isConstant()) {
            throw BindingRefusals.invalid("the bound of a frame is a constant number or an interval", bound.position());
        }
        if (offset == null) {
            return new FrameBound(kind, null);
        }
        SqlType ordered = order.size() == 1 && unit == FrameUnit.RANGE
                ? TimeComparison.orderedAs(order.get(0).value())
                : null;
        if (ordered == SqlType.INTERVAL) {
            return new FrameBound(kind, TimeComparison.call(ScalarFunctions.TIME_ORDER, offset, ordered));
        }
        Scalar distance = ordered == null ? offset : expressions.common().converted(offset, SqlType.INTERVAL);
        return new FrameBound(
                kind,
                expressions.types().of(distance) == SqlType.INTERVAL
                        ? distant(bound.offset().orElseThrow(), distance, kind, unit, order)
                        : offset);
    }

    /** What is an interval before or behind the value that is ordered by, which is the only column. */
    private static Scalar distant(
            Expression written, Scalar interval, FrameBoundKind kind, FrameUnit unit, List<SortTerm> order) {
        if (unit != FrameUnit.RANGE) {
            throw BindingRefusals.invalid(unit + " counts: its bound is a number, not an interval", written.position());
        }
        if (interval instanceof Scalar.Constant && isNegative(interval)) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE,
                    "the offset of RANGE is not negative; exchange PRECEDING and FOLLOWING",
                    written.position());
        }
        boolean ascending = order.isEmpty() || order.get(0).ascending();
        boolean backwards = (kind == FrameBoundKind.PRECEDING) == ascending;
        return IntervalOperator.SHIFT_TIMESTAMP.of(
                new Scalar.Column(0), backwards ? IntervalBinder.negated(interval) : interval);
    }

    private static boolean isNegative(Scalar interval) {
        return TimeComparison.call(ScalarFunctions.TIME_ORDER, interval, SqlType.INTERVAL)
                                .evaluate(Row.EMPTY, Arguments.NONE)
                        instanceof NumberValue length
                && length.value().signum() < 0;
    }

    private static void checkFrame(Window window, Frame frame, List<SortTerm> order) {
        boolean counts = frame.start().offset() != null || frame.end().offset() != null;
        if (counts && frame.unit() == FrameUnit.RANGE && order.size() != 1) {
            throw BindingRefusals.invalid(
                    "a RANGE frame with a distance needs an ORDER BY of one expression", window.position());
        }
        if (frame.start().kind() == FrameBoundKind.UNBOUNDED_FOLLOWING
                || frame.end().kind() == FrameBoundKind.UNBOUNDED_PRECEDING
                || frame.start().kind().compareTo(frame.end().kind()) > 0) {
            throw BindingRefusals.invalid("the frame ends before it starts", window.position());
        }
    }
}
