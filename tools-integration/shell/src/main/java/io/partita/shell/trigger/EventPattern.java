package io.partita.shell.trigger;

import io.partita.shell.json.JsonValues;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A filter of changes: an object with the shape of a record, whose leaves list what may stand there.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/lambda/latest/dg/invocation-eventfiltering.html">Control which events Lambda sends to
 * your function</a>.
 */
public final class EventPattern {
    /** Stands for a member that a record lacks, which is not the same as null. */
    private static final Object ABSENT = new Object();

    private final Predicate<@Nullable Object> test;

    private EventPattern(Predicate<@Nullable Object> test) {
        this.test = test;
    }

    /**
     * Reads a pattern in JSON.
     *
     * @throws IllegalArgumentException with the place and the cure, if the text is no pattern
     */
    public static EventPattern parse(String text) {
        return new EventPattern(object(JsonValues.parse(text), "the pattern"));
    }

    boolean matches(@Nullable Object record) {
        return test.test(record);
    }

    private static Predicate<@Nullable Object> object(@Nullable Object pattern, String place) {
        if (!(pattern instanceof Map<?, ?> members) || members.isEmpty()) {
            throw new IllegalArgumentException(
                    place + " is no object with members; write it as {\"eventName\": [\"INSERT\"]}");
        }
        List<Predicate<@Nullable Object>> tests = new ArrayList<>();
        members.forEach((name, member) -> tests.add(member(String.valueOf(name), member)));
        return value -> tests.stream().allMatch(each -> each.test(value));
    }

    private static Predicate<@Nullable Object> member(String name, @Nullable Object pattern) {
        if (name.equals("$or") && pattern instanceof List<?> alternatives) {
            return any(alternatives.stream()
                    .map(each -> object(each, "an entry of $or"))
                    .toList());
        }
        Predicate<@Nullable Object> test;
        if (pattern instanceof List<?> rules && !rules.isEmpty()) {
            Predicate<@Nullable Object> one =
                    any(rules.stream().map(rule -> rule(rule, name)).toList());
            test = value ->
                    value instanceof List<?> elements ? elements.stream().anyMatch(one) : one.test(value);
        } else if (pattern instanceof Map) {
            test = object(pattern, name);
        } else {
            throw new IllegalArgumentException(name + " needs a list of values, as in \"" + name + "\": [\"a\"]");
        }
        return value ->
                test.test(value instanceof Map<?, ?> members && members.containsKey(name) ? members.get(name) : ABSENT);
    }

    private static Predicate<@Nullable Object> any(List<Predicate<@Nullable Object>> tests) {
        return value -> tests.stream().anyMatch(each -> each.test(value));
    }

    private static Predicate<@Nullable Object> rule(@Nullable Object rule, String place) {
        if (rule instanceof BigDecimal number) {
            return numeric(List.of("=", number), place);
        } else if (!(rule instanceof Map<?, ?> || rule instanceof List<?>)) {
            return value -> Objects.equals(rule, value);
        }
        Map.Entry<?, ?> only = rule instanceof Map<?, ?> members && members.size() == 1
                ? members.entrySet().iterator().next()
                : Map.entry("", "");
        Object operand = only.getValue();
        Predicate<@Nullable Object> test = switch (String.valueOf(only.getKey())) {
            case "exists" -> operand instanceof Boolean wanted ? value -> !ABSENT.equals(value) == wanted : null;
            case "prefix" -> text(operand, String::startsWith);
            case "suffix" -> text(operand, String::endsWith);
            case "equals-ignore-case" -> text(operand, String::equalsIgnoreCase);
            case "numeric" -> operand instanceof List<?> bounds ? numeric(bounds, place) : null;
            case "anything-but" -> {
                List<?> rules = operand instanceof List<?> list ? list : Collections.singletonList(operand);
                yield any(rules.stream().map(each -> rule(each, place)).toList())
                        .or(ABSENT::equals)
                        .negate();
            }
            default -> null;
        };
        if (test == null) {
            throw new IllegalArgumentException(
                    place + " has a rule that is not understood; there are exists (true or false), prefix, suffix,"
                            + " equals-ignore-case (a text), numeric (a list) and anything-but");
        }
        return test;
    }

    private static @Nullable Predicate<@Nullable Object> text(
            @Nullable Object operand, BiPredicate<String, String> test) {
        return operand instanceof String wanted
                ? value -> value instanceof String text && test.test(text, wanted)
                : null;
    }

    /** The numbers of items are texts in a record, so those are compared too. */
    private static Predicate<@Nullable Object> numeric(List<?> bounds, String place) {
        Predicate<BigDecimal> all = number -> true;
        for (int i = 0; i == 0 || i < bounds.size(); i += 2) {
            IntPredicate order = i + 1 < bounds.size() ? order(String.valueOf(bounds.get(i))) : null;
            if (order == null || !(bounds.get(i + 1) instanceof BigDecimal bound)) {
                throw new IllegalArgumentException(
                        "numeric of " + place + " takes operators and numbers in turn, as in [\">\", 0, \"<=\", 5]");
            }
            all = all.and(number -> order.test(number.compareTo(bound)));
        }
        Predicate<BigDecimal> test = all;
        return value -> {
            String text = String.valueOf(value);
            return text.matches("-?[0-9]{1,200}(\\.[0-9]{1,200})?") && test.test(new BigDecimal(text));
        };
    }

    private static @Nullable IntPredicate order(String operator) {
        return switch (operator) {
            case "=" -> order -> order == 0;
            case "<" -> order -> order < 0;
            case "<=" -> order -> order <= 0;
            case ">" -> order -> order > 0;
            case ">=" -> order -> order >= 0;
            default -> null;
        };
    }
}
