package io.partita.planner.queries.access.pushdown;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.LikePattern;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.AttributeTypes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Says a predicate as a condition of the store: one that is true for exactly those items for which the predicate is
 * TRUE. Conditions have two values and predicates three, so every predicate has two translations, where it is TRUE
 * and where it is FALSE, and NOT exchanges them.
 *
 * <p>It can say what {@code Pushable} of the access paths lets through, and is handed nothing else.
 */
public final class ConditionTranslator {
    private final Arguments arguments;
    private final ComparisonTranslator comparisons;

    /** Where a comparison converts the values of items, the condition lets such items through, or keeps them out. */
    private final boolean admitsOtherTypes;

    private ConditionTranslator(Arguments arguments, boolean admitsOtherTypes) {
        this.arguments = arguments;
        this.admitsOtherTypes = admitsOtherTypes;
        this.comparisons = new ComparisonTranslator(arguments);
    }

    /**
     * The condition. Unless it {@linkplain #isExact is exact}, it also holds for items that only the predicate itself can judge.
     *
     *
     * @throws io.partita.planner.values.error.QueryException TYPE_MISMATCH if an argument has a type that the operator
     *     does not take
     * @throws IllegalArgumentException if the predicate cannot be pushed, which is a defect of the plan
     */
    public static Condition translate(Scalar predicate, Arguments arguments) {
        return new ConditionTranslator(arguments, true).whenTrue(predicate);
    }

    /** The same without those items, for a write. If only such items can qualify, it is one that the store has to find false. */
    public static Condition certain(Scalar predicate, Arguments arguments) {
        Condition condition = new ConditionTranslator(arguments, false).whenTrue(predicate);
        if (!isNever(condition) || isExact(predicate, arguments)) {
            return condition;
        }
        Path some = Path.of(
                AttributePaths.of(List.of(predicate)).attributes().iterator().next());
        return new Condition.And(List.of(new Condition.Exists(some), new Condition.NotExists(some)));
    }

    /** Whether the store can judge every item, because the predicate converts no stored value. */
    public static boolean isExact(Scalar predicate, Arguments arguments) {
        return !predicate.has(part -> part instanceof Scalar.Call call
                && (call.function() == StoredValue.SEARCHED
                        || !convertedTo(List.of(part), arguments).isEmpty()));
    }

    /** The types to which some operands convert the values of items. */
    private static Set<AttributeType> convertedTo(List<Scalar> operands, Arguments arguments) {
        Set<AttributeType> types = EnumSet.noneOf(AttributeType.class);
        for (Scalar operand : operands) {
            if (UntypedText.isConverting(operand)) {
                values(operand, arguments)
                        .filter(each -> UntypedText.converts(operand, each))
                        .forEach(each -> types.add(each.type()));
            }
        }
        return types;
    }

    /** Whether a translated condition holds for every item. */
    public static boolean isAlways(Condition condition) {
        return Conditions.isAlways(condition);
    }

    /** Whether a translated condition holds for no item. */
    public static boolean isNever(Condition condition) {
        return Conditions.isNever(condition);
    }

    private Condition whenTrue(Scalar predicate) {
        return when(true, predicate);
    }

    /** The condition that the predicate is TRUE, or that it is FALSE. */
    private Condition when(boolean wanted, Scalar predicate) {
        if (predicate.isConstant()) {
            AttributeValue value = predicate.evaluate(Row.EMPTY, arguments);
            return Conditions.of(value instanceof BooleanValue bool && bool.value() == wanted);
        } else if (predicate instanceof Scalar.Attribute attribute) {
            return Condition.equal(attribute.path(), AttributeValue.of(wanted));
        } else if (Coercion.FLAG.strip(predicate) instanceof Scalar.Attribute flag) {
            return new Condition.In(
                    flag.path(),
                    List.of(Operand.of(AttributeValue.of(wanted)), Operand.of(AttributeValue.of(wanted ? 1 : 0))));
        } else if (predicate instanceof Scalar.Call call && call.function() instanceof ScalarFunctions function) {
            return when(wanted, function, call.operands());
        }
        throw new IllegalArgumentException("cannot be pushed: " + predicate);
    }

    private Condition when(boolean wanted, ScalarFunctions function, List<Scalar> operands) {
        return switch (function) {
            case AND -> connect(wanted, wanted, operands);
            case OR -> connect(!wanted, wanted, operands);
            case NOT -> when(!wanted, operands.get(0));
            case IS_TRUE ->
                settle(
                        wanted,
                        new ConditionTranslator(arguments, admitsOtherTypes == wanted).whenTrue(operands.get(0)));
            case LIKE -> searched(wanted, operands);
            default ->
                withOtherTypes(
                        operands.get(0) instanceof Scalar.Call call
                                        && Coercion.FLAG.strip(call) instanceof Scalar.Attribute flag
                                ? ofFlag(wanted, function, flag, operands)
                                : comparison(wanted, function, operands),
                        operands);
        };
    }

    /** The store matches only text with a pattern. */
    private Condition searched(boolean wanted, List<Scalar> operands) {
        List<Scalar> plain = new ArrayList<>(operands);
        plain.set(0, StoredValue.stripText(operands.get(0)));
        Condition ofText = test(wanted, ScalarFunctions.LIKE, plain);
        if (plain.equals(operands) || isNever(ofText)) {
            return ofText;
        }
        Path path = ((Scalar.Attribute) plain.get(0)).path();
        Condition isText = new Condition.HasType(path, AttributeType.S);
        return admitsOtherTypes
                ? Conditions.any(
                        List.of(ofText, Conditions.all(List.of(new Condition.Exists(path), Conditions.not(isText)))))
                : Conditions.all(List.of(ofText, isText));
    }

    /** Completes the condition of a comparison for the items whose values it converts. */
    private Condition withOtherTypes(Condition ofSameType, List<Scalar> operands) {
        Set<AttributeType> converted = convertedTo(operands, arguments);
        Path path = operands.stream()
                .map(Coercion.FLAG::strip)
                .flatMap(each ->
                        each instanceof Scalar.Attribute attribute ? Stream.of(attribute.path()) : Stream.empty())
                .findFirst()
                .orElse(null);
        if (path == null || converted.isEmpty() || (isNever(ofSameType) && haveOneType(operands))) {
            return ofSameType;
        }
        List<Condition> parts = new ArrayList<>(List.of(ofSameType));
        if (!admitsOtherTypes) {
            converted.forEach(type -> parts.add(new Condition.HasType(path, type)));
            return Conditions.all(parts);
        }
        Stream.of(AttributeType.S, AttributeType.N, AttributeType.BOOL)
                .filter(type -> !converted.equals(Set.of(type)))
                .forEach(type -> parts.add(new Condition.HasType(path, type)));
        return Conditions.any(parts);
    }

    /** Whether the known constants of a comparison have one type, so that no value of any type can satisfy it if none of that type does. */
    private boolean haveOneType(List<Scalar> operands) {
        return operands.stream()
                        .filter(Scalar::isConstant)
                        .flatMap(operand -> values(operand, arguments))
                        .map(AttributeValue::type)
                        .filter(type -> type != AttributeType.NULL)
                        .distinct()
                        .count()
                == 1;
    }

    private static Stream<AttributeValue> values(Scalar constant, Arguments arguments) {
        AttributeValue value = constant.evaluate(Row.EMPTY, arguments);
        return Spread.isSpread(constant) ? Spread.elements(value).stream() : Stream.ofNullable(value);
    }

    /** Compares a declared BOOLEAN with constants. The numbers 0 and 1 qualify where FALSE and TRUE do. */
    private Condition ofFlag(boolean wanted, ScalarFunctions function, Scalar.Attribute flag, List<Scalar> operands) {
        List<Scalar> plain = new ArrayList<>(operands);
        plain.set(0, flag);
        Condition condition = comparison(wanted, function, plain);
        for (int number = 0; number <= 1; number++) {
            plain.set(0, new Scalar.Constant(AttributeValue.of(number == 1)));
            Condition isNumber = Condition.equal(flag.path(), AttributeValue.of(number));
            condition = isAlways(when(wanted, new Scalar.Call(function, plain)))
                    ? Conditions.any(List.of(condition, isNumber))
                    : Conditions.all(List.of(condition, Conditions.not(isNumber)));
        }
        return condition;
    }

    private Condition comparison(boolean wanted, ScalarFunctions function, List<Scalar> operands) {
        return switch (function) {
            case EQUAL -> comparisons.equal(wanted, operands);
            case NOT_EQUAL -> comparisons.equal(!wanted, operands);
            case EQUAL_EXACT -> comparisons.equalExact(wanted, operands);
            case NOT_EQUAL_EXACT -> comparisons.equalExact(!wanted, operands);
            case LESS -> comparisons.ordered(wanted, Comparator.LESS, operands);
            case LESS_OR_EQUAL -> comparisons.ordered(wanted, Comparator.LESS_OR_EQUAL, operands);
            case GREATER -> comparisons.ordered(wanted, Comparator.GREATER, operands);
            case GREATER_OR_EQUAL -> comparisons.ordered(wanted, Comparator.GREATER_OR_EQUAL, operands);
            case BETWEEN -> comparisons.between(wanted, operands);
            case IN -> comparisons.in(wanted, operands);
            case IN_EXACT -> settle(wanted, comparisons.inExact(operands));
            default -> test(wanted, function, operands);
        };
    }

    private Condition test(boolean wanted, ScalarFunctions function, List<Scalar> operands) {
        if (!(operands.get(0) instanceof Scalar.Attribute attribute)) {
            throw new IllegalArgumentException("cannot be pushed: " + function + operands);
        }
        Path path = attribute.path();
        return switch (function) {
            case IS_MISSING -> wanted ? new Condition.NotExists(path) : new Condition.Exists(path);
            case IS_NULL -> settle(wanted, Conditions.not(Conditions.known(path)));
            case IS_NULL_EXACT -> settle(wanted, new Condition.HasType(path, AttributeType.NULL));
            case HAS_TYPE ->
                settle(wanted, new Condition.HasType(path, AttributeTypes.named(constant(operands.get(1)))));
            case BEGINS_WITH -> {
                comparisons.check(function, operands);
                yield ofKnown(wanted, path, operands, prefix -> new Condition.BeginsWith(path, prefix));
            }
            case CONTAINS -> contains(wanted, path, operands);
            case LIKE -> ofKnown(wanted, path, operands, pattern -> like(path, operands));
            default -> throw new IllegalArgumentException("cannot be pushed: " + function + operands);
        };
    }

    private Condition connect(boolean conjunction, boolean wanted, List<Scalar> operands) {
        List<Condition> conditions = new ArrayList<>(operands.size());
        for (Scalar operand : operands) {
            conditions.add(when(wanted, operand));
        }
        return conjunction ? Conditions.all(conditions) : Conditions.any(conditions);
    }

    /** Of a predicate that is never unknown. */
    private static Condition settle(boolean wanted, Condition condition) {
        return wanted ? condition : Conditions.not(condition);
    }

    /** A test that is unknown where the attribute or the constant is NULL or MISSING. */
    private Condition ofKnown(boolean wanted, Path path, List<Scalar> operands, Function<Operand, Condition> test) {
        Optional<AttributeValue> value = comparisons.known(operands.get(1));
        if (value.isEmpty()) {
            return Conditions.NEVER;
        }
        Condition condition = test.apply(Operand.of(value.get()));
        return wanted ? condition : Conditions.all(List.of(Conditions.known(path), Conditions.not(condition)));
    }

    /** A list may contain NULL, so NULL is looked for like any other value. */
    private Condition contains(boolean wanted, Path path, List<Scalar> operands) {
        AttributeValue element = operands.get(1).evaluate(Row.EMPTY, arguments);
        if (element == null) {
            return Conditions.NEVER;
        }
        Condition condition = new Condition.Contains(path, Operand.of(element));
        return wanted ? condition : Conditions.all(List.of(Conditions.known(path), Conditions.not(condition)));
    }

    private Condition like(Path path, List<Scalar> operands) {
        String escape = operands.size() > 2 ? text(operands.get(2)) : "";
        LikePattern pattern = LikePattern.of(text(operands.get(1)), escape);
        if (pattern.exact().isPresent()) {
            return Condition.equal(path, AttributeValue.of(pattern.exact().get()));
        }
        Condition isString = new Condition.HasType(path, AttributeType.S);
        String prefix = pattern.prefix().orElse("");
        String part = pattern.part().orElse("");
        if (!prefix.isEmpty()) {
            return new Condition.BeginsWith(path, Operand.of(AttributeValue.of(prefix)));
        } else if (!part.isEmpty()) {
            return Conditions.all(List.of(isString, new Condition.Contains(path, Operand.of(AttributeValue.of(part)))));
        } else if (pattern.prefix().isPresent() || pattern.part().isPresent()) {
            return isString;
        }
        throw new IllegalArgumentException("cannot be pushed: LIKE " + operands);
    }

    private String text(Scalar constant) {
        if (constant(constant) instanceof StringValue text) {
            return text.value();
        }
        throw new IllegalArgumentException("cannot be pushed: LIKE " + constant);
    }

    private AttributeValue constant(Scalar scalar) {
        AttributeValue value = scalar.evaluate(Row.EMPTY, arguments);
        return value == null ? AttributeValue.nullValue() : value;
    }
}
