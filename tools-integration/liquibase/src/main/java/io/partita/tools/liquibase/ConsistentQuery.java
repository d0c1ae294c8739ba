package io.partita.tools.liquibase;

import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;

/** Adds the hint for strongly consistent reads to a query that Liquibase has generated. */
final class ConsistentQuery {
    private ConsistentQuery() {}

    static Sql[] of(Sql query) {
        return new Sql[] {new UnparsedSql(query.toSql().replaceFirst("SELECT", "SELECT /*+ CONSISTENT */"))};
    }
}
