package io.partita.jdbc;

import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.result.ResultRows;
import io.partita.jdbc.result.ScrollableRows;
import java.sql.SQLException;
import java.util.concurrent.locks.ReentrantLock;

/** The moves of a result set, and where it stands. */
abstract class ResultSetPosition extends ResultSetValues {
    private final ResultRows rows;
    private final ReentrantLock lock;

    /** @param lock of the statement, which orders reading and closing */
    ResultSetPosition(ResultRows rows, ReentrantLock lock) {
        this.rows = rows;
        this.lock = lock;
    }

    abstract void requireOpen() throws SQLException;

    /** Discards the values that were not written yet. */
    abstract void leaveRow();

    /** Reports a failure of the cursor. */
    abstract SQLException failed(RuntimeException failure);

    final ResultRows rows() {
        return rows;
    }

    final ReentrantLock lock() {
        return lock;
    }

    /** A call that may read from the cursor. */
    private interface Step {
        boolean on(ResultRows rows) throws SQLException;
    }

    private boolean locked(Step step) throws SQLException {
        lock.lock();
        try {
            requireOpen();
            return step.on(rows);
        } catch (RuntimeException failure) {
            throw failed(failure);
        } finally {
            lock.unlock();
        }
    }

    private static ScrollableRows scrollable(ResultRows rows) throws SQLException {
        if (rows instanceof ScrollableRows scrollable) {
            return scrollable;
        }
        throw SqlErrors.unsupported(
                "scrolling a result set that is forward only (create the statement with TYPE_SCROLL_INSENSITIVE)");
    }

    private boolean moveTo(long row) throws SQLException {
        leaveRow();
        return locked(all -> scrollable(all).absolute(row));
    }

    @Override
    public final boolean next() throws SQLException {
        leaveRow();
        return locked(ResultRows::next);
    }

    @Override
    public final boolean relative(int count) throws SQLException {
        leaveRow();
        return locked(all -> scrollable(all).relative(count));
    }

    @Override
    public final boolean previous() throws SQLException {
        return relative(-1);
    }

    @Override
    public final boolean absolute(int row) throws SQLException {
        return moveTo(row);
    }

    @Override
    public final boolean first() throws SQLException {
        return moveTo(1);
    }

    @Override
    public final boolean last() throws SQLException {
        return moveTo(-1);
    }

    @Override
    public final void beforeFirst() throws SQLException {
        moveTo(0);
    }

    @Override
    public final void afterLast() throws SQLException {
        moveTo(Long.MAX_VALUE);
    }

    @Override
    public final boolean isBeforeFirst() throws SQLException {
        return locked(ResultRows::isBeforeFirst);
    }

    @Override
    public final boolean isAfterLast() throws SQLException {
        return locked(ResultRows::isAfterLast);
    }

    @Override
    public final boolean isFirst() throws SQLException {
        return getRow() == 1;
    }

    @Override
    public final boolean isLast() throws SQLException {
        return locked(all -> scrollable(all).isLast());
    }

    @Override
    public final int getRow() throws SQLException {
        requireOpen();
        return SessionStatement.asInt(rows.row());
    }

    @Override
    public final int getType() throws SQLException {
        requireOpen();
        return rows instanceof ScrollableRows ? TYPE_SCROLL_INSENSITIVE : TYPE_FORWARD_ONLY;
    }
}
