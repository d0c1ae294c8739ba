package io.partita.tools.liquibase;

import liquibase.database.Database;
import liquibase.sql.Sql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.SelectFromDatabaseChangeLogLockGenerator;
import liquibase.statement.core.SelectFromDatabaseChangeLogLockStatement;

/** Reads the lock consistently. An old answer may lack the row that Liquibase has just inserted. */
public final class LockQuery extends SelectFromDatabaseChangeLogLockGenerator {
    @Override
    public int getPriority() {
        return PRIORITY_DATABASE;
    }

    @Override
    public boolean supports(SelectFromDatabaseChangeLogLockStatement statement, Database database) {
        return database instanceof PartitaDatabase;
    }

    @Override
    @SuppressWarnings("rawtypes") // As Liquibase declares it.
    public Sql[] generateSql(
            SelectFromDatabaseChangeLogLockStatement statement, Database database, SqlGeneratorChain chain) {
        return ConsistentQuery.of(super.generateSql(statement, database, chain)[0]);
    }
}
