package io.partita.planner.model.entity;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.ItemRow;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunction;
import io.partita.planner.model.expression.ScalarText;
import io.partita.planner.model.predicate.AttributePaths;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One column of what CHECK VIEW says about a member. Its operands are the attributes that the rules read and make. */
public record BrokenRules(Entity entity, Report report) implements ScalarFunction {
    /** The value is NULL for a member that breaks no rule. */
    public enum Report {
        /** The attributes whose equations it breaks, and the checks. */
        RULES,
        STORED,
        EXPECTED,
        /** True if REPAIR VIEW changes it. */
        REPAIRABLE
    }

    public static Scalar of(Entity entity, Report report) {
        return new Scalar.Call(
                new BrokenRules(entity, report),
                Stream.concat(entity.keys().stream(), entity.inputs().stream())
                        .filter(name -> !Entity.isPiece(name))
                        .distinct()
                        .sorted()
                        .<Scalar>map(name -> new Scalar.Attribute(Path.of(name)))
                        .toList());
    }

    @Override
    public String symbol() {
        return "broken_" + report.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        Item item = ((ItemRow) row).item();
        Map<String, AttributeValue> expected = entity.expected(item, arguments.unnoticed());
        List<Scalar> checks = entity.brokenChecks(item, arguments).toList();
        if (expected.isEmpty() && checks.isEmpty()) {
            return AttributeValue.nullValue();
        }
        return switch (report) {
            case RULES ->
                AttributeValue.of(Stream.concat(
                                expected.keySet().stream(),
                                checks.stream().map(check -> "CHECK (" + ScalarText.of(check, arguments) + ")"))
                        .collect(Collectors.joining(", ")));
            case STORED -> {
                Map<String, AttributeValue> stored = new TreeMap<>();
                Stream.concat(expected.keySet().stream(), AttributePaths.of(checks).attributes().stream())
                        .forEach(name -> stored.put(
                                name, Objects.requireNonNullElse(item.get(name), AttributeValue.nullValue())));
                yield AttributeValue.of(stored);
            }
            case EXPECTED -> AttributeValue.of(expected);
            case REPAIRABLE -> AttributeValue.of(!Collections.disjoint(expected.keySet(), entity.repaired()));
        };
    }
}
