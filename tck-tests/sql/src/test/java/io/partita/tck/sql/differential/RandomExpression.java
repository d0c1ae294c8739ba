package io.partita.tck.sql.differential;

import java.util.List;

/** Expressions of each kind. */
final class RandomExpression {
    private static final List<String> NUMBERS = List.of("0", "1", "2", "3", "5", "(-1)", "2.5", "9");
    private static final List<String> STRINGS = List.of("'a'", "'b'", "'ab'", "''", "'c1'", "'B'");

    private final Choices choices;
    private final RandomQuery queries;
    private final RandomNumber numbers;
    private final RandomString strings;
    private final RandomTime times;
    private final RandomInterval intervals;

    RandomExpression(Choices choices, RandomQuery queries) {
        this.choices = choices;
        this.queries = queries;
        this.numbers = new RandomNumber(choices, this);
        this.strings = new RandomString(choices, this);
        this.times = new RandomTime(choices, this);
        this.intervals = new RandomInterval(choices, this);
    }

    /** Whether to make what only some references are asked for. */
    boolean isWhole() {
        return queries.reference().isWhole();
    }

    boolean isInPostgresql() {
        return queries.reference().dialect().equals("postgresql");
    }

    String of(Kind kind, Scope scope, int depth) {
        return switch (kind) {
            case NUMBER -> numbers.text(scope, depth);
            case STRING -> strings.text(scope, depth);
            case BOOLEAN -> bool(scope, depth);
            case DATE -> times.date(scope, depth);
            case TIMESTAMP -> times.timestamp(scope, depth);
            case INTERVAL -> intervals.text(scope, depth);
        };
    }

    /** A column or a literal. */
    String leaf(Kind kind, Scope scope) {
        List<Atom> atoms = scope.atoms(kind);
        if (!atoms.isEmpty() && !choices.percent(15)) {
            return choices.oneOf(atoms).text();
        }
        return literal(kind);
    }

    String literal(Kind kind) {
        if (isWhole() && choices.percent(4)) {
            return "CAST(NULL AS " + (kind == Kind.NUMBER ? "NUMERIC" : kind == Kind.STRING ? "VARCHAR" : kind) + ")";
        }
        return switch (kind) {
            case NUMBER -> choices.oneOf(NUMBERS);
            case STRING -> choices.oneOf(STRINGS);
            case BOOLEAN -> choices.either("TRUE", "FALSE");
            case DATE, TIMESTAMP -> times.literal(kind);
            case INTERVAL ->
                choices.percent(70) ? "INTERVAL " + intervals.quoted() : "CAST(" + intervals.quoted() + " AS INTERVAL)";
        };
    }

    /** A kind of which values are often compared. */
    Kind comparable() {
        if (isWhole() && choices.percent(35)) {
            return choices.either(Kind.DATE, Kind.TIMESTAMP, Kind.INTERVAL);
        }
        return choices.percent(40) ? Kind.STRING : Kind.NUMBER;
    }

    /** A literal beside a value of a kind, which may say by itself what it is or not. */
    String beside(Kind kind) {
        if (kind == Kind.INTERVAL && choices.percent(50)) {
            return intervals.quoted();
        }
        return kind.isTime() ? times.beside(kind) : literal(kind);
    }

    /** A value from a subquery, or the operand where there may be none. */
    String scalar(Kind kind, Scope scope, String operand) {
        return scope.subqueries() > 0 ? queries.scalar(kind, scope) : operand;
    }

    String condition(Scope scope, int depth) {
        return new RandomPredicate(choices, this, queries).text(scope, depth);
    }

    private String bool(Scope scope, int depth) {
        if (depth == 0 || choices.percent(40)) {
            return leaf(Kind.BOOLEAN, scope);
        }
        String condition = "(" + condition(scope, depth - 1) + ")";
        return isWhole() && choices.percent(20)
                ? "COALESCE(" + condition + ", " + choices.either("FALSE", "TRUE") + ")"
                : condition;
    }

    String conditional(Kind kind, Scope scope, int depth) {
        String result = of(kind, scope, depth - 1);
        String otherwise = choices.percent(70) ? " ELSE " + of(kind, scope, depth - 1) : "";
        if (choices.percent(30)) {
            return "CASE " + of(Kind.NUMBER, scope, depth - 1) + " WHEN " + literal(Kind.NUMBER) + " THEN " + result
                    + " WHEN " + literal(Kind.NUMBER) + " THEN " + of(kind, scope, depth - 1) + otherwise + " END";
        }
        return "CASE WHEN " + condition(scope, depth - 1) + " THEN " + result + otherwise + " END";
    }
}
