package io.partita.parser;

import io.partita.parser.syntax.Statement;
import io.partita.parser.syntax.Statement.AlterTable;
import io.partita.parser.syntax.Statement.Begin;
import io.partita.parser.syntax.Statement.Commit;
import io.partita.parser.syntax.Statement.CreateIndex;
import io.partita.parser.syntax.Statement.CreateSequence;
import io.partita.parser.syntax.Statement.CreateTable;
import io.partita.parser.syntax.Statement.CreateView;
import io.partita.parser.syntax.Statement.Delete;
import io.partita.parser.syntax.Statement.Dependents;
import io.partita.parser.syntax.Statement.Describe;
import io.partita.parser.syntax.Statement.DropIndex;
import io.partita.parser.syntax.Statement.DropSequence;
import io.partita.parser.syntax.Statement.DropTable;
import io.partita.parser.syntax.Statement.DropView;
import io.partita.parser.syntax.Statement.ExistsCheck;
import io.partita.parser.syntax.Statement.Explain;
import io.partita.parser.syntax.Statement.ExplainFormat;
import io.partita.parser.syntax.Statement.Insert;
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
import io.partita.parser.syntax.Statement.Truncate;
import io.partita.parser.syntax.Statement.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Statements: which one it is, and the ones that are made of words and names alone. */
final class StatementDispatch {
    private static final Dispatch<StatementDispatch, Statement> CASES =
            session(definitions(types(data(Dispatch.over(Statement.class))))).complete();

    private final Formatters formatters;
    private final SqlText sql;

    StatementDispatch(Formatters formatters) {
        this.formatters = formatters;
        this.sql = formatters.text();
    }

    private static Dispatch<StatementDispatch, Statement> data(Dispatch<StatementDispatch, Statement> cases) {
        return cases.on(
                        QueryStatement.class,
                        (f, query) -> f.formatters.queries().query(query.query()))
                .on(Statement.LockingQuery.class, StatementDispatch::locking)
                .on(ExistsCheck.class, StatementDispatch::exists)
                .on(Insert.class, (f, insert) -> f.formatters.writes().insert(insert))
                .on(Update.class, (f, update) -> f.formatters.writes().update(update))
                .on(Delete.class, (f, delete) -> f.formatters.writes().delete(delete))
                .on(
                        Truncate.class,
                        (f, truncate) -> f.sql.add("TRUNCATE TABLE ")
                                .list(truncate.tables(), f.sql::name)
                                .addIf(truncate.restartsIdentity(), " RESTART IDENTITY")
                                .addIf(truncate.cascades(), " CASCADE"))
                .on(Statement.CopyFrom.class, (f, copy) -> f.formatters.writes().copyFrom(copy))
                .on(Statement.CopyTo.class, (f, copy) -> f.formatters.writes().copyTo(copy))
                .on(Statement.Merge.class, (f, merge) -> f.formatters.writes().merge(merge))
                .on(Statement.WriteWith.class, (f, with) -> {
                    f.sql.add("WITH ")
                            .list(with.with(), f.formatters.queries()::commonTable)
                            .add(" ");
                    f.statement(with.write());
                })
                .on(Explain.class, StatementDispatch::explain);
    }

    private static Dispatch<StatementDispatch, Statement> definitions(Dispatch<StatementDispatch, Statement> cases) {
        return cases.on(
                        CreateTable.class,
                        (f, table) -> f.formatters.definitions().createTable(table))
                .on(CreateIndex.class, (f, index) -> f.formatters.definitions().createIndex(index))
                .on(CreateView.class, (f, view) -> f.formatters.definitions().createView(view))
                .on(AlterTable.class, (f, table) -> f.formatters.definitions().alterTable(table))
                .on(
                        Statement.Comment.class,
                        (f, comment) -> f.formatters.definitions().comment(comment))
                .on(DropIndex.class, (f, index) -> f.formatters.definitions().dropIndex(index))
                .on(
                        DropTable.class,
                        (f, drop) -> f.sql.add("DROP TABLE ")
                                .addIf(drop.ifExists(), "IF EXISTS ")
                                .list(drop.tables(), f.sql::name)
                                .addIf(drop.dependents() != Dependents.IGNORE, " " + drop.dependents()))
                .on(
                        CreateSequence.class,
                        (f, create) -> f.formatters.definitions().createSequence(create))
                .on(
                        Statement.AlterSequence.class,
                        (f, alter) -> f.formatters.definitions().alterSequence(alter))
                .on(
                        Statement.CreateTableAs.class,
                        (f, table) -> f.formatters.definitions().createTableAs(table))
                .on(
                        Statement.OfMaterializedView.class,
                        (f, of) -> f.sql.add(
                                StatementFormatter.format(of.ofTable()).replaceFirst("TABLE", "MATERIALIZED VIEW")))
                .on(
                        Statement.RefreshView.class,
                        (f, refresh) -> f.sql.add("REFRESH MATERIALIZED VIEW ")
                                .addIf(refresh.isConcurrent(), "CONCURRENTLY ")
                                .name(refresh.view())
                                .addIf(!refresh.withData(), " WITH NO DATA"))
                .on(Statement.DropSeveral.class, StatementDispatch::dropSeveral)
                .on(Statement.Empty.class, (f, empty) -> f.sql.add("/* */"))
                .on(
                        Statement.RenameIndex.class,
                        (f, rename) -> f.formatters
                                .definitions()
                                .rename("INDEX", rename.ifExists(), rename.index(), rename.name()))
                .on(
                        Statement.RenameView.class,
                        (f, rename) -> f.formatters
                                .definitions()
                                .rename("VIEW", rename.ifExists(), rename.view(), rename.name()))
                .on(
                        Statement.RenameSequence.class,
                        (f, rename) -> f.formatters
                                .definitions()
                                .rename("SEQUENCE", rename.ifExists(), rename.sequence(), rename.name()))
                .on(Statement.AlterIndex.class, (f, alter) -> {
                    f.sql.add("ALTER INDEX ")
                            .addIf(alter.ifExists(), "IF EXISTS ")
                            .name(alter.index())
                            .add(" SET ");
                    f.formatters.definitions().options(alter.options());
                })
                .on(
                        Statement.CheckTable.class,
                        (f, check) -> f.sql.add("CHECK TABLE ").name(check.table()))
                .on(
                        Statement.CheckView.class,
                        (f, check) -> f.formatters.definitions().checkView(check))
                .on(Statement.WithoutEffect.class, (f, statement) -> f.sql.add(statement.text()))
                .on(
                        DropSequence.class,
                        (f, drop) -> f.sql.add("DROP SEQUENCE ")
                                .addIf(drop.ifExists(), "IF EXISTS ")
                                .name(drop.sequence())
                                .addIf(drop.cascades(), " CASCADE"))
                .on(
                        DropView.class,
                        (f, drop) -> f.sql.add("DROP VIEW ")
                                .addIf(drop.ifExists(), "IF EXISTS ")
                                .name(drop.view())
                                .addIf(drop.cascades(), " CASCADE"));
    }

    private static Dispatch<StatementDispatch, Statement> types(Dispatch<StatementDispatch, Statement> cases) {
        return cases.on(
                        Statement.CreateEnum.class,
                        (f, create) -> f.sql.add("CREATE TYPE ")
                                .name(create.type())
                                .add(" AS ENUM (")
                                .list(create.labels(), label -> f.sql.string(label.value()))
                                .add(")"))
                .on(Statement.CreateDomain.class, (f, create) -> {
                    f.sql.add("CREATE DOMAIN ");
                    f.formatters.definitions().column(create.declaration());
                })
                .on(Statement.AddLabel.class, (f, add) -> {
                    f.sql.add("ALTER TYPE ")
                            .name(add.type())
                            .add(" ADD VALUE ")
                            .addIf(add.ifNotExists(), "IF NOT EXISTS ")
                            .string(add.label().value());
                    add.neighbour()
                            .ifPresent(other -> f.sql.add(add.isBefore() ? " BEFORE " : " AFTER ")
                                    .string(other.value()));
                })
                .on(
                        Statement.RenameLabel.class,
                        (f, rename) -> f.sql.add("ALTER TYPE ")
                                .name(rename.type())
                                .add(" RENAME VALUE ")
                                .string(rename.label().value())
                                .add(" TO ")
                                .string(rename.newLabel().value()))
                .on(Statement.AlterDomain.class, (f, alter) -> new AlterationFormatter(f.formatters).domain(alter))
                .on(
                        Statement.RenameType.class,
                        (f, rename) -> f.formatters.definitions().rename("TYPE", false, rename.type(), rename.name()))
                .on(
                        Statement.DropType.class,
                        (f, drop) -> f.sql.add("DROP TYPE ")
                                .addIf(drop.ifExists(), "IF EXISTS ")
                                .list(drop.types(), f.sql::name)
                                .addIf(drop.cascades(), " CASCADE"));
    }

    private static Dispatch<StatementDispatch, Statement> session(Dispatch<StatementDispatch, Statement> cases) {
        return cases.on(ShowTables.class, StatementDispatch::showTables)
                .on(ShowFunctions.class, StatementDispatch::showFunctions)
                .on(ShowIndexes.class, StatementDispatch::showIndexes)
                .on(ShowSequences.class, (f, show) -> f.sql.add("SHOW SEQUENCES"))
                .on(Statement.ShowBackups.class, StatementDispatch::showBackups)
                .on(Statement.Analyze.class, StatementDispatch::analyze)
                .on(
                        Statement.ShowJobs.class,
                        (f, show) -> show.job()
                                .ifPresentOrElse(job -> f.sql.add("SHOW JOB ").name(job), () -> f.sql.add("SHOW JOBS")))
                .on(
                        Statement.DropJob.class,
                        (f, drop) -> f.sql.add("DROP JOB ")
                                .addIf(drop.ifExists(), "IF EXISTS ")
                                .name(drop.job()))
                .on(
                        Statement.CreateDatabase.class,
                        (f, create) -> f.formatters.definitions().createDatabase(create))
                .on(
                        Statement.DropDatabase.class,
                        (f, drop) -> f.sql.add("DROP DATABASE ")
                                .addIf(drop.ifExists(), "IF EXISTS ")
                                .name(drop.database())
                                .addIf(drop.forces(), " WITH (FORCE)"))
                .on(Statement.UndoJob.class, StatementDispatch::undo)
                .on(Statement.ShowReport.class, StatementDispatch::showReport)
                .on(Statement.CreateBackup.class, StatementDispatch::backup)
                .on(
                        Statement.DropBackup.class,
                        (f, drop) -> f.sql.add("DROP BACKUP ")
                                .addIf(drop.ifExists(), "IF EXISTS ")
                                .string(drop.name()))
                .on(Statement.Restore.class, StatementDispatch::restore)
                .on(ShowViews.class, StatementDispatch::showViews)
                .on(
                        ShowCreateView.class,
                        (f, show) -> f.sql.add("SHOW CREATE VIEW ").name(show.view()))
                .on(
                        ShowCreateTable.class,
                        (f, show) -> f.sql.add("SHOW CREATE TABLE ").name(show.table()))
                .on(Describe.class, (f, describe) -> f.sql.add("DESCRIBE ").name(describe.table()))
                .on(
                        Begin.class,
                        (f, begin) -> f.sql.add("BEGIN" + isolation(begin.isolation()) + access(begin.readOnly())))
                .on(Statement.SetSettings.class, (f, set) -> SessionFormatter.set(set, f.sql))
                .on(Statement.AlterDatabase.class, (f, alter) -> SessionFormatter.alter(alter, f.sql))
                .on(Statement.ShowSetting.class, (f, show) -> SessionFormatter.show(show, f.sql))
                .on(
                        Statement.Do.class,
                        (f, block) -> f.sql.add("DO ").string(block.body().value()))
                .on(Statement.DeclareCursor.class, (f, declare) -> SessionFormatter.declare(declare, f.sql))
                .on(Statement.FetchCursor.class, (f, fetch) -> SessionFormatter.fetch(fetch, f.sql))
                .on(Statement.Discard.class, (f, discard) -> SessionFormatter.discard(discard, f.sql))
                .on(
                        Statement.SetTransaction.class,
                        (f, set) -> f.sql.add("SET TRANSACTION" + isolation(set.isolation()) + access(set.readOnly()))
                                .addIf(
                                        set.readOnly().isEmpty()
                                                && set.isolation().isEmpty(),
                                        " DEFERRABLE"))
                .on(
                        Statement.SetConstraints.class,
                        (f, set) -> f.sql.add("SET CONSTRAINTS ")
                                .addIf(set.names().isEmpty(), "ALL")
                                .list(set.names(), f.sql::name)
                                .add(set.defers() ? " DEFERRED" : " IMMEDIATE"))
                .on(
                        Statement.LockTables.class,
                        (f, lock) -> f.sql.add("LOCK TABLE ")
                                .list(lock.tables(), f.sql::name)
                                .add(" IN " + lock.mode() + " MODE")
                                .addIf(!lock.waits(), " NOWAIT"))
                .on(Commit.class, (f, commit) -> f.sql.add("COMMIT").addIf(commit.chains(), " AND CHAIN"))
                .on(Rollback.class, (f, rollback) -> f.sql.add("ROLLBACK").addIf(rollback.chains(), " AND CHAIN"))
                .on(Savepoint.class, (f, savepoint) -> f.sql.add("SAVEPOINT ").name(savepoint.name()))
                .on(RollbackTo.class, (f, rollback) -> f.sql.add("ROLLBACK TO ").name(rollback.name()))
                .on(
                        ReleaseSavepoint.class,
                        (f, release) -> f.sql.add("RELEASE ").name(release.name()));
    }

    void statement(Statement statement) {
        CASES.run(this, statement);
    }

    private static String access(Optional<Boolean> readOnly) {
        return readOnly.map(only -> only ? " READ ONLY" : " READ WRITE").orElse("");
    }

    private static String isolation(Optional<Statement.IsolationLevel> isolation) {
        return isolation
                .map(level -> " ISOLATION LEVEL " + level.name().replace('_', ' '))
                .orElse("");
    }

    private void locking(Statement.LockingQuery locking) {
        formatters.queries().query(locking.query());
        sql.add(locking.keepsKeys() ? " FOR NO KEY UPDATE" : locking.exclusive() ? " FOR UPDATE" : " FOR SHARE");
        for (int i = 0; i < locking.tables().size(); i++) {
            sql.add(i == 0 ? " OF " : ", ").name(locking.tables().get(i));
        }
        locking.waitSeconds().ifPresent(seconds -> sql.add(seconds == 0 ? " NOWAIT" : " WAIT " + seconds));
        sql.addIf(locking.skipLocked(), " SKIP LOCKED");
    }

    private void dropSeveral(Statement.DropSeveral several) {
        Statement first = several.drops().get(0);
        statement(
                first instanceof DropSequence drop
                        ? new DropSequence(drop.ifExists(), drop.sequence(), false, drop.position())
                        : first instanceof DropView drop
                                ? new DropView(drop.ifExists(), drop.view(), false, drop.position())
                                : first);
        several.drops().stream()
                .skip(1)
                .forEach(drop -> sql.add(", ")
                        .name(
                                drop instanceof DropIndex index
                                        ? index.index()
                                        : drop instanceof DropView view
                                                ? view.view()
                                                : ((DropSequence) drop).sequence()));
        sql.addIf(
                (first instanceof DropSequence drop && drop.cascades())
                        || (first instanceof DropView view && view.cascades()),
                " CASCADE");
    }

    private void exists(ExistsCheck exists) {
        sql.add("EXISTS (");
        formatters.queries().query(exists.query());
        sql.add(")");
    }

    private void explain(Explain explain) {
        List<String> options = new ArrayList<>(explain.idleOptions());
        if (explain.format() != ExplainFormat.TEXT) {
            options.add(0, "FORMAT " + explain.format());
        }
        sql.add("EXPLAIN ")
                .addIf(explain.analyze(), "ANALYZE ")
                .addIf(!options.isEmpty(), "(" + String.join(", ", options) + ") ");
        statement(explain.statement());
    }

    private void showTables(ShowTables show) {
        sql.add("SHOW TABLES");
        show.like().ifPresent(pattern -> sql.add(" LIKE ").string(pattern));
    }

    private void showViews(ShowViews show) {
        sql.add("SHOW VIEWS");
        show.like().ifPresent(pattern -> sql.add(" LIKE ").string(pattern));
    }

    private void showFunctions(ShowFunctions show) {
        sql.add("SHOW FUNCTIONS");
        show.like().ifPresent(pattern -> sql.add(" LIKE ").string(pattern));
    }

    private void showIndexes(ShowIndexes show) {
        sql.add("SHOW INDEXES");
        show.table().ifPresent(table -> sql.add(" FROM ").name(table));
    }

    private void showBackups(Statement.ShowBackups show) {
        sql.add("SHOW BACKUPS");
        show.table().ifPresent(table -> sql.add(" FROM ").name(table));
    }

    private void undo(Statement.UndoJob undo) {
        sql.add("UNDO ");
        formatters.queries().hints(undo.hints());
        sql.add("JOB ").name(undo.job());
    }

    private void analyze(Statement.Analyze analyze) {
        sql.add("ANALYZE");
        for (int i = 0; i < analyze.tables().size(); i++) {
            sql.add(i == 0 ? " " : ", ").name(analyze.tables().get(i));
        }
    }

    private void showReport(Statement.ShowReport show) {
        sql.add("SHOW " + show.view().name().replace('_', ' '));
        show.table().ifPresent(table -> sql.add(" FROM ").name(table));
    }

    private void backup(Statement.CreateBackup backup) {
        backup.table().ifPresentOrElse(table -> sql.add("BACKUP TABLE ").name(table), () -> sql.add("BACKUP DATABASE"));
        backup.name().ifPresent(name -> sql.add(" AS ").string(name));
    }

    private void restore(Statement.Restore restore) {
        String before = "RESTORE TABLE ";
        for (Statement.RestoredTable table : restore.tables()) {
            sql.add(before).name(table.source()).add(" AS ").name(table.target());
            before = ", ";
        }
        restore.time().ifPresent(time -> {
            sql.add(" AT TIMESTAMP ");
            formatters.expressions().inParentheses(time);
        });
        sql.addIf(restore.backup().isPresent(), " FROM BACKUP");
        restore.backup()
                .filter(name -> !name.isEmpty())
                .ifPresent(name -> sql.add(" ").string(name));
    }
}
