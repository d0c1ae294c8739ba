package io.partita.tck.sql.differential;

/** Numbers. */
final class RandomNumber {
    private final Choices choices;
    private final RandomExpression expressions;

    RandomNumber(Choices choices, RandomExpression expressions) {
        this.choices = choices;
        this.expressions = expressions;
    }

    String text(Scope scope, int depth) {
        if (depth == 0 || !choices.percent(50)) {
            return expressions.leaf(Kind.NUMBER, scope);
        }
        String operand = text(scope, depth - 1);
        return switch (choices.below(expressions.isWhole() ? 20 : 13)) {
            case 0 -> "(" + operand + " + " + text(scope, depth - 1) + ")";
            case 1 -> "(" + operand + " - " + text(scope, depth - 1) + ")";
            case 2 -> "(" + operand + " * " + text(scope, depth - 1) + ")";
            case 3 -> "ABS(" + operand + ")";
            case 4 -> "(-(" + operand + "))";
            case 5 -> "CHAR_LENGTH(" + expressions.of(Kind.STRING, scope, depth - 1) + ")";
            case 6 -> rounded("FLOOR(", operand);
            case 7 -> "MOD(" + operand + ", " + choices.either("3e0", "2e0", "7e0") + ")";
            case 8 -> "COALESCE(" + operand + ", " + text(scope, depth - 1) + ")";
            case 9 -> "NULLIF(" + operand + ", " + text(scope, depth - 1) + ")";
            case 10 -> expressions.scalar(Kind.NUMBER, scope, operand);
            case 11, 12 -> expressions.conditional(Kind.NUMBER, scope, depth);
            case 13 -> choices.either("GREATEST(", "LEAST(") + operand + ", " + text(scope, depth - 1) + ")";
            case 14 -> rounded(choices.either("CEIL(", "SIGN(", "ROUND("), operand);
            case 15 ->
                "POSITION(" + expressions.literal(Kind.STRING) + " IN " + expressions.of(Kind.STRING, scope, depth - 1)
                        + ")";
            case 16 -> dayPart(scope, depth);
            case 17 -> timePart(scope, depth);
            case 18 -> "EXTRACT(EPOCH FROM " + expressions.of(Kind.INTERVAL, scope, depth - 1) + ")";
            default ->
                "(" + expressions.of(Kind.DATE, scope, depth - 1) + " - " + expressions.of(Kind.DATE, scope, depth - 1)
                        + ")";
        };
    }

    /** PostgreSQL rounds whole numbers to floating ones, which have no MOD. */
    private String rounded(String function, String operand) {
        return function + (expressions.isWhole() ? "CAST(" + operand + " AS NUMERIC)" : operand) + ")";
    }

    private String dayPart(Scope scope, int depth) {
        return "EXTRACT("
                + choices.either("YEAR", "MONTH", "DAY", "QUARTER", "WEEK", "DOW", "DOY", "ISODOW", "ISOYEAR")
                + " FROM " + expressions.of(choices.either(Kind.DATE, Kind.TIMESTAMP), scope, depth - 1) + ")";
    }

    private String timePart(Scope scope, int depth) {
        return "EXTRACT(" + choices.either("HOUR", "MINUTE", "SECOND", "EPOCH") + " FROM "
                + expressions.of(Kind.TIMESTAMP, scope, depth - 1) + ")";
    }
}
