package io.partita.pgwire.query;

import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.value.ResultField;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** DECLARE, FETCH and MOVE, for cursors that go forward. */
final class CursorCommands {
    private static final Pattern DECLARE = SessionCommands.form("DECLARE " + SessionCommands.NAME
            + " (?:NO SCROLL |(?:IN|A)SENSITIVE ){0,2}CURSOR (?:(?<hold>WITH) HOLD |WITHOUT HOLD )?FOR\\b");
    private static final Pattern FETCH = SessionCommands.form(
            "(?:FETCH|(?<move>MOVE)) (?:NEXT |(?:FORWARD )?(?:(?<count>\\d{1,18}) |(?<all>ALL) )?)(?:FROM |IN )?"
                    + SessionCommands.NAME);

    private CursorCommands() {}

    static SessionCommand declare(String text, ClientSession session) throws SQLException {
        Matcher declare = DECLARE.matcher(text);
        if (!declare.lookingAt()) {
            throw WireError.NOT_SUPPORTED.of(
                    "SCROLL and BINARY cursors are not supported; write DECLARE name CURSOR [WITH HOLD] FOR query");
        }
        return new Declare(
                session,
                SessionCommands.name(declare),
                declare.group("hold") != null,
                " ".repeat(declare.end()) + text.substring(declare.end()));
    }

    static SessionCommand fetch(String text, ClientSession session) throws SQLException {
        Matcher fetch = FETCH.matcher(text);
        if (!fetch.matches()) {
            throw WireError.NOT_SUPPORTED.of("a cursor only goes forward; write FETCH or MOVE [count | ALL] FROM name");
        }
        long count = fetch.group("all") != null
                ? Long.MAX_VALUE
                : Long.parseLong(Objects.requireNonNullElse(fetch.group("count"), "1"));
        return new Fetch(session.objects(), SessionCommands.name(fetch), count, fetch.group("move") != null);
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
            return objects.portal(name).fetch(count, skips ? null : portal.formats());
        }
    }
}
