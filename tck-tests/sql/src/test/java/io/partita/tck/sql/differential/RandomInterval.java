package io.partita.tck.sql.differential;

/** Generates intervals. They have no months, because groups keep a month apart from 30 days. */
final class RandomInterval {
    private final Choices choices;
    private final RandomExpression expressions;

    RandomInterval(Choices choices, RandomExpression expressions) {
        this.choices = choices;
        this.expressions = expressions;
    }

    String quoted() {
        return choices.either(
                "'1 day'",
                "'24 hours'",
                "'9 days'",
                "'100 days'",
                "'-90 minutes'",
                "'0 seconds'",
                "'1 day -02:30:00.5'",
                "'10:00'");
    }

    String text(Scope scope, int depth) {
        if (depth == 0 || !choices.percent(50)) {
            return choices.percent(50)
                    ? expressions.leaf(Kind.INTERVAL, scope)
                    : "(" + expressions.leaf(Kind.TIMESTAMP, scope) + " - "
                            + expressions.leaf(choices.either(Kind.TIMESTAMP, Kind.DATE), scope) + ")";
        }
        String operand = text(scope, depth - 1);
        return switch (choices.below(8)) {
            case 0 -> "(" + operand + choices.either(" + ", " - ") + text(scope, depth - 1) + ")";
            case 1 -> "(" + expressions.literal(Kind.NUMBER) + " * " + operand + ")";
            case 2 -> "(" + operand + " / " + choices.either("2", "4", "(-5)") + ")";
            case 3 -> "(-" + operand + ")";
            case 4, 5 ->
                choices.either("GREATEST(", "LEAST(", "COALESCE(", "NULLIF(") + operand + ", "
                        + (choices.percent(30) ? quoted() : text(scope, depth - 1)) + ")";
            case 6 -> expressions.scalar(Kind.INTERVAL, scope, operand);
            default -> expressions.conditional(Kind.INTERVAL, scope, depth);
        };
    }
}
