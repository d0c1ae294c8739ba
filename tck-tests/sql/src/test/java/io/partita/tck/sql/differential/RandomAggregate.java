package io.partita.tck.sql.differential;

import java.util.List;

/** Aggregates. */
final class RandomAggregate {
    private final Choices choices;
    private final RandomExpression expressions;
    private final RandomPredicate predicates;

    RandomAggregate(Choices choices, RandomExpression expressions, RandomPredicate predicates) {
        this.choices = choices;
        this.expressions = expressions;
        this.predicates = predicates;
    }

    /** An aggregate of a kind over the rows of a group. */
    Atom over(Kind kind, Scope scope) {
        Scope rows = expressions.isWhole() ? scope.alone() : scope.plain();
        String call = switch (kind) {
            case NUMBER -> number(rows);
            case STRING -> string(rows);
            case BOOLEAN ->
                choices.either("EVERY(", "BOOL_OR(") + predicates.text(rows, expressions.isWhole() ? 1 : 0) + ")";
            case INTERVAL -> choices.either("MIN(", "MAX(", "SUM(") + expressions.of(kind, rows, 1) + ")";
            case DATE, TIMESTAMP -> choices.either("MIN(", "MAX(") + expressions.of(kind, rows, 1) + ")";
        };
        return new Atom(call + filter(rows, 20), kind);
    }

    private String number(Scope rows) {
        String value = expressions.of(Kind.NUMBER, rows, 1);
        return switch (choices.below(8)) {
            case 0, 1 -> "COUNT(*)";
            case 2 -> "COUNT(" + expressions.of(choices.oneOf(counted()), rows, 1) + ")";
            case 3 -> "COUNT(DISTINCT " + expressions.of(choices.oneOf(counted()), rows, 1) + ")";
            case 4 -> "SUM(" + value + ")";
            case 5 -> "SUM(DISTINCT " + value + ")";
            case 6 -> "MIN(" + value + ")";
            default -> "MAX(" + value + ")";
        };
    }

    private List<Kind> counted() {
        return expressions.isWhole() ? List.of(Kind.values()) : List.of(Kind.NUMBER, Kind.STRING);
    }

    private String string(Scope rows) {
        String text = expressions.of(Kind.STRING, rows, 1);
        // A literal alone is of no type yet.
        String value = expressions.isWhole() && text.startsWith("'") ? "CAST(" + text + " AS VARCHAR)" : text;
        return switch (choices.below(4)) {
            case 0 -> "MIN(" + value + ")";
            case 1 -> "MAX(" + value + ")";
            case 2 ->
                expressions.isWhole()
                        ? "STRING_AGG(" + value + ", ',' ORDER BY " + value + ")"
                        : "LISTAGG(" + value + ", ',') WITHIN GROUP (ORDER BY " + value + ")";
            default ->
                expressions.isWhole()
                        ? "STRING_AGG(DISTINCT " + value + ", '|' ORDER BY " + value + ")"
                        : "LISTAGG(DISTINCT " + value + ", '|') WITHIN GROUP (ORDER BY " + value + " DESC)";
        };
    }

    String filter(Scope rows, int share) {
        return choices.percent(share) ? " FILTER (WHERE " + predicates.text(rows, 1) + ")" : "";
    }
}
