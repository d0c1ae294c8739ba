package io.partita.pgwire.query;

import io.partita.jdbc.DirectConnection;
import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.setting.ClientSettings;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.session.Isolation;
import java.sql.SQLException;

/**
 * PostgreSQL's transaction blocks. Within a block the connection has no auto-commit, so the block goes on after a definition that
 * no rollback undoes.
 */
final class TransactionBlock {
    private final DirectConnection connection;
    private final ClientSettings settings;
    private final Activity activity;
    private final NamedObjects objects;
    private State state = State.NONE;

    private enum State {
        NONE,
        /** The statements of one Query, or those before a Sync. */
        IMPLICIT,
        EXPLICIT
    }

    TransactionBlock(DirectConnection connection, ClientSettings settings, Activity activity, NamedObjects objects) {
        this.connection = connection;
        this.settings = settings;
        this.activity = activity;
        this.objects = objects;
    }

    /** The letter of ReadyForQuery. */
    char status() {
        return state != State.EXPLICIT ? 'I' : connection.isAborted() ? 'E' : 'T';
    }

    boolean isOpen() {
        return state != State.NONE;
    }

    boolean isExplicit() {
        return state == State.EXPLICIT;
    }

    /** Opens an implicit block, unless the statement can commit by itself, which is cheaper. */
    void beforeStatement(boolean isLast) throws SQLException {
        if (state == State.NONE && (!isLast || settings.isReadOnlyByDefault() || settings.isSerializableByDefault())) {
            open();
        }
    }

    private void open() throws SQLException {
        connection.jdbc().setAutoCommit(false);
        state = State.IMPLICIT;
        if (settings.isReadOnlyByDefault() || settings.isSerializableByDefault()) {
            connection.setTransaction(new Plan.Transacting(
                    settings.isReadOnlyByDefault()
                            ? Plan.TransactionStep.SET_READ_ONLY
                            : Plan.TransactionStep.SET_ISOLATION,
                    null,
                    settings.isSerializableByDefault() ? Isolation.SERIALIZABLE : null));
        }
    }

    /** Executes BEGIN, COMMIT or ROLLBACK, and returns false for any other step. */
    boolean execute(Plan.Transacting control) throws SQLException {
        switch (control.step()) {
            case BEGIN, BEGIN_READ_ONLY, BEGIN_READ_WRITE -> begin(control);
            case COMMIT, ROLLBACK -> {
                Plan.Transacting modes = connection.modes();
                if (!isExplicit() && control.chains()) {
                    throw WireError.NO_TRANSACTION.of("AND CHAIN needs a transaction; BEGIN one");
                } else if (!isExplicit()) {
                    activity.warn(WireError.NO_TRANSACTION.state(), "there is no transaction in progress");
                }
                end(control.step() == Plan.TransactionStep.COMMIT);
                if (control.chains()) {
                    open();
                    state = State.EXPLICIT;
                    connection.setTransaction(modes);
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void begin(Plan.Transacting begin) throws SQLException {
        connection.requireNotAborted();
        if (isExplicit()) {
            activity.warn(WireError.IN_TRANSACTION.state(), "there is already a transaction in progress");
        } else if (!isOpen()) {
            open();
        }
        state = State.EXPLICIT;
        Plan.TransactionStep step = Plan.TransactionStep.SET_ISOLATION;
        if (begin.step() == Plan.TransactionStep.BEGIN_READ_ONLY) {
            step = Plan.TransactionStep.SET_READ_ONLY;
        } else if (settings.isReadOnlyByDefault() && begin.step() == Plan.TransactionStep.BEGIN_READ_WRITE) {
            step = Plan.TransactionStep.SET_READ_WRITE;
        }
        if (step != Plan.TransactionStep.SET_ISOLATION || begin.isolation() != null) {
            connection.setTransaction(new Plan.Transacting(step, null, begin.isolation()));
        }
    }

    /** Commits an implicit block, at the end of a Query or at a Sync. */
    void finishRequest() throws SQLException {
        if (!isExplicit()) {
            end(true);
        }
    }

    void fail(SQLException failure) throws SQLException {
        if (isExplicit()) {
            connection.abort(failure);
        } else {
            end(false);
        }
    }

    private void end(boolean wantsCommit) throws SQLException {
        boolean commits = wantsCommit && !connection.isAborted();
        boolean wasOpen = isOpen();
        state = State.NONE;

        try {
            objects.endTransaction(commits);
            if (wasOpen && commits) {
                connection.jdbc().commit();
            }
        } finally {
            if (wasOpen) {
                connection.rollback(warning -> activity.warn(warning.sqlState(), warning.message()));
                connection.jdbc().setAutoCommit(true);
            }
        }
    }
}
