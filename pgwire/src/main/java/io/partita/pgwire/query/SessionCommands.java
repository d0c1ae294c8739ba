package io.partita.pgwire.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.engine.api.CallLimit;
import io.partita.pgwire.frame.Outbox;
import io.partita.pgwire.frame.ServerMessage;
import io.partita.pgwire.frame.WireError;
import io.partita.pgwire.setting.ClientSettings;
import io.partita.pgwire.value.ResultField;
import io.partita.pgwire.value.WireType;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.PostgresqlSettings;
import io.partita.planner.model.type.ValueForm;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the statements about a session of the protocol, which the planner does not know. */
final class SessionCommands {
    static final String NAME = "(?<name>[\\p{L}_][\\p{L}\\d_$.]*+|\"(?:[^\"]|\"\")++\")";

    private static final Pattern SET =
            form("SET (?:SESSION |(?<local>LOCAL) )?" + NAME + "(?:\\s*+=\\s*+| TO\\b\\s*+)(?<value>.+)");
    private static final Pattern SET_CONFIG = form(
            "SELECT (?:pg_catalog\\.)?set_config\\s*\\(\\s*'(?<name>[\\w.]+)'\\s*,\\s*(?<value>'(?:[^']|'')*+')\\s*,\\s*(?<local>true|false)\\s*\\)");
    private static final Pattern ONE_NAME = form("(?:DEALLOCATE PREPARE|\\w+) " + NAME);
    private static final Pattern CHARACTERISTICS = form(
            "SET SESSION CHARACTERISTICS AS TRANSACTION(?:,? (?:ISOLATION LEVEL (?<level>SERIALIZABLE|\\w+ \\w+)|READ (?<access>ONLY|WRITE))){1,2}");

    private SessionCommands() {}

    /** A pattern in which a blank stands for any white space. */
    static Pattern form(String pattern) {
        return Pattern.compile(pattern.replace(" ", "\\s++"), Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    /** The command, or null if the statement is the planner's. */
    static @Nullable SessionCommand recognize(String text, CommandTag tag, ClientSession session) throws SQLException {
        NamedObjects objects = session.objects();
        return switch (tag.words()) {
            case "SET" -> set(text, session);
            case "RESET" -> reset(onlyName(text).toLowerCase(Locale.ROOT), session.settings());
            case "SHOW" ->
                ClientSettings.isProperty(onlyName(text))
                        ? new OneText(
                                session.out(),
                                onlyName(text),
                                () -> session.settings().propertyValue(onlyName(text)))
                        : null;
            case "SELECT" -> setConfig(text, session);
            case "DECLARE CURSOR" -> CursorCommands.declare(text, session);
            case "FETCH", "MOVE" -> CursorCommands.fetch(text, session);
            case "CLOSE CURSOR" ->
                SessionCommand.of(() -> {
                    objects.portal(requiredName(text));
                    objects.closePortal(requiredName(text));
                });
            case "CLOSE CURSOR ALL" -> SessionCommand.of(objects::closePortals);
            case "DEALLOCATE" ->
                SessionCommand.of(() -> {
                    objects.statement(requiredName(text));
                    objects.closeStatement(requiredName(text));
                });
            case "DEALLOCATE ALL" -> SessionCommand.of(objects::closeStatements);
            case "DISCARD ALL" -> SessionCommand.of(() -> discardAll(session));
            case "DISCARD SEQUENCES" -> SessionCommand.of(session.connection()::forgetDrawnNumbers);
            // Pools send these to clean a session, which has no such things of its own.
            case "DISCARD TEMP", "DISCARD TEMPORARY", "DISCARD PLANS", "UNLISTEN" -> portal -> 0;
            case "PREPARE", "EXECUTE" ->
                throw WireError.NOT_SUPPORTED.of(
                        "PREPARE and EXECUTE are not supported as statements; use the prepared statements of your driver");
            default -> null;
        };
    }

    static String name(Matcher command) {
        String name = command.group("name");
        return name.startsWith("\"") ? unquoted(name) : name.toLowerCase(Locale.ROOT);
    }

    private static String unquoted(String text) {
        String quote = text.substring(0, 1);
        return "'\"".contains(quote) && text.length() > 1 && text.endsWith(quote)
                ? text.substring(1, text.length() - 1).replace(quote + quote, quote)
                : text;
    }

    private static String onlyName(String text) {
        Matcher command = ONE_NAME.matcher(text);
        return command.matches() ? name(command) : "";
    }

    private static String requiredName(String text) throws SQLException {
        String name = onlyName(text);
        if (name.isEmpty()) {
            throw WireError.SYNTAX.of("the statement takes one name, or ALL");
        }
        return name;
    }

    private static @Nullable SessionCommand set(String text, ClientSession session) throws SQLException {
        ClientSettings settings = session.settings();
        Matcher modes = CHARACTERISTICS.matcher(text);
        if (modes.matches()) {
            return SessionCommand.of(() -> {
                if (modes.group("level") != null) {
                    settings.set(
                            ClientSettings.DEFAULT_ISOLATION,
                            modes.group("level").replaceAll("\\s+", " "),
                            false);
                }
                if (modes.group("access") != null) {
                    settings.set(
                            ClientSettings.DEFAULT_READ_ONLY,
                            String.valueOf(modes.group("access").equalsIgnoreCase("ONLY")),
                            false);
                }
            });
        }
        Matcher set = SET.matcher(text);
        if (!set.matches()) {
            return null;
        }
        String name = name(set).toLowerCase(Locale.ROOT);
        String value = set.group("value").equalsIgnoreCase("DEFAULT") ? null : unquoted(set.group("value"));
        boolean isLocal = set.group("local") != null;
        if (!ClientSettings.keeps(name) && (value != null || !settings.wasSetAtStart(name))) {
            requireKnown(name, text, session);
            return null;
        }
        return SessionCommand.of(() -> {
            if (isLocal && !session.block().isOpen()) {
                session.activity()
                        .warn(WireError.NO_TRANSACTION.state(), "SET LOCAL has no effect outside a transaction");
            }
            settings.set(name, value, isLocal);
        });
    }

    /** The parser reports an unknown setting as a syntax error. */
    private static void requireKnown(String name, String text, ClientSession session) throws SQLException {
        try {
            session.prepare(text);
        } catch (QueryException refused) {
            if (refused.code() == QueryErrorCode.SYNTAX
                    && PostgresqlSettings.of(null).stream()
                            .noneMatch(known -> known.name().equalsIgnoreCase(name))) {
                throw WireError.NO_SETTING.of("there is no setting " + name + "; SHOW ALL lists them");
            }
        }
    }

    private static @Nullable SessionCommand reset(String name, ClientSettings settings) {
        if (name.equals("all")) {
            return SessionCommand.of(settings::resetAll);
        }
        return ClientSettings.keeps(name) || settings.wasSetAtStart(name)
                ? SessionCommand.of(() -> settings.set(name, null, false))
                : null;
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
    }

    /** SET in the form of a function. */
    private static @Nullable SessionCommand setConfig(String text, ClientSession session) {
        Matcher call = SET_CONFIG.matcher(text);
        return !call.matches()
                ? null
                : new OneText(session.out(), "set_config", () -> {
                    String value = unquoted(call.group("value"));
                    session.settings()
                            .set(
                                    call.group("name").toLowerCase(Locale.ROOT),
                                    value,
                                    Boolean.parseBoolean(call.group("local")));
                    return value;
                });
    }

    /** A command that answers with one value. */
    private record OneText(Outbox out, String name, CallLimit.Calls<String, SQLException> answer)
            implements SessionCommand {
        @Override
        public List<ResultField> fields() {
            return List.of(new ResultField(name, WireType.TEXT, -1, ValueForm.NONE, true));
        }

        @Override
        public long run(Portal portal) throws SQLException {
            byte[] value = answer.make().getBytes(UTF_8);
            out.begin(ServerMessage.DATA_ROW).int16(1).value(value).end();
            return 1;
        }
    }
}
