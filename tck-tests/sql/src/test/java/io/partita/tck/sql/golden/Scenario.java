package io.partita.tck.sql.golden;

import io.partita.jdbc.ConsumedUnits;
import io.partita.jdbc.PartitaStatement;
import io.partita.parser.syntax.Query;
import io.partita.parser.syntax.Relation.TableReference;
import io.partita.tck.sql.oracle.Dialect;
import io.partita.tck.sql.oracle.Expected;
import io.partita.tck.sql.oracle.Oracle;
import io.partita.tck.sql.store.Answer;
import io.partita.tck.sql.store.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** One golden file on one database: sets it up, and executes its statements one after another. */
final class Scenario implements AutoCloseable {
    /** An option of a statement that is not a property of its connection: {@code oracle = none} with the reason behind it. */
    private static final String ORACLE = "oracle";

    /** An option of a statement that was refused half-way: {@code leaves = WHAT}. */
    private static final String LEAVES = "leaves";

    private final String url;
    private final Map<String, String> properties;
    private Database database;
    private Map<String, List<String>> before = Map.of();

    /** Whether the last judgement has found the tables equal to {@link #before}, and nothing has run since. */
    private boolean isUnchanged;

    /** On the database of a URL, whose connections have these properties unless a statement has others. */
    Scenario(String url, Map<String, String> properties) throws SQLException {
        this.url = url;
        this.properties = new LinkedHashMap<>(properties);
        this.database = new Database(url, properties);
    }

    /**
     * Executes what stands in a schema block, statements that end with a semicolon at the end of a line. Its options
     * hold for all connections from then on.
     */
    void define(Block block) throws SQLException {
        isUnchanged = false;
        if (block.has(Report.OPTIONS)) {
            properties.putAll(options(block));
            Database former = database;
            database = new Database(url, properties);
            former.close();
        }
        for (String statement : (block.statement() + "\n").split(";\\s*\n", -1)) {
            if (!statement.isBlank()) {
                database.execute(statement);
            }
        }
    }

    /** Inserts the items of a data block, one a line, into the table that its title names, whatever that declares. */
    void load(Block block) throws SQLException {
        isUnchanged = false;
        try (Statement insert =
                database.connection(Map.of("dialect", "partiql")).createStatement()) {
            for (String item : block.text()) {
                if (!item.isBlank()) {
                    insert.execute("INSERT INTO " + block.title() + " VALUE " + item);
                }
            }
        }
    }

    /** Executes a statement and says what it answered. */
    Answer execute(Block block) throws SQLException {
        if (!isUnchanged) {
            before = database.dump();
        }
        return ask(block, block.statement());
    }

    /** Executes another text with the options and parameters of a block. */
    Answer ask(Block block, String text) throws SQLException {
        isUnchanged = false;
        return Answer.of(connection(block), text, parameters(block));
    }

    /** Executes a statement to its end or its failure, and returns what it reports. The action runs after the connection is open. */
    ConsumedUnits consumedBy(Block block, Runnable before) throws SQLException {
        isUnchanged = false;
        Connection connection = connection(block);
        List<Object> parameters = parameters(block);
        try (Statement statement = parameters.isEmpty() ? connection.createStatement() : prepared(connection, block)) {
            before.run();
            try {
                for (int place = 0;
                        place < parameters.size() && statement instanceof PreparedStatement prepared;
                        place++) {
                    prepared.setObject(place + 1, parameters.get(place));
                }
                if (statement instanceof PreparedStatement prepared
                        ? prepared.execute()
                        : statement.execute(block.statement())) {
                    ResultSet rows = statement.getResultSet();
                    while (rows.next()) {
                        rows.getObject(1);
                    }
                }
            } catch (SQLException refusal) {
                // A statement that fails has a bill too.
            }
            return statement.unwrap(PartitaStatement.class).consumed();
        }
    }

    /** A text that cannot be prepared fails again when it is executed. */
    private static Statement prepared(Connection connection, Block block) throws SQLException {
        try {
            return connection.prepareStatement(block.statement());
        } catch (SQLException refusal) {
            return connection.createStatement();
        }
    }

    Database database() {
        return database;
    }

    /**
     * Judges the answer to the statement that was executed last.
     *
     * @throws AssertionError if it was refused and changed something nevertheless, if its rows are not what the
     *     oracle says they are, or if they are others when it is executed again
     */
    void judge(Block block, Answer answer) throws SQLException {
        boolean mayChange = (answer.error().isEmpty() && answer.rows().isEmpty())
                || options(block).containsKey(LEAVES);
        if (!mayChange && !isReturning(block) && !before.equals(database.dump())) {
            throw new AssertionError("the statement " + (answer.error().isPresent() ? "was refused" : "only reads")
                    + ", and yet it changed something: " + before + " became " + database.dump());
        }
        if (answer.rows().isPresent()) {
            Map<String, String> options = options(block);
            if (block.statement().toUpperCase(Locale.ROOT).startsWith("SELECT")) {
                askAgain(block, answer);
            }
            if (!options.containsKey(ORACLE)) {
                askOracle(block, answer);
            }
        }
        isUnchanged = !mayChange && !isReturning(block);
    }

    private static boolean isReturning(Block block) {
        return block.statement().toUpperCase(Locale.ROOT).contains("RETURNING") && !block.has(Report.ERROR);
    }

    private static List<Object> parameters(Block block) {
        return block.section(Report.PARAMETERS).stream().map(Oracle::literal).toList();
    }

    private Connection connection(Block block) throws SQLException {
        Map<String, String> own = options(block);
        own.remove(ORACLE);
        own.remove(LEAVES);
        return database.connection(own);
    }

    static Map<String, String> options(Block block) {
        Map<String, String> options = new LinkedHashMap<>();
        for (String option : block.section(Report.OPTIONS)) {
            String[] sides = option.split("=", 2);
            options.put(sides[0].strip(), sides[1].strip());
        }
        return options;
    }

    /** A query that is prepared, and planned already, gives the same rows. */
    private void askAgain(Block block, Answer first) throws SQLException {
        Answer second = Answer.prepared(connection(block), block.statement(), parameters(block));
        List<String> firstRows = first.rows().orElseThrow().stream().sorted().toList();
        List<String> secondRows =
                second.rows().orElse(List.of()).stream().sorted().toList();
        if (!firstRows.equals(secondRows)) {
            throw new AssertionError("executed again, the statement gave " + secondRows + " after " + firstRows);
        }
    }

    private void askOracle(Block block, Answer answer) throws SQLException {
        Optional<Query> query = Oracle.query(block.statement());
        if (query.isEmpty() || !Oracle.judges(query.get())) {
            return;
        }
        Dialect dialect = "partiql".equals(options(block).get("dialect")) ? Dialect.PARTIQL : Dialect.SQL;
        Optional<TableReference> table = Oracle.table(query.get());
        List<String> columns = List.of();
        List<Map<String, Object>> items = List.of(Map.of());
        if (table.isPresent()) {
            String name = named(table.get().table().text());
            columns = database.columns(name);
            items = table.get().index().isPresent()
                    ? database.items(name, table.get().index().get().text())
                    : database.items(name);
        }
        Expected expected =
                new Oracle(dialect, parameters(block)).expected(query.get(), columns, answer.labels(), items);
        expected.complaint(answer.rows().orElseThrow()).ifPresent(complaint -> {
            throw new AssertionError("the oracle says: " + complaint);
        });
    }

    private String named(String table) throws SQLException {
        List<String> tables = database.tables();
        return tables.contains(table)
                ? table
                : tables.stream()
                        .filter(other -> other.equalsIgnoreCase(table))
                        .findFirst()
                        .orElse(table);
    }

    @Override
    public void close() throws SQLException {
        database.close();
    }
}
