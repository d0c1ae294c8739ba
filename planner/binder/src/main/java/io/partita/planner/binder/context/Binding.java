package io.partita.planner.binder.context;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.UsedDefinitions;
import io.partita.planner.catalog.constraint.TableIntent;
import io.partita.planner.catalog.names.StatementNames;
import io.partita.planner.catalog.sample.InferredTypes;
import io.partita.planner.catalog.table.Column;
import io.partita.planner.catalog.table.Named;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.View;
import io.partita.planner.values.error.HandlerState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.limit.PlanningWork;
import io.partita.planner.values.session.Execution.Warning;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * One statement while it is bound.
 *
 * @param text as it was written, for the labels of columns
 * @param views whose definitions the text is within
 * @param hints of the SELECTs that name the innermost view, which its own give way to
 * @param warnings collects what every execution of the statement warns of
 * @param names resolves and collects the attributes that the statement names
 * @param sideEffects collects those of the functions that it calls
 * @param work counts the expressions, columns and queries that are bound
 * @param stages collects the writes within WITH, and the subqueries that lock rows
 * @param definitions collects the tables, views and types that it uses
 */
public record Binding(
        String text,
        SqlCatalog catalog,
        SessionOptions options,
        ParameterSlots parameters,
        Literals literals,
        OpenViews views,
        List<Hint> hints,
        Set<Warning> warnings,
        StatementNames names,
        Set<SideEffect> sideEffects,
        PlanningWork work,
        Stages stages,
        UsedDefinitions definitions) {
    private static final int PART_BYTES = 256;

    private static final Set<String> OF_ONE_TABLE = Set.of("INDEX", "NO_INDEX");

    /** A statement that stands in no view. */
    public Binding(
            String text, SqlCatalog catalog, SessionOptions options, ParameterSlots parameters, Literals literals) {
        this(text, catalog, options, parameters, literals, OpenViews.none());
    }

    public Binding(
            String text,
            SqlCatalog catalog,
            SessionOptions options,
            ParameterSlots parameters,
            Literals literals,
            OpenViews views) {
        this(
                text,
                catalog,
                options,
                parameters,
                literals,
                views,
                List.of(),
                new LinkedHashSet<>(),
                new StatementNames(catalog.samples(), options),
                EnumSet.noneOf(SideEffect.class),
                new PlanningWork(PART_BYTES),
                new Stages(),
                new UsedDefinitions(catalog));
    }

    /**
     * The definition of a view that is named here: a text of its own, without parameters.
     *
     * @param around the hints of the SELECT that names the view
     */
    public Binding within(View view, List<Hint> around) {
        definitions.add(view);
        return new Binding(
                view.query(),
                catalog.within(view),
                options.withDialect(view.dialect()).withDocumentRules(view.hasDocumentRules()),
                new ParameterSlots(),
                Literals.FIXED,
                views.with(view.name()),
                ofAllTables(settled(around)),
                warnings,
                names,
                sideEffects,
                work,
                stages,
                definitions);
    }

    /** Whether the dialect of this text has a meaning. */
    public boolean has(Meaning meaning) {
        return options.has(meaning);
    }

    /** Whether SQL tables have a meaning. Ask only where it changes the result, because an older view is then printed with a mark. */
    public boolean hasOnSqlTables(Meaning meaning) {
        return has(meaning) || (meaning.holdsOnSqlTables(options.dialect()) && !hasDocumentRules());
    }

    /** Whether SQL tables follow the rules of documents in this text. Ask only where it changes the result. */
    public boolean hasDocumentRules() {
        if (!views.isEmpty()) {
            views.dependOnRules().add(views.names().get(views.names().size() - 1));
        }
        return options.hasDocumentRules();
    }

    /** The table or view of this name, as {@link SqlCatalog#named} finds it. Warns if its schema record cannot be read. */
    public Named named(Identifier name) {
        Named named = catalog.named(name);
        return named instanceof SqlTable table ? checked(catalog.settled(table, TableIntent.READ, options)) : named;
    }

    /** The same for a statement that writes a table. */
    public SqlTable table(Identifier name) {
        return table(catalog.table(name).name(), name.position());
    }

    /** The same by a stored name, which no temporary table hides. */
    public SqlTable table(String name, Position position) {
        catalog.endAbandonedChange(catalog.table(name), options);
        SqlTable table = checked(catalog.settled(catalog.table(name), TableIntent.WRITE, options)
                .writable(position)
                .ordinary(position));
        requireDeclarations(table, position);
        return table;
    }

    /** A write would pass over the defaults and constraints that this user cannot read. Partita's engine keeps those of a SQL table for every writer. */
    private void requireDeclarations(SqlTable table, Position position) {
        table.schemaWarning().ifPresent(fault -> {
            String message = "a write needs all declarations, but " + fault;
            if (!fault.contains(" may not read ")) {
                throw new QueryException(QueryErrorCode.INVALID_DEFINITION, message, position);
            } else if (!catalog.capabilities().hasGate()) {
                throw QueryException.of(new StoreException(ErrorCode.ACCESS_DENIED, message));
            }
        });
    }

    /** The table, after a warning if its schema record cannot be read. */
    public SqlTable checked(SqlTable table) {
        definitions.add(table);
        table.schemaWarning().ifPresent(text -> warnings.add(new Warning(SqlTable.UNREADABLE_SCHEMA, text)));
        return table;
    }

    /** The hints of a SELECT of this text, and behind them those that go before them. */
    public List<Hint> settled(List<Hint> own) {
        if (hints.isEmpty()) {
            return own;
        }
        List<Hint> all = new ArrayList<>(own);
        all.addAll(hints);
        return all;
    }

    /**
     * The same for what must be equal where it is written alike, as in {@code SELECT a + 1 ... GROUP BY a + 1}: its
     * literals are in the plan.
     */
    public Binding fixed() {
        return new Binding(
                text,
                catalog,
                options,
                parameters,
                Literals.FIXED,
                views,
                hints,
                warnings,
                names,
                sideEffects,
                work,
                stages,
                definitions);
    }

    /** The same for another text of the same view. */
    public Binding ofText(String other) {
        return new Binding(
                other,
                catalog,
                options,
                parameters,
                literals,
                views,
                hints,
                warnings,
                names,
                sideEffects,
                work,
                stages,
                definitions);
    }

    /** The same for a part of the text that is written in another dialect. */
    public Binding in(SessionOptions.Dialect dialect) {
        return in(options.withDialect(dialect));
    }

    /** The same for a part of the text in which SQL tables have the rules of documents, or their own. */
    public Binding withDocumentRules(boolean value) {
        return in(options.withDocumentRules(value));
    }

    /** The same for an expression that a table stores. */
    public Binding ofStoredText() {
        return in(SessionOptions.Dialect.SQL).withDocumentRules(true);
    }

    /** The same for a part of the text whose names another catalog resolves. */
    public Binding on(SqlCatalog other) {
        return in(other, options);
    }

    private Binding in(SessionOptions others) {
        return in(catalog, others);
    }

    private Binding in(SqlCatalog otherCatalog, SessionOptions others) {
        return new Binding(
                text,
                otherCatalog,
                others,
                parameters,
                literals,
                views,
                hints,
                warnings,
                names,
                sideEffects,
                work,
                stages,
                definitions);
    }

    /** The same for the query of an INSERT, whose hints hold for every table that it reads. */
    public Binding under(List<Hint> outer) {
        return new Binding(
                text,
                catalog,
                options,
                parameters,
                literals,
                views,
                ofAllTables(outer),
                warnings,
                names,
                sideEffects,
                work,
                stages,
                definitions);
    }

    /** The columns of {@code *} in a view that renames them. Warns if the sample has reached its limit. */
    public List<Column> starColumns(SqlTable sampled) {
        if (sampled.columns().size() >= InferredTypes.MAX_ATTRIBUTES) {
            warnings.add(new Warning(
                    Warning.HIDDEN_ATTRIBUTE,
                    "* stands for " + sampled.columns().size() + " attributes of \"" + sampled.name()
                            + "\" here, and leaves out any others; name them in the statement"));
        }
        return sampled.columns();
    }

    /** The hints that name no table. */
    public static List<Hint> ofAllTables(List<Hint> hints) {
        return hints.stream().filter(hint -> !isOfOneTable(hint)).toList();
    }

    public static boolean isOfOneTable(Hint hint) {
        return OF_ONE_TABLE.contains(hint.name()) && !hint.arguments().isEmpty();
    }

    /** Warns that a statement or clause of another database has nothing to act on. */
    public void warnWithoutEffect(String words) {
        warnings.add(Warning.withoutEffect(words));
    }

    /** The same with what follows from that. */
    public void warnWithoutEffect(String words, String reason) {
        warnings.add(
                new Warning(Warning.WITHOUT_EFFECT, Warning.withoutEffect(words).message() + ": " + reason));
    }

    /** Refuses something that PostgreSQL has. The dialect sql keeps the code with which a release has refused it. */
    public QueryException unsupported(QueryErrorCode released, String message, Position position) {
        return new QueryException(
                        options.dialect().has(Meaning.UNSUPPORTED_STATE) ? QueryErrorCode.NOT_SUPPORTED : released,
                        message,
                        position)
                .inHandlers(HandlerState.UNSUPPORTED);
    }
}
