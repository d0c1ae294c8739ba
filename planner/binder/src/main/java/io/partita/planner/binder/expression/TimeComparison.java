package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.NumberLiteral;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Operands;
import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.aggregate.WindowFunction;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.CodedText;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.implicit.DocumentOrder;
import io.partita.planner.values.implicit.TypedColumn;
import io.partita.planner.values.predicate.ComputedKey;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Compares, orders and groups dates, times and intervals by their values instead of their text. An operand of another
 * type is read as a time, too. The exception is known text beside a computed date, which is compared with the text of
 * the date, so that a key such as {@code 2024-05-17#42} keeps its range. That needs times whose texts sort as dates do.
 */
public final class TimeComparison {

    private final ScalarTypes types;

    private final StoredOperands stored;

    TimeComparison(ScalarTypes types, StoredOperands stored) {
        this.types = types;
        this.stored = stored;
    }

    /** Tests whether values of a type are held as text that does not sort as they do. */
    static boolean hasOwnOrder(SqlType type) {
        return type.isTemporal() || type == SqlType.INTERVAL;
    }

    /** Returns the type of the value that a sort key was made of, or null if the value is its own key. */
    public static @Nullable SqlType orderedAs(Scalar key) {
        return key instanceof Scalar.Call call && call.function() == ScalarFunctions.TIME_ORDER
                ? ScalarTypes.castTarget(call)
                : null;
    }

    boolean isTime(Scalar scalar) {
        return types.of(scalar).isTemporal();
    }

    /** What operands that are compared with each other are compared by. */
    public List<Scalar> operands(List<Scalar> operands) {
        SqlType type = common(operands);
        return type == null
                ? operands
                : operands.stream().map(each -> ordered(each, type)).toList();
    }

    /**
     * The same of operands whose expressions are known.
     *
     * @throws QueryException INVALID_VALUE or TYPE_MISMATCH if one is a literal that is no date or time
     */
    List<Scalar> operands(List<Expression> written, List<Scalar> operands) {
        SqlType type = common(operands);
        if (type == null) {
            return operands;
        }
        List<Scalar> compared = new ArrayList<>(operands.size());
        for (int i = 0; i < operands.size(); i++) {
            Scalar operand =
                    type == SqlType.INTERVAL ? IntervalBinder.ofDateDifference(operands.get(i)) : operands.get(i);
            check(written.get(i), operand, type);
            // A text between quotes takes the type of what it is compared with, so that of a timestamp only the day
            // counts.
            boolean isText = written.get(i) instanceof StringLiteral;
            compared.add(isText ? call(ScalarFunctions.TIME_ORDER, operand, type) : ordered(operand, type));
        }
        return compared;
    }

    /** Lets a compared constant mean the instant that a TIMESTAMPTZ column would store for it. */
    static Scalar besideInstants(Scalar compared) {
        return compared.isConstant() && orderedAs(compared) == SqlType.TIMESTAMP
                ? ScalarFunctions.TIME_ORDER.of(
                        ((Scalar.Call) compared).operands().get(0),
                        new Scalar.Constant(AttributeValue.of(SqlType.TIMESTAMPTZ.name())))
                : compared;
    }

    /** A subtraction is what a date without quotes looks like. */
    private void check(Expression written, Scalar operand, SqlType type) {
        if (written instanceof StringLiteral text) {
            try {
                TimeValues.require(text.value(), type);
            } catch (QueryException refused) {
                throw BindingRefusals.at(refused, written.position());
            }
        } else if (type == SqlType.INTERVAL || types.of(operand) == SqlType.INTERVAL) {
            SqlType own = written instanceof NumberLiteral ? SqlType.NUMBER : types.of(operand);
            if (own != type && own != SqlType.STRING && own != SqlType.ANY) {
                throw new QueryException(
                        QueryErrorCode.TYPE_MISMATCH,
                        "an interval cannot be compared with a " + (own == SqlType.INTERVAL ? type : own).sqlName()
                                + "; compare it with an interval, such as INTERVAL '2 days'",
                        written.position());
            }
        } else if (written instanceof Expression.Arithmetic
                && operand.isConstant()
                && ScalarTypes.certain(operand) == SqlType.NUMBER
                && !Operands.anyMatch(written, Expression.Parameter.class::isInstance)) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "this is a number, and it is compared with a " + type.sqlName()
                            + "; write a string, in single quotes",
                    written.position());
        }
    }

    /** The type as which operands are compared if it is one of dates or times, or null. */
    private @Nullable SqlType common(List<Scalar> operands) {
        SqlType common = null;
        boolean isDeclared = false;
        List<Scalar> others = new ArrayList<>();
        for (Scalar operand : operands) {
            SqlType type = types.of(operand);
            if (hasOwnOrder(type)) {
                common = common == null ? type.general() : common;
                isDeclared |= operand instanceof Scalar.Attribute
                        || operand instanceof Scalar.Column
                        || TypedColumn.is(operand);
            } else if (!operand.isConstant()) {
                others.add(operand);
            }
        }
        if (common == null || common == SqlType.INTERVAL || isDeclared || others.isEmpty()) {
            return common;
        }
        for (Scalar other : others) {
            if (types.of(other) == SqlType.STRING
                    && (common != SqlType.TIMESTAMP || (mayBePartOfKey(other) && !TypedColumn.is(other)))
                    && !stored.hasUnsortedTimes(other)) {
                return null;
            }
        }
        return common == SqlType.DATE ? SqlType.TIMESTAMP : common;
    }

    /** The planner turns a comparison of such text into a key condition only if it compares text. */
    boolean mayBePartOfKey(Scalar text) {
        return text instanceof Scalar.Call call
                ? ComputedKey.isInvertible(call.function()) || TypedColumn.is(call)
                : types.attribute(text) == null;
    }

    private Scalar ordered(Scalar operand, SqlType common) {
        SqlType own = types.of(operand);
        if (common.isTimestamp() && !hasOwnOrder(own) && !operand.isConstant() && !Spread.isSpread(operand)) {
            return ScalarFunctions.TIME_ORDER.of(
                    types.named(operand),
                    new Scalar.Constant(AttributeValue.of(SqlType.TIMESTAMP.name())),
                    new Scalar.Constant(AttributeValue.of(true)));
        }
        return call(
                ScalarFunctions.TIME_ORDER,
                types.named(operand),
                own.isTemporal() ? own : common == SqlType.DATE && operand.isConstant() ? SqlType.TIMESTAMP : common);
    }

    /** What the value is sorted by. */
    public Scalar ordered(Scalar value) {
        SqlType type = types.of(value);
        return hasOwnOrder(type)
                ? call(ScalarFunctions.TIME_ORDER, types.named(value), type)
                : types.texts().key(types.enums().ordered(flag(value)));
    }

    /** The value in the one form that all have which name the same time, as groups and distinct rows need it. */
    public Scalar formed(Scalar value) {
        SqlType type = types.of(value);
        stored.noteGrouped(value);
        return formed(flag(value), type);
    }

    /** A declared BOOLEAN may hold 0 and 1, which sort and group as FALSE and TRUE. The columns of a document table may hold any type. */
    private Scalar flag(Scalar value) {
        boolean isFlag = types.attribute(value) != null && types.of(value) == SqlType.BOOLEAN && !stored.mayVary(value);
        return isFlag ? Coercion.FLAG.of(value) : stored.asDeclared(value);
    }

    static Scalar formed(Scalar value, SqlType type) {
        return hasOwnOrder(type) && !value.isConstant() ? call(ScalarFunctions.TIME_FORM, value, type) : value;
    }

    /** The value as MIN and MAX compare it, and NULL for data that is no date or time. */
    public Scalar known(Scalar value) {
        if (!isTime(value)) {
            return types.texts().keyOfCoded(types.enums().ordered(flag(value)));
        }
        Scalar formed = formed(value);
        if (formed == value || !(formed instanceof Scalar.Call call)) {
            return value;
        }
        if (types.of(value).isTimestamp() && types.of(value) != SqlType.TIMESTAMPTZ) {
            // A time in the second of two repeated hours has the form of an instant, whose text sorts elsewhere.
            return ordered(value);
        }
        return new Scalar.Call(
                call.function(),
                List.of(
                        types.named(call.operands().get(0)),
                        call.operands().get(1),
                        new Scalar.Constant(AttributeValue.of(true))));
    }

    /** The value of which a scalar is the sort key, or else the scalar itself. */
    public static Scalar unsorted(Scalar key) {
        return key instanceof Scalar.Call call && call.function() == ScalarFunctions.TIME_ORDER
                ? call.operands().get(0)
                : key;
    }

    /** The result of an aggregate. MIN and MAX compare timestamps in a form that results do not show. */
    public Scalar aggregated(WindowFunction function, List<Scalar> operands, Scalar result) {
        boolean isExtreme = function == AggregateFunction.MIN || function == AggregateFunction.MAX;
        if (isExtreme && !DocumentOrder.unordered(operands.get(0)).equals(operands.get(0))) {
            return aggregated(
                    function, List.of(DocumentOrder.unordered(operands.get(0))), DocumentOrder.VALUE.of(result));
        }
        if (function == AggregateFunction.LISTAGG
                && operands.get(0) instanceof Scalar.Call text
                && text.function() == DialectFunction.BYTES_AS_TEXT) {
            return new Scalar.Call(DialectFunction.TEXT_AS_BYTES, List.of(result));
        } else if (isExtreme && !CodedText.Order.unordered(operands.get(0)).equals(operands.get(0))) {
            return types.texts().value(result, operands.get(0));
        }
        return isExtreme && types.of(result).isTimestamp()
                ? formed(result)
                : types.enums().aggregated(function, operands, result);
    }

    public List<Scalar> formed(List<Scalar> values) {
        return values.stream().map(this::formed).toList();
    }

    /** The terms by what their values are sorted by; of distinct rows, by the form that these have. */
    public List<SortTerm> terms(List<SortTerm> terms, boolean ofDistinct) {
        return terms.stream()
                .map(term -> new SortTerm(
                        ofDistinct
                                ? sortKey(
                                        types.texts().key(types.enums().ordered(formed(term.value()))),
                                        types.of(term.value()))
                                : ordered(term.value()),
                        term.ascending(),
                        term.nullsFirst()))
                .toList();
    }

    /** Returns the sort key of a value that has its one form. Intervals and timestamps do not sort by that form. */
    public static Scalar sortKey(Scalar formed, SqlType type) {
        return type == SqlType.INTERVAL || type.isTimestamp() ? call(ScalarFunctions.TIME_ORDER, formed, type) : formed;
    }

    /** A call of TIME_ORDER or TIME_FORM. Among timestamps, only the form of an instant depends on the type. */
    public static Scalar call(ScalarFunctions function, Scalar value, SqlType own) {
        SqlType type = function == ScalarFunctions.TIME_FORM && own == SqlType.TIMESTAMPTZ ? own : own.general();
        return value instanceof Scalar.Call call && call.function() == function && ScalarTypes.castTarget(call) == type
                ? value
                : new Scalar.Call(function, List.of(value, new Scalar.Constant(AttributeValue.of(type.name()))));
    }

    // ---- subqueries and sets ----

    /** A comparison with the rows of a query: both sides by what they are compared by. */
    public record WithQuery(List<Scalar> operands, BoundRelation relation) {}

    public WithQuery withQuery(
            List<Scalar> operands, BoundRelation.Query query, Predicate<ColumnDescription> holdsInstants) {
        List<Scalar> compared = new ArrayList<>();
        List<@Nullable UnaryOperator<Scalar>> columns = new ArrayList<>();
        for (int i = 0; i < operands.size(); i++) {
            Scalar operand = operands.get(i);
            SqlType own = types.of(operand);
            SqlType other = query.columns().get(i).certainType();
            if (hasOwnOrder(own) || hasOwnOrder(other)) {
                Scalar time = ordered(operand, hasOwnOrder(own) ? own : other);
                compared.add(holdsInstants.test(query.columns().get(i)) ? besideInstants(time) : time);
                columns.add(column -> call(ScalarFunctions.TIME_ORDER, column, hasOwnOrder(other) ? other : own));
            } else {
                Coercion ofOperand = Coercion.between(operand instanceof Scalar.Argument ? SqlType.STRING : own, other);
                Coercion ofColumn = Coercion.between(other, own);
                compared.add(ofOperand == null ? operand : ofOperand.of(operand));
                columns.add(ofColumn == null ? null : ofColumn::of);
            }
        }
        return new WithQuery(compared, outputs(query.relation(), columns));
    }

    /**
     * The relation with all values in their one form.
     *
     * @param columns their types
     */
    public static BoundRelation formed(BoundRelation relation, List<SqlType> columns) {
        List<@Nullable UnaryOperator<Scalar>> forms = new ArrayList<>();
        columns.forEach(
                type -> forms.add(hasOwnOrder(type) ? column -> call(ScalarFunctions.TIME_FORM, column, type) : null));
        return outputs(relation, forms);
    }

    /** Applies a function to each column that has one. */
    static BoundRelation outputs(BoundRelation relation, List<@Nullable UnaryOperator<Scalar>> columns) {
        if (columns.stream().allMatch(Objects::isNull)) {
            return relation;
        } else if (relation instanceof BoundRelation.Block block) {
            return new BoundRelation.Block(
                    block.from(),
                    block.fields(),
                    block.where(),
                    block.grouping(),
                    block.windows(),
                    row(block.outputs(), columns),
                    block.distinct(),
                    block.order(),
                    block.bounds());
        } else if (relation instanceof BoundRelation.Combined combined) {
            return new BoundRelation.Combined(
                    combined.kind(),
                    combined.all(),
                    outputs(combined.left(), columns),
                    outputs(combined.right(), columns));
        } else if (relation instanceof BoundRelation.Ordered ordered) {
            return new BoundRelation.Ordered(outputs(ordered.input(), columns), ordered.order(), ordered.bounds());
        } else if (relation instanceof BoundRelation.Constants constants) {
            return new BoundRelation.Constants(
                    constants.rows().stream().map(row -> row(row, columns)).toList(), constants.width());
        }
        return relation;
    }

    private static List<Scalar> row(List<Scalar> row, List<@Nullable UnaryOperator<Scalar>> columns) {
        List<Scalar> changed = new ArrayList<>(row.size());
        for (int i = 0; i < row.size(); i++) {
            UnaryOperator<Scalar> function = columns.get(i);
            changed.add(function == null ? row.get(i) : function.apply(row.get(i)));
        }
        return changed;
    }
}
