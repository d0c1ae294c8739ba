package io.partita.tck.sql.golden;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;

/** What each transaction of a test does first, unless it is read-only. No test of isolation or locks may notice it. */
public enum Prelude {
    NONE("", List.of(), List.of()),

    TEMPORARY_TABLE("", List.of(), List.of("CREATE TEMPORARY TABLE prelude (n INT) ON COMMIT DROP")),

    /** Fills the memory of the transaction, so that all its further items go into a file. */
    SPILL(
            "&maxIntermediateBytes=300000",
            List.of("CREATE TEMPORARY TABLE ballast (id INT PRIMARY KEY, pad TEXT)"),
            IntStream.range(0, 4)
                    .mapToObj(id -> "INSERT INTO ballast VALUES (" + id
                            + ", REPEAT('x', 50000)) ON CONFLICT (id) DO UPDATE SET pad = EXCLUDED.pad")
                    .toList());

    private final String properties;

    @SuppressWarnings("ImmutableEnumChecker") // unmodifiable
    private final List<String> ofConnection;

    @SuppressWarnings("ImmutableEnumChecker") // unmodifiable
    private final List<String> ofTransaction;

    Prelude(String properties, List<String> ofConnection, List<String> ofTransaction) {
        this.properties = properties;
        this.ofConnection = ofConnection;
        this.ofTransaction = ofTransaction;
    }

    /** Connects to a URL that has a property. */
    public Connection connect(String url) throws SQLException {
        Connection connection = DriverManager.getConnection(url + properties);
        TwoConnections.run(connection, ofConnection.toArray(String[]::new));
        return this == NONE ? connection : new Watcher(connection).around(Connection.class, connection);
    }

    /** Finds the first statement of each transaction of a connection. */
    private final class Watcher {
        private final Connection connection;
        private boolean hasBegun;

        Watcher(Connection connection) {
            this.connection = connection;
        }

        <T> T around(Class<T> type, Object target) {
            return type.cast(Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                        try {
                            return call(target, method, arguments);
                        } catch (InvocationTargetException failure) {
                            throw failure.getCause();
                        }
                    }));
        }

        private Object call(Object target, Method method, Object[] arguments)
                throws ReflectiveOperationException, SQLException {
            boolean executes = method.getName().startsWith("execute");
            if (executes && !hasBegun && !connection.getAutoCommit() && !connection.isReadOnly()) {
                play();
            }
            String text = executes && arguments != null ? arguments[0].toString() : method.getName();
            hasBegun &= !text.matches("(?i)commit|rollback|setAutoCommit");
            Object result = method.invoke(target, arguments);
            if (text.startsWith("BEGIN") && !text.contains("READ ONLY")) {
                play();
            }
            return result instanceof Statement ? around(method.getReturnType(), result) : result;
        }

        private void play() throws SQLException {
            hasBegun = true;
            TwoConnections.run(connection, ofTransaction.toArray(String[]::new));
        }
    }
}
