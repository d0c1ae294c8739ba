package io.partita.planner.binder.definition;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.system.StoredNames;
import io.partita.engine.api.table.ColumnDefinition;
import io.partita.engine.api.table.TableDefinition;
import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.definition.sketch.DefinedNames;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.query.RelationBinder;
import io.partita.planner.binder.view.ViewBinder;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.DefinitionText;
import io.partita.planner.catalog.table.NameCase;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.HandlerState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.ColumnDescription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Binds the statements on materialized views. One is a table without a key, beside a stored view of the same name that holds its query.
 * The name always means the table. The view follows and keeps its tables as any other view does.
 */
public final class MaterializedViewBinder {
    private final Binding binding;
    private final SqlCatalog catalog;

    public MaterializedViewBinder(Binding binding) {
        this.binding = binding;
        this.catalog = binding.catalog();
    }

    /**
     * Binds a statement that has the words MATERIALIZED VIEW in the place of TABLE.
     *
     * @param views binds CREATE VIEW
     */
    public BoundStatement bind(Statement ofTable, Function<Statement.CreateView, Plan.CreatingView> views) {
        if (ofTable instanceof Statement.CreateTableAs create) {
            return create(create, views);
        } else if (ofTable instanceof Statement.DropTable drop) {
            return new BoundStatement.Planned(drop(drop));
        }
        SqlTable table = ofTable instanceof Statement.AlterTable alter
                ? target(alter.table(), alter.ifExists())
                : target(((Statement.Comment) ofTable).table(), false);
        return new BoundStatement.Planned(
                table == null
                        ? new Plan.Unchanged()
                        : Objects.requireNonNull(new DefinitionBinder(binding).bind(ofTable)));
    }

    private BoundStatement create(
            Statement.CreateTableAs create, Function<Statement.CreateView, Plan.CreatingView> views) {
        Identifier name = create.table();
        requireDrafts(create.position());
        requireOfStorage(create.options());
        Named existing = DefinedNames.of(binding).colliding(name);
        if (existing != null && !create.ifNotExists()) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_TABLE,
                    "there is a table or view \"" + StoredNames.shown(existing.name())
                            + "\" already; drop it, or choose another name",
                    name.position());
        } else if (existing != null || !new DefinitionBinder(binding).isFree(name, create.ifNotExists())) {
            // PostgreSQL reports the mistakes of the query before it looks at the name.
            BoundStatement unused = new RelationBinder(binding).statement(create.query());
            return new BoundStatement.Planned(new Plan.Unchanged());
        } else if (StoredNames.isTemporary(catalog.newName(name))) {
            throw Refusal.invalid(
                    "a materialized view cannot be temporary; write CREATE TEMPORARY TABLE .. AS", name.position());
        }
        Plan.CreatingView plain = views.apply(new Statement.CreateView(
                false,
                false,
                false,
                name,
                create.columns(),
                create.query(),
                Optional.empty(),
                false,
                create.position()));
        View view = plain.view()
                .materializedAs(
                        name.text(), plain.view().nameCase(), plain.view().columns());
        Map<String, String> tags = new HashMap<>(Map.of(TableTraits.MATERIALIZED_TAG, view.name()));
        if (!create.withData()) {
            tags.put(TableTraits.UNPOPULATED_TAG, "true");
        }
        BoundStatement.Inserting table =
                new CopyDeclaration(create, binding.in(view.dialect())).bind(query(view, name.position()), tags);
        return new BoundStatement.Inserting(
                table.query(),
                rows -> new Plan.InOrder(List.of(
                        (Plan.Defining) table.toPlan().apply(rows),
                        new Plan.CreatingView(view, plain.tables(), true, false))));
    }

    private void requireDrafts(Position position) {
        if (!binding.options().allowsDrafts(catalog.capabilities())) {
            throw new QueryException(
                            QueryErrorCode.NOT_SUPPORTED,
                            "materialized views need Partita's engine, without Amazon's limits; keep a mirror of the tables with 'partita server --mirror', and create the view there",
                            position)
                    .inHandlers(HandlerState.UNSUPPORTED);
        }
    }

    private static void requireOfStorage(List<Statement.Option> options) {
        for (Statement.Option option : options) {
            if (TableTraits.OPTIONS_OF_ROWS.contains(option.name().text().toLowerCase(Locale.ROOT))) {
                throw Refusal.invalid(
                        "a materialized view has the rows and columns of its query; leave out the option "
                                + option.name().text(),
                        option.position());
            }
        }
    }

    /** Binds the stored text, so that the first rows and those of each refresh have the same meaning. */
    private BoundStatement.Related query(View view, Position position) {
        try {
            if (view.fault() != null) {
                throw new QueryException(QueryErrorCode.UNKNOWN_COLUMN, view.fault());
            }
            Binding inner = binding.within(view, List.of());
            return binding.names()
                    .inView(inner.options(), () -> new RelationBinder(inner).statement(ViewBinder.parse(view)));
        } catch (QueryException refused) {
            throw QueryException.of(
                    refused.code(),
                    "the query of " + view.words() + " cannot run: " + refused.getMessage(),
                    position,
                    Objects.requireNonNullElse(refused.getCause(), refused));
        }
    }

    /** The plan of REFRESH MATERIALIZED VIEW. No refresh holds up readers, but CONCURRENTLY has the conditions that it has in PostgreSQL. */
    public BoundStatement refresh(Statement.RefreshView refresh) {
        Position position = refresh.view().position();
        requireDrafts(refresh.position());
        SqlTable table = DefinitionBinder.current(binding, Objects.requireNonNull(target(refresh.view(), false)));
        View view = queryOf(table, position);
        if (refresh.isConcurrent() && table.isUnpopulated()) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    view.words() + " has not been populated; leave out CONCURRENTLY",
                    position);
        } else if (refresh.isConcurrent() && !hasPlainUniqueIndex(table)) {
            throw new QueryException(
                    QueryErrorCode.WRONG_STATE,
                    "CONCURRENTLY needs a unique index of " + view.words()
                            + " on columns, without WHERE; create one, or leave out CONCURRENTLY",
                    position);
        } else if (!refresh.withData()) {
            return new BoundStatement.Planned(new Plan.RefreshingView(table.name(), null));
        }
        BoundStatement.Related query = query(view, position);
        List<String> names = Stream.concat(
                        view.columns().stream(),
                        query.query().columns().stream()
                                .skip(view.columns().size())
                                .map(ColumnDescription::label))
                .toList();
        List<String> declared = table.definition().columns().stream()
                .map(ColumnDefinition::name)
                .toList();
        if (table.isClosed()
                ? !names.equals(declared) || query.query().columns().size() != declared.size()
                : !names.containsAll(declared)) {
            throw Refusal.invalid(
                    "the * in the query of " + view.words()
                            + " stands for other columns now; create the view again, best with their names",
                    position);
        }
        return new BoundStatement.Inserting(
                query,
                rows -> new Plan.RefreshingView(
                        table.name(), new Plan.Filling(((Plan.Reading) rows).revealed(), names)));
    }

    /** Refuses the open view if a materialized view among its tables reads it, directly or through others. No dump could restore the two. */
    public void requireNoCycle(Set<String> tables, Position position) {
        Set<String> seen = new HashSet<>();
        for (Set<String> next = Set.copyOf(tables);
                !seen.containsAll(next);
                next = Set.copyOf(binding.views().tables())) {
            next.stream()
                    .filter(seen::add)
                    .filter(catalog::hasTable)
                    .map(catalog::table)
                    .filter(SqlTable::isMaterialized)
                    .flatMap(table -> catalog.queryOf(table).stream())
                    .filter(view -> view.fault() == null)
                    .forEach(view -> query(view, position));
        }
    }

    private static boolean hasPlainUniqueIndex(SqlTable table) {
        return table.rules().all(TableConstraint.Unique.class).stream()
                .anyMatch(unique -> unique.condition() == null
                        && unique.parts().stream().allMatch(part -> RuleText.column(part) != null));
    }

    private View queryOf(SqlTable table, Position position) {
        String view = "the materialized view \"" + StoredNames.shown(table.name()) + '"';
        return catalog.queryOf(table)
                .orElseThrow(() -> catalog.mayHideViews()
                        ? QueryException.of(new StoreException(
                                ErrorCode.ACCESS_DENIED,
                                "this user may not read the tables of " + view
                                        + "; allow dynamodb:DescribeTable and Scan on them"))
                        : new QueryException(
                                QueryErrorCode.WRONG_STATE,
                                "the query of " + view + " is gone; drop the view, and create it again",
                                position));
    }

    /** The plan of ALTER. The query gets the new names of the view and of its columns. */
    Plan alter(SqlTable table, Statement.AlterTable alter) {
        for (Alteration clause : alter.alterations()) {
            if (clause instanceof Alteration.SetOptions set) {
                requireOfStorage(set.options());
            } else if (!(clause instanceof Alteration.RenameTo
                    || (clause instanceof Alteration.RenameColumn && table.isClosed())
                    || clause instanceof Alteration.SetIndexOptions
                    || clause instanceof Alteration.WithoutEffect)) {
                table.ordinary(clause.position());
            }
        }
        Plan.Defining plan = new TableAlteration(table, binding).bind(alter.alterations(), alter.position());
        if (!(plan instanceof Plan.ChangingTable change) || !change.changesNames()) {
            return plan;
        }
        requireDrafts(alter.position());
        View view = queryOf(table, alter.table().position());
        TableDefinition after = change.after();
        View renamed = view.materializedAs(
                StoredNames.shown(after.name()),
                NameCase.of(after),
                after.columns().equals(change.before().definition().columns())
                        ? view.columns()
                        : after.columns().stream().map(ColumnDefinition::name).toList());
        return new Plan.InOrder(List.of(
                change,
                new Plan.DroppingView(view.name(), true),
                new Plan.CreatingView(
                        renamed,
                        view.tables().stream()
                                .filter(catalog::hasTable)
                                .map(catalog::table)
                                .toList(),
                        true,
                        false)));
    }

    private Plan drop(Statement.DropTable drop) {
        List<SqlTable> tables = drop.tables().stream()
                .flatMap(name -> Stream.ofNullable(target(name, drop.ifExists())))
                .toList();
        List<View> together = tables.stream()
                .flatMap(table -> catalog.queryOf(table).stream())
                .toList();
        DependentDrops dependents =
                new DependentDrops(binding, drop.dependents() == Statement.Dependents.CASCADE, drop.position());
        List<Plan.Defining> plans = new ArrayList<>();
        tables.forEach(table -> plans.addAll(dependents.ofViews(SchemaObject.table(table.name()), together, true)));
        tables.forEach(table -> plans.add(DependentDrops.ofMaterialized(StoredNames.shown(table.name()))));
        return plans.isEmpty() ? new Plan.Unchanged() : new Plan.InOrder(plans);
    }

    /** The table of a materialized view; null if there is none, and the statement allows that. */
    private @Nullable SqlTable target(Identifier name, boolean ifExists) {
        Named named = DefinedNames.of(binding).target(name, ifExists);
        if (named == null && !ifExists) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_TABLE,
                    "there is no materialized view \"" + name.text() + '"',
                    name.position());
        } else if (named != null && !(named instanceof SqlTable table && table.isMaterialized())) {
            throw new QueryException(
                    QueryErrorCode.WRONG_OBJECT,
                    '"' + StoredNames.shown(named.name()) + "\" is a " + (named instanceof View ? "view" : "table")
                            + ", and no materialized view",
                    name.position());
        }
        return (SqlTable) named;
    }

    /** Refuses a statement that would read a materialized view which has no data. */
    public void requirePopulated(Position position) {
        binding.definitions()
                .materialized()
                .filter(SqlTable::isUnpopulated)
                .findFirst()
                .ifPresent(table -> {
                    String name = StoredNames.shown(table.name());
                    throw new QueryException(
                            QueryErrorCode.WRONG_STATE,
                            "the materialized view \"" + name
                                    + "\" has not been populated; run REFRESH MATERIALIZED VIEW "
                                    + DefinitionText.name(name),
                            position);
                });
    }
}
