package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.Begin;
import io.partita.parser.syntax.Statement.Commit;
import io.partita.parser.syntax.Statement.Describe;
import io.partita.parser.syntax.Statement.ExistsCheck;
import io.partita.parser.syntax.Statement.Explain;
import io.partita.parser.syntax.Statement.ExplainFormat;
import io.partita.parser.syntax.Statement.QueryStatement;
import io.partita.parser.syntax.Statement.ReleaseSavepoint;
import io.partita.parser.syntax.Statement.Rollback;
import io.partita.parser.syntax.Statement.RollbackTo;
import io.partita.parser.syntax.Statement.Savepoint;
import io.partita.parser.syntax.Statement.ShowCreateTable;
import io.partita.parser.syntax.Statement.ShowCreateView;
import io.partita.parser.syntax.Statement.ShowFunctions;
import io.partita.parser.syntax.Statement.ShowIndexes;
import io.partita.parser.syntax.Statement.ShowSequences;
import io.partita.parser.syntax.Statement.ShowTables;
import io.partita.parser.syntax.Statement.ShowViews;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Statements: which one it is, and the ones that are made of words and names alone. */
final class StatementBuilder {
    private final Source source;
    private final Builders builders;

    StatementBuilder(Source source, Builders builders) {
        this.source = source;
        this.builders = builders;
    }

    Statement text(PartitaParser.TextContext context) {
        ParserRuleContext statement = (ParserRuleContext) context.statement().getChild(0);
        Position position = source.position(statement);
        return switch (statement.getRuleIndex()) {
            case PartitaParser.RULE_dataStatement -> data((PartitaParser.DataStatementContext) statement);
            case PartitaParser.RULE_explain -> explain((PartitaParser.ExplainContext) statement);
            case PartitaParser.RULE_copy ->
                new CopyBuilder(source, builders).copy((PartitaParser.CopyContext) statement);
            case PartitaParser.RULE_create -> builders.definitions().create((PartitaParser.CreateContext) statement);
            case PartitaParser.RULE_drop -> {
                PartitaParser.DropContext drop = (PartitaParser.DropContext) statement;
                if (drop.JOB() != null) {
                    yield new Statement.DropJob(!drop.ifExists().isEmpty(), name(drop.identifier(0)), position);
                }
                yield drop.BACKUP() == null
                        ? builders.definitions().drop(drop)
                        : new Statement.DropBackup(
                                !drop.ifExists().isEmpty(),
                                string(drop.STRING()).orElseThrow(),
                                position);
            }
            case PartitaParser.RULE_alter -> builders.definitions().alter((PartitaParser.AlterContext) statement);
            case PartitaParser.RULE_comment -> builders.definitions().comment((PartitaParser.CommentContext) statement);
            case PartitaParser.RULE_refresh -> builders.definitions().refresh((PartitaParser.RefreshContext) statement);
            case PartitaParser.RULE_undo -> {
                PartitaParser.UndoContext undo = (PartitaParser.UndoContext) statement;
                yield new Statement.UndoJob(builders.queries().hints(undo.hints()), name(undo.identifier()), position);
            }
            case PartitaParser.RULE_analyze ->
                new Statement.Analyze(
                        ((PartitaParser.AnalyzeContext) statement)
                                .identifier().stream().map(this::name).toList(),
                        position);
            case PartitaParser.RULE_checkTable ->
                new ViewRuleBuilder(source, builders).check((PartitaParser.CheckTableContext) statement);
            case PartitaParser.RULE_backup -> {
                PartitaParser.BackupContext backup = (PartitaParser.BackupContext) statement;
                yield new Statement.CreateBackup(
                        Optional.ofNullable(backup.identifier()).map(this::name), string(backup.STRING()), position);
            }
            case PartitaParser.RULE_restore -> restore((PartitaParser.RestoreContext) statement);
            case PartitaParser.RULE_show -> show((PartitaParser.ShowContext) statement);
            case PartitaParser.RULE_describe ->
                new Describe(name(((PartitaParser.DescribeContext) statement).identifier()), position);
            case PartitaParser.RULE_begin -> begin((PartitaParser.BeginContext) statement, position);
            case PartitaParser.RULE_setTransaction ->
                modes(((PartitaParser.SetTransactionContext) statement).modes(), position);
            case PartitaParser.RULE_setConstraints -> {
                PartitaParser.SetConstraintsContext set = (PartitaParser.SetConstraintsContext) statement;
                yield new Statement.SetConstraints(
                        builders.names().names(set.identifier()), set.DEFERRED() != null, position);
            }
            case PartitaParser.RULE_commit -> new Commit(chains(statement), position);
            case PartitaParser.RULE_rollback -> rollback((PartitaParser.RollbackContext) statement);
            case PartitaParser.RULE_savepoint ->
                new Savepoint(name(((PartitaParser.SavepointContext) statement).identifier()), position);
            case PartitaParser.RULE_release ->
                new ReleaseSavepoint(name(((PartitaParser.ReleaseContext) statement).identifier()), position);
            default -> throw unknown(statement);
        };
    }

    private Statement data(PartitaParser.DataStatementContext context) {
        ParserRuleContext statement = (ParserRuleContext) context.getChild(0);
        return switch (statement.getRuleIndex()) {
            case PartitaParser.RULE_query -> {
                Query query = builders.queries().query((PartitaParser.QueryContext) statement);
                yield query.body() instanceof Query.Effect locking
                        ? locking.statement()
                        : new QueryStatement(query, query.position());
            }
            case PartitaParser.RULE_write -> builders.writes().write((PartitaParser.WriteContext) statement);
            case PartitaParser.RULE_truncate -> builders.writes().truncate((PartitaParser.TruncateContext) statement);
            case PartitaParser.RULE_repair ->
                new ViewRuleBuilder(source, builders).repair((PartitaParser.RepairContext) statement);
            case PartitaParser.RULE_exists ->
                new ExistsCheck(
                        builders.queries().query(((PartitaParser.ExistsContext) statement).query()),
                        source.position(statement));
            default -> throw unknown(statement);
        };
    }

    /** A query that has a locking clause. */
    Statement locking(PartitaParser.QueryContext context) {
        Query query = builders.queries().unlocked(context);
        PartitaParser.LockingContext clause = context.lock;
        PartitaParser.LimitsContext bounds = context.after;
        return new Statement.LockingQuery(
                bounds == null ? query : builders.queries().bounded(query, bounds),
                clause.UPDATE() != null,
                clause.NO() != null,
                clause.identifier().stream().map(this::name).toList(),
                clause.NOWAIT() != null
                        ? Optional.of(0)
                        : Optional.ofNullable(clause.INTEGER()).map(this::seconds),
                clause.LOCKED() != null,
                query.position());
    }

    /** More than the range of an int is as good as for ever. */
    private int seconds(TerminalNode number) {
        return new BigInteger(source.text(number.getSymbol()))
                .min(BigInteger.valueOf(Integer.MAX_VALUE))
                .intValueExact();
    }

    private static IllegalStateException unknown(ParserRuleContext context) {
        return new IllegalStateException("no statement: " + PartitaParser.ruleNames[context.getRuleIndex()]);
    }

    private Explain explain(PartitaParser.ExplainContext context) {
        boolean analyzes = context.ANALYZE() != null;
        ExplainFormat format = ExplainFormat.TEXT;
        List<String> idle = new ArrayList<>();
        for (PartitaParser.ExplainOptionContext option : context.explainOption()) {
            String name = option.getStart().getText().toUpperCase(Locale.ROOT);
            switch (name) {
                case "FORMAT" -> format = format(option.getStop());
                case "ANALYZE" -> analyzes = isOn(option.truth);

                case "VERBOSE", "COSTS", "SETTINGS", "BUFFERS", "WAL", "TIMING", "SUMMARY" ->
                    idle.add(isOn(option.truth) ? name : name + " FALSE");
                default -> throw source.failure(option.getStart(), "the options of EXPLAIN are ANALYZE and FORMAT");
            }
        }
        return new Explain(analyzes, format, idle, data(context.dataStatement()), source.position(context));
    }

    private boolean isOn(@Nullable Token truth) {
        return truth == null
                || switch (truth.getText().toUpperCase(Locale.ROOT)) {
                    case "TRUE", "ON" -> true;
                    case "FALSE", "OFF" -> false;
                    default -> throw source.failure(truth, "an option of EXPLAIN is TRUE, FALSE, ON or OFF");
                };
    }

    private ExplainFormat format(Token name) {
        return Stream.of(ExplainFormat.values())
                .filter(format -> format.name().equalsIgnoreCase(name.getText()))
                .findFirst()
                .orElseThrow(() -> source.failure(name, "the format of a plan is TEXT, JSON or XML"));
    }

    private Optional<String> string(@Nullable TerminalNode literal) {
        return Optional.ofNullable(literal).map(text -> LiteralBuilder.unquote(source.text(text.getSymbol())));
    }

    private Statement restore(PartitaParser.RestoreContext context) {
        return new Statement.Restore(
                IntStream.range(0, context.sources.size())
                        .mapToObj(i ->
                                new Statement.RestoredTable(name(context.sources.get(i)), name(context.targets.get(i))))
                        .toList(),
                Optional.ofNullable(context.arithmetic()).map(builders.expressions()::arithmetic),
                context.BACKUP() == null
                        ? Optional.empty()
                        : Optional.of(string(context.STRING()).orElse("")),
                source.position(context));
    }

    private Statement show(PartitaParser.ShowContext context) {
        Position position = source.position(context);
        Optional<String> like = string(context.STRING());
        if (context.TABLES() != null) {
            return new ShowTables(like, position);
        } else if (context.VIEWS() != null) {
            return new ShowViews(like, position);
        } else if (context.SEQUENCES() != null) {
            return new ShowSequences(position);
        } else if (context.VIEW() != null) {
            return new ShowCreateView(name(context.identifier()), position);
        } else if (context.FUNCTIONS() != null) {
            return new ShowFunctions(like, position);
        }
        Optional<Identifier> table = Optional.ofNullable(context.identifier()).map(this::name);
        if (context.BACKUPS() != null) {
            return new Statement.ShowBackups(table, position);
        } else if (context.JOBS() != null || context.JOB() != null) {
            return new Statement.ShowJobs(table, position);
        } else if (context.CAPACITY() != null) {
            return new Statement.ShowReport(Statement.TableReport.CAPACITY, table, position);
        } else if (context.HOT() != null) {
            return new Statement.ShowReport(Statement.TableReport.HOT_KEYS, table, position);
        } else if (context.REPLICAS() != null) {
            return new Statement.ShowReport(Statement.TableReport.REPLICAS, table, position);
        } else if (context.MIRRORS() != null) {
            return new Statement.ShowReport(Statement.TableReport.MIRRORS, table, position);
        } else if (context.PARTITIONS() != null) {
            return new Statement.ShowReport(Statement.TableReport.PARTITIONS, table, position);
        } else if (context.NODES() != null) {
            return new Statement.ShowReport(Statement.TableReport.NODES, table, position);
        } else if (context.STATISTICS() != null) {
            return new Statement.ShowReport(Statement.TableReport.STATISTICS, table, position);
        } else if (context.ENTITIES() != null) {
            return new Statement.ShowReport(Statement.TableReport.ENTITIES, table, position);
        } else if (context.SCALING() != null) {
            return new Statement.ShowReport(Statement.TableReport.SCALING, table, position);
        }
        return context.INDEXES() != null
                ? new ShowIndexes(table, position)
                : new ShowCreateTable(table.orElseThrow(), position);
    }

    private Statement rollback(PartitaParser.RollbackContext context) {
        Position position = source.position(context);
        return context.identifier() == null
                ? new Rollback(chains(context), position)
                : new RollbackTo(name(context.identifier()), position);
    }

    private Identifier name(PartitaParser.IdentifierContext context) {
        return builders.names().name(context);
    }

    private static boolean chains(ParserRuleContext ending) {
        return ending.stop.getType() == PartitaParser.CHAIN && ending.getToken(PartitaParser.NO, 0) == null;
    }

    private static Begin begin(PartitaParser.BeginContext context, Position position) {
        if (context.modes() == null) {
            return new Begin(Optional.empty(), Optional.empty(), position);
        }
        Statement.SetTransaction modes = modes(context.modes(), position);
        return new Begin(modes.readOnly(), modes.isolation(), position);
    }

    /** Of two modes of one kind, the last counts. */
    static Statement.SetTransaction modes(PartitaParser.ModesContext modes, Position position) {
        Optional<Boolean> readOnly = Optional.empty();
        Optional<Statement.IsolationLevel> isolation = Optional.empty();
        for (PartitaParser.TransactionModeContext mode : modes.transactionMode()) {
            if (mode.isolation() != null) {
                isolation = Optional.of(level(mode.isolation()));
            } else if (mode.READ() != null) {
                readOnly = Optional.of(mode.ONLY() != null);
            }
        }
        return new Statement.SetTransaction(readOnly, isolation, position);
    }

    private static Statement.IsolationLevel level(PartitaParser.IsolationContext context) {
        return switch (context.stop.getType()) {
            case PartitaParser.UNCOMMITTED -> Statement.IsolationLevel.READ_UNCOMMITTED;
            case PartitaParser.COMMITTED -> Statement.IsolationLevel.READ_COMMITTED;
            case PartitaParser.READ -> Statement.IsolationLevel.REPEATABLE_READ;
            default -> Statement.IsolationLevel.SERIALIZABLE;
        };
    }
}
