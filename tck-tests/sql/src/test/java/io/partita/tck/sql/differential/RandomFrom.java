package io.partita.tck.sql.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** FROM: tables, derived tables and common tables, joined in every way. */
final class RandomFrom {
    /**
     * A relation.
     *
     * @param unique what tells its rows apart, as far as it matters: rows without a key are told apart by everything
     * @param hint the hint for it, if there is one
     */
    record Source(
            String text,
            List<Atom> atoms,
            List<Atom> unique,
            @Nullable String hint) {}

    /** A FROM with its hints. */
    record From(String text, List<Atom> atoms, List<Atom> unique, List<String> hints, boolean mayHaveEqualRows) {}

    private final Choices choices;
    private final RandomQuery queries;
    private final RandomPredicate predicates;

    RandomFrom(Choices choices, RandomQuery queries, RandomPredicate predicates) {
        this.choices = choices;
        this.queries = queries;
        this.predicates = predicates;
    }

    From of(int most, int subqueries) {
        int count = 1 + Math.min(choices.either(0, 0, 0, 1, 1, 1, 1, 2, 2, 3), most - 1);
        if (count == 1) {
            return alone(subqueries);
        } else if (count == 2 && choices.percent(15)) {
            return using();
        }
        List<Source> sources = new ArrayList<>();
        Source first = source(subqueries);
        sources.add(first);
        StringBuilder text = new StringBuilder(first.text());
        List<Atom> atoms = new ArrayList<>(first.atoms());
        while (sources.size() < count) {
            boolean isLateral = queries.reference().isWhole() && subqueries > 0 && choices.percent(15);
            Source next = isLateral ? lateral(atoms, subqueries) : source(subqueries);
            text.append(
                    isLateral
                            ? choices.either(" JOIN ", " LEFT JOIN ") + next.text() + " ON "
                                    + (choices.percent(50) ? equality(atoms, next.atoms()) : "TRUE")
                            : join(atoms, next));
            atoms.addAll(next.atoms());
            sources.add(next);
        }
        return from(text.toString(), atoms, sources);
    }

    private static From from(String text, List<Atom> atoms, List<Source> sources) {
        List<Atom> unique =
                sources.stream().flatMap(source -> source.unique().stream()).toList();
        List<String> hints = new ArrayList<>();
        for (Source source : sources) {
            if (source.hint() != null && !hints.contains(source.hint())) {
                hints.add(source.hint());
            }
        }
        return new From(
                text,
                atoms,
                unique,
                hints,
                sources.stream().anyMatch(source -> source.unique().equals(source.atoms())));
    }

    /** One relation, whose columns may stand under their bare names. */
    private From alone(int subqueries) {
        if (choices.percent(25)) {
            RandomTable table = choices.oneOf(queries.tables());
            String alias = queries.names().of(table);
            Source source = new Source(
                    table.as(alias), bare(table.atoms(""), alias), bare(table.keyAtoms(""), alias), table.hint());
            return from(source.text(), source.atoms(), List.of(source));
        }
        Source source = source(subqueries);
        return from(source.text(), source.atoms(), List.of(source));
    }

    /** In a grouped query, H2 may take a bare name for the alias of a result. */
    private List<Atom> bare(List<Atom> columns, String table) {
        return queries.reference().isWhole()
                ? columns
                : columns.stream()
                        .map(column -> new Atom(
                                RandomStatement.either(column.text(), table + "." + column.text()), column.kind()))
                        .toList();
    }

    private Source source(int subqueries) {
        int kind = choices.below(20);
        if (kind >= 17 && subqueries > 0) {
            return derived(queries.alias(), subqueries);
        } else if (kind == 16) {
            return full(queries.alias());
        } else if (kind >= 12 && !queries.commonTables().isEmpty()) {
            RandomQuery.CommonTable common = choices.oneOf(queries.commonTables());
            String alias = queries.alias();
            List<Atom> atoms = columns(alias, common.kinds());
            return new Source(common.name() + " " + alias, atoms, atoms, null);
        }
        return table();
    }

    private Source table() {
        RandomTable table = choices.oneOf(queries.tables());
        String alias = queries.names().of(table);
        return new Source(table.as(alias), table.atoms(alias), table.keyAtoms(alias), table.hint());
    }

    private Source derived(String alias, int subqueries) {
        List<Kind> kinds = queries.kinds(3);
        String query = queries.bounded(kinds, new Scope(List.of(), List.of(), subqueries - 1));
        List<Atom> atoms = columns(alias, kinds);
        return new Source("(" + query + ") " + alias, atoms, atoms, null);
    }

    private Source lateral(List<Atom> left, int subqueries) {
        String alias = queries.alias();
        List<Kind> kinds = queries.kinds(3);
        List<Atom> atoms = columns(alias, kinds);
        return new Source(
                "LATERAL (" + queries.within(kinds, new Scope(left, List.of(), subqueries)) + ") " + alias,
                atoms,
                atoms,
                null);
    }

    static List<Atom> columns(String alias, List<Kind> kinds) {
        List<Atom> atoms = new ArrayList<>();
        for (int i = 0; i < kinds.size(); i++) {
            atoms.add(new Atom(alias + "." + Names.at(i), kinds.get(i)));
        }
        return atoms;
    }

    /** A full join, which H2 has to be told in other words. */
    private Source full(String alias) {
        Source left = table();
        Source right = table();
        String condition = equality(left.atoms(), right.atoms());
        List<Atom> both = new ArrayList<>(left.atoms());
        both.addAll(right.atoms());
        String outputs = outputs(both, List.of());
        String ours = "SELECT " + outputs + " FROM " + left.text() + " FULL JOIN " + right.text() + " ON " + condition;
        List<Atom> atoms = columns(alias, both.stream().map(Atom::kind).collect(Collectors.toList()));
        if (queries.reference().isWhole()) {
            return new Source("(" + ours + ") " + alias, atoms, atoms, null);
        }
        String reference = "SELECT " + outputs + " FROM " + left.text() + " LEFT JOIN " + right.text() + " ON "
                + condition + " UNION ALL SELECT " + outputs(both, left.atoms()) + " FROM " + right.text()
                + " WHERE NOT EXISTS (SELECT 1 FROM " + left.text() + " WHERE " + condition + ")";
        return new Source("(" + RandomStatement.either(ours, reference) + ") " + alias, atoms, atoms, null);
    }

    private static String outputs(List<Atom> atoms, List<Atom> absent) {
        List<String> outputs = new ArrayList<>();
        for (int i = 0; i < atoms.size(); i++) {
            Atom atom = atoms.get(i);
            outputs.add((absent.contains(atom) ? "NULL" : atom.text()) + " AS " + Names.at(i));
        }
        return String.join(", ", outputs);
    }

    private From using() {
        RandomTable left = choices.oneOf(queries.tables());
        RandomTable right = choices.oneOf(queries.tables());
        List<String> shared = choices.percent(30) ? List.of("k", "n") : List.of(choices.either("n", "k", "r", "c"));
        String ofLeft = queries.alias();
        String ofRight = queries.alias();
        String join = choices.either(" JOIN ", " LEFT JOIN ", " RIGHT JOIN ");
        List<Atom> atoms = new ArrayList<>();
        for (Atom column : left.columns()) {
            if (shared.contains(column.text())) {
                // H2 finds the bare name ambiguous in aggregates.
                String reference = (join.equals(" RIGHT JOIN ") ? ofRight : ofLeft) + "." + column.text();
                atoms.add(new Atom(RandomStatement.either(column.text(), reference), column.kind()));
            }
        }
        List<Atom> unshared = new ArrayList<>(left.atoms(ofLeft));
        unshared.addAll(right.atoms(ofRight));
        unshared.removeIf(
                atom -> shared.contains(atom.text().substring(atom.text().indexOf('.') + 1)));
        atoms.addAll(unshared);
        String text = left.name() + " " + ofLeft + join + right.name() + " " + ofRight + " USING ("
                + String.join(", ", shared) + ")";
        return new From(text, atoms, atoms, List.of(), false);
    }

    private String join(List<Atom> left, Source right) {
        List<Atom> together = new ArrayList<>(left);
        together.addAll(right.atoms());
        return switch (choices.below(12)) {
            case 0, 1, 2, 3 -> " JOIN " + right.text() + " ON " + condition(left, right.atoms(), together);
            case 4, 5, 6, 7 -> " LEFT JOIN " + right.text() + " ON " + condition(left, right.atoms(), together);
            case 8, 9 -> " RIGHT JOIN " + right.text() + " ON " + condition(left, right.atoms(), together);
            case 10 -> " INNER JOIN " + right.text() + " ON " + equality(left, right.atoms());
            default ->
                queries.mayCross()
                        ? " CROSS JOIN " + right.text()
                        : " JOIN " + right.text() + " ON " + equality(left, right.atoms());
        };
    }

    private String condition(List<Atom> left, List<Atom> right, List<Atom> together) {
        String equality = equality(left, right);
        int more = choices.below(10);
        if (more < 6) {
            return equality;
        } else if (more == 6) {
            return equality + " AND " + equality(left, right);
        }
        return equality + " AND " + predicates.text(new Scope(together, List.of(), 0), 1);
    }

    private String equality(List<Atom> left, List<Atom> right) {
        Kind kind = choices.percent(25) ? Kind.STRING : Kind.NUMBER;
        List<Atom> ofLeft = left.stream().filter(atom -> atom.kind() == kind).toList();
        List<Atom> ofRight = right.stream().filter(atom -> atom.kind() == kind).toList();
        if (ofLeft.isEmpty() || ofRight.isEmpty()) {
            return choices.oneOf(left).text() + " IS NOT NULL AND "
                    + choices.oneOf(right).text() + " IS NULL";
        }
        return choices.oneOf(ofLeft).text() + " = " + choices.oneOf(ofRight).text();
    }
}
