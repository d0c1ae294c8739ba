package io.partita.tools.spring;

import io.partita.jdbc.PartitaConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/** Carries out {@link RestoreDatabase}. */
public final class DatabaseRestorer extends AbstractTestExecutionListener {
    private static final String SAVED = DatabaseRestorer.class.getName();

    /** It surrounds the transaction of a test, which has the order 4000, and its scripts. */
    private static final int ORDER = 3900;

    private record Saved(List<PartitaConnection.SavedDatabase> databases) {}

    @Override
    public int getOrder() {
        return ORDER;
    }

    @Override
    public void beforeTestMethod(TestContext test) throws SQLException {
        List<PartitaConnection.SavedDatabase> databases = new ArrayList<>();
        for (DataSource source :
                test.getApplicationContext().getBeansOfType(DataSource.class).values()) {
            try (Connection connection = source.getConnection()) {
                if (connection.isWrapperFor(PartitaConnection.class)) {
                    databases.add(connection.unwrap(PartitaConnection.class).saveDatabase());
                }
            }
        }
        if (databases.isEmpty()) {
            throw new IllegalStateException(
                    "@RestoreDatabase has found no DataSource of Partita; set spring.datasource.url=jdbc:partita:mem:NAME, and in a test slice spring.test.database.replace=none");
        }
        test.setAttribute(SAVED, new Saved(databases));
    }

    @Override
    public void afterTestMethod(TestContext test) throws SQLException {
        if (test.removeAttribute(SAVED) instanceof Saved saved) {
            for (PartitaConnection.SavedDatabase database : saved.databases()) {
                database.restore();
            }
        }
    }
}
