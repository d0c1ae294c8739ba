package io.partita.planner.binder.write;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.bound.BoundHints;
import io.partita.planner.binder.bound.BoundQuery;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.expression.ExpressionBinder;
import io.partita.planner.binder.query.ViewQueryBinder;
import io.partita.planner.binder.table.HintBinder;
import io.partita.planner.binder.table.TableScope;
import io.partita.planner.binder.view.BoundView;
import io.partita.planner.binder.view.ViewBinder;
import io.partita.planner.catalog.entity.BrokenRules;
import io.partita.planner.catalog.entity.BrokenRules.Report;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** CHECK VIEW lists the members of an entity that break its rules. REPAIR VIEW makes their index keys again. Neither trusts the rule of an index. */
final class CheckViewBinder {
    private final Binding binding;
    private final Statement.CheckView check;
    private final BoundView.OfItems view;
    private final Entity entity;

    CheckViewBinder(Binding binding, Statement.CheckView check) {
        this.binding = binding;
        this.check = check;
        Position position = check.view().position();
        if (!(binding.named(check.view()) instanceof View named
                && new ViewBinder(binding, ViewQueryBinder::bind).bind(named, position, List.of())
                        instanceof BoundView.OfItems items
                && items.entity() != null)) {
            throw new QueryException(
                    QueryErrorCode.WRONG_OBJECT,
                    "\"" + check.view().text()
                            + "\" is no entity view, so it has no rules; SHOW ENTITIES proposes such views",
                    position);
        }
        this.view = items;
        this.entity = items.entity();
    }

    BoundStatement bind() {
        TableScope scope = view.scope(binding, null);
        SqlTable table = view.query().table();
        List<Scalar> conjuncts = new ArrayList<>(entity.rules().members());
        check.where().ifPresent(where -> conjuncts.add(new ExpressionBinder(binding, scope).condition(where)));
        BoundHints hints = new HintBinder(binding, scope).bind(check.hints());
        hints = hints.trusting(entity.rules().ofPrimaryKey(table.definition().key()));
        conjuncts.add(
                check.repairs()
                        ? BrokenRules.of(entity, Report.REPAIRABLE)
                        : ScalarFunctions.NOT.of(ScalarFunctions.IS_NULL.of(BrokenRules.of(entity, Report.RULES))));
        WritePredicate predicate =
                WritePredicate.of(table, Optional.of(new Scalar.Call(ScalarFunctions.AND, conjuncts)));
        return check.repairs() ? repair(predicate, hints) : list(predicate, hints);
    }

    /** The write computes each removed attribute again, as it does for a generated column. */
    private BoundStatement repair(WritePredicate predicate, BoundHints hints) {
        Position position = check.view().position();
        if (entity.repaired().isEmpty()) {
            throw BindingRefusals.invalid(
                    "the view " + view.name() + " has no rule for an index key, so there is nothing to repair",
                    position);
        }
        SqlTable table = binding.table(predicate.table().name(), position).through(entity.repairing());
        new EntityAdvice(binding, table).ofRepair(position);
        return new WritePredicate(table, predicate.conjuncts())
                .search(
                        hints,
                        entity.repaired().stream()
                                .<WritePlan.Assignment>map(key -> new WritePlan.Remove(Path.of(key)))
                                .toList(),
                        null,
                        position);
    }

    private BoundStatement list(WritePredicate predicate, BoundHints hints) {
        SqlTable table = predicate.table();
        List<Scalar> outputs = new ArrayList<>();
        List<ColumnDescription> columns = new ArrayList<>();
        for (KeyAttribute key : table.definition().key().attributes()) {
            outputs.add(new Scalar.Attribute(Path.of(key.name())));
            columns.add(new ColumnDescription(key.name(), SqlType.of(key.type()), null, null));
        }
        for (Report report : List.of(Report.RULES, Report.STORED, Report.EXPECTED)) {
            outputs.add(BrokenRules.of(entity, report));
            columns.add(new ColumnDescription(
                    report.name().toLowerCase(Locale.ROOT),
                    report == Report.RULES ? SqlType.STRING : SqlType.MAP,
                    null,
                    null));
        }
        return new BoundStatement.Queried(new BoundQuery(
                table,
                null,
                predicate.conjuncts(),
                new BoundQuery.Columns(outputs, false),
                List.of(),
                null,
                null,
                hints,
                columns,
                check.view().position()));
    }
}
