package io.partita.parser;

import static io.partita.parser.syntax.Position.NONE;

import io.partita.parser.syntax.Alteration;
import io.partita.parser.syntax.Alteration.AddColumn;
import io.partita.parser.syntax.Alteration.AddIndex;
import io.partita.parser.syntax.Alteration.DropColumn;
import io.partita.parser.syntax.Alteration.DropTableIndex;
import io.partita.parser.syntax.Alteration.RenameTo;
import io.partita.parser.syntax.Alteration.SetDefault;
import io.partita.parser.syntax.Alteration.SetOptions;
import io.partita.parser.syntax.ConstraintClause;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Query.Values;
import io.partita.parser.syntax.Relation;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.AlterTable;
import io.partita.parser.syntax.Statement.Begin;
import io.partita.parser.syntax.Statement.ColumnDeclaration;
import io.partita.parser.syntax.Statement.Commit;
import io.partita.parser.syntax.Statement.ConflictOf;
import io.partita.parser.syntax.Statement.CreateIndex;
import io.partita.parser.syntax.Statement.CreateSequence;
import io.partita.parser.syntax.Statement.CreateTable;
import io.partita.parser.syntax.Statement.CreateView;
import io.partita.parser.syntax.Statement.Delete;
import io.partita.parser.syntax.Statement.Dependents;
import io.partita.parser.syntax.Statement.Describe;
import io.partita.parser.syntax.Statement.DoNothing;
import io.partita.parser.syntax.Statement.DoReplace;
import io.partita.parser.syntax.Statement.DoUpdate;
import io.partita.parser.syntax.Statement.DropIndex;
import io.partita.parser.syntax.Statement.DropSequence;
import io.partita.parser.syntax.Statement.DropTable;
import io.partita.parser.syntax.Statement.DropView;
import io.partita.parser.syntax.Statement.ExistsCheck;
import io.partita.parser.syntax.Statement.Explain;
import io.partita.parser.syntax.Statement.ExplainFormat;
import io.partita.parser.syntax.Statement.Identity;
import io.partita.parser.syntax.Statement.IndexColumn;
import io.partita.parser.syntax.Statement.IndexDeclaration;
import io.partita.parser.syntax.Statement.IndexKind;
import io.partita.parser.syntax.Statement.Insert;
import io.partita.parser.syntax.Statement.InsertKind;
import io.partita.parser.syntax.Statement.InsertQuery;
import io.partita.parser.syntax.Statement.InsertRows;
import io.partita.parser.syntax.Statement.InsertSource;
import io.partita.parser.syntax.Statement.InsertValue;
import io.partita.parser.syntax.Statement.KeyRole;
import io.partita.parser.syntax.Statement.Numbering;
import io.partita.parser.syntax.Statement.OnConflict;
import io.partita.parser.syntax.Statement.Option;
import io.partita.parser.syntax.Statement.ProjectionClause;
import io.partita.parser.syntax.Statement.ProjectionKind;
import io.partita.parser.syntax.Statement.QueryStatement;
import io.partita.parser.syntax.Statement.ReleaseSavepoint;
import io.partita.parser.syntax.Statement.RemoveClause;
import io.partita.parser.syntax.Statement.Returning;
import io.partita.parser.syntax.Statement.ReturningImage;
import io.partita.parser.syntax.Statement.Rollback;
import io.partita.parser.syntax.Statement.RollbackTo;
import io.partita.parser.syntax.Statement.Savepoint;
import io.partita.parser.syntax.Statement.SetClause;
import io.partita.parser.syntax.Statement.ShowCreateTable;
import io.partita.parser.syntax.Statement.ShowCreateView;
import io.partita.parser.syntax.Statement.ShowFunctions;
import io.partita.parser.syntax.Statement.ShowIndexes;
import io.partita.parser.syntax.Statement.ShowSequences;
import io.partita.parser.syntax.Statement.ShowTables;
import io.partita.parser.syntax.Statement.ShowViews;
import io.partita.parser.syntax.Statement.Truncate;
import io.partita.parser.syntax.Statement.Update;
import io.partita.parser.syntax.Statement.UpdateClause;
import io.partita.parser.syntax.ViewRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** Statements of every kind from a seed. */
final class RandomStatements {
    private static final int DEPTH = 4;

    private final RandomQueries queries;
    private final RandomExpressions expressions;
    private final RandomNames dice;

    RandomStatements(long seed) {
        this.queries = new RandomQueries(new SplittableRandom(seed));
        this.expressions = queries.expressions();
        this.dice = queries.dice();
    }

    Statement statement() {

        return switch (dice.number(4)) {
            case 0 -> expressions.withoutParameters(this::definition);
            case 1 -> dice.chance(20) ? backup() : dice.chance(10) ? copy() : session();
            case 2 ->
                new Explain(
                        dice.chance(50),
                        dice.pick(ExplainFormat.values()),
                        dice.chance(20) ? List.of("COSTS FALSE", "VERBOSE") : List.of(),
                        data(),
                        NONE);
            default -> data();
        };
    }

    private Statement data() {
        return switch (dice.number(10)) {
            case 8 -> dice.chance(80) ? merge() : overwrite();
            case 9 -> new Statement.WriteWith(dice.list(1, 2, this::commonTable), update(), NONE);
            case 0, 1 -> insert();
            case 2, 3 -> update();
            case 4 ->
                new Delete(
                        queries.hints(),
                        dice.name(),
                        dice.maybe(30, dice::name),
                        dice.maybe(20, () -> queries.relation(2)),
                        dice.maybe(80, () -> expressions.expression(DEPTH)),
                        dice.maybe(30, this::returning),
                        NONE);
            case 5 ->
                dice.chance(50)
                        ? new Truncate(dice.list(1, 2, dice::name), dice.chance(30), dice.chance(30), NONE)
                        : new ExistsCheck(queries.query(DEPTH), NONE);
            default -> dice.chance(20) ? locking() : new QueryStatement(queries.query(DEPTH), NONE);
        };
    }

    private Statement backup() {
        return switch (dice.number(5)) {
            case 0 -> new Statement.CreateBackup(dice.maybe(70, dice::name), dice.maybe(50, () -> "it's"), NONE);
            case 1 -> new Statement.DropBackup(dice.chance(50), "it's", NONE);
            case 2 ->
                dice.chance(50)
                        ? new Statement.ShowBackups(dice.maybe(50, dice::name), NONE)
                        : new Statement.ShowReport(
                                List.of(Statement.TableReport.values()).get(dice.number(5)),
                                dice.maybe(50, dice::name),
                                NONE);
            case 3 ->
                new Statement.Restore(
                        List.of(new Statement.RestoredTable(dice.name(), dice.name())),
                        Optional.empty(),
                        dice.maybe(70, () -> dice.chance(50) ? "" : "it's"),
                        NONE);
            default ->
                new Statement.Restore(
                        List.of(
                                new Statement.RestoredTable(dice.name(), dice.name()),
                                new Statement.RestoredTable(dice.name(), dice.name())),
                        Optional.of(expressions.expression(DEPTH)),
                        Optional.empty(),
                        NONE);
        };
    }

    private Statement locking() {
        boolean skips = dice.chance(30);

        boolean isExclusive = dice.chance(50);
        return new Statement.LockingQuery(
                queries.query(DEPTH),
                isExclusive,
                isExclusive && dice.chance(50),
                dice.chance(50) ? List.of() : List.of(dice.name(), dice.name()),
                dice.maybe(skips ? 0 : 50, () -> dice.number(3)),
                skips,
                NONE);
    }

    private Statement setTransaction() {
        boolean hasLevel = dice.chance(50);
        return new Statement.SetTransaction(
                dice.maybe(hasLevel ? 50 : 100, () -> dice.chance(50)),
                dice.maybe(hasLevel ? 100 : 0, () -> dice.pick(Statement.IsolationLevel.values())),
                NONE);
    }

    private Query.CommonTable commonTable() {
        if (dice.chance(20)) {
            Query.TraceKind kind = dice.pick(Query.TraceKind.values());
            Query.Trace trace = new Query.Trace(
                    kind,
                    dice.list(1, 2, dice::name),
                    dice.name(),
                    dice.maybe(kind == Query.TraceKind.CYCLE ? 100 : 0, dice::name),
                    List.of(),
                    NONE);
            return new Query.CommonTable(
                    dice.name(), List.of(), queries.query(1), Optional.empty(), List.of(trace), NONE);
        }
        return dice.chance(50)
                ? queries.commonTable(2)
                : new Query.CommonTable(dice.name(), List.of(), Query.of(new Query.Effect(update(), NONE)), NONE);
    }

    private Statement copy() {
        List<Statement.CopyOption> options = dice.list(
                0,
                2,
                () -> dice.chance(50)
                        ? new Statement.CopyOption("NULL", Optional.of("it's"), List.of(), NONE)
                        : new Statement.CopyOption("FORCE_NULL", Optional.empty(), dice.list(0, 2, dice::name), NONE));
        return dice.chance(50)
                ? new Statement.CopyFrom(dice.name(), dice.list(0, 3, dice::name), options, NONE)
                : new Statement.CopyTo(queries.query(2), Optional.empty(), options, NONE);
    }

    private Insert insert() {
        return new Insert(
                dice.pick(InsertKind.values()),
                queries.hints(),
                dice.name(),
                dice.maybe(20, dice::name),
                source(),
                false,
                dice.maybe(40, this::onConflict),
                dice.maybe(30, this::returning),
                NONE);
    }

    private Statement merge() {
        return new Statement.Merge(
                queries.hints(),
                dice.name(),
                dice.maybe(50, dice::name),
                new Relation.Derived(queries.query(2), Optional.of(dice.name()), List.of(), NONE),
                expressions.expression(2),
                dice.list(1, 3, this::mergeClause),
                NONE);
    }

    private Statement.MergeClause mergeClause() {
        Statement.MergeAction action = dice.pick(Statement.MergeAction.values());
        boolean inserts = action == Statement.MergeAction.INSERT;
        return new Statement.MergeClause(
                !inserts,
                dice.maybe(50, () -> expressions.expression(2)),
                action,
                action == Statement.MergeAction.UPDATE ? dice.list(1, 2, this::set) : List.of(),
                inserts
                        ? Optional.of(new InsertRows(
                                dice.list(0, 2, dice::name),
                                List.of(new Expression.RowValue(expressions.some(1, 3, 2), NONE)),
                                NONE))
                        : Optional.empty(),
                NONE);
    }

    private Insert overwrite() {
        return new Insert(
                InsertKind.INSERT,
                List.of(),
                dice.name(),
                Optional.empty(),
                new InsertRows(dice.list(0, 3, dice::name), queries.rows(2), NONE),
                false,
                Optional.of(new ConflictOf(
                        dice.list(1, 2, () -> new Expression.PathExpression(dice.name(), List.of(), NONE)),
                        Optional.empty(),
                        new Statement.DoOverwrite(NONE),
                        NONE)),
                Optional.empty(),
                NONE);
    }

    private InsertSource source() {
        return switch (dice.number(3)) {
            case 0 -> new InsertValue(expressions.expression(DEPTH), NONE);
            case 1 -> new InsertRows(dice.list(0, 3, dice::name), queries.rows(DEPTH), NONE);
            default -> rowsOrQuery(dice.list(0, 3, dice::name), queries.query(DEPTH));
        };
    }

    private static InsertSource rowsOrQuery(List<Identifier> columns, Query query) {
        boolean plain = query.with().isEmpty()
                && query.orderBy().isEmpty()
                && query.limit().isEmpty()
                && query.offset().isEmpty();
        return plain && query.body() instanceof Values values
                ? new InsertRows(columns, values.rows(), NONE)
                : new InsertQuery(columns, query, NONE);
    }

    private OnConflict onConflict() {
        if (dice.chance(10)) {
            return new Statement.ConflictOn(dice.name(), conflictAction(), NONE);
        }
        return dice.chance(30)
                ? new ConflictOf(expressions.some(1, 2, 0), Optional.empty(), conflictAction(), NONE)
                : conflictAction();
    }

    private OnConflict conflictAction() {
        return switch (dice.number(3)) {
            case 0 -> new DoNothing(NONE);
            case 1 -> new DoReplace(NONE);
            default -> new DoUpdate(dice.list(1, 3, this::set), dice.maybe(50, () -> expressions.expression(2)), NONE);
        };
    }

    private SetClause set() {
        return new SetClause(expressions.path(), expressions.expression(DEPTH), NONE);
    }

    private Update update() {
        return new Update(
                queries.hints(),
                dice.name(),
                dice.maybe(30, dice::name),
                dice.list(1, 4, this::updateClause),
                dice.maybe(20, () -> queries.relation(2)),
                dice.maybe(80, () -> expressions.expression(DEPTH)),
                dice.maybe(40, this::returning),
                NONE);
    }

    private UpdateClause updateClause() {
        return dice.chance(60) ? set() : new RemoveClause(expressions.path(), NONE);
    }

    private Returning returning() {
        return new Returning(dice.maybe(60, () -> dice.pick(ReturningImage.values())), queries.items(2), NONE);
    }

    private Statement definition() {
        if (dice.chance(25)) {
            return ofPostgresql();
        }
        return switch (dice.number(13)) {
            case 10 ->
                new Statement.CreateTableAs(
                        dice.chance(30),
                        dice.name(),
                        dice.list(0, 2, dice::name),
                        dice.list(0, 1, this::option),
                        queries.query(2),
                        true,
                        NONE);
            case 11 ->
                dice.chance(50)
                        ? new Statement.CheckTable(dice.name(), NONE)
                        : dice.chance(50)
                                ? new Statement.AlterIndex(
                                        dice.chance(30), dice.name(), dice.list(1, 3, this::option), NONE)
                                : rename();
            case 12 ->
                dice.chance(50)
                        ? dice.chance(25) ? new Statement.Empty(NONE) : ofJob()
                        : dice.chance(50)
                                ? new Statement.Analyze(dice.list(0, 3, dice::name), NONE)
                                : new Statement.WithoutEffect("VACUUM", Optional.empty(), NONE);
            case 0, 1 ->
                new CreateTable(
                        dice.chance(30),
                        dice.name(),
                        dice.list(1, 4, this::column),
                        dice.list(
                                0,
                                1,
                                () -> new Statement.LikeTable(
                                        dice.name(), Set.of(dice.pick(Statement.LikePart.values())), 1, NONE)),
                        dice.list(0, 3, this::constraint),
                        dice.list(0, 2, this::index),
                        List.of(),
                        dice.list(0, 2, this::option),
                        NONE);
            case 2 -> new CreateIndex(dice.chance(30), dice.chance(30), dice.chance(30), dice.name(), index(), NONE);
            case 3 ->
                dice.chance(15)
                        ? new Statement.Comment(
                                dice.name(),
                                dice.maybe(50, dice::name),
                                Optional.empty(),
                                dice.maybe(70, () -> "it's"),
                                NONE)
                        : new AlterTable(dice.chance(30), dice.name(), dice.list(1, 3, this::alteration), NONE);
            case 4 ->
                new CreateView(
                        dice.chance(50),
                        dice.chance(20),
                        dice.chance(30),
                        dice.name(),
                        dice.list(0, 2, dice::name),
                        queries.query(DEPTH),
                        dice.maybe(50, () -> new ViewRules(dice.list(0, 4, this::ruleOfView), NONE)),
                        dice.chance(20),
                        NONE);
            case 5 ->
                dice.chance(50)
                        ? new DropTable(
                                dice.chance(50), dice.list(1, 2, dice::name), dice.pick(Dependents.values()), NONE)
                        : new DropView(dice.chance(50), dice.name(), dice.chance(30), NONE);
            case 6 -> new CreateSequence(dice.chance(50), dice.name(), numbering(), NONE);
            case 7 ->
                dice.chance(50)
                        ? new Statement.AlterSequence(
                                dice.chance(30),
                                dice.name(),
                                Numbering.restarting(dice.maybe(50, () -> 9L), NONE),
                                NONE)
                        : new ShowSequences(NONE);
            case 8 -> new DropSequence(dice.chance(50), dice.name(), dice.chance(50), NONE);
            default -> new DropIndex(dice.chance(50), dice.name(), dice.maybe(50, dice::name), NONE);
        };
    }

    private ColumnDeclaration column() {
        return new ColumnDeclaration(
                dice.name(),
                expressions.type(),
                dice.maybe(40, () -> dice.pick(KeyRole.values())),
                dice.chance(30),
                dice.maybe(30, () -> expressions.expression(2)),
                dice.maybe(
                        20,
                        () -> new Identity(
                                dice.chance(50) ? Statement.Generation.ALWAYS : Statement.Generation.BY_DEFAULT,
                                numbering(),
                                NONE)),
                dice.maybe(10, () -> new Expression.Not(expressions.expression(2), NONE)),
                List.of(),
                Optional.empty(),
                false,
                List.of(),
                NONE);
    }

    private Numbering numbering() {
        return new Numbering(
                dice.maybe(50, () -> 7L),
                dice.maybe(50, () -> -2L),
                dice.maybe(30, () -> -9L),
                dice.maybe(30, () -> 99L),
                dice.maybe(30, () -> dice.chance(50)),
                false,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                NONE);
    }

    private ConstraintClause constraint() {
        List<Identifier> columns = dice.list(1, 3, dice::name);
        ConstraintClause.Rule rule = switch (dice.number(4)) {
            case 0 -> new ConstraintClause.Primary(columns);
            case 1 -> new ConstraintClause.Unique(columns, dice.chance(20));
            case 2 -> new ConstraintClause.Check(new Expression.Not(expressions.expression(2), NONE));
            default ->
                new ConstraintClause.References(
                        columns,
                        dice.name(),
                        dice.list(0, 2, dice::name),
                        columns.size() > 1 && dice.chance(20),
                        dice.pick(ConstraintClause.Action.values()),
                        dice.pick(ConstraintClause.Action.values()));
        };
        return new ConstraintClause(
                dice.maybe(50, dice::name),
                rule,
                dice.chance(80),
                true,
                dice.pick(ConstraintClause.Timing.values()),
                NONE);
    }

    private Statement alterDomain(Identifier domain) {
        return new Statement.AlterDomain(
                domain,
                dice.pick(new Alteration[] {
                    new Alteration.SetDefault(
                            domain, dice.maybe(50, () -> new Expression.StringLiteral("it's", NONE)), NONE),
                    new Alteration.SetNotNull(domain, dice.chance(50), NONE),
                    new Alteration.DropConstraint(dice.chance(50), Optional.of(dice.name()), false, NONE),
                    new Alteration.RenameConstraint(dice.name(), dice.name(), NONE),
                    new Alteration.ValidateConstraint(dice.name(), NONE)
                }),
                NONE);
    }

    private Statement ofPostgresql() {
        Expression.StringLiteral label = new Expression.StringLiteral("it's", NONE);
        return dice.pick(new Statement[] {
            new Statement.CreateEnum(dice.name(), dice.list(0, 2, () -> label), NONE),
            new Statement.CreateDomain(column(), NONE),
            new Statement.AddLabel(dice.name(), dice.chance(50), label, dice.chance(50), Optional.of(label), NONE),
            new Statement.RenameLabel(dice.name(), label, label, NONE),
            new Statement.DropSeveral(
                    dice.list(2, 3, () -> new Statement.DropSequence(true, dice.name(), true, NONE)), NONE),
            new Statement.OfMaterializedView(
                    new Statement.DropTable(
                            dice.chance(50), dice.list(1, 2, dice::name), Statement.Dependents.CASCADE, NONE),
                    NONE),
            new Statement.RefreshView(dice.chance(50), dice.name(), true, NONE),
            alterDomain(dice.name()),
            new Statement.RenameType(dice.name(), dice.name(), NONE),
            new Statement.DropType(dice.chance(50), dice.list(1, 2, dice::name), dice.chance(50), NONE),
            new Statement.SetConstraints(dice.list(0, 2, dice::name), dice.chance(50), NONE),
            new Statement.AlterTable(
                    false,
                    dice.name(),
                    List.of(
                            new Alteration.SetGeneration(dice.name(), dice.chance(50), NONE),
                            new Alteration.RestartIdentity(dice.name(), dice.maybe(50, () -> 7L), NONE),
                            new Alteration.DropExpression(dice.chance(50), dice.name(), NONE),
                            new Alteration.AdoptIndex(dice.maybe(50, dice::name), dice.chance(50), dice.name(), NONE),
                            new Alteration.SetTiming(dice.name(), dice.pick(ConstraintClause.Timing.values()), NONE),
                            new Alteration.SwitchTriggers(dice.chance(50), NONE)),
                    NONE)
        });
    }

    private IndexDeclaration index() {
        return new IndexDeclaration(
                dice.pick(IndexKind.values()),
                Optional.of(dice.name()),
                dice.maybe(10, () -> dice.pick(Statement.IndexMethod.values())),
                dice.list(1, 4, this::indexColumn),
                dice.maybe(60, this::projection),
                dice.chance(10),
                dice.list(0, 2, this::option),
                Optional.empty(),
                NONE);
    }

    private IndexColumn indexColumn() {
        return new IndexColumn(
                new Expression.PathExpression(dice.name(), List.of(), NONE),
                dice.maybe(50, expressions::type),
                dice.maybe(50, () -> dice.pick(KeyRole.values())),
                dice.maybe(30, () -> "DESC NULLS LAST"),
                NONE);
    }

    private ProjectionClause projection() {
        ProjectionKind kind = dice.pick(ProjectionKind.values());
        return new ProjectionClause(
                kind, kind == ProjectionKind.INCLUDE ? dice.list(1, 2, dice::name) : List.of(), NONE);
    }

    private Option option() {
        return new Option(dice.name(), expressions.expression(2), NONE);
    }

    private Alteration alteration() {
        return switch (dice.number(13)) {
            case 8 -> new Alteration.SetIndexOptions(dice.name(), dice.list(1, 3, this::option), NONE);
            case 0 -> new AddColumn(dice.chance(30), column(), Optional.empty(), NONE);
            case 1 -> new DropColumn(dice.chance(30), dice.name(), dice.chance(30), NONE);
            case 2 -> new AddIndex(index(), NONE);
            case 3 -> new DropTableIndex(dice.chance(30), dice.name(), NONE);
            case 4 -> new SetOptions(dice.list(1, 3, this::option), NONE);
            case 5 -> new Alteration.AddConstraint(false, constraint(), NONE);
            case 6 -> new SetDefault(dice.name(), column().defaultValue(), NONE);
            case 7 -> new Alteration.SetNotNull(dice.name(), dice.chance(50), NONE);
            case 9 -> new Alteration.RenameColumn(dice.name(), dice.name(), NONE);
            case 10 ->
                new Alteration.ChangeType(
                        dice.name(), expressions.type(), dice.maybe(50, () -> expressions.expression(2)), NONE);
            case 11 -> new Alteration.DropConstraint(dice.chance(30), Optional.of(dice.name()), dice.chance(30), NONE);
            default -> new RenameTo(dice.name(), NONE);
        };
    }

    private Statement session() {
        return switch (dice.number(12)) {
            case 0 ->
                dice.chance(50)
                        ? new ShowTables(dice.maybe(50, dice::text), NONE)
                        : new ShowFunctions(dice.maybe(50, dice::text), NONE);
            case 1 -> new ShowIndexes(dice.maybe(50, dice::name), NONE);
            case 2 -> new ShowCreateTable(dice.name(), NONE);
            case 3 -> dice.chance(50) ? new Describe(dice.name(), NONE) : ofLocks();
            case 4 ->
                new Begin(
                        dice.maybe(50, () -> dice.chance(50)),
                        dice.maybe(50, () -> dice.pick(Statement.IsolationLevel.values())),
                        NONE);
            case 5 -> dice.chance(50) ? new Commit(dice.chance(50), NONE) : setTransaction();
            case 6 -> dice.chance(50) ? new Rollback(dice.chance(50), NONE) : ofSession();
            case 7 -> new Savepoint(dice.name(), NONE);
            case 8 -> new RollbackTo(dice.name(), NONE);
            case 9 -> new ShowViews(dice.maybe(50, dice::text), NONE);
            case 10 -> new ShowCreateView(dice.name(), NONE);
            default -> new ReleaseSavepoint(dice.name(), NONE);
        };
    }

    private Statement rename() {
        if (dice.chance(33)) {
            return new Statement.RenameIndex(dice.chance(30), dice.name(), dice.name(), NONE);
        }
        return dice.chance(50)
                ? new Statement.RenameView(dice.chance(30), dice.name(), dice.name(), NONE)
                : new Statement.RenameSequence(dice.chance(30), dice.name(), dice.name(), NONE);
    }

    private Statement ofLocks() {
        return dice.chance(50)
                ? ofSession()
                : new Statement.LockTables(List.of(dice.name(), dice.name()), "ROW SHARE", dice.chance(50), NONE);
    }

    private Statement ofSession() {
        String name = dice.name().text();
        return dice.pick(new Statement[] {
            new Statement.SetSettings(
                    List.of(new Statement.SettingValue("timezone", dice.maybe(50, () -> name))), dice.chance(30), NONE),
            new Statement.CreateDatabase(dice.chance(50), dice.name(), List.of(), NONE),
            new Statement.AlterDatabase(
                    Optional.of("shop"), Optional.of(new Statement.SettingValue("dialect", Optional.of("sql"))), NONE),
            new Statement.DropDatabase(dice.chance(50), dice.name(), dice.chance(50), NONE),
            new Statement.ShowSetting(dice.maybe(50, () -> "partita.dialect"), NONE),
            new Statement.Do(new Expression.StringLiteral("BEGIN RAISE 'no'; END", NONE), NONE),
            new Statement.DeclareCursor(name, dice.chance(50), "SELECT 1", NONE),
            new Statement.FetchCursor(name, dice.chance(50) ? 7 : Long.MAX_VALUE, dice.chance(50), NONE),
            new Statement.Discard(Statement.Discarded.CURSORS, Optional.of(name), NONE),
            new Statement.Discard(dice.pick(Statement.Discarded.values()), Optional.empty(), NONE)
        });
    }

    private ViewRules.Rule ruleOfView() {
        Expression value = expressions.expression(2);
        if (dice.chance(40)) {
            return new ViewRules.Equation(
                    dice.name(), value, dice.maybe(50, () -> expressions.expression(2)), dice.chance(50), NONE);
        }
        if (dice.chance(30)) {
            return new ViewRules.Typed(dice.name(), expressions.type(), NONE);
        }
        if (dice.chance(50)) {
            return new ViewRules.Given(dice.name(), dice.pick(ViewRules.Purpose.values()), value, NONE);
        }
        return dice.chance(50) ? new ViewRules.Condition(value, NONE) : new ViewRules.Unexplained(dice.name(), NONE);
    }

    private Statement ofJob() {
        if (dice.chance(25)) {
            return new Statement.CheckView(
                    dice.chance(50),
                    queries.hints(),
                    dice.name(),
                    dice.maybe(50, () -> expressions.expression(2)),
                    NONE);
        }
        if (dice.chance(33)) {
            return new Statement.ShowJobs(dice.maybe(50, dice::name), NONE);
        }
        return dice.chance(50)
                ? new Statement.DropJob(dice.chance(50), dice.name(), NONE)
                : new Statement.UndoJob(queries.hints(), dice.name(), NONE);
    }
}
