package io.partita.planner.binder.write;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.system.StoredNames;
import io.partita.parser.StatementFormatter;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.OnConflict;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ColumnScope;
import io.partita.planner.binder.expression.StoredExpressions;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.names.StatementNames;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.NameMatch;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.plans.WritePlan.ConflictTarget;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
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
    static ConflictTarget of(OnConflict clause, SqlTable table, Binding binding) {
        boolean isStrict = binding.has(Meaning.STRICT_INSERTS);
        if (isStrict && clause instanceof Statement.DoUpdate) {
            throw new QueryException(
                    QueryErrorCode.SYNTAX,
                    "DO UPDATE needs a target; write ON CONFLICT (columns) or ON CONFLICT ON CONSTRAINT name",
                    clause.position());
        }
        boolean needsCondition = isStrict
                && clause instanceof Statement.ConflictOf of
                && of.condition().isEmpty();
        List<TableConstraint.Unique> uniques = table.rules().all(TableConstraint.Unique.class).stream()
                .filter(TableConstraint::isEnforced)
                .filter(unique -> unique.condition() == null || !needsCondition)
                .toList();
        if (clause instanceof Statement.ConflictOf conflict) {
            List<Identifier> names = conflict.parts().stream()
                    .flatMap(part -> part instanceof Expression.PathExpression path
                                    && path.steps().isEmpty()
                            ? Stream.of(path.root())
                            : Stream.empty())
                    .toList();
            if (names.size() < conflict.parts().size()) {
                return ofExpressions(conflict, uniques, table, binding);
            }
            List<String> ofEntity =
                    table.entity() == null ? List.of() : table.entity().primaryKey();
            if (!ofEntity.isEmpty() && areSame(names, ofEntity)) {
                return ConflictTarget.KEY;
            }
            Set<String> columns = names.stream()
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
                throw isStrict ? noTarget(conflict) : notUnique(names, columns, table);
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

    private static boolean areSame(List<Identifier> names, List<String> columns) {
        return Set.copyOf(columns)
                .equals(names.stream()
                        .map(name -> NameMatch.of(name, columns).found())
                        .collect(Collectors.toSet()));
    }

    private static ConflictTarget ofExpressions(
            Statement.ConflictOf conflict, List<TableConstraint.Unique> uniques, SqlTable table, Binding binding) {
        ColumnScope columns = new ColumnScope(StoredNames.shown(table.name()), table.columns(), table::holdsInstants);
        Function<Stream<String>, Set<Scalar>> bound = texts -> texts.map(text ->
                        withoutTextCasts(columns.binder(text, binding.catalog()).bind(RuleText.parse(text))))
                .collect(Collectors.toSet());
        // The index may have been made in the dialect of this statement, or in the dialect sql.
        List<TableConstraint.Unique> matching = Stream.of(
                        conflict.parts().stream().map(new StoredExpressions(binding, columns)::stored),
                        conflict.parts().stream())
                .map(parts -> bound.apply(parts.map(StatementFormatter::format)))
                .map(parts -> uniques.stream()
                        .filter(unique -> parts.equals(bound.apply(unique.parts().stream())))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
        if (matching.isEmpty()) {
            throw binding.has(Meaning.STRICT_INSERTS)
                    ? noTarget(conflict)
                    : BindingRefusals.invalid(
                            "no unique index has exactly these expressions; create one, or write ON CONFLICT alone",
                            conflict.parts().get(0).position());
        }
        return target(false, matching);
    }

    /** A dump writes an index on {@code lower(name)} as {@code lower(name::text)}. */
    private static Scalar withoutTextCasts(Scalar scalar) {
        if (!(scalar instanceof Scalar.Call call)) {
            return scalar;
        }
        List<Scalar> operands =
                call.operands().stream().map(ConflictTargets::withoutTextCasts).toList();
        boolean isTextCast = call.function() == ScalarFunctions.CAST
                && operands.get(1).equals(new Scalar.Constant(AttributeValue.of(SqlType.STRING.name())));
        return isTextCast || IdleCast.is(call) ? operands.get(0) : new Scalar.Call(call.function(), operands);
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

    private static QueryException noTarget(Statement.ConflictOf conflict) {
        return BindingRefusals.invalid(
                        "no key or unique index matches this target; name all its columns, and for a partial index add its WHERE",
                        conflict.parts().get(0).position())
                .inPostgresql(PostgresqlState.NO_CONFLICT_TARGET);
    }

    private static QueryException notUnique(List<Identifier> names, Set<String> columns, SqlTable table) {
        List<String> key = table.entity() == null || table.entity().primaryKey().isEmpty()
                ? table.primaryKey()
                : table.entity().primaryKey();
        Identifier other = names.stream()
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
                (other == null ? names.get(0) : other).position());
    }
}
