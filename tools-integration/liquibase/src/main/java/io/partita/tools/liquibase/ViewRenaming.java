package io.partita.tools.liquibase;

import liquibase.database.Database;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.RenameViewGenerator;
import liquibase.statement.core.RenameViewStatement;

/** Renames a view with ALTER VIEW. */
public final class ViewRenaming extends RenameViewGenerator {
    @Override
    public int getPriority() {
        return PRIORITY_DATABASE;
    }

    @Override
    public boolean supports(RenameViewStatement statement, Database database) {
        return database instanceof PartitaDatabase;
    }

    @Override
    @SuppressWarnings("rawtypes") // As Liquibase declares it.
    public Sql[] generateSql(RenameViewStatement statement, Database database, SqlGeneratorChain chain) {
        String sql = "ALTER VIEW " + database.escapeViewName(null, null, statement.getOldViewName()) + " RENAME TO "
                + database.escapeViewName(null, null, statement.getNewViewName());
        return new Sql[] {new UnparsedSql(sql, getAffectedOldView(statement), getAffectedNewView(statement))};
    }
}
