package io.partita.planner.binder.definition;

import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Binds SET CONSTRAINTS. A name stands for the constraints of that name in all tables. */
final class ConstraintModes {
    private ConstraintModes() {}

    static Plan bind(Statement.SetConstraints set, SqlCatalog catalog) {
        Set<String> names = new HashSet<>();
        for (Identifier name : set.names()) {
            List<TableConstraint> found = find(name, catalog);
            if (found.isEmpty()) {
                throw new QueryException(
                        QueryErrorCode.UNKNOWN_INDEX,
                        "no table has a constraint " + name.text() + "; SHOW CREATE TABLE lists those of a table",
                        name.position());
            }
            for (TableConstraint constraint : found) {
                if (set.defers()
                        && !(constraint instanceof TableConstraint.ForeignKey key
                                && key.timing() != ConstraintClause.Timing.NOT_DEFERRABLE)) {
                    throw new QueryException(
                            QueryErrorCode.WRONG_OBJECT,
                            "the constraint \"" + constraint.name()
                                    + "\" is not deferrable; ALTER TABLE .. ALTER CONSTRAINT .. DEFERRABLE makes a foreign key so",
                            name.position());
                }
                names.add(constraint.name());
            }
        }
        return new Plan.SettingConstraints(names, set.defers());
    }

    private static List<TableConstraint> find(Identifier name, SqlCatalog catalog) {
        return new Dependencies(catalog)
                .listed().ownersInAnyCase(SchemaObject.constraint(name.text())).stream()
                        .flatMap(table -> table.rules().constraints().stream())
                        .filter(each -> name.quoted()
                                ? each.name().equals(name.text())
                                : each.name().equalsIgnoreCase(name.text()))
                        .toList();
    }
}
