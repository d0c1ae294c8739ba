package io.partita.planner.values.dialect;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.function.pattern.AdvancedPattern;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ArrayText;
import io.partita.planner.values.type.NameLength;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates or checks an operand, so that a function of all dialects gives PostgreSQL's result. Each keeps the type of its first operand. */
public enum DialectOperand implements ScalarFunction {
    /** The name of a time zone. */
    ZONE,
    /** Marks a pattern of TO_CHAR, whose zones then have PostgreSQL's spelling. */
    TEMPLATE,
    /** Marks a pattern of TO_CHAR for a floating-point number. */
    FLOAT_TEMPLATE,

    /** Marks a regular expression as an {@link AdvancedPattern}. */
    REGULAR_EXPRESSION,
    /** A pattern of LIKE, and its escape. That may stand before any character. */
    LIKE_PATTERN,
    /** A text that is compared as a name of the catalog, and so by its first 63 bytes. */
    NAME,
    /** A CHAR(n) that is used as text. */
    UNPADDED,
    /** An element of an array. With too few subscripts, it is NULL. */
    ELEMENT,
    /** An array, whose inner arrays must have the same dimensions. */
    RECTANGULAR,
    /** Two joined arrays. If one had a dimension less, it becomes an element. */
    JOINED;

    public static final String TEMPLATE_MARK = "\0";

    private static final Pattern ZONE_PART = Pattern.compile("(?i)(?:\"[^\"]*+\"|(?!TZ|OF)[^\"])*+(?:TZ|OF)");

    public Scalar of(Scalar... operands) {
        return new Scalar.Call(this, List.of(operands));
    }

    @Override
    public boolean isStrict(int place) {
        return place == 0;
    }

    @Override
    public String symbol() {
        return name();
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        return Spread.map(operands.get(0), row, arguments, value -> translated(value, operands, row, arguments));
    }

    private AttributeValue translated(AttributeValue value, List<Scalar> operands, Row row, Arguments arguments) {
        if (value instanceof ListValue && this == ELEMENT) {
            return AttributeValue.nullValue();
        } else if (value instanceof ListValue list && (this == RECTANGULAR || this == JOINED)) {
            return list.elements().stream().noneMatch(ListValue.class::isInstance)
                    ? list
                    : rectangular(this == JOINED ? joined(list.elements()) : list.elements());
        }
        return value instanceof StringValue text
                ? AttributeValue.of(
                        switch (this) {
                            case ZONE -> TypedInput.zoneInIso(text.value());
                            case TEMPLATE -> (namesZone(text) ? TEMPLATE_MARK : "") + text.value();
                            case FLOAT_TEMPLATE -> TEMPLATE_MARK + text.value();
                            case REGULAR_EXPRESSION -> AdvancedPattern.marked(text.value());
                            case LIKE_PATTERN ->
                                like(text.value(), operands.get(1).evaluate(row, arguments));
                            case NAME -> NameLength.cut(text.value(), NameLength.LIMIT);
                            case UNPADDED -> text.value().equals(" ") ? "" : text.value();
                            case ELEMENT, RECTANGULAR, JOINED -> text.value();
                        })
                : value;
    }

    /** Whether a pattern of TO_CHAR has TZ or OF outside its quoted parts. */
    public static boolean namesZone(AttributeValue pattern) {
        return pattern instanceof StringValue text
                && ZONE_PART.matcher(text.value()).lookingAt();
    }

    private static String like(String pattern, @Nullable AttributeValue escape) {
        if (!(escape instanceof StringValue sign) || sign.value().length() != 1 || !pattern.contains(sign.value())) {
            return pattern;
        }
        StringBuilder kept = new StringBuilder();
        for (int i = 0; i < pattern.length(); i++) {
            if (pattern.startsWith(sign.value(), i) && i + 1 < pattern.length()) {
                i++;
                kept.append(("%_" + sign.value()).indexOf(pattern.charAt(i)) < 0 ? "" : sign.value());
            }
            kept.append(pattern.charAt(i));
        }
        return kept.toString();
    }

    private static List<AttributeValue> joined(List<AttributeValue> elements) {
        List<Integer> depths = elements.stream()
                .map(element -> ArrayText.lengths(element).size())
                .toList();
        Integer least = Collections.min(depths);
        List<AttributeValue> joined = new ArrayList<>(elements);
        List<AttributeValue> flatter = joined.subList(depths.indexOf(least), depths.lastIndexOf(least) + 1);
        if (flatter.size() < elements.size()) {
            AttributeValue element = AttributeValue.of(List.copyOf(flatter));
            flatter.clear();
            flatter.add(element);
        }
        return joined;
    }

    private static AttributeValue rectangular(List<AttributeValue> elements) {
        List<List<Integer>> shapes =
                elements.stream().map(ArrayText::lengths).distinct().toList();
        if (shapes.size() > 1) {
            throw PostgresqlState.ARRAY_DIMENSIONS.invalid(
                    "the inner arrays of an array must have the same dimensions; JSONB takes any lists");
        }
        return AttributeValue.of(shapes.get(0).isEmpty() ? List.<AttributeValue>of() : elements);
    }
}
