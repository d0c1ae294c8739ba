package io.partita.planner.catalog.system;

import io.partita.parser.syntax.Arrows;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.NameStep;
import io.partita.parser.syntax.Expression.PathStep;
import io.partita.parser.syntax.Operands;
import io.partita.planner.catalog.constraint.RuleText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Spells a stored expression so that PostgreSQL reads the same from it. The parser has made calls and paths of its operators. */
record PgExpression(String stored) {
    private static final Map<String, String> OPERATORS = Map.ofEntries(
            Map.entry("JSONB_CONTAINS", "@>"),
            Map.entry("JSONB_CONTAINED", "<@"),
            Map.entry("JSONB_EXISTS", "?"),
            Map.entry("JSONB_EXISTS_ANY", "?|"),
            Map.entry("JSONB_EXISTS_ALL", "?&"),
            Map.entry("JSONB_DELETE_PATH", "#-"),
            Map.entry("JSONB_GET", "->"),
            Map.entry("JSONB_GET_TEXT", "->>"),
            Map.entry("JSONB_GET_PATH", "#>"),
            Map.entry("JSONB_GET_PATH_TEXT", "#>>"),
            Map.entry("ARRAY_OVERLAPS", "&&"),
            Map.entry("BITAND", "&"),
            Map.entry("BITOR", "|"),
            Map.entry("BITXOR", "#"),
            Map.entry("SHIFT_LEFT", "<<"),
            Map.entry("SHIFT_RIGHT", ">>"),
            Map.entry("POWER", "^"),
            Map.entry("SIMILAR_TO", "SIMILAR TO"),
            Map.entry("AT_TIME_ZONE", "AT TIME ZONE"));

    /** Whether {@link #text} is that of an operator, which needs parentheses as an operand. */
    boolean isOperator(Expression part) {
        return operator(part) != null
                || !(Operands.of(part).isEmpty()
                        || part instanceof FunctionCall
                        || part instanceof Expression.Cast
                        || part instanceof Expression.ListLiteral);
    }

    String text(Expression part) {
        String operator = operator(part);
        if (operator != null) {
            return operator;
        } else if (part instanceof Expression.PathExpression path) {
            return steps(PgText.name(path.root().text()), path.steps(), "->");
        } else if (part instanceof Expression.ListLiteral list) {
            return list.elements().stream().map(this::operand).collect(Collectors.joining(", ", "ARRAY[", "]"));
        } else if (part instanceof Expression.Extract extract) {
            return "EXTRACT(" + extract.part().toLowerCase(Locale.ROOT) + " FROM " + operand(extract.operand()) + ")";
        } else if (part instanceof FunctionCall call && RuleText.isSwitch(call)) {
            return enclosed(call.arguments().get(0));
        } else if (part instanceof FunctionCall call && call.name().text().equals("SUBSCRIPT")) {
            return call.arguments().stream()
                    .skip(1)
                    .map(this::enclosed)
                    .collect(Collectors.joining(":", "(" + text(call.arguments().get(0)) + ")[", "]"));
        } else if (part instanceof FunctionCall call
                && call.name().text().equalsIgnoreCase("POSITION")
                && call.arguments().size() == 2) {
            return "POSITION(" + enclosed(call.arguments().get(0)) + " IN "
                    + enclosed(call.arguments().get(1)) + ")";
        }
        StringBuilder text = new StringBuilder();
        int copied = begin(part);
        for (Expression operand : Operands.of(part)) {
            if (begin(operand) >= copied && end(operand) <= end(part)) {
                boolean isBare = begin(operand) == begin(part) && isTest(part) && isTest(operand);
                text.append(stored, copied, begin(operand)).append(isBare ? enclosed(operand) : operand(operand));
                copied = end(operand);
            }
        }
        return text.append(stored, copied, end(part)).toString();
    }

    /** Stored text chains these from the left, while PostgreSQL gives them three strengths. */
    private static boolean isTest(Expression part) {
        return part instanceof Expression.Comparison
                || part instanceof Expression.DistinctFrom
                || part instanceof Expression.InList
                || part instanceof Expression.Between
                || part instanceof Expression.Like;
    }

    /** The stored text has the parentheses that its own operators need. */
    private String operand(Expression part) {
        return operator(part) == null ? text(part) : "(" + text(part) + ")";
    }

    private String enclosed(Expression part) {
        return isOperator(part) ? "(" + text(part) + ")" : text(part);
    }

    /** The text of a part that is an operator only in PostgreSQL, or null. */
    private @Nullable String operator(Expression part) {
        if (part instanceof Expression.Cast cast
                && cast.type().name().equals("VARCHAR")
                && cast.type().arguments().isEmpty()
                && endsWithName(cast.operand())) {
            return arrows(cast.operand(), "->>");
        } else if (Arrows.steps(part).stream().anyMatch(NameStep.class::isInstance)) {
            return arrows(part, "->");
        } else if (part instanceof Expression.InCollection in) {
            return enclosed(in.operand()) + (in.negated() ? " <> ALL (" : " = ANY (") + text(in.collection()) + ")";
        } else if (part instanceof Expression.Not not && isMatch(not.operand())) {
            return match((FunctionCall) not.operand(), "!~");
        } else if (isMatch(part)) {
            return match((FunctionCall) part, "~");
        }
        return part instanceof FunctionCall call
                        && call.arguments().size() == 2
                        && OPERATORS.containsKey(call.name().text())
                ? between(call, OPERATORS.get(call.name().text()))
                : null;
    }

    private String between(FunctionCall call, String sign) {
        return enclosed(call.arguments().get(0)) + " " + sign + " "
                + enclosed(call.arguments().get(1));
    }

    private static boolean isMatch(Expression part) {
        return part instanceof FunctionCall call
                && call.name().text().equals("REGEXP_LIKE")
                && (call.arguments().size() == 2
                        || (call.arguments().get(2) instanceof Expression.StringLiteral flags
                                && flags.value().equals("i")));
    }

    private String match(FunctionCall call, String sign) {
        return between(call, call.arguments().size() == 2 ? sign : sign + "*");
    }

    private static boolean endsWithName(Expression part) {
        List<PathStep> steps = Arrows.steps(part);
        return !steps.isEmpty() && steps.get(steps.size() - 1) instanceof NameStep;
    }

    private String arrows(Expression part, String last) {
        return steps(
                part instanceof Expression.StepInto into
                        ? enclosed(into.base())
                        : PgText.name(((Expression.PathExpression) part).root().text()),
                Arrows.steps(part),
                last);
    }

    /** A number is a subscript up to the first name, because that may be one of an array. */
    private static String steps(String base, List<PathStep> steps, String last) {
        StringBuilder text = new StringBuilder(base);
        boolean isInJson = false;
        for (int place = 0; place < steps.size(); place++) {
            if (steps.get(place) instanceof NameStep step) {
                text.append(place == steps.size() - 1 ? " " + last + " '" : " -> '")
                        .append(step.name().text().replace("'", "''"))
                        .append('\'');
                isInJson = true;
            } else {
                int index = ((Expression.IndexStep) steps.get(place)).index();
                text.append(isInJson ? " -> " + index : "[" + index + "]");
            }
        }
        return text.toString();
    }

    private static int begin(Expression part) {
        return part.position().offset() - RuleText.SELECT.length();
    }

    private static int end(Expression part) {
        return begin(part) + part.position().length();
    }
}
