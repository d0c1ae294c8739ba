package io.partita.planner.catalog.entity;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tests whether a key has the fixed texts of its equation, whatever stands between them. The operands are the key and the inputs, which must have values.
 *
 * @param labels the text before the first value, between the values, and after the last one
 * @param countsParts whether a further separator makes the key that of another entity
 */
public record KeyLabels(List<String> labels, boolean countsParts) implements ScalarFunction {
    private static final String SEPARATORS = "#:|";

    static Scalar of(KeyEquation equation, boolean countsParts) {
        List<String> labels = new ArrayList<>();
        StringBuilder label = new StringBuilder();
        for (Scalar part : equation.parts()) {
            String text = InputTerms.literal(part);
            if (text == null) {
                labels.add(label.toString());
                label.setLength(0);
            } else {
                label.append(text);
            }
        }
        labels.add(label.toString());
        return new Scalar.Call(
                new KeyLabels(labels, countsParts),
                Stream.concat(Stream.of(equation.name()), KeyEquation.attributes(equation.value()).stream())
                        .<Scalar>map(name -> new Scalar.Attribute(Path.of(name)))
                        .toList());
    }

    @Override
    public String symbol() {
        return "has_labels";
    }

    @Override
    public boolean canFail() {
        return false;
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return AttributeValue.of(operands.stream().allMatch(each -> Truth.isKnown(each.evaluate(row, arguments)))
                && (!(operands.get(0).evaluate(row, arguments) instanceof AttributeValue.StringValue key)
                        || (areIn(labels, key.value()) && (!countsParts || hasParts(key.value())))));
    }

    public static boolean areIn(List<String> labels, String key) {
        if (labels.size() == 1) {
            return key.equals(labels.get(0));
        }
        int end = labels.get(0).length();
        for (int place = 1; place < labels.size() - 1 && end >= 0; place++) {
            int at = key.indexOf(labels.get(place), end);
            end = at < 0 ? at : at + labels.get(place).length();
        }
        String last = labels.get(labels.size() - 1);
        return end >= 0 && key.startsWith(labels.get(0)) && key.endsWith(last) && key.length() - last.length() >= end;
    }

    private boolean hasParts(String key) {
        String fixed = String.join("", labels);
        int separator = SEPARATORS
                .chars()
                .filter(each -> fixed.indexOf(each) >= 0)
                .findFirst()
                .orElse('#');
        return key.chars().filter(each -> each == separator).count()
                == fixed.chars().filter(each -> each == separator).count();
    }
}
