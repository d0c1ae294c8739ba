package io.partita.tools.liquibase;

import liquibase.database.Database;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.CreateDatabaseChangeLogTableGenerator;
import liquibase.statement.core.CreateDatabaseChangeLogTableStatement;

/** Gives DATABASECHANGELOG a generated key. Liquibase declares none. */
public final class ChangeLogCreation extends CreateDatabaseChangeLogTableGenerator {
    @Override
    public int getPriority() {
        return PRIORITY_DATABASE;
    }

    @Override
    public boolean supports(CreateDatabaseChangeLogTableStatement statement, Database database) {
        return database instanceof PartitaDatabase;
    }

    /** Also allows scans: Liquibase always reads the whole table, and would print a warning each time. */
    @Override
    @SuppressWarnings("rawtypes") // As Liquibase declares it.
    public Sql[] generateSql(
            CreateDatabaseChangeLogTableStatement statement, Database database, SqlGeneratorChain chain) {
        String create = super.generateSql(statement, database, chain)[0].toSql();
        String columns = create.substring(0, create.lastIndexOf(')'));
        return new Sql[] {new UnparsedSql(columns + ", ENTRY BIGSERIAL PRIMARY KEY) WITH (scan = 'allow')")};
    }
}
