package io.partita.tools.liquibase;

import liquibase.database.Database;
import liquibase.sql.Sql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.SelectFromDatabaseChangeLogGenerator;
import liquibase.statement.core.SelectFromDatabaseChangeLogStatement;

/** Reads DATABASECHANGELOG consistently. An old answer would make Liquibase run a change set twice. */
public final class ChangeLogQuery extends SelectFromDatabaseChangeLogGenerator {
    @Override
    public int getPriority() {
        return PRIORITY_DATABASE;
    }

    @Override
    public boolean supports(SelectFromDatabaseChangeLogStatement statement, Database database) {
        return database instanceof PartitaDatabase;
    }

    @Override
    @SuppressWarnings("rawtypes") // As Liquibase declares it.
    public Sql[] generateSql(
            SelectFromDatabaseChangeLogStatement statement, Database database, SqlGeneratorChain chain) {
        return ConsistentQuery.of(super.generateSql(statement, database, chain)[0]);
    }
}
