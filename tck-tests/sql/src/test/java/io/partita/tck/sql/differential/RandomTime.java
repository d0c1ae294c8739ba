package io.partita.tck.sql.differential;

import java.util.List;

/** Dates and timestamps. */
final class RandomTime {
    static final List<String> DATES =
            List.of("2024-05-01", "2024-02-29", "2023-12-31", "2024-01-31", "2024-05-17", "2025-01-01");
    static final List<String> TIMESTAMPS = List.of(
            "2024-05-01 10:00:00",
            "2024-05-01 00:00:00",
            "2024-02-29 23:59:59.5",
            "2023-12-31 23:00:00",
            "2024-05-17 09:30:15.25",
            "2024-05-01 09:59:59");

    private final Choices choices;
    private final RandomExpression expressions;

    RandomTime(Choices choices, RandomExpression expressions) {
        this.choices = choices;
        this.expressions = expressions;
    }

    String literal(Kind kind) {
        return kind == Kind.DATE
                ? "DATE '" + choices.oneOf(DATES) + "'"
                : "TIMESTAMP '" + choices.oneOf(TIMESTAMPS) + "'";
    }

    /** A literal as people write it beside a date or time. */
    String beside(Kind kind) {
        if (choices.percent(50)) {
            return literal(choices.percent(70) ? kind : choices.either(Kind.DATE, Kind.TIMESTAMP));
        } else if (kind == Kind.DATE) {
            return choices.either("'2024-05-01'", "'2024-5-1'", "'2024-02-29'");
        }
        return choices.either(
                "'2024-05-01 10:00:00'",
                "'2024-05-01T10:00:00'",
                "'2024-05-01 10:00'",
                "'2024-05-01'",
                "'2024-02-29 23:59:59.500'");
    }

    String date(Scope scope, int depth) {
        if (depth == 0 || !choices.percent(50)) {
            return expressions.leaf(Kind.DATE, scope);
        }
        String operand = date(scope, depth - 1);
        return switch (choices.below(8)) {
            case 0 -> "(" + operand + choices.either(" + ", " - ") + choices.either("1", "30", "0") + ")";
            // What is a date and some days is a timestamp there.
            case 1 -> sameAsDate("(" + operand + choices.either(" + ", " - ") + days() + ")");
            case 2 ->
                sameAsDate("DATE_TRUNC(" + choices.either("'month'", "'year'", "'week'", "'quarter'") + ", " + operand
                        + ")");
            case 3 -> "CAST(" + timestamp(scope, depth - 1) + " AS DATE)";
            case 4 -> "COALESCE(" + operand + ", " + date(scope, depth - 1) + ")";
            case 5 -> choices.either("GREATEST(", "LEAST(") + operand + ", " + date(scope, depth - 1) + ")";
            case 6 -> expressions.scalar(Kind.DATE, scope, operand);
            default -> expressions.conditional(Kind.DATE, scope, depth);
        };
    }

    private String sameAsDate(String text) {
        String date = "CAST(" + text + " AS DATE)";
        return expressions.isInPostgresql() ? date : RandomStatement.either(text, date);
    }

    String timestamp(Scope scope, int depth) {
        if (depth == 0 || !choices.percent(50)) {
            return expressions.leaf(Kind.TIMESTAMP, scope);
        }
        String operand = timestamp(scope, depth - 1);
        return switch (choices.below(8)) {
            case 0 ->
                "(" + operand + choices.either(" + ", " - ") + expressions.of(Kind.INTERVAL, scope, depth - 1) + ")";
            case 1 -> "(" + operand + choices.either(" + ", " - ") + (choices.percent(50) ? days() : hours()) + ")";
            case 2 ->
                "DATE_TRUNC(" + choices.either("'hour'", "'day'", "'month'", "'minute'", "'second'") + ", " + operand
                        + ")";
            case 3 ->
                expressions.isInPostgresql() && choices.percent(50)
                        ? "(" + date(scope, depth - 1) + " + " + days() + ")"
                        : "CAST(" + date(scope, depth - 1) + " AS TIMESTAMP)";
            case 4 ->
                choices.either("COALESCE(", "GREATEST(", "LEAST(") + operand + ", "
                        + (choices.percent(40) ? beside(Kind.TIMESTAMP) : timestamp(scope, depth - 1)) + ")";
            case 5 -> "NULLIF(" + operand + ", " + timestamp(scope, depth - 1) + ")";
            case 6 -> expressions.scalar(Kind.TIMESTAMP, scope, operand);
            default -> expressions.conditional(Kind.TIMESTAMP, scope, depth);
        };
    }

    private String days() {
        return "INTERVAL "
                + choices.either(
                        "'1' MONTH",
                        "'1 day'",
                        "'1 year 2 months'",
                        "'-1' MONTH",
                        "'2 weeks'",
                        "'1 month 3 days'",
                        "'1' YEAR",
                        "'13 months'");
    }

    private String hours() {
        return "INTERVAL "
                + choices.either(
                        "'1' HOUR", "'90 minutes'", "'1 day 2 hours'", "'1.5 hours'", "'0.5' SECOND", "'-3 hours'");
    }
}
