package io.partita.pgwire.query;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.scope.Databases;
import io.partita.jdbc.DirectConnection;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.parser.script.NestedComments;
import io.partita.parser.script.ScriptReader;
import io.partita.parser.script.ScriptReader.Piece;
import io.partita.pgwire.frame.ClientMessage;
import io.partita.pgwire.frame.ClientSocket;
import io.partita.pgwire.frame.ConnectionEnd;
import io.partita.pgwire.frame.ErrorResponse;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.setting.ClientSettings;
import io.partita.pgwire.value.ResultField;
import io.partita.planner.values.error.QueryException;
import io.partita.session.registry.SessionEntry;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers the messages of a session in their order. One thread answers; any thread may cancel, stop or measure it. */
public final class QueryLoop implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(QueryLoop.class.getName());
    private static final char QUERY = 'Q';
    private static final char PARSE = 'P';
    private static final char BIND = 'B';
    private static final char DESCRIBE = 'D';
    private static final char EXECUTE = 'E';
    private static final char CLOSE = 'C';
    private static final char FLUSH = 'H';
    private static final char SYNC = 'S';
    private static final char FUNCTION_CALL = 'F';
    private static final char TERMINATE = 'X';
    private static final String OF_COPY = "dcf";
    private static final Piece EMPTY = new Piece("", 0);

    private final ClientSession session;
    private final NamedObjects objects;
    private final Outbox out;
    private boolean skipsToSync;
    private boolean isReady;
    private volatile boolean isIdle;

    /** The text to which the position of an error refers, and where the statement begins in it. */
    private String source = "";

    private int offset;

    public QueryLoop(ClientSocket socket, DirectConnection connection, ClientSettings settings, SessionEntry entry) {
        this.session = ClientSession.of(socket, connection, settings, entry);
        this.objects = session.objects();
        this.out = socket.out();
    }

    /** Applies the client's first settings, and tells it that the session is ready. */
    public void start(int process, String database, Map<String, String> settings) throws SQLException {
        session.settings().start(process, settings);
        String own = Databases.nameIn(session.connection().prefix());
        if (!Databases.prefixOf(database).equals(Databases.prefixOf(own))) {
            throw QueryException.unknownDatabase(database);
        }
        ready();
    }

    /** Waits for a message and answers it. Returns false if the client has ended the session. */
    public boolean answerNext() throws SQLException {
        ClientMessage message = session.socket().receive();
        char type = message.type();
        if (OF_COPY.indexOf(type) >= 0) {
            // It is the rest of a COPY that has failed.
            return true;
        }
        if (isReady) {
            isReady = false;
            isIdle = false;
            session.activity().beginRequest();
        }
        session.activity().requireNotStopped();
        if (type == TERMINATE || (skipsToSync && type != SYNC)) {
            return type != TERMINATE;
        }
        try {
            answer(message);
        } catch (SQLException failure) {
            fail(failure);
        } catch (ConnectionEnd end) {
            throw end;
        } catch (RuntimeException failure) {
            fail(SqlErrors.of(failure));
        } catch (StackOverflowError tooDeep) {
            fail(SqlErrors.of(tooDeep));
        }
        source = "";
        if (type == QUERY || type == SYNC || type == FUNCTION_CALL) {
            ready();
        } else if (skipsToSync) {
            out.flush();
        }
        return true;
    }

    private void answer(ClientMessage message) throws SQLException {
        switch (message.type()) {
            case QUERY -> query(message);
            case PARSE -> parse(message);
            case BIND -> bind(message);
            case DESCRIBE, CLOSE -> describeOrClose(message);
            case EXECUTE -> execute(message);
            case FLUSH -> out.flush();
            case SYNC -> session.block().finishRequest();
            case FUNCTION_CALL ->
                throw WireError.NOT_SUPPORTED.of(
                        "function calls and large objects are not supported; use SELECT and BYTEA");

            default -> throw ClientSocket.violation("there is no message of type " + (int) message.type());
        }
    }

    private void query(ClientMessage message) throws SQLException {
        source = message.text();
        message.requireEnd();
        objects.closeStatement("");
        String flat = NestedComments.flatten(source);
        Iterator<Piece> statements = ScriptReader.statements(flat).iterator();
        Piece first = statements.hasNext() ? statements.next() : EMPTY;
        if (statements.hasNext()) {
            checkSyntax(flat);
        }
        run(first, !statements.hasNext());
        while (statements.hasNext()) {
            Piece next = statements.next();
            run(next, !statements.hasNext());
        }
    }

    /** As in PostgreSQL, a syntax error anywhere in a message keeps all its statements from running. */
    private void checkSyntax(String script) throws SQLException {
        for (Iterator<Piece> statements = ScriptReader.statements(script).iterator(); statements.hasNext(); ) {
            session.activity().requireNotStopped();
            Piece piece = statements.next();
            offset = piece.offset();
            ClientStatement.checkSyntax(piece.text());
        }
    }

    private void run(Piece piece, boolean isLast) throws SQLException {
        Portal portal = new Portal(session, parse(piece, List.of()), List.of(), FormatCodes.TEXT, 0);
        objects.add("", portal);
        session.block().beforeStatement(isLast);
        portal.executeAndDescribe();
        objects.closePortal("");
        if (isLast) {
            session.block().finishRequest();
        }
        portal.complete();
    }

    private void parse(ClientMessage message) throws SQLException {
        String name = message.text();
        source = message.text();
        List<Integer> types = new ArrayList<>();
        for (int left = message.int16(); left > 0; left--) {
            types.add(message.int32());
        }
        message.requireEnd();
        if (name.isEmpty()) {
            objects.closeStatement(name);
        }
        Iterator<Piece> statements =
                ScriptReader.statements(NestedComments.flatten(source)).iterator();
        Piece only = statements.hasNext() ? statements.next() : EMPTY;
        if (statements.hasNext()) {
            throw WireError.SYNTAX.of("a prepared statement is one statement; send the others by themselves");
        }
        objects.add(name, parse(only, types));
        out.signal(ServerMessage.PARSE_COMPLETE);
    }

    private ClientStatement parse(Piece piece, List<Integer> types) throws SQLException {
        offset = piece.offset();
        session.entry().begin(piece.text());
        return session.activity().newTask().run(() -> new ClientStatement(session, piece.text(), types));
    }

    private void bind(ClientMessage message) throws SQLException {
        String name = message.text();
        ClientStatement statement = objects.statement(message.text());
        Activity.Task task = session.activity().newTask();
        List<@Nullable AttributeValue> values =
                task.run(() -> statement.parameters().bind(message, statement.query(), task.execution()));
        FormatCodes formats = FormatCodes.read(message);
        message.requireEnd();
        objects.add(
                name,
                new Portal(
                        session,
                        statement,
                        values,
                        formats,
                        message.size() + task.execution().held()));
        out.signal(ServerMessage.BIND_COMPLETE);
    }

    private void describeOrClose(ClientMessage message) throws SQLException {
        char kind = message.letter();
        String name = message.text();
        message.requireEnd();
        if (kind != 'S' && kind != 'P') {
            throw WireError.PROTOCOL_VIOLATION.of("Describe and Close take a statement or a portal");
        } else if (message.type() == CLOSE) {
            if (kind == 'S') {
                objects.closeStatement(name);
            } else {
                objects.closePortal(name);
            }
            out.signal(ServerMessage.CLOSE_COMPLETE);
        } else if (kind == 'S') {
            describe(objects.statement(name));
        } else {
            session.entry().begin(objects.portal(name).text());
            objects.portal(name).describe();
        }
    }

    private void describe(ClientStatement statement) throws SQLException {
        Activity.Task task = session.activity().newTask();
        List<ResultField> fields = task.run(() -> statement.describe(task.execution()));
        if (fields != null) {
            session.shapes().noteDescribed(fields);
        }
        statement.parameters().describe(out);
        ResultShapes.describe(fields, FormatCodes.TEXT, out);
    }

    private void execute(ClientMessage message) throws SQLException {
        Portal portal = objects.portal(message.text());
        int most = message.int32();
        message.requireEnd();
        if (!session.block().isOpen()) {
            // A client expects no answer before its Sync or Flush, so waiting for its next message is safe.
            session.block().beforeStatement(session.socket().nextType() == SYNC);
        }
        session.entry().begin(portal.text());
        if (portal.execute(most > 0 ? most : Long.MAX_VALUE)) {
            portal.complete();
        } else {
            out.signal(ServerMessage.PORTAL_SUSPENDED);
        }
    }

    private void fail(SQLException failure) throws SQLException {
        session.activity().requireNotStopped();
        if (SqlState.DRIVER_DEFECT.code().equals(failure.getSQLState())) {
            LOG.log(System.Logger.Level.ERROR, "A statement of PostgreSQL's protocol failed", failure);
        }
        ErrorResponse response = ErrorResponse.of(failure, source, offset);
        session.settings().costs().advise(failure, response);
        response.send(out);
        skipsToSync = true;
        objects.closePortal("");
        session.block().fail(failure);
    }

    private void ready() {
        skipsToSync = false;
        isReady = true;
        session.settings().report(out);
        session.entry().follow(session.connection().settings());
        session.entry()
                .rest(
                        switch (session.block().status()) {
                            case 'T' -> SessionEntry.State.IN_TRANSACTION;
                            case 'E' -> SessionEntry.State.ABORTED;
                            default -> SessionEntry.State.IDLE;
                        });
        out.begin(ServerMessage.READY).letter(session.block().status()).end();
        out.flush();
        isIdle = !session.block().isOpen();
    }

    /** Cancels the request that is being answered, if there is one. */
    public void cancel() {
        session.activity().cancel();
    }

    /** Cancels it, and answers no further message. */
    public void stop() {
        session.activity().stop();
    }

    /** Whether it has neither a request nor a transaction. */
    public boolean isIdle() {
        return isIdle;
    }

    /** Whether a statement has run for more than a second. */
    public boolean isSlow() {
        return session.activity().isSlow();
    }

    public List<Map<String, Object>> cursors() {
        return objects.cursorRows();
    }

    public List<Map<String, Object>> preparedStatements() {
        return objects.statementRows();
    }

    public long heldBytes() {
        return objects.heldBytes() + session.connection().heldBytes();
    }

    public long spilledBytes() {
        return objects.spilledBytes() + session.connection().spilledBytes();
    }

    @Override
    public void close() {
        objects.closePortals();
    }
}
