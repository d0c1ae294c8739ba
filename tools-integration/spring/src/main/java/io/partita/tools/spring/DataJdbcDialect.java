package io.partita.tools.spring;

import org.springframework.data.jdbc.core.dialect.JdbcDialect;
import org.springframework.data.relational.core.dialect.AbstractDialect;
import org.springframework.data.relational.core.dialect.AnsiDialect;
import org.springframework.data.relational.core.dialect.LimitClause;
import org.springframework.data.relational.core.dialect.LockClause;
import org.springframework.data.relational.core.sql.IdentifierProcessing;
import org.springframework.data.relational.core.sql.LockMode;
import org.springframework.data.relational.core.sql.LockOptions;

/** Standard SQL for Spring Data JDBC. */
final class DataJdbcDialect extends AbstractDialect implements JdbcDialect {
    @Override
    public LimitClause limit() {
        return AnsiDialect.INSTANCE.limit();
    }

    @Override
    public IdentifierProcessing getIdentifierProcessing() {
        return new PlainNames();
    }

    /** Locks the root of the aggregate. Spring Data also asks for a lock when it deletes one that has collections. */
    @Override
    public LockClause lock() {
        return new LockClause() {
            @Override
            public String getLock(LockOptions options) {
                String mode = options.getLockMode() == LockMode.PESSIMISTIC_READ ? "FOR SHARE" : "FOR UPDATE";
                return mode + " OF "
                        + options.getFrom()
                                .getTables()
                                .get(0)
                                .getReferenceName()
                                .toSql(getIdentifierProcessing());
            }

            @Override
            public LockClause.Position getClausePosition() {
                return LockClause.Position.AFTER_ORDER_BY;
            }
        };
    }
}
