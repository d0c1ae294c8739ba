package io.partita.tck.sql.differential;

import java.util.ArrayList;
import java.util.List;

/** Statements that write to a table. */
final class RandomWrite {
    private static final String SOURCE = "y";

    private final Choices choices;
    private final RandomExpression expressions;
    private final RandomPredicate predicates;
    private final RandomTable table;
    private final Scope row;

    RandomWrite(Choices choices, RandomExpression expressions, RandomPredicate predicates, RandomTable table) {
        this.choices = choices;
        this.expressions = expressions;
        this.predicates = predicates;
        this.table = table;
        this.row = new Scope(table.atoms(table.name()), List.of(), choices.either(1, 0, 2));
    }

    String text() {
        return switch (choices.below(4)) {
            case 0, 1 -> "UPDATE " + table.name() + " SET " + assignments(row) + where();
            case 2 -> "DELETE FROM " + table.name() + where();
            default -> insert();
        };
    }

    private String where() {
        return choices.percent(85) ? " WHERE " + predicates.text(row, choices.either(1, 0, 2)) : "";
    }

    private String assignments(Scope scope) {
        List<String> assignments = new ArrayList<>();
        for (Atom column : someColumns()) {
            assignments.add(column.text() + " = " + expressions.of(column.kind(), scope, choices.either(1, 0, 2)));
        }
        return String.join(", ", assignments);
    }

    /** Columns that can take any value: at least one. */
    private List<Atom> someColumns() {
        List<Atom> free = table.columns().stream()
                .filter(column -> !table.key().contains(column.text()))
                // An empty text can't be the key of an index.
                .filter(column ->
                        column.kind() != Kind.STRING || !table.indexed().contains(column.text()))
                .toList();
        List<Atom> some = new ArrayList<>(List.of(choices.oneOf(free)));
        free.stream()
                .filter(column -> !some.contains(column) && choices.percent(15))
                .forEach(some::add);
        return some;
    }

    /** Rows with keys of their own, so that their order doesn't matter. */
    private String insert() {
        Scope source = new Scope(table.atoms(SOURCE), List.of(), row.subqueries());
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        boolean isByPosition = choices.percent(40);
        List<Atom> computed = someColumns();
        for (Atom column : table.columns()) {
            if (table.key().contains(column.text())) {
                values.add(key(column));
            } else if (computed.contains(column)) {
                values.add(expressions.of(column.kind(), source, choices.either(1, 0, 2)));
            } else if (isByPosition) {
                values.add(SOURCE + "." + column.text());
            } else {
                continue;
            }
            names.add(column.text());
        }
        return "INSERT INTO " + table.name() + (isByPosition ? "" : " (" + String.join(", ", names) + ")") + " SELECT "
                + (isByPosition && choices.percent(20) ? "*" : String.join(", ", values)) + " FROM " + table.name()
                + " " + SOURCE + (choices.percent(50) ? " WHERE " + predicates.text(source, 1) : "") + conflict();
    }

    private String key(Atom column) {
        String value = SOURCE + "." + column.text();
        return switch (column.kind()) {
            case NUMBER -> "(" + value + choices.either(" + 3", " + 0", " + 100") + ")";
            case STRING -> "(" + value + choices.either(" || 'z'", " || ''") + ")";
            default -> value;
        };
    }

    private String conflict() {
        String key = " (" + String.join(", ", table.key()) + ")";
        boolean isUnsaid = choices.percent(50);
        if (!choices.percent(50)) {
            return " ON CONFLICT" + (isUnsaid ? "" : key) + " DO NOTHING";
        }
        List<Atom> both = new ArrayList<>(row.own());
        both.addAll(table.atoms("EXCLUDED"));
        return " ON CONFLICT" + (isUnsaid && !expressions.isInPostgresql() ? RandomStatement.either("", key) : key)
                + " DO UPDATE SET " + assignments(new Scope(both, List.of(), 0));
    }
}
