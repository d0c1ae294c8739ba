package io.partita.tools.liquibase;

import liquibase.database.Database;
import liquibase.exception.DatabaseException;
import liquibase.executor.jvm.JdbcExecutor;
import liquibase.statement.SqlStatement;

/** Liquibase looks for its own tables by counting their rows. Only for its class of PostgreSQL does it end the transaction that a miss aborts. */
public final class ProbingExecutor extends JdbcExecutor {
    @Override
    public int getPriority() {
        return PRIORITY_SPECIALIZED;
    }

    @Override
    public boolean supports(Database candidate) {
        return candidate instanceof PartitaDatabase && candidate.supportsDDLInTransaction();
    }

    @Override
    public int queryForInt(SqlStatement statement) throws DatabaseException {
        try {
            return super.queryForInt(statement);
        } catch (DatabaseException failure) {
            if (database.getShortName().equals("postgresql")) {
                database.rollback();
            }
            throw failure;
        }
    }
}
