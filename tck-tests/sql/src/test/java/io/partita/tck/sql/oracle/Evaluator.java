package io.partita.tck.sql.oracle;

import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.IsState;
import io.partita.parser.syntax.Expression.IsType;
import io.partita.tck.sql.value.Absent;
import io.partita.tck.sql.value.Bytes;
import io.partita.tck.sql.value.Literals;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The value of an expression for one row. */
final class Evaluator {
    private final Dialect dialect;
    private final Logic logic;
    private final Functions functions;
    private final List<Object> parameters;

    Evaluator(Dialect dialect, List<Object> parameters) {
        this.dialect = dialect;
        this.logic = new Logic(dialect);
        this.functions = new Functions(logic);
        this.parameters = parameters;
    }

    boolean qualifies(Expression predicate, Row row) {
        return Boolean.TRUE.equals(value(predicate, row));
    }

    List<Object> values(List<Expression> expressions, Row row) {
        List<Object> values = new ArrayList<>();
        expressions.forEach(expression -> values.add(value(expression, row)));
        return values;
    }

    Object value(Expression expression, Row row) {
        if (expression instanceof Expression.PathExpression path) {
            return row.at(path);
        } else if (expression instanceof Expression.StepInto step) {
            return Row.into(value(step.base(), row), step.steps());
        } else if (expression instanceof Expression.Parameter parameter) {
            return parameters.get(parameter.index());
        } else if (expression instanceof Expression.FunctionCall call) {
            return functions.call(call.name().text().toLowerCase(Locale.ROOT), values(call.arguments(), row));
        } else if (expression instanceof Expression.Arithmetic arithmetic) {
            Object left = value(arithmetic.left(), row);
            Object right = value(arithmetic.right(), row);
            return dialect == Dialect.SQL && arithmetic.operator() != Expression.ArithmeticOperator.CONCATENATE
                    ? Numbers.arithmetic(arithmetic.operator(), Readings.number(left), Readings.number(right))
                    : Numbers.arithmetic(arithmetic.operator(), left, right);
        } else if (expression instanceof Expression.Signed signed) {
            Object operand = value(signed.operand(), row);
            return signed.negative() ? Numbers.negated(operand) : operand;
        } else if (expression instanceof Expression.Cast cast) {
            return cast(cast, row);
        } else if (expression instanceof Expression.Trim trim) {
            Object characters = trim.characters().map(set -> value(set, row)).orElse(" ");
            return functions.trim(trim.side(), characters, value(trim.operand(), row));
        } else if (expression instanceof Expression.Case choice) {
            return choose(choice, row);
        }
        Object literal = literal(expression, row);
        return literal == null ? truth(expression, row) : literal;
    }

    /** TRY_CAST gives NULL for what the oracle's own conversions cannot read. */
    private Object cast(Expression.Cast cast, Row row) {
        Object operand = value(cast.operand(), row);
        try {
            return Casts.cast(operand, cast.type().name());
        } catch (NumberFormatException unfit) {
            if (cast.lenient()) {
                return Absent.NULL;
            }
            throw unfit;
        }
    }

    /** The value of a literal, or null if it is none. */
    private Object literal(Expression expression, Row row) {
        if (expression instanceof Expression.StringLiteral literal) {
            return literal.value();
        } else if (expression instanceof Expression.NumberLiteral literal) {
            return Literals.number(literal.value());
        } else if (expression instanceof Expression.BooleanLiteral literal) {
            return literal.value();
        } else if (expression instanceof Expression.NullLiteral) {
            return Absent.NULL;
        } else if (expression instanceof Expression.MissingLiteral) {
            return Absent.MISSING;
        } else if (expression instanceof Expression.BinaryLiteral literal) {
            return new Bytes(literal.hex().toLowerCase(Locale.ROOT));
        } else if (expression instanceof Expression.TemporalLiteral literal) {
            return literal.text().replace(' ', 'T');
        } else if (expression instanceof Expression.MapLiteral literal) {
            Map<String, Object> entries = new LinkedHashMap<>();
            literal.entries().forEach(entry -> entries.put(entry.name(), value(entry.value(), row)));
            entries.values().removeIf(value -> value == Absent.MISSING);
            return entries;
        } else if (expression instanceof Expression.ListLiteral literal) {
            List<Object> elements = values(literal.elements(), row);
            elements.replaceAll(element -> element == Absent.MISSING ? Absent.NULL : element);
            return elements;
        } else if (expression instanceof Expression.SetLiteral literal) {
            return new LinkedHashSet<>(values(literal.elements(), row));
        }
        return null;
    }

    private Object truth(Expression expression, Row row) {
        if (expression instanceof Expression.And and) {
            return logic.and(values(and.operands(), row));
        } else if (expression instanceof Expression.Or or) {
            return logic.or(values(or.operands(), row));
        } else if (expression instanceof Expression.Not not) {
            return logic.not(value(not.operand(), row));
        } else if (expression instanceof Expression.Comparison comparison) {
            return compare(comparison, row);
        } else if (expression instanceof Expression.Between between) {
            Object within = between(between.operand(), between.low(), between.high(), row);
            return negatedIf(
                    between.negated(),
                    between.symmetric()
                            ? logic.or(List.of(within, between(between.operand(), between.high(), between.low(), row)))
                            : within);
        } else if (expression instanceof Expression.InList in) {
            return negatedIf(in.negated(), in(in, row));
        } else if (expression instanceof Expression.InCollection in) {
            if (in.collection() instanceof Expression.ListLiteral list) {
                return truth(new Expression.InList(in.operand(), list.elements(), in.negated(), in.position()), row);
            }
            return negatedIf(in.negated(), logic.in(value(in.operand(), row), elements(value(in.collection(), row))));
        } else if (expression instanceof Expression.Like like) {
            Object escape =
                    like.escape().map(character -> value(character, row)).orElse("");
            Object text = Readings.searched(value(like.operand(), row));
            Object matches = like.ignoringCase()
                    ? functions.like(small(text), small(value(like.pattern(), row)), small(escape))
                    : functions.like(text, value(like.pattern(), row), escape);
            return negatedIf(like.negated(), matches);
        } else if (expression instanceof Expression.Is is) {
            return negatedIf(is.negated(), is(is, row));
        } else if (expression instanceof Expression.DistinctFrom distinct) {
            Object left = value(distinct.left(), row);
            Object right = beside(left, distinct.right(), row);
            boolean same = left.equals(right) || (Logic.isAbsent(left) && Logic.isAbsent(right));
            return distinct.negated() == same;
        }
        throw new NotJudged(expression);
    }

    /** In SQL, a text literal or parameter beside a number or a boolean is read as one where it fits. */
    private Object beside(Object other, Expression expression, Row row) {
        Object value = value(expression, row);
        boolean isOpen = expression instanceof Expression.StringLiteral || expression instanceof Expression.Parameter;
        if (dialect != Dialect.SQL || !isOpen || !(value instanceof String text)) {
            return value;
        } else if (other instanceof BigDecimal && text.matches("-?\\d+(\\.\\d+)?")) {
            return Literals.number(new BigDecimal(text));
        } else if (other instanceof Boolean && text.matches("(?i)t|true|y|yes|on|1")) {
            return true;
        }
        return other instanceof Boolean && text.matches("(?i)f|false|n|no|off|0") ? (Object) false : value;
    }

    private static Object small(Object value) {
        return value instanceof String text ? text.toLowerCase(Locale.ROOT) : value;
    }

    private Object between(Expression value, Expression low, Expression high, Row row) {
        Sides toLow = sides(value, low, row);
        Sides toHigh = sides(value, high, row);
        return logic.and(List.of(
                logic.ordered(toLow.left(), toLow.right(), order -> order >= 0),
                logic.ordered(toHigh.left(), toHigh.right(), order -> order <= 0)));
    }

    private record Sides(Object left, Object right) {}

    /** Two values as they are compared. In SQL, a stored value takes the type of a constant or a known column that is a number or a boolean. */
    private Sides sides(Expression one, Expression other, Row row) {
        Object right = beside(value(one, row), other, row);
        Object left = beside(right, one, row);
        if (dialect != Dialect.SQL
                || Logic.isAbsent(left)
                || Logic.isAbsent(right)
                || (isConstant(one) && isConstant(other))) {
            return new Sides(left, right);
        } else if (isConstant(other) || (!isConstant(one) && isKnownNumber(other, row))) {
            return new Sides(Readings.like(right, left), right);
        } else if (isConstant(one) || isKnownNumber(one, row)) {
            return new Sides(left, Readings.like(left, right));
        }
        boolean areAlike = left.getClass() == right.getClass();
        return areAlike ? new Sides(left, right) : new Sides(Readings.text(left), Readings.text(right));
    }

    private static boolean isConstant(Expression expression) {
        return expression instanceof Expression.Parameter
                || expression instanceof Expression.StringLiteral
                || expression instanceof Expression.NumberLiteral
                || expression instanceof Expression.BooleanLiteral
                || expression instanceof Expression.BinaryLiteral
                || expression instanceof Expression.MapLiteral
                || expression instanceof Expression.ListLiteral
                || expression instanceof Expression.SetLiteral
                || (expression instanceof Expression.Signed signed && isConstant(signed.operand()));
    }

    private boolean isKnownNumber(Expression expression, Row row) {
        return isKnown(expression, row) && value(expression, row) instanceof BigDecimal;
    }

    private static boolean isKnown(Expression expression, Row row) {
        return expression instanceof Expression.PathExpression path
                && row.columns().contains(path.root().text());
    }

    private Object in(Expression.InList in, Row row) {
        if (in.operand() instanceof Expression.RowValue operand) {
            return logic.or(in.candidates().stream()
                    .map(candidate -> equalRows(operand, (Expression.RowValue) candidate, row))
                    .toList());
        }
        if (in.candidates().size() == 1 && in.candidates().get(0) instanceof Expression.Parameter parameter) {
            Object sought = value(in.operand(), row);
            return logic.in(sought, elements(beside(sought, parameter, row)));
        }
        return logic.or(in.candidates().stream()
                .map(each -> sides(in.operand(), each, row))
                .map(sides -> logic.equal(sides.left(), sides.right()))
                .toList());
    }

    private Object equalRows(Expression.RowValue left, Expression.RowValue right, Row row) {
        List<Object> equal = new ArrayList<>();
        for (int i = 0; i < left.elements().size(); i++) {
            equal.add(logic.equal(
                    value(left.elements().get(i), row), value(right.elements().get(i), row)));
        }
        return logic.and(equal);
    }

    private Object compare(Expression.Comparison comparison, Row row) {
        if (comparison.left() instanceof Expression.RowValue left) {
            return compareRows(comparison, left, (Expression.RowValue) comparison.right(), row);
        }
        Sides sides = sides(comparison.left(), comparison.right(), row);
        Object left = sides.left();
        Object right = sides.right();
        return switch (comparison.operator()) {
            case EQUAL -> logic.equal(left, right);
            case NOT_EQUAL -> logic.not(logic.equal(left, right));
            case LESS -> logic.ordered(left, right, order -> order < 0);
            case LESS_OR_EQUAL -> logic.ordered(left, right, order -> order <= 0);
            case GREATER -> logic.ordered(left, right, order -> order > 0);
            case GREATER_OR_EQUAL -> logic.ordered(left, right, order -> order >= 0);
        };
    }

    /** By the first place where the rows differ; unknown where an absent value stands before it. */
    private Object compareRows(
            Expression.Comparison comparison, Expression.RowValue left, Expression.RowValue right, Row row) {
        List<Object> equal = new ArrayList<>();
        List<Object> before = new ArrayList<>();
        for (int i = 0; i < left.elements().size(); i++) {
            Object one = value(left.elements().get(i), row);
            Object other = value(right.elements().get(i), row);
            List<Object> all = new ArrayList<>(equal);
            boolean less = comparison.operator().symbol().startsWith("<");
            all.add(logic.ordered(one, other, order -> less ? order < 0 : order > 0));
            before.add(logic.and(all));
            equal.add(logic.equal(one, other));
        }
        Object same = logic.and(equal);
        return switch (comparison.operator()) {
            case EQUAL -> same;
            case NOT_EQUAL -> logic.not(same);
            case LESS, GREATER -> logic.or(before);
            case LESS_OR_EQUAL, GREATER_OR_EQUAL -> logic.or(List.of(logic.or(before), same));
        };
    }

    private static List<Object> elements(Object collection) {
        if (collection instanceof List<?> list) {
            return new ArrayList<>(list);
        }
        return collection instanceof Set<?> set ? new ArrayList<>(set) : List.of(collection);
    }

    private Object is(Expression.Is is, Row row) {
        Object value = value(is.operand(), row);
        if (is.test() instanceof IsType type) {
            return Casts.isOfType(value, type.type().name());
        }
        return switch ((IsState) is.test()) {
            case NULL -> logic.isNull(value);
            case MISSING -> value == Absent.MISSING;
            case TRUE -> Boolean.TRUE.equals(value);
            case FALSE -> Boolean.FALSE.equals(value);
            case UNKNOWN -> Logic.isAbsent(value);
        };
    }

    private Object choose(Expression.Case choice, Row row) {
        for (Expression.When branch : choice.branches()) {
            Object condition = choice.operand().isPresent()
                    ? logic.equal(value(choice.operand().get(), row), value(branch.condition(), row))
                    : value(branch.condition(), row);
            if (Boolean.TRUE.equals(condition)) {
                return value(branch.result(), row);
            }
        }
        return choice.otherwise().map(otherwise -> value(otherwise, row)).orElse(Absent.NULL);
    }

    private Object negatedIf(boolean negated, Object truth) {
        return negated ? logic.not(truth) : truth;
    }
}
