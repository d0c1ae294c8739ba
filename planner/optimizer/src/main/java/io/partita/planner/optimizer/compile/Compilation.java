package io.partita.planner.optimizer.compile;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.scope.Databases;
import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.script.MaskedText;
import io.partita.parser.script.Qualifiers;
import io.partita.parser.syntax.DeclaredParameter;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.planner.binder.StatementBinder;
import io.partita.planner.binder.bound.BoundStatement;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.context.Literals;
import io.partita.planner.binder.context.ParameterSlots;
import io.partita.planner.binder.definition.option.TemporaryOption;
import io.partita.planner.binder.partiql.driver.PartiqlPlanner;
import io.partita.planner.binder.write.BulkBinder;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.catalog.older.OlderStatements;
import io.partita.planner.optimizer.algebra.RelationPlanner;
import io.partita.planner.optimizer.estimate.BranchDecision;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.optimizer.estimate.IndexTrust;
import io.partita.planner.optimizer.path.RowBounds;
import io.partita.planner.optimizer.path.SearchPlanner;
import io.partita.planner.optimizer.path.SingleTablePlanner;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.values.error.HandlerState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.SqlType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One statement on its way from text to plan. */
final class Compilation {
    private final String text;
    private final SqlCatalog catalog;
    private final SessionOptions options;
    private final Statement statement;
    private final boolean isPartOfWrite;
    private final List<DeclaredParameter> declared;

    /**
     * Parses the text.
     *
     * @throws QueryException SYNTAX if it is not a statement
     */
    Compilation(String marked, List<DeclaredParameter> declared, SqlCatalog shared, SessionOptions options) {
        this.declared = declared;
        this.isPartOfWrite = marked.endsWith(StatementCompiler.PART_OF_WRITE);
        String given = isPartOfWrite
                ? marked.substring(0, marked.length() - StatementCompiler.PART_OF_WRITE.length())
                : marked;
        Qualifiers qualifiers = qualifiers(given, shared.nameInTexts(), options);
        this.text = options.has(Meaning.EXACT_NAMES) && given.length() <= StatementParser.MAX_LENGTH
                ? LongNames.cut(qualifiers.text(), shared.with(options))
                : qualifiers.text();
        Statement written = parse(text, declared, options.dialect());
        this.options = hasDocumentRules(written) ? options.withDocumentRules(true) : options;
        this.catalog = shared.with(options).qualified(TemporaryOption.marking(written, qualifiers));
        this.statement = options.dialect().has(Meaning.POSTGRESQL_NAMES) && SqlDefinitions.include(written, catalog)
                ? StatementParser.parseFolded(text, declared)
                : written;
    }

    /** The shell puts the mark before each definition of an older dump. No other statement can ask for those rules. */
    private boolean hasDocumentRules(Statement written) {
        return OlderStatements.isMarked(text)
                && (written instanceof Statement.CreateTable
                        || written instanceof Statement.AlterTable
                        || written instanceof Statement.CreateIndex
                        || written instanceof Statement.OfTypes);
    }

    private static Qualifiers qualifiers(String text, String database, SessionOptions options) {
        if (!options.dialect().isSql() || text.length() > StatementParser.MAX_LENGTH) {
            return new Qualifiers(text, Set.of(), Set.of());
        }
        Set<String> names = database.equals(Databases.DEFAULT) ? Set.of("postgres") : Set.of(database);
        Qualifiers qualifiers = Qualifiers.read(text, options.has(Meaning.POSTGRESQL_NAMES) ? names : Set.of());
        if (!database.equals(Databases.DEFAULT)
                && !Qualifiers.read(qualifiers.text(), Databases.DEFAULT_NAMES)
                        .text()
                        .equals(qualifiers.text())) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED,
                    "a statement reaches only the tables of its own database, " + database
                            + "; connect to the other one");
        }
        return qualifiers;
    }

    private static Statement parse(String text, List<DeclaredParameter> declared, SessionOptions.Dialect dialect) {
        try {
            return switch (dialect) {
                case SQL -> StatementParser.parse(text, declared);
                case POSTGRESQL -> StatementParser.parsePostgresql(text, declared);
                case PARTIQL -> StatementParser.parsePartiql(text);
            };
        } catch (SyntaxException malformed) {
            throw QueryException.of(
                            malformed.isUnsupported() && dialect.has(Meaning.UNSUPPORTED_STATE)
                                    ? QueryErrorCode.NOT_SUPPORTED
                                    : QueryErrorCode.SYNTAX,
                            malformed.getMessage(),
                            malformed)
                    .inHandlers(malformed.isUnsupported() ? HandlerState.UNSUPPORTED : null);
        }
    }

    /** Whether statements of one shape can share a plan: an EXPLAIN shows its literals. */
    boolean sharesPlans() {
        if (BulkBinder.isBulk(statement)) {
            return false;
        }
        return (statement instanceof Statement.QueryStatement query
                        && query.query().with().stream()
                                .noneMatch(table -> table.query().body() instanceof Query.Effect))
                || statement instanceof Statement.LockingQuery
                || (statement instanceof Statement.Insert insert && !(insert.source() instanceof Statement.InsertQuery))
                || statement instanceof Statement.Update
                || statement instanceof Statement.Delete;
    }

    /** The plan with all literals in it. */
    CompiledStatement compile() {
        return compile(Literals.FIXED);
    }

    CompiledStatement compile(Literals literals) {
        return compile(literals, Map.of(), null);
    }

    /**
     * The plan for all values. PartiQL reads as DynamoDB does, and so always has the plain one.
     *
     * @param times the parameters that are dates or timestamps
     * @param taken how many rows of a query the caller takes at most, or null for all
     */
    CompiledStatement compile(Literals literals, Map<Integer, SqlType> times, @Nullable Long taken) {
        return compile(
                literals,
                times,
                taken,
                new Estimator(
                        literals, options.dialect().isSql() ? Estimator.Basis.SCHEMA : Estimator.Basis.PLAIN, trust()));
    }

    /** PartiQL reads only the indexes that it names, and reads them as DynamoDB does. */
    private IndexTrust trust() {
        if (!options.dialect().isSql() || !catalog.hasLaggingIndexes()) {
            return IndexTrust.FULL;
        }
        return isPartOfWrite || writes(statement) ? IndexTrust.ONLY_NAMED : IndexTrust.LAGGING;
    }

    private static boolean writes(Statement statement) {
        return statement instanceof Statement.Explain explain
                ? writes(explain.statement())
                : statement instanceof Statement.CreateTableAs || StatementBinder.writes(statement);
    }

    /**
     * What it takes to plan a statement again. A cached plan does not hold on to its syntax tree.
     *
     * @param slots the lifted literals, or null if all stand in the plan
     */
    private record Recompilation(
            List<DeclaredParameter> declared,
            SqlCatalog catalog,
            SessionOptions options,
            Map<Integer, SqlType> times,
            @Nullable Long taken,
            @Nullable List<Integer> slots)
            implements PlanVariants.Replanning {
        @Override
        public PlanVariants.@Nullable Replanned plan(String text, Estimator.Basis basis) {
            LiftedLiterals lifted =
                    slots == null ? null : new LiftedLiterals(Objects.requireNonNull(ShapeScanner.scan(text)));
            Literals literals = lifted == null ? Literals.FIXED : lifted;
            Compilation compilation = new Compilation(text, declared, catalog, options);
            Estimator estimator = new Estimator(literals, basis, compilation.trust());
            Plan plan = compilation.compile(literals, times, taken, estimator).plan();
            if (lifted != null && !lifted.slots().equals(slots)) {
                return null;
            }
            Predicate<List<@Nullable AttributeValue>> ofLiterals = lifted == null ? values -> true : lifted.condition();
            List<BranchDecision> decisions = estimator.decisions();
            return new PlanVariants.Replanned(
                    plan,
                    arguments -> ofLiterals.test(arguments.values())
                            && decisions.stream().allMatch(each -> each.suits(arguments)),
                    estimator.questions());
        }
    }

    private CompiledStatement compile(
            Literals literals, Map<Integer, SqlType> times, @Nullable Long taken, Estimator estimator) {
        ParameterSlots parameters = new ParameterSlots(times);
        Binding binding = new Binding(text, catalog, options, parameters, literals);

        MisspeltHints.check(binding);
        BoundStatement bound = bind(binding, estimator);
        binding.warnings().addAll(binding.names().additions());

        Plan plan = plan(bound, estimator, taken);
        List<Integer> slots = literals instanceof LiftedLiterals lifted ? lifted.slots() : null;
        return new CompiledStatement(
                new MaskedText(),
                plan,
                parameters.descriptions(),
                List.of(),
                List.copyOf(binding.warnings()),
                binding.names().dependency(),
                binding.definitions(),
                parameters.timeTests(),
                estimator.dependsOnBasis() && options.dialect().isSql()
                        ? new PlanVariants(new PlanVariants.Origin(
                                catalog,
                                estimator.weighedTables(),
                                estimator.hasBranches(),
                                estimator.hasJoin(),
                                plan,
                                new Recompilation(declared, catalog, options, times, taken, slots)))
                        : null);
    }

    private BoundStatement bind(Binding binding, Estimator estimator) {
        try {
            return switch (options.dialect()) {
                case SQL, POSTGRESQL ->
                    new StatementBinder(binding, stage -> plan(stage, estimator, null)).bind(statement);
                case PARTIQL -> new PartiqlPlanner(binding).bind(statement);
            };
        } catch (QueryException refusal) {
            if (refusal.mayDependOnDefinitions()) {
                binding.definitions().refresh();
            }
            throw refusal;
        }
    }

    /** A refusal that the planner cannot say the place of is about the first name that reads the query around its own. */
    private Plan plan(BoundStatement.Related related, Estimator estimator, @Nullable Long taken) {
        try {
            return RelationPlanner.plan(related.query(), related.readsOnce(), taken, estimator, options);
        } catch (QueryException refused) {
            PathExpression outer = related.correlation();
            boolean isPlaced = !refused.position().equals(Position.NONE);
            if (isPlaced || outer == null) {
                throw refused;
            }
            throw QueryException.of(refused.code(), String.valueOf(refused.getMessage()), outer.position(), refused);
        }
    }

    /** A query that locks its rows applies its LIMIT itself, after the locks. Its plan still profits from knowing it. */
    private Plan plan(BoundStatement.Inserting statement, Estimator estimator, @Nullable Long taken) {
        Plan plan = statement.toPlan().apply(plan(statement.query(), estimator, null));
        Long locked = plan instanceof Plan.Locking locking
                ? new RowBounds(locking.offset(), locking.limit()).read(taken)
                : null;
        return locked == null ? plan : statement.toPlan().apply(plan(statement.query(), estimator, locked));
    }

    /** Only queries touch the relational algebra, whose first use is slow. */
    private Plan plan(BoundStatement bound, Estimator estimator, @Nullable Long taken) {
        if (bound instanceof BoundStatement.Queried queried) {
            return SingleTablePlanner.plan(queried.query(), taken, estimator);
        } else if (bound instanceof BoundStatement.Searching searching) {
            return new Plan.Writing(new SearchPlanner(searching, estimator).plan());
        } else if (bound instanceof BoundStatement.Inserting inserting) {
            return plan(inserting, estimator, taken);
        } else if (bound instanceof BoundStatement.InSteps steps) {
            return new Plan.Writing(new WritePlan.Steps(steps.writes().stream()
                    .map(step -> ((Plan.Writing) plan(step, estimator, null)).write())
                    .toList()));
        } else if (bound instanceof BoundStatement.Related related) {
            return plan(related, estimator, taken);
        } else if (bound instanceof BoundStatement.Explained explained) {
            estimator.noteChoice();
            return new Plan.Explaining(
                    plan(explained.statement(), estimator, taken), explained.analyze(), explained.format());
        }
        return ((BoundStatement.Planned) bound).plan();
    }
}
