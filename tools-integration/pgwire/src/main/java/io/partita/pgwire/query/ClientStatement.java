package io.partita.pgwire.query;

import io.partita.jdbc.statement.StatementKind;
import io.partita.parser.StatementParser;
import io.partita.parser.SyntaxException;
import io.partita.parser.script.Qualifiers;
import io.partita.parser.syntax.Statement;
import io.partita.pgwire.frame.ErrorResponse;
import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.value.ResultField;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.statements.execute.Outcome;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A parsed statement: one of the planner, a command of the session, or DECLARE, which is both. */
final class ClientStatement {
    /** About what a plan takes for a character of its text. */
    private static final long CHARACTER_BYTES = 16;

    private static final Set<String> OF_PROTOCOL = Set.of("DECLARE CURSOR", "FETCH", "MOVE", "PREPARE", "EXECUTE");

    private final ClientSession session;
    private final String text;
    private final CommandTag tag;
    private final @Nullable SessionCommand command;
    private final StatementParameters parameters;
    private @Nullable PreparedQuery query;

    /** The fields that the client was last told of, and those that the plan had then. */
    private @Nullable List<ResultField> promised;

    private @Nullable List<ResultField> plannedThen;
    private boolean isDescribed;

    /** @param declared the client's OIDs for the first parameters, with 0 where it leaves the type open */
    ClientStatement(ClientSession session, String text, List<Integer> declared) throws SQLException {
        this.session = session;
        this.text = text;
        this.tag = CommandTag.of(text);

        if (!text.isEmpty() && !tag.words().equals("COMMIT") && !tag.words().equals("ROLLBACK")) {
            session.connection().requireNotAborted();
        }
        // Pools send UNLISTEN to clean a session, which listens to nothing.
        PreparedQuery written = text.isEmpty() || tag.words().equals("UNLISTEN") ? null : prepare();
        this.command = written == null ? null : SessionCommands.of(written, tag, session);
        if (command != null) {
            written = command.query().isEmpty() ? null : session.prepare(command.query());
        }
        this.parameters =
                new StatementParameters(written, declared, session.connection().types());
        this.query = written == null ? null : parameters.typed(written, session);
    }

    /** The port has PostgreSQL's own code for what it leaves out of cursors and prepared statements. */
    private PreparedQuery prepare() throws SQLException {
        try {
            return session.prepare(text);
        } catch (QueryException refusal) {
            if (refusal.code() == QueryErrorCode.NOT_SUPPORTED && OF_PROTOCOL.contains(tag.words())) {
                throw WireError.NOT_SUPPORTED.of(String.valueOf(refusal.getMessage()), refusal);
            }
            throw refusal;
        }
    }

    /** Fails for a syntax error. Other refusals wait until the statements before this one have run. */
    static void checkSyntax(String text) {
        try {
            if (StatementParser.parsePostgresql(Qualifiers.inAnyDatabase(text))
                    instanceof Statement.DeclareCursor declare) {
                StatementParser.parsePostgresql(SessionCommands.placedQuery(declare));
            }
        } catch (SyntaxException malformed) {
            if (!malformed.isUnsupported()) {
                throw QueryException.of(QueryErrorCode.SYNTAX, malformed.getMessage(), malformed);
            }
        }
    }

    String text() {
        return text;
    }

    CommandTag tag() {
        return tag;
    }

    @Nullable
    SessionCommand command() {
        return command;
    }

    StatementParameters parameters() {
        return parameters;
    }

    /** The planner's statement under the current settings, or null if there is none. */
    @Nullable
    PreparedQuery query() {
        if (query != null
                && !Objects.equals(query.source().options(), session.settings().options())) {
            query = session.prepare(query.source().text());
        }
        if (query != null) {
            query.setTimeParameters(parameters.plannedTypes());
        }
        return query;
    }

    /** The fields of its rows without executing it; null if it has none. Its portals then keep to them. */
    @Nullable
    List<ResultField> describe(Execution execution) throws SQLException {
        if (command != null) {
            return command.fields();
        }
        PreparedQuery current = query();
        if (current == null || !StatementKind.of(current).returnsRows()) {
            return null;
        }
        List<ResultField> fields = session.shapes().of(current.plan());
        if (fields == null) {
            // Only SHOW and DESCRIBE are left, which change nothing.
            try (RowCursor rows = ((Outcome.Rows) current.execute(List.of(), execution)).cursor()) {
                fields = session.shapes().of(rows.columns());
            }
        }
        promise(fields);
        isDescribed = true;
        return fields;
    }

    boolean isDescribed() {
        return isDescribed;
    }

    /** Notes a description. Drivers rely on it for later executions, which they do not describe. */
    void promise(List<ResultField> fields) throws SQLException {
        promised = fields;
        plannedThen = planned();
    }

    /** The fields that the client expects, or null if it was told of none. Fails if a table has changed them. */
    @Nullable
    List<ResultField> promised() throws SQLException {
        if (promised != null
                && !Objects.equals(plannedThen, planned())
                && !detached(plannedThen).equals(detached(planned()))) {
            throw WireError.NOT_SUPPORTED.of(ErrorResponse.CHANGED_RESULT);
        }
        return promised;
    }

    private static List<ResultField> detached(@Nullable List<ResultField> fields) {
        return fields == null
                ? List.of()
                : fields.stream().map(ResultField::detached).toList();
    }

    private @Nullable List<ResultField> planned() throws SQLException {
        return session.shapes().of(Objects.requireNonNull(query()).plan());
    }

    long heldBytes() {
        return CHARACTER_BYTES * (text.length() + parameters.count());
    }
}
