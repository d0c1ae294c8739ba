package io.partita.planner.bind;

import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Statement;
import io.partita.planner.bind.context.BindingRefusals;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.function.TimeZones;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.Plan.TransactionStep;
import io.partita.planner.model.session.Isolation;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** BEGIN, SET TRANSACTION, COMMIT, ROLLBACK, savepoints, SET lock_timeout and SET TIME ZONE, which a session executes by itself. */
final class TransactionBinder {
    /** A day, as for the property lockTimeout. */
    private static final long LONGEST_WAIT_MILLIS = 86_400_000;

    private TransactionBinder() {}

    /** Null if the statement is none of them. */
    static @Nullable Plan bind(Statement statement) {
        if (statement instanceof Statement.Begin begin) {
            return new Plan.Transacting(
                    begin.readOnly() ? TransactionStep.BEGIN_READ_ONLY : TransactionStep.BEGIN,
                    null,
                    begin.isolation().map(TransactionBinder::isolation).orElse(null));
        } else if (statement instanceof Statement.SetTransaction set) {
            return new Plan.Transacting(
                    set.readOnly()
                            .map(only -> only ? TransactionStep.SET_READ_ONLY : TransactionStep.SET_READ_WRITE)
                            .orElse(TransactionStep.SET_ISOLATION),
                    null,
                    set.isolation().map(TransactionBinder::isolation).orElse(null));
        } else if (statement instanceof Statement.SetTimeout set) {
            return new Plan.SettingTimeout(
                    set.isOfStatements(),
                    set.millis()
                            .filter(millis -> millis > 0 || !set.isOfStatements())
                            .map(millis -> Duration.ofMillis(
                                    millis == 0 ? LONGEST_WAIT_MILLIS : Math.min(millis, LONGEST_WAIT_MILLIS)))
                            .orElse(null),
                    set.endsWithTransaction());
        } else if (statement instanceof Statement.Empty) {
            return new Plan.Transacting(TransactionStep.NONE, null);
        } else if (statement instanceof Statement.Commit) {
            return new Plan.Transacting(TransactionStep.COMMIT, null);
        } else if (statement instanceof Statement.Rollback) {
            return new Plan.Transacting(TransactionStep.ROLLBACK, null);
        } else if (statement instanceof Statement.Savepoint savepoint) {
            return new Plan.Transacting(TransactionStep.SAVEPOINT, name(savepoint.name()));
        } else if (statement instanceof Statement.RollbackTo rollback) {
            return new Plan.Transacting(TransactionStep.ROLLBACK_TO, name(rollback.name()));
        } else if (statement instanceof Statement.ReleaseSavepoint release) {
            return new Plan.Transacting(TransactionStep.RELEASE, name(release.name()));
        } else if (statement instanceof Statement.SetTimeZone set) {
            try {
                return new Plan.SettingTimeZone(
                        set.zone().map(TimeZones::zone).orElse(null), set.endsWithTransaction());
            } catch (QueryException unknown) {
                throw BindingRefusals.at(unknown, set.position());
            }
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
