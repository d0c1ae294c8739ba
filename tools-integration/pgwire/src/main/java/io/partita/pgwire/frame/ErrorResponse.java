package io.partita.pgwire.frame;

import io.partita.engine.api.error.ControlCharacters;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.value.ScalarReading;
import io.partita.parser.SyntaxException;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.error.BrokenConstraint;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An error or a notice, as the fields that PostgreSQL's clients read. */
public final class ErrorResponse {
    /** The words of PostgreSQL. With the name of its routine, they make drivers prepare the statement again. */
    public static final String CHANGED_RESULT = "cached plan must not change result type";

    /** A client shows the place itself. */
    private static final Pattern PLACE = Pattern.compile("^line \\d+, column \\d+: |\\n.*\\n *\\^+(?=\\n|$)");

    /** A loader finds the bad line in the context of the error, and sends the other lines again. */
    private static final Pattern LINE_OF_COPY = Pattern.compile("(COPY .+?, line \\d+) of the data: ");

    /** What PostgreSQL's messages call a constraint. Hibernate and Sequelize find its name after these words. */
    private static final Map<String, String> CONSTRAINTS =
            Map.of("23505", "unique", "23503", "foreign key", "23514", "check");

    private final ServerMessage kind;
    private final Map<Character, String> fields = new LinkedHashMap<>();

    private ErrorResponse(ServerMessage kind, String severity, String state, String message) {
        this.kind = kind;
        fields.put('S', severity);
        fields.put('V', severity);
        fields.put('C', state);
        fields.put('M', message);
    }

    public static ErrorResponse warning(String state, String message) {
        return new ErrorResponse(
                ServerMessage.NOTICE,
                Execution.Warning.severity(state),
                state,
                ControlCharacters.escapedLines(message));
    }

    /** The reason why a connection ends. */
    public static ErrorResponse fatal(SQLException reason) {
        return new ErrorResponse(ServerMessage.ERROR, "FATAL", reason.getSQLState(), reason.getMessage());
    }

    /**
     * The failure of a statement.
     *
     * @param text what the client has sent, or empty if no position applies
     * @param offset where the statement begins in that text
     */
    public static ErrorResponse of(SQLException failure, String text, int offset) {
        String state = SqlErrors.stateAtPostgresql(failure);
        ErrorResponse error = new ErrorResponse(ServerMessage.ERROR, "ERROR", state, failure.getMessage());
        if (failure.getMessage().equals(CHANGED_RESULT)) {
            error.fields.put('R', "RevalidateCachedQuery");
        }
        if (failure.getCause() instanceof QueryException cause) {
            Position position =
                    cause.getCause() instanceof SyntaxException syntax ? syntax.position() : cause.position();
            if (!position.equals(Position.NONE) && !text.isEmpty() && offset + position.offset() <= text.length()) {
                error.fields.put('M', PLACE.matcher(failure.getMessage()).replaceAll(""));
                error.fields.put('P', String.valueOf(text.codePointCount(0, offset + position.offset()) + 1));
            }
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof QueryException refusal && refusal.constraint() != null) {
                error.name(refusal.constraint());
                break;
            }
        }
        Matcher copy = LINE_OF_COPY.matcher(failure.getMessage());
        if (copy.lookingAt()) {
            error.fields.put('W', copy.group(1));
        }
        if (state.equals("23502")) {
            error.fields.merge('M', " (violates not-null constraint)", String::concat);
        }
        return error;
    }

    private void name(BrokenConstraint constraint) {
        fields.put('n', constraint.name());
        fields.put('t', constraint.table());
        String words = CONSTRAINTS.get(fields.get('C'));
        if (words != null) {
            fields.put(
                    'M',
                    fields.get('M') + " (violates " + words + " constraint \""
                            + ControlCharacters.escapedLines(constraint.name()) + "\")");
        }
        if (!constraint.duplicate().isEmpty()) {
            String parts = String.join(", ", constraint.parts());
            String values =
                    constraint.duplicate().stream().map(ScalarReading::text).collect(Collectors.joining(", "));
            fields.put('D', ControlCharacters.escapedLines("Key (" + parts + ")=(" + values + ") already exists."));
        } else if (!constraint.detail().isEmpty()) {
            fields.put('D', ControlCharacters.escapedLines(constraint.detail()));
        }
    }

    /** Adds a hint, which replaces the lines of the message that begin with some words. */
    public void replaceCure(String beginning, String hint) {
        fields.put(
                'M',
                fields.get('M')
                        .lines()
                        .filter(line -> !line.startsWith(beginning))
                        .collect(Collectors.joining("\n")));
        fields.put('H', hint);
    }

    public void send(Outbox out) {
        out.begin(kind);
        fields.forEach((code, value) -> out.letter(code).text(value));
        out.letter('\0').end();
    }
}
