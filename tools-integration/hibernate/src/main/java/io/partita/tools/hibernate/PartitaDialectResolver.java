package io.partita.tools.hibernate;

import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolver;
import org.jspecify.annotations.Nullable;

/** Chooses the dialect by the name of the driver, since the product may be reported as PostgreSQL. */
public final class PartitaDialectResolver implements DialectResolver {
    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable Dialect resolveDialect(DialectResolutionInfo database) {
        return "Partita".equals(database.getDatabaseName()) || "Partita JDBC driver".equals(database.getDriverName())
                ? PartitaDialect.create()
                : null;
    }
}
