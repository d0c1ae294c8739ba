package io.partita.tck.sql.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Statements that write to a table. */
final class RandomWrite {

    private final Choices choices;
    private final RandomExpression expressions;
    private final RandomPredicate predicates;
    private final RandomTable table;
    private final RandomQuery queries;
    private final String target;
    private final String source;
    private final Scope row;

    RandomWrite(
            Choices choices,
            RandomQuery queries,
            RandomExpression expressions,
            RandomPredicate predicates,
            RandomTable table) {
        this.choices = choices;
        this.expressions = expressions;
        this.predicates = predicates;
        this.table = table;
        this.queries = queries;
        this.target = queries.names().of(table);
        this.source = queries.alias();
        this.row = new Scope(table.atoms(target), List.of(), choices.either(1, 0, 2));
    }

    String text() {
        return switch (choices.below(7)) {
            case 0, 1 -> "UPDATE " + table.as(target) + " SET " + assignments(row) + where();
            case 2 -> "DELETE FROM " + table.as(target) + where();
            case 3 -> "DELETE FROM " + table.as(target) + " WHERE " + partners();
            case 4 -> joined();
            default -> insert();
        };
    }

    /** Whether another table has rows that belong to the written one. */
    private String partners() {
        RandomTable other = choices.oneOf(queries.tables());
        return choices.either("", "NOT ") + "EXISTS (SELECT 1 FROM " + other.as(source) + " WHERE "
                + choices.either(source + ".", "") + choices.either("n", "k", "r") + " = " + target + "."
                + choices.either("k", "n", "r") + ")";
    }

    /** A write that joins the table with itself, so that each row has at most one partner. */
    private String joined() {
        List<Atom> columns = table.columns().stream()
                .filter(column -> table.key().contains(column.text()))
                .toList();
        List<String> keys = columns.stream().map(this::key).toList();
        String on = IntStream.range(0, keys.size())
                .mapToObj(i -> target + "." + columns.get(i).text() + " = " + keys.get(i))
                .collect(Collectors.joining(" AND "));
        Scope both = row.over(
                Stream.concat(row.own().stream(), table.atoms(source).stream()).toList());
        return switch (choices.below(3)) {
            case 0 ->
                "UPDATE " + table.as(target) + " SET " + assignments(both) + " FROM " + table.as(source) + " WHERE "
                        + on;
            case 1 ->
                "DELETE FROM " + table.as(target) + " USING " + table.as(source) + " WHERE " + on + " AND "
                        + predicates.text(both, 1);
            default ->
                "MERGE INTO " + table.as(target) + " USING " + table.as(source) + " ON " + on
                        + " WHEN MATCHED THEN UPDATE SET " + assignments(both) + " WHEN NOT MATCHED THEN INSERT ("
                        + columns.stream().map(Atom::text).collect(Collectors.joining(", ")) + ") VALUES ("
                        + String.join(", ", keys) + ")";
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
        Scope read = new Scope(table.atoms(source), List.of(), row.subqueries());
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        boolean isByPosition = choices.percent(40);
        List<Atom> computed = someColumns();
        for (Atom column : table.columns()) {
            if (table.key().contains(column.text())) {
                values.add(key(column));
            } else if (computed.contains(column)) {
                values.add(expressions.of(column.kind(), read, choices.either(1, 0, 2)));
            } else if (isByPosition) {
                values.add(source + "." + column.text());
            } else {
                continue;
            }
            names.add(column.text());
        }
        return "INSERT INTO " + table.as(target) + (isByPosition ? "" : " (" + String.join(", ", names) + ")")
                + " SELECT " + (isByPosition && choices.percent(20) ? "*" : String.join(", ", values)) + " FROM "
                + table.as(source) + (choices.percent(50) ? " WHERE " + predicates.text(read, 1) : "") + conflict();
    }

    private String key(Atom column) {
        String value = source + "." + column.text();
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
