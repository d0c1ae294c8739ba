package io.partita.planner.bind.write;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.OnConflict;
import io.partita.planner.bind.context.BindingRefusals;
import io.partita.planner.model.catalog.Column;
import io.partita.planner.model.catalog.NameMatch;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.catalog.TableKeys;
import io.partita.planner.model.constraint.TableConstraint;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.names.StatementNames;
import io.partita.planner.model.plan.WritePlan.ConflictTarget;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What ON CONFLICT is about: the primary key, a unique constraint, or all of them if it names none. */
final class ConflictTargets {
    private ConflictTargets() {}

    /** The clause without its columns or its constraint. */
    static OnConflict action(OnConflict clause) {
        return clause instanceof Statement.ConflictOf of
                ? of.action()
                : clause instanceof Statement.ConflictOn on ? on.action() : clause;
    }

    /** @throws QueryException INVALID_STATEMENT if nothing keeps the columns unique */
    static ConflictTarget of(OnConflict clause, SqlTable table) {
        List<TableConstraint.Unique> uniques = table.rules().all(TableConstraint.Unique.class).stream()
                .filter(TableConstraint::isEnforced)
                .toList();
        if (clause instanceof Statement.ConflictOf conflict) {
            Set<String> columns = conflict.columns().stream()
                    .map(name -> StatementNames.declared(table, name)
                            .map(Column::name)
                            .orElse(name.text()))
                    .collect(Collectors.toSet());
            ConflictTarget target = target(
                    columns.equals(Set.copyOf(table.primaryKey())),
                    uniques.stream()
                            .filter(unique -> columns.equals(new HashSet<>(table.rowRules()
                                    .uniques()
                                    .get(unique.name())
                                    .columns())))
                            .toList());
            if (!target.isKey() && target.uniques().isEmpty()) {
                throw notUnique(conflict, columns, table);
            }
            return target;
        } else if (clause instanceof Statement.ConflictOn conflict) {
            String key = TableKeys.keyName(table.definition());
            String name = NameMatch.of(
                            conflict.constraint(),
                            Stream.concat(Stream.of(key), uniques.stream().map(TableConstraint::name))
                                    .toList())
                    .found();
            if (name == null) {
                throw new QueryException(
                        QueryErrorCode.UNKNOWN_INDEX,
                        "the table " + table.name() + " has no unique constraint "
                                + conflict.constraint().text(),
                        conflict.constraint().position());
            }
            return target(
                    name.equals(key),
                    uniques.stream()
                            .filter(unique -> unique.name().equals(name))
                            .toList());
        }
        boolean isByKey = clause instanceof Statement.DoReplace || clause instanceof Statement.DoOverwrite;
        return isByKey ? ConflictTarget.KEY : target(true, uniques);
    }

    /** The primary key enforces a constraint that has no guards. */
    private static ConflictTarget target(boolean isKey, List<TableConstraint.Unique> uniques) {
        return new ConflictTarget(
                isKey || uniques.stream().anyMatch(unique -> unique.id() == TableConstraint.NO_GUARDS),
                uniques.stream()
                        .filter(unique -> unique.id() != TableConstraint.NO_GUARDS)
                        .map(TableConstraint::name)
                        .collect(Collectors.toSet()));
    }

    private static QueryException notUnique(Statement.ConflictOf conflict, Set<String> columns, SqlTable table) {
        List<String> key = table.primaryKey();
        Identifier other = conflict.columns().stream()
                .filter(name -> key.stream().noneMatch(name.text()::equalsIgnoreCase))
                .findFirst()
                .orElse(null);
        String reason = other != null
                ? other.text() + " is not unique"
                : key.stream()
                                .filter(column -> !columns.contains(column))
                                .findFirst()
                                .orElse("") + " belongs to the key, too";
        return BindingRefusals.invalid(
                reason
                        + (key.isEmpty()
                                ? "; add a UNIQUE constraint"
                                : "; write ON CONFLICT (" + String.join(", ", key) + "), or ON CONFLICT alone"),
                (other == null ? conflict.columns().get(0) : other).position());
    }
}
