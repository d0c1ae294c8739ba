package io.partita.planner.binder;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.Plan.TransactionStep;
import io.partita.planner.values.session.Isolation;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** BEGIN, SET TRANSACTION, COMMIT, ROLLBACK and savepoints, which a session executes by itself. */
final class TransactionBinder {

    private TransactionBinder() {}

    /** Null if the statement is none of them. */
    static @Nullable Plan bind(Statement statement) {
        if (statement instanceof Statement.Begin begin) {
            return new Plan.Transacting(
                    begin.readOnly()
                            .map(only -> only ? TransactionStep.BEGIN_READ_ONLY : TransactionStep.BEGIN_READ_WRITE)
                            .orElse(TransactionStep.BEGIN),
                    null,
                    begin.isolation().map(TransactionBinder::isolation).orElse(null));
        } else if (statement instanceof Statement.SetTransaction set) {
            return new Plan.Transacting(
                    set.readOnly()
                            .map(only -> only ? TransactionStep.SET_READ_ONLY : TransactionStep.SET_READ_WRITE)
                            .orElse(TransactionStep.SET_ISOLATION),
                    null,
                    set.isolation().map(TransactionBinder::isolation).orElse(null));

        } else if (statement instanceof Statement.Empty) {
            return new Plan.Transacting(TransactionStep.NONE, null);
        } else if (statement instanceof Statement.Commit commit) {
            return new Plan.Transacting(TransactionStep.COMMIT, null, null, commit.chains());
        } else if (statement instanceof Statement.Rollback rollback) {
            return new Plan.Transacting(TransactionStep.ROLLBACK, null, null, rollback.chains());
        } else if (statement instanceof Statement.Savepoint savepoint) {
            return new Plan.Transacting(TransactionStep.SAVEPOINT, name(savepoint.name()));
        } else if (statement instanceof Statement.RollbackTo rollback) {
            return new Plan.Transacting(TransactionStep.ROLLBACK_TO, name(rollback.name()));
        } else if (statement instanceof Statement.ReleaseSavepoint release) {
            return new Plan.Transacting(TransactionStep.RELEASE, name(release.name()));
        }
        return null;
    }

    private static Isolation isolation(Statement.IsolationLevel level) {
        return switch (level) {
            case READ_UNCOMMITTED, READ_COMMITTED -> Isolation.READ_COMMITTED;
            case REPEATABLE_READ, SERIALIZABLE -> Isolation.SERIALIZABLE;
        };
    }

    /** Without quotes the case does not matter. */
    private static String name(Identifier identifier) {
        return identifier.quoted() ? identifier.text() : identifier.text().toLowerCase(Locale.ROOT);
    }
}
