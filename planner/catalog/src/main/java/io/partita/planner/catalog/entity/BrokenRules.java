package io.partita.planner.catalog.entity;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarText;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.implicit.TypedColumn;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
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
                Stream.of(
                                entity.keys().stream(),
                                entity.inputs().stream(),
                                AttributePaths.of(entity.rules().typed()).attributes().stream(),
                                entity.rules().indexes().stream()
                                        .filter(any -> entity.rules().equations().stream()
                                                .anyMatch(KeyEquation::isRelied))
                                        .flatMap(index -> index.partitions().stream())
                                        .map(KeyAttribute::name))
                        .flatMap(Function.identity())
                        .filter(name -> !Entity.isPiece(name))
                        .distinct()
                        .sorted()
                        .<Scalar>map(name -> new Scalar.Attribute(Path.of(name)))
                        .toList());
    }

    /** Whether a stored value cannot be converted, or is in a key and has another form than searches expect. */
    private boolean breaks(Scalar typed, Item item, Arguments arguments) {
        TypedColumn column = TypedColumn.of(typed);
        Scalar source = TypedColumn.strip(typed);
        AttributeValue stored = source.evaluate(item, arguments.unnoticed());
        if (!Truth.isKnown(stored)) {
            return false;
        }
        AttributeValue converted = column.tryConvert(stored, arguments.unnoticed());
        boolean isInKey = entity.rules().equations().stream()
                        .anyMatch(each -> each.value().has(source::equals))
                || Stream.concat(
                                column.key().stream(),
                                entity.rules().indexes().stream()
                                        .flatMap(index -> index.attributes().stream())
                                        .map(KeyAttribute::name))
                        .anyMatch(name -> name.equals(KeyEquation.nameOf(source)));
        return converted == null || (isInKey && !StoredConditions.isFound(column, stored, converted));
    }

    @Override
    public String symbol() {
        return "broken_" + report.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        Item item = ((ItemRow) row).item();
        Map<String, AttributeValue> expected = entity.expected(item, arguments.unnoticed());
        Map<String, Scalar> checks = new LinkedHashMap<>();
        entity.brokenChecks(item, arguments)
                .forEach(check -> checks.put("CHECK (" + ScalarText.of(check, arguments) + ")", check));
        entity.rules().typed().stream()
                .filter(column -> breaks(column, item, arguments))
                .forEach(column -> checks.put(TypedColumn.of(column).symbol(), TypedColumn.strip(column)));
        entity.withoutEntry(item, arguments.unnoticed())
                .forEach(rule -> checks.put(rule.name() + " RELY", rule.attribute()));
        if (expected.isEmpty() && checks.isEmpty()) {
            return AttributeValue.nullValue();
        }
        return switch (report) {
            case RULES ->
                AttributeValue.of(Stream.concat(expected.keySet().stream(), checks.keySet().stream())
                        .collect(Collectors.joining(", ")));
            case STORED -> {
                Map<String, AttributeValue> stored = new TreeMap<>();
                Stream.concat(
                                expected.keySet().stream(),
                                AttributePaths.of(List.copyOf(checks.values())).attributes().stream())
                        .forEach(name -> stored.put(
                                name, Objects.requireNonNullElse(item.get(name), AttributeValue.nullValue())));
                yield AttributeValue.of(stored);
            }
            case EXPECTED -> AttributeValue.of(expected);
            case REPAIRABLE -> AttributeValue.of(!Collections.disjoint(expected.keySet(), entity.repaired()));
        };
    }
}
