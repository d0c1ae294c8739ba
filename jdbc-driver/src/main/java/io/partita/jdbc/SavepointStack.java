package io.partita.jdbc;

import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.values.session.SessionOptions;
import io.partita.session.SessionTransaction;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The savepoints of one transaction, in the order in which they were set. */
final class SavepointStack {
    private final SessionTransaction transaction;
    private final SettingValues settings;
    private final LastingDefinitions lasting;
    private final List<Entry> entries = new ArrayList<>();
    private int lastId;

    SavepointStack(SessionTransaction transaction, SettingValues settings, LastingDefinitions lasting) {
        this.lasting = lasting;
        this.settings = settings;
        this.transaction = transaction;
    }

    /** @param name null for one that has a number only */
    Savepoint set(@Nullable String name) throws SQLException {
        try {
            transaction.save(entries.size());
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
        Entry entry = new Entry(++lastId, name, settings.state(), lasting.definitions());
        entries.add(entry);
        return entry;
    }

    /** Takes back what was written since; the savepoint stays, later ones go. */
    void rollback(Savepoint savepoint, SessionOptions options) throws SQLException {
        int index = index(savepoint);
        try {
            transaction.restore(index);
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
        settings.restore(entries.get(index).settings, options);
        if (entries.get(index).definitions != lasting.definitions()) {
            lasting.noteRollback();
        }
        entries.subList(index + 1, entries.size()).clear();
    }

    /** Forgets the savepoint and later ones. */
    void release(Savepoint savepoint) throws SQLException {
        entries.subList(index(savepoint), entries.size()).clear();
    }

    int size() {
        return entries.size();
    }

    private int index(Savepoint savepoint) throws SQLException {
        int index = savepoint instanceof Entry entry ? entries.indexOf(entry) : -1;
        if (index < 0) {
            throw unknown("this savepoint is none of the current transaction");
        }
        return index;
    }

    /** The latest of this name. */
    Savepoint named(String name) throws SQLException {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (name.equals(entries.get(i).name)) {
                return entries.get(i);
            }
        }
        throw unknown("the transaction has no savepoint \"" + name + '"');
    }

    private static SQLException unknown(String message) {
        return SqlErrors.of(SqlState.NO_SAVEPOINT, message);
    }

    private static final class Entry implements Savepoint {
        private final int id;
        private final @Nullable String name;
        private final SettingValues.State settings;
        private final int definitions;

        Entry(int id, @Nullable String name, SettingValues.State settings, int definitions) {
            this.definitions = definitions;
            this.settings = settings;
            this.id = id;
            this.name = name;
        }

        @Override
        public int getSavepointId() throws SQLException {
            if (name != null) {
                throw SqlErrors.of(SqlState.INVALID_VALUE, "the savepoint has a name, " + name + ", and no number");
            }
            return id;
        }

        @Override
        public String getSavepointName() throws SQLException {
            if (name == null) {
                throw SqlErrors.of(SqlState.INVALID_VALUE, "the savepoint has a number, " + id + ", and no name");
            }
            return name;
        }
    }
}
