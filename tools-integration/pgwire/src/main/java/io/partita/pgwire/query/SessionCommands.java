package io.partita.pgwire.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.parser.syntax.Statement;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.value.ResultField;
import io.partita.pgwire.value.WireType;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.type.ValueForm;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The statements that the port executes itself, because they concern its cursors, prepared statements and properties. */
final class SessionCommands {
    private SessionCommands() {}

    /** Returns the command of a prepared statement, or null if the connection executes it. */
    static @Nullable SessionCommand of(PreparedQuery query, CommandTag tag, ClientSession session) {
        if (query.lastPlan() instanceof Plan.ChangingSettings && tag.hasCount()) {
            return new OneText(session.out(), "set_config", () -> setConfig(query, session));
        }
        Statement statement = query.lastPlan() instanceof Plan.OfPort plan ? plan.statement() : null;
        if (statement instanceof Statement.ShowSetting show) {
            String name = show.name().orElseThrow();
            return new OneText(session.out(), name, () -> session.settings().propertyValue(name));
        } else if (statement instanceof Statement.DeclareCursor declare) {

            return new Declare(session, declare.name(), declare.isHeld(), placedQuery(declare));
        } else if (statement instanceof Statement.FetchCursor fetch) {
            return new Fetch(session.objects(), fetch.name(), fetch.count(), fetch.skips());
        }
        return statement instanceof Statement.Discard discard
                ? SessionCommand.of(() -> discard(discard, session))
                : null;
    }

    /** Returns the query of a cursor at its place in the statement, so that errors have their true positions. */
    static String placedQuery(Statement.DeclareCursor declare) {
        return " "
                        .repeat(declare.position().offset()
                                + declare.position().length()
                                - declare.query().length())
                + declare.query();
    }

    private static String setConfig(PreparedQuery query, ClientSession session) throws SQLException {
        Plan.ChangingSettings plan = (Plan.ChangingSettings) query.lastPlan();

        Activity.Task task = session.activity().newTask();
        task.run(() -> session.connection().execute(query, List.of(), task.execution()));
        return plan.changes().get(0).shown(session.settings().options());
    }

    private static void discard(Statement.Discard discard, ClientSession session) throws SQLException {
        NamedObjects objects = session.objects();
        String name = discard.name().orElse(null);
        switch (discard.what()) {
            case CURSORS -> {
                if (name == null) {
                    objects.closePortals();
                } else {
                    objects.portal(name);
                    objects.closePortal(name);
                }
            }
            case STATEMENTS -> {
                if (name == null) {
                    objects.closeStatements();
                } else {
                    objects.statement(name);
                    objects.closeStatement(name);
                }
            }
            case SEQUENCES -> session.connection().forgetDrawnNumbers();
            case ALL -> discardAll(session);
            case TEMPORARY -> session.connection().discardTemporary();
            case PLANS -> {
                // Pools send this to clean a session, which has no plans of its own.
            }
        }
    }

    private static void discardAll(ClientSession session) throws SQLException {
        if (session.block().isExplicit()) {
            throw WireError.IN_TRANSACTION.of("DISCARD ALL cannot run inside a transaction; end it first");
        }
        session.objects().closePortals();
        session.objects().closeStatements();
        session.settings().resetAll();
        session.connection().forgetDrawnNumbers();
        session.connection().releaseAdvisoryLocks();
        session.connection().discardTemporary();
    }

    private record Declare(ClientSession session, String name, boolean isHeld, String query) implements SessionCommand {
        @Override
        public long run(Portal portal) throws SQLException {
            if (!isHeld && !session.block().isOpen()) {
                throw WireError.NO_TRANSACTION.of(
                        "a cursor ends with its transaction; BEGIN one, or declare it WITH HOLD");
            }
            portal.declare(name, isHeld);
            return 0;
        }
    }

    private record Fetch(NamedObjects objects, String name, long count, boolean skips) implements SessionCommand {
        @Override
        public @Nullable List<ResultField> fields() throws SQLException {
            return skips ? null : objects.portal(name).fields();
        }

        @Override
        public long run(Portal portal) throws SQLException {
            return objects.portal(name).fetchAsCursor(count, skips ? null : portal.formats());
        }
    }

    private interface TextAnswer {
        String text() throws SQLException;
    }

    /** A command that answers with one value.  */
    private record OneText(Outbox out, String name, TextAnswer answer) implements SessionCommand {
        @Override
        public List<ResultField> fields() {
            return List.of(new ResultField(name, WireType.TEXT, -1, ValueForm.NONE, true));
        }

        @Override
        public long run(Portal portal) throws SQLException {
            byte[] value = answer.text().getBytes(UTF_8);
            out.begin(ServerMessage.DATA_ROW).int16(1).value(value).end();
            return 1;
        }
    }
}
