package io.partita.planner.binder;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.system.StoredNames;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.CreateView;
import io.partita.parser.syntax.Statement.DropView;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.binder.context.OpenViews;
import io.partita.planner.binder.context.ParameterSlots;
import io.partita.planner.binder.context.SideEffect;
import io.partita.planner.binder.context.Stages;
import io.partita.planner.binder.definition.DependentDrops;
import io.partita.planner.binder.definition.MaterializedViewBinder;
import io.partita.planner.binder.definition.sketch.DefinedNames;
import io.partita.planner.binder.definition.sketch.SharedNames;
import io.partita.planner.binder.query.ViewQueryBinder;
import io.partita.planner.binder.view.BoundView;
import io.partita.planner.binder.view.ViewBinder;
import io.partita.planner.binder.view.WrittenRules;
import io.partita.planner.binder.view.following.FollowingViews;
import io.partita.planner.binder.write.EntityAdvice;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.dependency.Dependencies;
import io.partita.planner.catalog.older.ViewMarks;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.NameCase;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SchemaObject;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.catalog.table.View;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.ColumnDescription;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The statements that make, drop and describe views. */
public final class ViewDefinitionBinder {
    private static final int MAX_NAME = 255;
    private static final int MAX_TEXT = 65_536;

    private final Binding binding;

    ViewDefinitionBinder(Binding binding) {
        this.binding = binding;
    }

    /** The plan of CREATE VIEW, once its query has been bound. */
    Plan.CreatingView create(CreateView create) {
        return create(
                create,
                binding.text(),
                WrittenRules.of(create, binding.text()),
                View.dialectAt(
                        binding.text(),
                        create.query().position().offset(),
                        binding.options().dialect()),
                ViewMarks.hasDocumentRulesAt(
                        binding.text(), create.query().position().offset()));
    }

    /** @param source the text to which the positions of the query refer */
    private Plan.CreatingView create(
            CreateView create,
            String source,
            @Nullable WrittenRules rules,
            SessionOptions.Dialect dialect,
            boolean hasDocumentRules) {
        Identifier name = create.view();
        if (create.orReplace() && create.ifNotExists()) {
            throw BindingRefusals.invalid(
                    "OR REPLACE and IF NOT EXISTS exclude each other: choose whether a view that is there gives way",
                    create.position());
        } else if (name.text().isEmpty() || name.text().length() > MAX_NAME) {
            throw invalid("the name of a view has 1 to " + MAX_NAME + " characters", name.position());
        }
        Named existing = names().colliding(name);
        String stored = existing == null ? name.text() : existing.name();
        if (existing instanceof SqlTable) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_TABLE,
                    "there is a table \"" + stored + "\"; a view needs a name of its own",
                    name.position());
        }
        Position query = create.query().position();

        String text =
                View.text(source.substring(query.offset(), query.offset() + query.length()), dialect, hasDocumentRules)
                        + (rules == null ? "" : " " + rules.text());
        requireShort(text, query);
        OpenViews views = OpenViews.none().with(stored);
        SessionOptions options = binding.options().withDialect(dialect).withDocumentRules(hasDocumentRules);
        Supplier<BoundView> binder = () -> bound(create, source, rules, options, views);
        BoundView bound = hasDocumentRules ? binding.names().inView(options, binder) : binder.get();
        checkNames(create, bound);
        if (existing != null) {
            new MaterializedViewBinder(inner(source, options, OpenViews.none().with(stored)))
                    .requireNoCycle(views.tables(), name.position());
        }
        if (rules != null && bound instanceof BoundView.OfItems items) {
            new EntityAdvice(binding, items.query().table().through(items.entity())).ofRules();
        }
        if (existing == null && !create.isTemporary()) {
            new SharedNames(binding, stored).requireFree(name);
        }
        if (readsSqlTables(views.tables())) {
            KeptColumns kept = new KeptColumns(binding, bound.columns());
            if (existing instanceof View replaced && create.orReplace()) {
                kept.requireThoseOf(replaced, name.position());
            }
            if (!hasDocumentRules
                    && (dialect.has(Meaning.DECLARED_NAMES)
                            || views.tables().stream().noneMatch(this::isOpen))) {
                text = kept.listedIn(text, create, stored);
            }
            requireShort(text, query);
        }
        if (create.checksWrites() && !(bound instanceof BoundView.OfItems)) {
            throw BindingRefusals.unsupported(
                    "WITH CHECK OPTION needs a view that can be written: one table, without groups or subqueries",
                    query);
        }
        for (String read : create.isTemporary() ? Set.<String>of() : views.opened()) {
            if (binding.catalog()
                    .temporaryView(new Identifier(read, true, Position.NONE))
                    .isPresent()) {
                throw invalid(
                        "\"" + read
                                + "\" is a temporary view, which a stored one can neither read nor replace; write CREATE TEMPORARY VIEW, or CREATE TEMPORARY TABLE … AS",
                        name.position());
            }
        }
        if (!create.isTemporary() && views.tables().stream().anyMatch(StoredNames::isTemporary)) {
            throw invalid(
                    "a stored view cannot read a temporary table; write CREATE TEMPORARY VIEW, or CREATE TEMPORARY TABLE … AS",
                    name.position());
        }

        List<String> columns = create.columns().stream().map(Identifier::text).toList();
        NameCase nameCase = existing == null ? NameCase.of(name) : existing.nameCase();
        View view = new View(
                stored,
                nameCase,
                columns,
                text + (create.checksWrites() ? View.CHECK_OPTION : ""),
                List.copyOf(views.tables()),
                Instant.EPOCH);
        List<SqlTable> tables =
                view.tables().stream().map(binding.catalog()::table).toList();
        return new Plan.CreatingView(view, tables, create.orReplace(), create.ifNotExists());
    }

    /** The star of such a table also stands for the attributes that it does not declare. */
    private boolean isOpen(String table) {
        return TableTraits.OPEN.equals(
                binding.catalog().table(table).definition().tags().get(TableTraits.COLUMNS_TAG));
    }

    private static void requireShort(String text, Position query) {
        if (text.length() > MAX_TEXT) {
            throw invalid(
                    "the query of a view has at most " + MAX_TEXT + " characters, and this one has " + text.length()
                            + "; make several views of it that read each other",
                    query);
        }
    }

    private BoundView bound(
            CreateView create, String source, @Nullable WrittenRules rules, SessionOptions options, OpenViews views) {
        try {
            return ViewQueryBinder.bind(
                    create.view().text(), create.query(), rules, create.columns(), inner(source, options, views));
        } catch (QueryException refused) {
            throw BindingRefusals.at(refused, create.view().position());
        }
    }

    private Binding inner(String source, SessionOptions options, OpenViews views) {
        return new Binding(
                source,
                binding.catalog(),
                options,
                new ParameterSlots(),
                Literals.FIXED,
                views,
                List.of(),
                binding.warnings(),
                binding.names(),
                EnumSet.noneOf(SideEffect.class),
                binding.work(),
                new Stages(),
                binding.definitions());
    }

    private static void checkNames(CreateView create, BoundView bound) {
        Set<String> names = new HashSet<>();
        for (ColumnDescription column : bound.columns()) {
            if (!names.add(column.label())) {
                throw invalid(
                        "the view would have two columns called " + column.label()
                                + "; give one of them another name, with AS or in a list behind the name of the view",
                        create.view().position());
            }
        }
    }

    private static QueryException invalid(String message, Position position) {
        return new QueryException(QueryErrorCode.INVALID_DEFINITION, message, position);
    }

    /** The plan of ALTER VIEW … RENAME TO. */
    Plan rename(Statement.RenameView rename) {
        Map<String, View> views = binding.catalog().allViews();
        Named named = names().target(rename.view(), rename.ifExists());
        Position position = rename.view().position();
        if (named == null && rename.ifExists()) {
            return new Plan.Unchanged();
        }
        if (!(named instanceof View view)) {
            throw named == null
                    ? new QueryException(
                            QueryErrorCode.UNKNOWN_TABLE,
                            "there is no view \"" + rename.view().text() + "\"",
                            position)
                    : new QueryException(
                            QueryErrorCode.WRONG_OBJECT, ((SqlTable) named).wrongKind("rename it by ALTER"), position);
        }
        if (names().colliding(rename.name()) instanceof View taken) {
            throw new QueryException(
                    QueryErrorCode.DUPLICATE_TABLE,
                    "there is a view \"" + taken.name() + "\" already; choose another name",
                    rename.name().position());
        }
        // A view that has lost a column must not read another column of that name.
        new ViewBinder(binding, ViewQueryBinder::bind).bind(view, position, List.of());
        List<View> readers =
                new Dependencies(binding.catalog()).readers(SchemaObject.view(view.name()), views.values());
        if (!readers.isEmpty()) {
            throw new QueryException(
                    QueryErrorCode.DEPENDENT_OBJECTS,
                    readers.get(0).words() + " reads \"" + view.name()
                            + "\"; drop it first, and create it again with the new name",
                    position);
        }
        CreateView copy = new CreateView(
                false,
                binding.catalog().temporaryView(rename.view()).isPresent(),
                false,
                rename.name(),
                ViewBinder.names(view),
                ViewBinder.parse(view),
                Optional.empty(),
                view.checksWrites(),
                position);
        return new Plan.RenamingView(
                view, create(copy, view.query(), WrittenRules.of(view), view.dialect(), view.hasDocumentRules()));
    }

    /** The plan of DROP VIEW. All names are looked up before the first view is dropped. */
    Plan drop(List<DropView> drops) {
        List<View> views =
                drops.stream().flatMap(drop -> Stream.ofNullable(target(drop))).toList();
        DependentDrops dependents = new DependentDrops(
                binding, drops.get(0).cascades(), drops.get(0).position());
        List<Plan.Defining> plans = new ArrayList<>();
        for (View view : views) {
            plans.addAll(dependents.ofViews(SchemaObject.view(view.name()), views, readsSqlTables(view.tables())));
        }
        if (drops.size() == 1 && plans.isEmpty()) {
            return new Plan.DroppingView(
                    views.isEmpty() ? drops.get(0).view().text() : views.get(0).name(),
                    drops.get(0).ifExists());
        }
        views.forEach(view -> plans.add(new Plan.DroppingView(view.name(), true)));
        return plans.isEmpty() ? new Plan.Unchanged() : new Plan.InOrder(plans);
    }

    private @Nullable View target(DropView drop) {
        Identifier name = drop.view();
        Named named = names().target(name, drop.ifExists());
        if (named instanceof SqlTable table) {
            throw new QueryException(QueryErrorCode.WRONG_OBJECT, table.wrongKind("drop it by DROP"), name.position());
        } else if (named == null && !drop.ifExists()) {
            throw new QueryException(
                    QueryErrorCode.UNKNOWN_TABLE, "there is no view \"" + name.text() + "\"", name.position());
        }
        return (View) named;
    }

    /** Whether a view of these tables keeps its columns, and keeps what it uses from being dropped. */
    boolean readsSqlTables(Collection<String> tables) {
        SqlCatalog catalog = binding.catalog();
        return tables.stream()
                .allMatch(table ->
                        !catalog.hasTable(table) || catalog.table(table).isSqlTable());
    }

    private DefinedNames names() {
        return DefinedNames.of(binding);
    }

    /**
     * The view as a statement prints it. It has the mark of the rules of documents only if they matter.
     *
     * @throws QueryException if the view cannot be read any more
     */
    public static View printed(View view, SqlCatalog catalog) {
        Binding binding = outsideStatements(catalog);
        new ViewBinder(binding, ViewQueryBinder::bind).bind(view, Position.NONE, List.of());
        if (!view.hasDocumentRules()
                || binding.views().dependOnRules().contains(view.name())
                || !binding.names().dependency().withUndeclaredNames().isEmpty()
                || (new ViewDefinitionBinder(binding)
                                .readsSqlTables(binding.views().tables())
                        && !FollowingViews.withoutStars(view, catalog).equals(view.query()))) {
            return view;
        }
        return view.rewritten(view.query().substring(RuleText.DOCUMENT_RULES_MARK.length()), view.tables(), null);
    }

    /**
     * The columns of a view, in their order; of a view of whole items those that are declared or show up in a sample.
     *
     * @throws QueryException if the view cannot be read any more
     */
    public static List<Column> columns(View view, SqlCatalog catalog) {
        Binding binding = outsideStatements(catalog);
        BoundView bound = new ViewBinder(binding, ViewQueryBinder::bind).bind(view, Position.NONE, List.of());
        if (bound instanceof BoundView.OfItems items && items.isOpen()) {
            return catalog.withSample(items.query().table()).columns().stream()
                    .map(column -> new Column(column.name(), column.type(), column.declaredType(), Column.Origin.VIEW))
                    .toList();
        }
        return bound.columns().stream()
                .map(column -> view.dialect().has(Meaning.POSTGRESQL_METADATA)
                        ? asDeclared(column, catalog)
                        : new Column(
                                column.label(), column.type(), column.type().sqlName(), Column.Origin.VIEW))
                .toList();
    }

    /** The columns of which a view makes the primary keys of its items; none if it is no entity, or cannot be read. */
    public static List<String> primaryKey(View view, SqlCatalog catalog) {
        Binding binding = outsideStatements(catalog);
        try {
            if (new ViewBinder(binding, ViewQueryBinder::bind).bind(view, Position.NONE, List.of())
                            instanceof BoundView.OfItems items
                    && items.entity() != null) {
                return items.isOpen()
                        ? items.query().table().primaryKey()
                        : items.entity().primaryKey();
            }
        } catch (QueryException unreadable) {
            CallLimit.current().check();
        }
        return List.of();
    }

    private static Column asDeclared(ColumnDescription column, SqlCatalog catalog) {
        return Optional.ofNullable(column.attribute() == null ? null : column.table())
                .flatMap(table -> catalog.table(table).column(column.attribute()))
                .filter(declared -> declared.type() == column.type())
                .map(declared -> declared.inView(column.label()))
                .orElseGet(() -> Column.ofView(column));
    }

    static Binding outsideStatements(SqlCatalog catalog) {
        return new Binding("", catalog, SessionOptions.DEFAULT, new ParameterSlots(), Literals.FIXED);
    }
}
