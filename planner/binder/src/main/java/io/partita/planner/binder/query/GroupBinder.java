package io.partita.planner.binder.query;

import io.partita.engine.api.item.AttributeType;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Query.NamedWindow;
import io.partita.parser.syntax.SortItem;
import io.partita.planner.binder.bound.BoundField;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.CommonType;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.expression.FunctionBinder;
import io.partita.planner.binder.expression.ScalarTypes;
import io.partita.planner.binder.expression.TimeComparison;
import io.partita.planner.binder.syntax.AggregateNames;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.WindowCall;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.aggregate.RankingFunction;
import io.partita.planner.values.aggregate.WindowFunction;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.limit.PlanningWork;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The groups of one SELECT, its aggregates and its window functions. What is bound in the items, in HAVING and in ORDER
 * BY is first bound over rows and then, by {@link #ofGroup}, over groups.
 */
final class GroupBinder {
    /** Which calls may stand where something is bound now. */
    enum Allowed {
        NOTHING,
        AGGREGATES,
        AGGREGATES_AND_WINDOWS
    }

    static final String WINDOW = "a window function";

    private final RelationScope scope;
    private final ExpressionBinder expressions;
    private final ScalarTypes types;
    private final WindowBinder windowBinder;
    private final List<Scalar> keys = new ArrayList<>();
    private final List<AggregateCall> calls = new ArrayList<>();
    private List<List<Integer>> sets = List.of();
    private boolean isWhole;
    private Allowed allowed = Allowed.NOTHING;
    private String place = "WHERE";

    GroupBinder(RelationScope scope, ExpressionBinder expressions, List<NamedWindow> windows) {
        this.scope = scope;
        this.expressions = expressions;
        this.types = new ScalarTypes(scope);
        this.windowBinder = new WindowBinder(this, scope, expressions, windows);
    }

    /** Says where what is bound from now on stands, and which calls it may have. */
    void allow(Allowed newAllowed, String newPlace) {
        this.allowed = newAllowed;
        this.place = newPlace;
    }

    /** Returns the place of the key. */
    int addKey(Scalar key) {
        PlanningWork.checkRunning();
        Scalar formed = expressions.groupKey(key);
        if (!keys.contains(formed)) {
            keys.add(formed);
            if (expressions.equalsByKey(key)) {
                calls.add(AggregateCall.oneOf(key, !expressions.ignoresCase(key)));
            }
        }
        return keys.indexOf(formed);
    }

    /**
     * Takes the places of the keys of all grouping sets.
     *
     * @param places none for one set of all keys
     */
    void useSets(List<List<Integer>> places) {
        sets = List.copyOf(places);
    }

    /** Makes all rows one group, as GROUP BY () says. */
    void groupAll() {
        isWhole = true;
    }

    boolean isGrouped() {
        return isWhole || !keys.isEmpty() || !calls.isEmpty() || !sets.isEmpty();
    }

    // ---- calls ----

    Scalar bind(FunctionCall call) {
        AggregateNames.Named named = AggregateNames.find(call.name().text());
        if (named == null) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_FUNCTION,
                    "there is no window function " + call.name().text()
                            + FunctionBinder.suggestion(
                                    call.name().text(),
                                    AggregateNames.all().stream()
                                            .filter(name -> FunctionLibrary.find(
                                                            call.name().text())
                                                    == null)
                                            .sorted()
                                            .toList()),
                    call.name().position());
        }
        checkArguments(call, named);
        if (named.function() instanceof AggregateFunction function && OrderedSetBinder.binds(function)) {
            return aggregate(call, function);
        }
        if (call.over().isPresent()) {
            requireAllowed(Allowed.AGGREGATES_AND_WINDOWS, WINDOW, call);
            return expressions.coercion().outsideCondition(() -> windowBinder.bind(call, named));
        }
        if (!named.isAggregate()) {
            throw BindingRefusals.invalid(
                    call.name().text() + " needs a window: " + call.name().text() + "(…) OVER (…)", call.position());
        }

        return aggregate(call, (AggregateFunction) named.function());
    }

    private void requireAllowed(Allowed least, String what, FunctionCall call) {
        if (allowed.compareTo(least) < 0) {
            String cure = place.equals("WHERE") && least == Allowed.AGGREGATES
                    ? "; conditions on groups stand in HAVING"
                    : "";
            throw BindingRefusals.invalid(what + " cannot stand in " + place + cure, call.position());
        }
    }

    private static void checkArguments(FunctionCall call, AggregateNames.Named named) {
        String name = call.name().text();
        int count = call.arguments().size();
        boolean isCount = named.function() == AggregateFunction.COUNT;
        if (call.star() && !isCount) {
            throw BindingRefusals.invalid("only COUNT takes *, not " + name, call.position());
        }
        int least = isCount && !call.star() ? 1 : named.least();
        if (count < least || count > named.most()) {
            String most = least == named.most() ? "" : " to " + named.most();
            throw BindingRefusals.invalid(
                    "wrong number of arguments: " + name + " takes " + least + most + ", not " + count,
                    call.position());
        }
    }

    private AggregateCall call(FunctionCall call, AggregateFunction function) {
        Allowed before = allowed;
        String placeBefore = place;
        allow(Allowed.NOTHING, "the argument of an aggregate");
        List<Scalar> operands = operands(function, call);
        // A percentile sorts the numbers that it interpolates, even if they were converted from text.
        List<SortTerm> order = function == AggregateFunction.PERCENTILE_CONT
                ? List.of(OrderBinder.term(
                        call.withinGroup().get(0), expressions.comparison().ordered(operands.get(0))))
                : order(call.withinGroup());
        if (order.isEmpty()
                && call.distinct()
                && (function == AggregateFunction.ARRAY_AGG || function == AggregateFunction.LISTAGG)
                && expressions.binding().has(Meaning.DOCUMENT_FUNCTIONS)) {
            // PostgreSQL finds distinct values by sorting, and programs rely on that order.
            order = List.of(
                    new SortTerm(sortKey(expressions.bind(call.arguments().get(0))), true, false));
        }
        AggregateCall bound = new AggregateCall(
                variant(function, operands),
                function == AggregateFunction.COUNT && !call.distinct() && areNeverNull(operands)
                        ? List.of()
                        : operands,
                call.distinct(),
                call.filter().map(expressions::condition).orElse(null),
                order);
        allow(before, placeBefore);
        return bound;
    }

    /** Tools write COUNT(1) for COUNT(*), and both get the same plan. */
    private static boolean areNeverNull(List<Scalar> operands) {
        return operands.stream()
                .allMatch(operand -> operand instanceof Scalar.Constant constant && Truth.isKnown(constant.value()));
    }

    /** An aggregate that reads only columns of the queries around belongs to them. */
    private Scalar aggregate(FunctionCall written, AggregateFunction function) {
        FunctionCall call = OrderedSetBinder.binds(function) ? OrderedSetBinder.rewritten(written, function) : written;
        Set<NameLookup.Owner> owners = EnumSet.noneOf(NameLookup.Owner.class);
        AggregateCall bound = scope.lookup()
                .owners(owners, () -> expressions.coercion().outsideCondition(() -> call(call, function)));
        boolean isOwn = owners.isEmpty()
                || owners.contains(NameLookup.Owner.THIS)
                || (owners.contains(NameLookup.Owner.EITHER) && allowed != Allowed.NOTHING);
        if (!isOwn) {
            return scope.lookup().aggregateOfOuter(written);
        }
        requireAllowed(Allowed.AGGREGATES, "an aggregate", call);
        if (function == AggregateFunction.GROUPING) {
            requireKeys(call, bound.operands());
        } else if (OrderedSetBinder.binds(function)) {
            OrderedSetBinder.checkFraction(call, bound.operands());
        }
        int index = calls.indexOf(bound);
        if (index < 0) {
            index = calls.size();
            calls.add(bound);
        }
        int column = index;
        return expressions
                .comparison()
                .aggregated(
                        function,
                        bound.operands(),
                        scope.fields()
                                .field(
                                        bound,
                                        () -> new BoundField.Grouped(keys.size() + column),
                                        new ColumnDescription("", type(bound.function(), bound.operands()), null, null)
                                                .withForm(types.forms().of(bound.function(), bound.operands()))
                                                .withOrigin(types.originOf(bound.operands())),
                                        call));
    }

    /** Returns the variant of an aggregate for the type of its operand. */
    AggregateFunction variant(AggregateFunction function, List<Scalar> operands) {
        if (function.extremeOrder() != null && expressions.ignoresCase(operands.get(0))) {
            return function.ignoringCase();
        }
        return !operands.isEmpty() && types.of(operands.get(0)) == SqlType.INTERVAL ? function.ofIntervals() : function;
    }

    /** Binds the arguments of an aggregate or a window function, converted to the types that it takes. */
    List<Scalar> operands(WindowFunction function, FunctionCall call) {
        if (function == AggregateFunction.COUNT
                && call.arguments().size() == 1
                && call.arguments().get(0) instanceof Expression.RowValue row) {
            return List.of(asOneValue(row));
        }
        List<Scalar> operands = new ArrayList<>(expressions.bindAll(call.arguments()));
        if (function instanceof AggregateFunction aggregate && !operands.isEmpty()) {
            Scalar first = operands.get(0);
            operands.set(
                    0, aggregated(variant(aggregate, operands), call.arguments().get(0), operands.get(0)));
            if (aggregate.takesPairs()) {
                operands.set(1, aggregated(aggregate, call.arguments().get(1), operands.get(1)));
            } else if (aggregate == AggregateFunction.LISTAGG && types.of(first) == SqlType.BINARY) {
                operands.set(0, first);
                operands.replaceAll(bytes -> new Scalar.Call(DialectFunction.BYTES_AS_TEXT, List.of(bytes)));
            } else if (aggregate == AggregateFunction.LISTAGG) {
                operands.replaceAll(expressions.dialect()::unpadded);
            }
        } else if (operands.size() == 3) {
            // The third operand is the default of LAG or LEAD.
            Scalar value = operands.get(0);
            Scalar byDefault = expressions
                    .documents()
                    .inOneForm(List.of(value, expressions.common().converted(operands.get(2), types.of(value))))
                    .get(1);
            SqlType common = CommonType.of(types.of(value), types.of(byDefault));
            operands.set(
                    0,
                    common.isTimestamp() && common != types.of(value)
                            ? Conversions.castOf(value, common)
                            : expressions.numbers().widened(value, byDefault));
            operands.set(
                    2,
                    common.isTimestamp() && common != types.of(byDefault)
                            ? Conversions.castOf(byDefault, common)
                            : expressions.numbers().widened(byDefault, value));
        }
        return compared(function, call.distinct(), operands);
    }

    /** A row counts also if it has NULL in it, as in PostgreSQL. */
    private Scalar asOneValue(Expression.RowValue row) {

        return new Scalar.Call(ScalarFunctions.LIST, expressions.groupKeys(expressions.bindAll(row.elements())));
    }

    private Scalar aggregated(AggregateFunction function, Expression written, Scalar operand) {
        List<AttributeType> taken = function.operandTypes();
        if (taken.isEmpty()) {
            boolean mayMix = function.extremeOrder() != null && types.of(operand) == SqlType.ANY;
            return mayMix ? expressions.coercion().named(written, operand) : operand;
        } else if (taken.get(0) == AttributeType.N && types.of(operand) == SqlType.INTERVAL) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    function + " does not take an interval; EXTRACT(EPOCH FROM …) gives its seconds",
                    written.position());
        }
        return switch (taken.get(0)) {
            // Only SUM keeps the type REAL.
            case N ->
                expressions
                        .arithmetic()
                        .number(
                                written,
                                function == AggregateFunction.SUM
                                        ? operand
                                        : expressions.numbers().converted(operand, SqlType.DOUBLE));
            case BOOL -> expressions.coercion().requiredTruth(written, operand);
            default -> expressions.coercion().asText(expressions.coercion().named(written, operand));
        };
    }

    /** The operands of a function, which of dates and times takes one form where it compares them. */
    private List<Scalar> compared(WindowFunction function, boolean distinct, List<Scalar> operands) {
        if (function == AggregateFunction.MIN || function == AggregateFunction.MAX) {
            return List.of(expressions
                    .comparison()
                    .known(expressions.orderedDocuments().key(operands.get(0))));
        }
        if (function == AggregateFunction.GROUPING || (function == AggregateFunction.COUNT && distinct)) {
            return expressions.groupKeys(operands);
        }
        boolean compares = distinct || function == AggregateFunction.MODE;
        if (compares && expressions.ignoresCase(operands.get(0))) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "this aggregate would tell texts apart by their case; give it LOWER of the text, or a cast to TEXT");
        }
        return compares ? expressions.comparison().formed(operands) : operands;
    }

    private void requireKeys(FunctionCall call, List<Scalar> operands) {
        for (int i = 0; i < operands.size(); i++) {
            if (!keys.contains(operands.get(i))) {
                throw BindingRefusals.invalid(
                        "GROUPING takes what stands in GROUP BY, and "
                                + expressions.text(call.arguments().get(i)) + " does not",
                        call.arguments().get(i).position());
            }
        }
    }

    List<SortTerm> order(List<SortItem> items) {
        List<SortTerm> terms = new ArrayList<>();
        for (SortItem item : items) {
            terms.add(OrderBinder.term(item, sortKey(expressions.bind(item.expression()))));
        }
        return terms;
    }

    private Scalar sortKey(Scalar value) {
        return expressions.comparison().ordered(expressions.orderedDocuments().key(value));
    }

    SqlType type(AggregateFunction function, List<Scalar> operands) {
        return switch (function) {
            case COUNT, GROUPING -> SqlType.BIGINT;
            case SUM,
                    AVG,
                    STDDEV_POP,
                    STDDEV_SAMP,
                    VAR_POP,
                    VAR_SAMP,
                    PERCENTILE_CONT,
                    COVAR_POP,
                    COVAR_SAMP,
                    CORR,
                    REGR_SLOPE,
                    REGR_INTERCEPT,
                    REGR_R2 -> SqlType.NUMBER;
            case INTERVAL_SUM, INTERVAL_AVG, INTERVAL_MIN, INTERVAL_MAX, INTERVAL_PERCENTILE -> SqlType.INTERVAL;
            case LISTAGG -> SqlType.STRING;
            case ARRAY_AGG -> SqlType.LIST;
            case EVERY, SOME -> SqlType.BOOLEAN;
            case MIN, MAX, FOLDED_MIN, FOLDED_MAX -> types.of(TimeComparison.unsorted(operands.get(0)));
            case FIRST_TWO -> SqlType.LIST;
            case ANY_VALUE, SINGLE_VALUE, BIT_AND, BIT_OR, BIT_XOR, PERCENTILE_DISC, MODE -> types.of(operands.get(0));
        };
    }

    SqlType type(RankingFunction function, List<Scalar> operands) {
        return switch (function) {
            case ROW_NUMBER, RANK, DENSE_RANK, NTILE -> SqlType.BIGINT;
            case PERCENT_RANK, CUME_DIST -> SqlType.NUMBER;
            case LAG, LEAD, FIRST_VALUE, LAST_VALUE, NTH_VALUE -> types.of(operands.get(0));
        };
    }

    // ---- groups ----

    /**
     * The same value of a group: keys and aggregates are columns of it.
     *
     * @throws QueryException if it reads something that a group has many of
     */
    Scalar ofGroup(Scalar scalar) {
        if (!isGrouped()) {
            return scalar;
        }
        PlanningWork.checkRunning();
        int key = placeOf(expressions.groupKey(scalar));
        if (key >= 0 && expressions.equalsByKey(scalar)) {
            return oneOfGroup(scalar, key);
        }
        if (key >= 0 && (!scalar.isConstant() || !sets.isEmpty())) {
            BoundField grouped = new BoundField.Grouped(key);
            return scope.fields()
                    .field(
                            grouped,
                            () -> grouped,
                            new ColumnDescription("", types.of(scalar), null, null)
                                    .withForm(types.forms().of(scalar))
                                    .withOrigin(types.originOf(List.of(scalar))),
                            written(scalar));
        }
        if (scalar instanceof Scalar.Column column && scope.fields().isOfRow(column)) {
            if (isDetermined(column)) {
                return determined(column);
            }
            Expression written = scope.written(column);
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "a group has many values of " + name(written)
                            + "; add it to GROUP BY, or take one by an aggregate such as MAX",
                    written.position());
        }
        if (scalar instanceof Scalar.Call call) {
            return new Scalar.Call(call.function(), operandsOfGroup(call.operands()));
        }
        return scalar instanceof Scalar.Column column ? subqueryOfGroup(column) : scalar;
    }

    /** The place of a key, or -1. Within a condition, the same expression converts its operands without failing. */
    private int placeOf(Scalar key) {
        if (keys.contains(key) || !(key instanceof Scalar.Call call)) {
            return keys.indexOf(key);
        }
        Scalar bare = StoredValue.withoutNumberReadings(call);
        return IntStream.range(0, keys.size())
                .filter(place -> keys.get(place) instanceof Scalar.Call other
                        && other.function().equals(call.function())
                        && StoredValue.withoutNumberReadings(other).equals(bare))
                .findFirst()
                .orElse(-1);
    }

    /** The key of such a group is none of its values. The group shows one of them, unless its grouping set leaves the key out. */
    private Scalar oneOfGroup(Scalar value, int key) {
        AggregateCall call = AggregateCall.oneOf(value, !expressions.ignoresCase(value));
        Scalar shown = scope.fields()
                .field(
                        call,
                        () -> new BoundField.Grouped(keys.size() + calls.indexOf(call)),
                        types.describe("", value),
                        written(value));
        Scalar length = scope.fields()
                .field(
                        new BoundField.Grouped(key),
                        expressions.ignoresCase(value) ? SqlType.STRING : SqlType.NUMBER,
                        written(value));
        return ScalarFunctions.CASE.of(ScalarFunctions.NOT.of(ScalarFunctions.IS_NULL.of(length)), shown);
    }

    /** Whether every grouping set has the whole primary key of the table of a column. */
    boolean isDetermined(Scalar.Column column) {
        List<Integer> key = scope.fields().primaryKey(column).stream()
                .map(expressions::groupKey)
                .map(keys::indexOf)
                .toList();
        return !key.isEmpty() && !key.contains(-1) && sets.stream().allMatch(set -> set.containsAll(key));
    }

    /** Makes such a column one more key, which leaves the groups as they are. */
    private Scalar determined(Scalar.Column column) {
        scope.fields().relyOnKey(column);
        int key = addKey(column);
        sets = sets.stream()
                .map(set -> Stream.concat(set.stream(), Stream.of(key)).toList())
                .toList();
        return ofGroup(column);
    }

    /** A constant operand stays a constant, even if a grouping set leaves out a key that equals it. */
    private List<Scalar> operandsOfGroup(List<Scalar> operands) {
        return operands.stream()
                .map(operand -> operand.isConstant() ? operand : ofGroup(operand))
                .toList();
    }

    /** What a subquery is compared with is of the group; what it reads of the rows around it is found with its stage. */
    private Scalar subqueryOfGroup(Scalar.Column column) {
        BoundField subquery = scope.fields().asSubquery(column);
        if (subquery instanceof BoundField.In in) {
            return scope.fields()
                    .field(
                            new BoundField.In(ofGroup(in.operands()), in.query()),
                            SqlType.BOOLEAN,
                            scope.written(column));
        } else if (subquery instanceof BoundField.Quantified quantified) {
            return scope.fields()
                    .field(
                            new BoundField.Quantified(
                                    ofGroup(quantified.operand()),
                                    quantified.operator(),
                                    quantified.quantifier(),
                                    quantified.query()),
                            SqlType.BOOLEAN,
                            scope.written(column));
        }
        return column;
    }

    /** As it is written; of a column that * stands for, its name. */
    private String name(Expression written) {
        String text = expressions.text(written);
        return text.endsWith("*") && written instanceof Expression.PathExpression path
                ? path.root().text()
                : text;
    }

    private Expression written(Scalar scalar) {
        return scalar instanceof Scalar.Column column
                ? scope.written(column)
                : new Expression.NullLiteral(io.partita.parser.syntax.Position.NONE);
    }

    List<Scalar> ofGroup(List<Scalar> scalars) {
        return scalars.stream().map(this::ofGroup).toList();
    }

    List<SortTerm> termsOfGroup(List<SortTerm> terms) {
        return terms.stream()
                .map(term -> new SortTerm(ofGroup(term.value()), term.ascending(), term.nullsFirst()))
                .toList();
    }

    BoundRelation.@Nullable Grouping grouping(@Nullable Scalar having) {
        return isGrouped() || having != null ? new BoundRelation.Grouping(keys, sets, calls, having) : null;
    }

    /** The window functions, over groups where there are any. */
    List<BoundRelation.WindowGroup> windows() {
        List<BoundRelation.WindowGroup> groups = new ArrayList<>();
        for (BoundRelation.WindowGroup group : windowBinder.groups()) {
            List<WindowCall> bound = group.calls().stream()
                    .map(call -> new WindowCall(
                            call.function(),
                            operandsOfGroup(call.operands()),
                            call.distinct(),
                            call.filter() == null ? null : ofGroup(call.filter()),
                            call.ignoreNulls(),
                            call.frame()))
                    .toList();
            groups.add(new BoundRelation.WindowGroup(ofGroup(group.partition()), termsOfGroup(group.order()), bound));
        }
        return groups;
    }

    boolean hasSets() {
        return sets.size() > 1;
    }

    boolean allowsAggregates() {
        return allowed != Allowed.NOTHING;
    }
}
